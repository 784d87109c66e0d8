// An exported file belongs to the job that made it. Whoever asked for it may read it, as long as he may still export
// such a list and has lost none of the roles that filled it.
import {can, canSome, type RecordKind, translator} from '#core'
import {exportKinds, grantsBehind, readableExports} from './export.store.ts'

export const exportRecord: RecordKind = {
  label: 'export.record',
  readable: (db, ability) => (canSome(ability, 'read', 'Export') ? readableExports(db, ability) : null),
  href: (id) => `/jobs/${id}`,
  async names(db, ids, lang) {
    const t = translator(lang)
    return new Map((await exportKinds(db, ids)).map(({id, kind}) => [id, t(`job.kind.${kind}`)]))
  },
  confidential: true,
  hidesFiles: async ({db}, ability, id) =>
    (await grantsBehind(db, id)).some((grantId) => !can(ability, 'rely', 'Export', {grantId})),
}
