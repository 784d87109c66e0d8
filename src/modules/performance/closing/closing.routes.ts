import {can, type Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {addYearlyProposalForms, requestDocumentName} from '#services/approvals'
import {draftCallout, showDocument, showDraft} from '#services/documents'
import {type Ctx, type DefinePages, formGroup, loadById, show} from '#web'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {yearReader} from '../dashboard/reading.ts'
import {scoredAgreements} from '../dashboard/standing.ts'
import {readAgreements} from '../dashboard/year.store.ts'
import {beginClosing, proposeClosing} from './closing.actions.ts'
import {closingCrumbs, closingPage} from './closing.page.ts'
import {buildNoticeSheet, noticeView, readSignedNotice} from './closing.paper.ts'
import {buildNotice, readClosingWarnings} from './closing.text.ts'
import {
  type Closing,
  type ClosingKey,
  closingAct,
  closingMatter,
  closingPath,
  closingSubject,
  closings,
  closingTitle,
  newClosingPath,
  noticePath,
} from './closing.ts'

const path = closingPath(':id')
const messages = 'agreementClosing'

export const closingRoutes: DefinePages = (router, deps) => {
  formGroup<ClosingKey>(router, deps, {messages, above: closingCrumbs})('new', {
    path: closingPath('new'),
    async load(ctx: Ctx) {
      const {year, ability} = await yearReader(ctx, deps)
      const unitId = await provinceUnit(deps.db)
      if (unitId === null || !can(ability, 'propose', closingSubject, {unitId})) throw notFound()
      return {unitId, fiscalYear: year}
    },
    page: ({fiscalYear}) => ({action: newClosingPath(fiscalYear)}),
    lead: ({fiscalYear}) => ({year: fiscalYear}),
    run: (tx, key) => beginClosing(tx, key),
    redirect: closingPath,
  })
  const load = loadById(deps, closings, 'read')
  router.get(path, async (ctx) => {
    const page = await closingPage(deps, ctx.state.caller, await load(ctx), ctx.state.lang)
    show(ctx, deps, 'performance/closing/show', page)
  })
  router.get(noticePath(':id'), (ctx) => showNotice(ctx, deps))
  addYearlyProposalForms<Closing>(router, deps, {
    path,
    messages,
    subject: closingSubject,
    signedAct: closingAct,
    load: loadById(deps, closings, 'propose'),
    above: (row, t) => [...closingCrumbs(row, t), {label: closingTitle(row, t), href: closingPath(row.id)}],
    draftLinks: ({id}, t) => draftCallout(t, requestDocumentName(closingMatter), id),
    warnings: ({id}, t) => readClosingWarnings(deps.db, id, t),
    propose: proposeClosing,
  })
}

/** Prints the signed notice for whoever may read the agreement, or a draft until the closing sheet is signed. */
async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, level, unitName} = await agreementOf(ctx, deps)
  const read = await readAgreements(deps.db, ctx.state.caller.ability, {ids: [id]})
  const [scored] = scoredAgreements(read, deps.clock.today())
  if (!scored || level !== 'agency') throw notFound()
  if (scored.final)
    return showDocument(ctx, deps, noticeView, orNotFound(await readSignedNotice(deps.db, scored.final)))
  await showDraft(ctx, deps, noticeView, buildNoticeSheet(id, buildNotice({...scored, name: unitName}), []))
}
