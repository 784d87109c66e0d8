import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {paperFields} from '#services/from-paper'
import {type Ctx, type FormState, field, formGroup, fresh, type Routes, readerOf, show} from '#web'
import {crumbsTo} from '../agreement/agreement-crumbs.ts'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {recordReport} from './from-paper.actions.ts'
import {reopenReport, sendReport, writeReport} from './report.actions.ts'
import {reportFields} from './report.fields.ts'
import {reportPage} from './report.page.ts'
import {reportsOf} from './report.store.ts'
import {progressIn, reportPath} from './report.ts'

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
  const reportTo = (action: 'report' | 'reopen') => async (ctx: Ctx) => {
    const record = await reportAt(ctx, deps)
    if (!can(ctx.state.caller.ability, action, 'Agreement', record.agreement)) throw forbidden()
    return record
  }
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
  form('letter', {
    path: `${one}/from-paper`,
    load: reportTo('reopen'),
    fields: {...paperFields, ...reportFields},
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
  const {id} = record.agreement
  const progress = progressIn(record.report, await indicatorsOf(deps.db, id), await resultsOf(deps.db, id))
  return reportPage({...record, progress, formState}, readerOf(ctx, deps))
}
