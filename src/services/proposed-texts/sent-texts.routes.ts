import {listEnabledModules, recordKinds} from '#core'
import {orNotFound} from '#lib'
import {type Ctx, formGroup, type PageRouteRegistrar} from '#web'
import {updateBasis} from './basis.store.ts'
import {findDifference, toBasis} from './basis.ts'
import {describeDifference} from './proposal.form.ts'
import {changedSourcePath, compareWithSource, listProposedTexts, loadSentRecords} from './sent-texts.ts'

export const changedSourceRoutes: PageRouteRegistrar = (router, deps) => {
  async function load({params, state: {caller, lang}}: Ctx) {
    const declared = await listProposedTexts(listEnabledModules(deps, caller))
    const texts = orNotFound(declared.find(({name, touchedBy}) => touchedBy && name === params.texts))
    const row = orNotFound((await loadSentRecords(deps.db, texts, [String(params.id)], caller.ability))[0])
    const kind = orNotFound(recordKinds(deps).get(texts.record))
    const name = (await kind.names?.(deps.db, [row.id], lang))?.get(row.id)
    const changed = (await compareWithSource(deps, deps.db, texts, row)).filter(({hasChanged}) => hasChanged)
    const href = kind.href?.(row.id) ?? texts.formPath(row as never, changed[0]?.basis.part ?? '')
    return {texts, row, changed, name, label: kind.label, href}
  }
  formGroup(router, deps, {
    messages: 'proposedText',
    load,
    above: ({name, label, href}, t) => [{label: name ?? t(label), href}],
  })('note', {
    path: changedSourcePath(':texts', ':id'),
    page({texts, row, changed, href}, t, ctx) {
      const items = changed.flatMap(({basis: {part, lineHashes}, proposal}) => {
        const difference = findDifference(texts.stored(row as never, part), lineHashes, proposal)
        const notes = describeDifference(texts, part, difference, t, ctx.state.lang)
        return notes.map((note) => ({text: `${t(texts.label(part))} · ${note}`, href}))
      })
      const title = t(changed.length > 0 ? 'proposedText.changed' : 'proposedText.unchanged')
      return {callout: {tone: 'attention', title, text: null, items}}
    },
    async run(tx, {texts, row}) {
      for (const {basis, proposal} of await compareWithSource(deps, tx.db, texts, row))
        await updateBasis(tx.db, basis.id, {notedHashes: toBasis(proposal), isOutdated: 0})
      const unitId = typeof row.unitId === 'string' ? row.unitId : null
      tx.record({type: 'proposed-text.change-noted', subject: texts.record, subjectId: row.id, unitId})
    },
  })
}
