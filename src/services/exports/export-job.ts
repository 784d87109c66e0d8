// Writes a long list into a file that only the person who asked may download. After a crash it starts again from the
// beginning.
import {can, canSome, type RecordKind, transact, translator} from '#core'
import {addMs, dayMs, idsOf, type Message} from '#lib'
import {completeFile, growFile} from '#services/files'
import type {JobRunner} from '#services/jobs'
import {mediaTypes, piecesOf, type Sheet, type SheetForm, type SheetOf, type SheetQuery} from '#services/lists'
import {readSetting} from '#services/settings'
import {exportKinds, grantsBehind, readableExports} from './export.store.ts'

export type ExportPayload = SheetQuery & {form: SheetForm}

const rowsATime = 500

/** The job that writes such a list, with the rows that the requester may export at the time it runs. */
export const exportJob =
  (sheetOf: SheetOf): JobRunner =>
  async (deps, {id, payload, caller, progress, conclude, signal}) => {
    const {form, ...params} = payload as ExportPayload
    const sheet = await sheetOf(deps, caller, params)
    let count = 0
    async function* rows() {
      for await (const row of sheet.rows) {
        if (signal.aborted) return
        if (count % rowsATime === 0) progress(sheet.count ? count / sheet.count : 0, writing(sheet, count))
        count += 1
        yield row
      }
    }
    const name = `${sheet.name}.${form}`
    const made = {name, mediaType: mediaTypes[form], subject: 'Export', subjectId: id}
    const file = await growFile(deps, caller, made, piecesOf({...sheet, rows: rows()}, form))
    if (signal.aborted) return null
    return transact(deps, caller, async (tx) => {
      const days = await readSetting(tx.db, 'exports.keptDays', tx.today)
      const until = addMs(tx.now, days * dayMs)
      await completeFile(tx, file, until)
      tx.record(sheet.eventOf(count))
      const message = {key: 'export.ready', values: {name: sheet.name, count, until}}
      const grantIds = idsOf(caller.actor.grants)
      const result = {
        location: `/files/${file.id}`,
        open: {key: 'export.download'},
        said: message,
        rows: count,
        grantIds,
      }
      await conclude(tx, result)
      return result
    })
  }

const writing = ({name, count: of}: Sheet, count: number): Message =>
  of === null
    ? {key: 'export.writing', values: {name, count}}
    : {key: 'export.writingOf', values: {name, count, of: Math.max(of, count)}}

// An exported file belongs to the job that made it. Whoever asked for it may read it, as long as he may still export
// such a list and has lost none of the roles that filled it.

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
