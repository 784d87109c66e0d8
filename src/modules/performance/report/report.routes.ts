import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {filesForMany} from '#services/files'
import {offerSigners, paperFields} from '#services/from-paper'
import {type Ctx, type FormState, field, formGroup, fresh, type Routes, readerOf, show} from '#web'
import {crumbsTo, shortTitle} from '../agreement/agreement-crumbs.ts'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {carriersOf} from '../cascade/roll-up.store.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {resultSubject} from '../indicator/result.ts'
import {gridRows, gridShown, gridValues} from './grid.page.ts'
import {gridPath, gridProblems, gridQuestions} from './grid.ts'
import {
  recordReport,
  recordResults,
  reopenReport,
  reportFields,
  sendReport,
  verifyReport,
  withdrawVerification,
  writeReport,
} from './report.actions.ts'
import {reportPage} from './report.page.ts'
import {readGrid, reportsOf} from './report.store.ts'
import {hasBegun, progressIn, reportPath} from './report.ts'

const one = reportPath(':id', ':period')
const view = 'performance/report/show'

export function reportRoutes(router: Routes, deps: Deps): void {
  router.get(one, async (ctx) => {
    show(ctx, deps, view, await pageOf(ctx, deps, await reportAt(ctx, deps), fresh))
  })
  const form = formGroup(router, deps, {
    messages: 'agreement',
    keyOf: (name) => `agreement.report.${name}`,
    load: (ctx) => reportAt(ctx, deps),
    above: ({agreement, report: {period}}, t) => [
      ...crumbsTo(agreement, t),
      {label: t('agreement.report.title', {months: period}), href: reportPath(agreement.id, period)},
    ],
  })
  const reportTo = (action: 'report' | 'reopen' | 'verify') => async (ctx: Ctx) => {
    const record = await reportAt(ctx, deps)
    if (!can(ctx.state.caller.ability, action, 'Agreement', record.agreement)) throw forbidden()
    return record
  }
  form('results', {
    path: gridPath(':id', ':period'),
    async load(ctx: Ctx) {
      const {agreement, report} = await reportTo('report')(ctx)
      return {agreement, report, grid: await readGrid(deps.db, agreement, report.period)}
    },
    async requireOpen({agreement, report}) {
      if (report.sentOn !== null) throw conflict('agreement.problem.reported')
      if (!hasBegun(await reportsOf(deps.db, agreement.id), report.period, deps.clock.today()))
        throw conflict('agreement.problem.periodToCome')
    },
    fields: {rows: gridRows([])},
    adapt: ({grid}) => ({rows: gridRows(grid.rows)}),
    values: ({grid}) => gridValues(grid.rows),
    version: ({grid}) => grid.version,
    lead: ({agreement, report}, t) => ({name: shortTitle(agreement, t), months: report.period}),
    view: 'performance/report/grid',
    async model({grid}, shown, ctx) {
      const page = await shown.page()
      const reader = readerOf(ctx, deps)
      const files = await filesForMany(
        deps,
        resultSubject,
        grid.rows.flatMap(({result}) => result?.id ?? []),
        reader.t,
      )
      return {...page, rows: gridShown(grid, page.form, files, reader)}
    },
    check: ({rows = []}, {grid}) => gridProblems(grid, rows),
    questions: ({grid}, {rows}) => gridQuestions(grid, rows),
    run: (tx, {agreement, report}, {rows}, {version}) =>
      recordResults(tx, agreement.id, report.period, {rows, version}),
    flash: (count) => ({key: 'agreement.said.resultsRecorded', values: {count}}),
  })
  form('writing', {
    path: `${one}/edit`,
    load: reportTo('report'),
    fields: reportFields,
    values: ({report}) => report,
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, input, {version}) =>
      writeReport(tx, agreement.id, report.period, {...input, version}),
    flash: 'agreement.said.reportWritten',
  })
  form('sending', {
    path: `${one}/sending`,
    view,
    model: (record, {state}, ctx) => pageOf(ctx, deps, record, state),
    run: (tx, {agreement, report}, _, {version}) => sendReport(tx, deps, agreement.id, report.period, version),
    flash: 'agreement.said.reported',
  })
  form('verification', {
    postTo: `${one}/verification`,
    load: reportTo('verify'),
    run: (tx, {agreement, report}, _, {version}) => verifyReport(tx, agreement.id, report.period, version),
    flash: 'agreement.said.verified',
  })
  form('verificationWithdrawal', {
    postTo: `${one}/verification/withdrawal`,
    load: reportTo('verify'),
    run: (tx, {agreement, report}, _, {version}) => withdrawVerification(tx, agreement.id, report.period, version),
    flash: 'agreement.said.unverified',
  })
  form('letter', {
    path: `${one}/from-paper`,
    load: reportTo('reopen'),
    fields: {...paperFields, ...reportFields},
    widgets: ({agreement}, t, ctx) => offerSigners(deps, 'agreement-reported')(agreement, t, ctx),
    values: ({report}) => report,
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, input, {version}) =>
      recordReport(tx, deps, agreement.id, report.period, {...input, version}),
    flash: 'agreement.said.reported',
  })
  form('reopening', {
    path: `${one}/reopening`,
    load: reportTo('reopen'),
    fields: {reason: field.textarea(2000)},
    version: ({report}) => report.version,
    run: (tx, {agreement, report}, {reason}, {version}) =>
      reopenReport(tx, agreement.id, report.period, {reason, version}),
    flash: 'agreement.said.reopened',
  })
}

async function reportAt(ctx: Ctx, deps: Deps) {
  const agreement = await agreementOf(ctx, deps)
  const report = (await reportsOf(deps.db, agreement.id)).find(({period}) => period === Number(ctx.params.period))
  if (!report) throw notFound()
  return {agreement, report}
}

async function pageOf(ctx: Ctx, deps: Deps, record: Awaited<ReturnType<typeof reportAt>>, formState: FormState) {
  const {agreement, report} = record
  const {db} = deps
  const reader = readerOf(ctx, deps)
  const seesDrafts = can(reader.ability, 'report', 'Agreement', agreement)
  const indicators = await indicatorsOf(db, agreement.id)
  const results = seesDrafts || report.sentOn !== null ? await resultsOf(db, agreement.id) : []
  const progress = progressIn(report, indicators, results)
  const carriers = await carriersOf(db, [agreement.id], report.period)
  return reportPage({...record, progress, indicators, results, carriers, formState}, reader)
}
