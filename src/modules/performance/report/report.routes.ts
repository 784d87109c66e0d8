import {can, type Deps} from '#core'
import {conflict, forbidden} from '#lib'
import {listFileViewsByRecord} from '#services/files'
import {commonPaperRecordFields, createSignerWidgets} from '#services/signatures'
import {
  type Ctx,
  type FormState,
  field,
  formGroup,
  getPageViewerContext,
  initialFormState,
  type Routes,
  show,
} from '#web'
import {optionalText} from '#web/fields'
import {buildAgreementCrumbs, formatShortAgreementTitle} from '../agreement/agreement-crumbs.ts'
import {loadCascadedResults} from '../cascade/roll-up.store.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {indicatorResultSubject} from '../indicator/result.ts'
import {buildResultGridFields, buildResultGridValues, buildResultGridView} from './grid.page.ts'
import {listResultGridConfirmationPrompts, resultGridPath, selectResultGridRows, validateResultGrid} from './grid.ts'
import {
  agreementReportFields,
  recordAgreementReportFromLetter,
  reopenReport,
  saveAgreementReportText,
  saveResultGrid,
  submitAgreementReport,
  verifyReport,
  withdrawVerification,
} from './report.actions.ts'
import {reportPage} from './report.page.ts'
import {listReadableResults, loadRequestedReport} from './report.read.ts'
import {listAgreementReports, loadResultGrid} from './report.store.ts'
import {agreementReportPath, getReportProgress, hasReportingPeriodBegun} from './report.ts'

const reportRoutePattern = agreementReportPath(':id', ':period')
const view = 'performance/report/show'

export function agreementReportRoutes(router: Routes, deps: Deps): void {
  router.get(reportRoutePattern, async (ctx) => {
    show(ctx, deps, view, await loadReportPage(ctx, deps, await loadRequestedReport(ctx, deps), initialFormState))
  })
  const form = formGroup(router, deps, {
    messages: 'agreement',
    keyOf: (name) => `agreement.report.${name}`,
    load: (ctx) => loadRequestedReport(ctx, deps),
    above: ({agreement, report: {period}}, t) => [
      ...buildAgreementCrumbs(agreement, t),
      {label: t('agreement.report.title', {months: period}), href: agreementReportPath(agreement.id, period)},
    ],
  })
  const reportTo = (action: 'report' | 'reopen' | 'verify') => async (ctx: Ctx) => {
    const record = await loadRequestedReport(ctx, deps)
    if (!can(ctx.state.caller.ability, action, 'Agreement', record.agreement)) throw forbidden()
    return record
  }
  form('results', {
    path: resultGridPath(':id', ':period'),
    async load(ctx: Ctx) {
      const {agreement, report} = await reportTo('report')(ctx)
      const grid = await loadResultGrid(deps.db, agreement, report.period)
      return {agreement, report, grid, rows: selectResultGridRows(grid, ctx.state.body.indicators)}
    },
    async requireOpen({agreement, report}) {
      if (report.sentOn !== null) throw conflict('agreement.problem.reported')
      if (
        !hasReportingPeriodBegun(await listAgreementReports(deps.db, agreement.id), report.period, deps.clock.today())
      )
        throw conflict('agreement.problem.periodToCome')
    },
    fields: {rows: buildResultGridFields([]), indicators: field.hidden(optionalText(10_000))},
    adapt: ({rows}) => ({rows: buildResultGridFields(rows)}),
    values: ({rows}) => buildResultGridValues(rows),
    version: ({grid}) => grid.version,
    lead: ({agreement, report}, t) => ({name: formatShortAgreementTitle(agreement, t), months: report.period}),
    view: 'performance/report/grid',
    async model({grid, rows}, shown, ctx) {
      const page = await shown.page()
      const reader = getPageViewerContext(ctx, deps)
      const files = await listFileViewsByRecord(
        deps,
        indicatorResultSubject,
        rows.flatMap(({result}) => result?.id ?? []),
        reader.t,
      )
      return {...page, rows: buildResultGridView({...grid, rows}, page.form, files, reader)}
    },
    check: ({rows = []}, {grid}) => validateResultGrid(grid, rows),
    questions: ({grid}, {rows}) => listResultGridConfirmationPrompts(grid, rows),
    run: (tx, {agreement, report}, {rows}, {version}) =>
      saveResultGrid(tx, agreement.id, report.period, {rows, version}),
    flash: (count) => ({key: 'agreement.said.resultsRecorded', values: {count}}),
  })
  form('writing', {
    path: `${reportRoutePattern}/edit`,
    load: reportTo('report'),
    fields: agreementReportFields,
    values: ({report}) => report,
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, input, {version}) =>
      saveAgreementReportText(tx, agreement.id, report.period, {...input, version}),
    flash: 'agreement.said.reportWritten',
  })
  form('sending', {
    path: `${reportRoutePattern}/sending`,
    view,
    model: (record, {state}, ctx) => loadReportPage(ctx, deps, record, state),
    run: (tx, {agreement, report}, _, {version}) =>
      submitAgreementReport(tx, deps, agreement.id, report.period, version),
    flash: 'agreement.said.reported',
  })
  form('verification', {
    postTo: `${reportRoutePattern}/verification`,
    load: reportTo('verify'),
    run: (tx, {agreement, report}, _, {version}) => verifyReport(tx, agreement.id, report.period, version),
    flash: 'agreement.said.verified',
  })
  form('verificationWithdrawal', {
    postTo: `${reportRoutePattern}/verification/withdrawal`,
    load: reportTo('verify'),
    run: (tx, {agreement, report}, _, {version}) => withdrawVerification(tx, agreement.id, report.period, version),
    flash: 'agreement.said.unverified',
  })
  form('letter', {
    path: `${reportRoutePattern}/from-paper`,
    load: reportTo('reopen'),
    fields: {...commonPaperRecordFields, ...agreementReportFields},
    widgets: ({agreement}, t, ctx) => createSignerWidgets(deps, 'agreement-reported')(agreement, t, ctx),
    values: ({report}) => report,
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, input, {version}) =>
      recordAgreementReportFromLetter(tx, deps, agreement.id, report.period, {...input, version}),
    flash: 'agreement.said.reported',
  })
  form('reopening', {
    path: `${reportRoutePattern}/reopening`,
    load: reportTo('reopen'),
    fields: {reason: field.textarea(2000)},
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, {reason}, {version}) =>
      reopenReport(tx, agreement.id, report.period, {reason, version}),
    flash: 'agreement.said.reopened',
  })
}

async function loadReportPage(
  ctx: Ctx,
  deps: Deps,
  record: Awaited<ReturnType<typeof loadRequestedReport>>,
  formState: FormState,
) {
  const {agreement, report} = record
  const {db} = deps
  const reader = getPageViewerContext(ctx, deps)
  const indicators = await listAgreementIndicators(db, agreement.id)
  const results = await listReadableResults(db, reader.ability, agreement, [report])
  const progress = getReportProgress(report, indicators, results)
  const carriers = await loadCascadedResults(db, [agreement.id], report.period)
  return reportPage({...record, progress, indicators, results, carriers, formState}, reader)
}
