import {can, type Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {addYearlyDocumentApprovalForms, findExpectedSigner, offerRequestSigners} from '#services/approvals'
import {showDocument, showDraftDocument} from '#services/documents'
import {type Ctx, createRecordByIdLoader, formGroup, type PageRouteRegistrar, show} from '#web'
import {loadRequestedAgreement} from '../agreement/load-agreement.routes.ts'
import {scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {loadAgreementYearContext} from '../dashboard/year-context.ts'
import {beginAgreementClosing, yearlyClosing} from './closing.actions.ts'
import {buildAgreementClosingCrumbs, closingPage} from './closing.page.ts'
import {buildResultNoticePrintout, readSignedResultNotice, resultNoticeView} from './closing.paper.ts'
import {findAgreementClosing} from './closing.store.ts'
import {buildResultNotice} from './closing.text.ts'
import {
  agreementClosingApprovalKindName,
  agreementClosings,
  closingPath,
  closingSubject,
  formatAgreementClosingTitle,
  newClosingPath,
  resultNoticePath,
  type YearEndClosingKey,
} from './closing.ts'

const path = closingPath(':id')
const messages = 'agreementClosing'

export const closingRoutes: PageRouteRegistrar = (router, deps) => {
  formGroup<YearEndClosingKey>(router, deps, {messages, above: buildAgreementClosingCrumbs})('new', {
    path: closingPath('new'),
    async load(ctx: Ctx) {
      const {year, ability} = await loadAgreementYearContext(ctx, deps)
      const unitId = await findRootUnitId(deps.db)
      if (unitId === null || !can(ability, 'propose', closingSubject, {unitId})) throw notFound()
      return {unitId, fiscalYear: year}
    },
    page: ({fiscalYear}) => ({action: newClosingPath(fiscalYear)}),
    lead: ({fiscalYear}) => ({year: fiscalYear}),
    run: (tx, key) => beginAgreementClosing(tx, key),
    redirect: closingPath,
  })
  const load = createRecordByIdLoader(deps, agreementClosings, 'read')
  router.get(path, async (ctx) => {
    const page = await closingPage(deps, ctx.state.caller, await load(ctx), ctx.state.lang)
    show(ctx, deps, 'performance/closing/show', page)
  })
  router.get(resultNoticePath(':id'), (ctx) => showNotice(ctx, deps))
  addYearlyDocumentApprovalForms(router, deps, yearlyClosing, {
    path,
    messages,
    load: createRecordByIdLoader(deps, agreementClosings, 'propose'),
    above: (row, t) => [
      ...buildAgreementClosingCrumbs(row, t),
      {label: formatAgreementClosingTitle(row, t), href: closingPath(row.id)},
    ],
  })
}

/**
 * Shows the printable notice of an agency's year-end result to any user who may read its performance agreement. The
 * notice is shown as a draft until the year-end score sheet is signed.
 */
async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, level, unitName, fiscalYear} = await loadRequestedAgreement(ctx, deps)
  const read = await loadAgreementScoringData(deps.db, ctx.state.caller.ability, {ids: [id]})
  const [scored] = scoreAgreements(read, deps.clock.today())
  if (!scored || level !== 'agency') throw notFound()
  if (scored.final)
    return showDocument(ctx, deps, resultNoticeView, orNotFound(await readSignedResultNotice(deps.db, scored.final)))
  const unitId = orNotFound(await findRootUnitId(deps.db))
  const closing = await findAgreementClosing(deps.db, {unitId, fiscalYear})
  const toSign = {matter: agreementClosingApprovalKindName, subjectId: closing?.id ?? unitId, unitId}
  const signers = closing ? await offerRequestSigners(ctx, deps, toSign) : []
  const {lines} = await findExpectedSigner(deps, deps.db, toSign)
  await showDraftDocument(
    ctx,
    deps,
    resultNoticeView,
    buildResultNoticePrintout(id, buildResultNotice({...scored, name: unitName}), lines),
    signers,
  )
}
