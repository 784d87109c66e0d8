// The routes for an indicator and its results, available to its responsible official and to readers of its agreement.

import {can, type Deps} from '#core'
import {conflict, forbidden, invalid, notFound, pluckIds} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {listFileViewsByRecord} from '#services/files'
import {serveList} from '#services/lists'
import {type Ctx, correctionReason, field, formGroup, getPageViewerContext, idParam, type Routes, show} from '#web'
import {agreementById} from '../agreement/agreement.store.ts'
import {buildAgreementCrumbs} from '../agreement/agreement-crumbs.ts'
import {isRollUpMandatory} from '../report/grid.ts'
import {listAgreementReports, listOutdatedReports, loadResultGrid} from '../report/report.store.ts'
import {agreementReportPath, filterSubmittedResults} from '../report/report.ts'
import type {IndicatorTable} from '../tables.ts'
import {assessIndicatorResult} from './assessment.actions.ts'
import {resultAssessmentPath} from './assessment.ts'
import {loadIndicatorBaselines} from './baseline.store.ts'
import {listImplausibleResultWarnings, resultToFormValues, validateResultFigures} from './figures.ts'
import {findIndicatorOwner, reassignIndicatorOwner} from './indicator.actions.ts'
import {
  indicatorFields,
  indicatorResultFields,
  numeratorDenominatorFields,
  resultNotYetDueField,
} from './indicator.fields.ts'
import {ownIndicatorList} from './indicator.list.ts'
import {findVisibleIndicator, loadIndicatorOwnerNames} from './indicator.store.ts'
import {parseIndicatorFraction} from './measurement.ts'
import {canReportIndicator, recordIndicatorResult} from './result.actions.ts'
import {buildResultFormHeader, formatResultWithUnit, indicatorPage} from './result.page.ts'
import {listResultsOfIndicator} from './result.store.ts'
import {indicatorPath, indicatorResultPath, indicatorResultSubject} from './result.ts'

export function indicatorResultRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, ownIndicatorList)
  router.get(indicatorPath(':id'), (ctx) => showIndicator(ctx, deps))
  const form = formGroup<{indicator: IndicatorTable}>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.result',
    back: ({indicator}) => indicatorPath(indicator.id),
  })
  form('result', {
    path: indicatorResultPath(':id', ':period'),
    async load(ctx: Ctx) {
      const {indicator, agreement} = await loadRequestedIndicator(ctx, deps)
      if (!canReportIndicator(ctx.state.caller.ability, agreement, indicator)) throw forbidden()
      const period = Number(ctx.params.period)
      const results = await listResultsOfIndicator(deps.db, indicator.id)
      const result = results.find((row) => row.period === period)
      const {rows} = await loadResultGrid(deps.db, agreement, Number.isInteger(period) ? period : 0)
      const mayWait = rows.some((row) => row.indicator.id === indicator.id && row.mayWait && !isRollUpMandatory(row))
      // Keep the 'not due yet' checkbox in the form if it was ticked, now or earlier, even when this period does not
      // allow it. The user then gets a validation error. Without the field, the empty result would silently be saved as
      // 'no data'.
      const hasNotDue = mayWait || result?.score === null || Boolean(ctx.state.body?.notDue)
      return {indicator, agreement, period, results, result, hasNotDue}
    },
    fields: {
      ...numeratorDenominatorFields({numerator: '', denominator: ''}),
      ...indicatorResultFields(),
      notDue: resultNotYetDueField,
      evidence: field.files({label: 'agreement.field.evidenceFiles', accept: buildAcceptAttribute()}),
    },
    adapt({indicator, hasNotDue}) {
      const fraction = parseIndicatorFraction(indicator)
      return {
        ...(fraction ? numeratorDenominatorFields(fraction) : {numerator: null, denominator: null}),
        ...indicatorResultFields(indicator),
        notDue: hasNotDue ? resultNotYetDueField : null,
      }
    },
    widgets: ({indicator}) =>
      parseIndicatorFraction(indicator) ? {value: {help: 'agreement.field.valueOfPartsHelp'}} : {},
    values: ({indicator, result}) => ({
      ...resultToFormValues(indicator, result),
      note: result?.note,
      notDue: result?.score === null,
    }),
    check: (input, {indicator}) => validateResultFigures(indicator, input),
    questions: ({indicator, period, results}, input) =>
      listImplausibleResultWarnings(indicator, period, input, results),
    version: ({result}) => result?.version ?? 0,
    async page(record, t, ctx) {
      // Check that the period exists here rather than in `load`, which also runs for submissions. An unsigned agreement
      // has no periods yet, and a user who submits a result should be told that the agreement is unsigned instead of
      // getting not-found.
      if (!(await listAgreementReports(deps.db, record.agreement.id)).some(({period}) => period === record.period))
        throw notFound()
      return buildResultFormHeader(record, {ability: ctx.state.caller.ability, t})
    },
    run: (tx, {indicator, period}, input, {version, ctx}) =>
      recordIndicatorResult(tx, indicator.id, period, {...input, version}, ctx.state.uploads),
    flash: 'agreement.said.resultRecorded',
  })
  formGroup<{indicator: IndicatorTable}>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.ownerChange',
    back: ({indicator}) => indicatorPath(indicator.id),
  })('owner', {
    path: `${indicatorPath(':id')}/owner`,
    async load(ctx: Ctx) {
      const found = await loadRequestedIndicator(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Agreement', found.agreement)) throw forbidden()
      return found
    },
    fields: {owner: indicatorFields.owner, reason: correctionReason},
    values: async ({indicator}) => ({
      owner: (await loadIndicatorOwnerNames(deps.db, [indicator])).get(indicator.ownerOfficialId ?? ''),
    }),
    lead: ({indicator}) => ({name: indicator.name}),
    async run(tx, {indicator, agreement}, {owner, reason}) {
      const {id, problems} = await findIndicatorOwner(tx.db, agreement.unitId, owner)
      if (problems.length > 0) throw invalid(problems)
      await reassignIndicatorOwner(tx, indicator, id, reason)
    },
  })
  assessmentRoute(router, deps)
}

function assessmentRoute(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const {indicator, agreement} = await loadRequestedIndicator(ctx, deps)
    if (!can(ctx.state.caller.ability, 'verify', 'Agreement', agreement)) throw forbidden()
    const results = await listResultsOfIndicator(deps.db, indicator.id)
    const result = results.find(({period}) => String(period) === ctx.params.period)
    if (!result) throw notFound()
    return {indicator, agreement, results, result}
  }
  formGroup<Awaited<ReturnType<typeof load>>>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.assessment',
    load,
    above: ({agreement, result: {period}}, t) => [
      ...buildAgreementCrumbs(agreement, t),
      {label: t('agreement.report.title', {months: period}), href: agreementReportPath(agreement.id, period)},
    ],
  })('assessment', {
    path: resultAssessmentPath(':id', ':period'),
    async requireOpen({agreement, result}) {
      if (filterSubmittedResults([result], await listAgreementReports(deps.db, agreement.id)).length === 0)
        throw conflict('agreement.problem.notReported')
    },
    fields: {
      value: indicatorResultFields().value,
      reason: field.textarea(2000, {label: 'agreement.assessment.reason'}),
    },
    adapt: ({indicator}) => ({value: indicatorResultFields(indicator).value}),
    widgets: () => ({value: {label: 'agreement.assessment.value', help: 'agreement.assessment.valueHelp'}}),
    values: ({indicator, result}) => ({
      value: resultToFormValues(indicator, {value: result.assessedValue, numerator: null, denominator: null}).value,
      reason: result.assessmentReason,
    }),
    version: ({result}) => result.version,
    lead: ({indicator, result}, t) => ({
      name: indicator.name,
      months: result.period,
      value: formatResultWithUnit(indicator, result, t),
    }),
    questions: ({indicator, result, results}, {value}) =>
      listImplausibleResultWarnings(indicator, result.period, {value}, results),
    run: (tx, {indicator, result}, input, {version}) =>
      assessIndicatorResult(tx, indicator, result.period, {...input, version}),
    flash: 'agreement.assessment.said',
  })
}

async function loadRequestedIndicator(ctx: Ctx, {db}: Deps) {
  const indicator = await findVisibleIndicator(db, ctx.state.caller.ability, idParam(ctx))
  const agreement = indicator && (await agreementById(db, indicator.agreementId))
  if (!indicator || !agreement) throw notFound()
  return {indicator, agreement}
}

async function showIndicator(ctx: Ctx, deps: Deps): Promise<void> {
  const {indicator, agreement} = await loadRequestedIndicator(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const reports = await listAgreementReports(deps.db, agreement.id)
  const all = await listResultsOfIndicator(deps.db, indicator.id)
  const results = canReportIndicator(reader.ability, agreement, indicator) ? all : filterSubmittedResults(all, reports)
  const data = {
    indicator,
    agreement,
    results,
    owner: (await loadIndicatorOwnerNames(deps.db, [indicator])).get(indicator.ownerOfficialId ?? '') ?? null,
    baseline: (await loadIndicatorBaselines(deps.db, agreement, [indicator], reader)).get(indicator.id),
    reports,
    outdated: await listOutdatedReports(deps.db, [agreement]),
    evidence: await listFileViewsByRecord(deps, indicatorResultSubject, pluckIds(results), reader.t),
  }
  show(ctx, deps, 'performance/indicator/show', indicatorPage(data, reader))
}
