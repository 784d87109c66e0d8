// The routes for an indicator and its results, available to its responsible official and to readers of its agreement.

import {can, type Deps} from '#core'
import {conflict, forbidden, idsOf, invalid, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {filesForMany} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, field, formGroup, idParam, type Routes, readerOf, show} from '#web'
import {agreementById} from '../agreement/agreement.store.ts'
import {crumbsTo} from '../agreement/agreement-crumbs.ts'
import {isBound} from '../report/grid.ts'
import {outdatedReports, readGrid, reportsOf} from '../report/report.store.ts'
import {reportPath, sentResults} from '../report/report.ts'
import type {IndicatorTable} from '../tables.ts'
import {assessResult} from './assessment.actions.ts'
import {assessmentPath} from './assessment.ts'
import {baselinesOf} from './baseline.store.ts'
import {doubtsAbout, figureProblems, typedFigures} from './figures.ts'
import {ownerOf, passIndicator} from './indicator.actions.ts'
import {fractionFields, indicatorFields, notDueField, resultFields} from './indicator.fields.ts'
import {indicatorsOwned, ownersOf, visibleIndicator} from './indicator.store.ts'
import {fractionOf} from './measurement.ts'
import {mayReport, recordResult} from './result.actions.ts'
import {indicatorPage, ownIndicatorsPage, resultPlace, valueShown} from './result.page.ts'
import {resultsOfIndicator} from './result.store.ts'
import {indicatorPath, indicatorsPath, resultPath, resultSubject} from './result.ts'

export function resultRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: indicatorsPath,
    async page(ctx) {
      const reader = readerOf(ctx, deps)
      const {officialId} = reader.actor
      if (officialId === null) throw notFound()
      const rows = await indicatorsOwned(deps.db, reader.ability, officialId)
      return ownIndicatorsPage(rows, reader)
    },
  })
  router.get(indicatorPath(':id'), (ctx) => showIndicator(ctx, deps))
  const form = formGroup<{indicator: IndicatorTable}>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.result',
    back: ({indicator}) => indicatorPath(indicator.id),
  })
  form('result', {
    path: resultPath(':id', ':period'),
    async load(ctx: Ctx) {
      const {indicator, agreement} = await indicatorOf(ctx, deps)
      if (!mayReport(ctx.state.caller.ability, agreement, indicator)) throw forbidden()
      const period = Number(ctx.params.period)
      const results = await resultsOfIndicator(deps.db, indicator.id)
      const result = results.find((row) => row.period === period)
      const {rows} = await readGrid(deps.db, agreement, Number.isInteger(period) ? period : 0)
      const mayWait = rows.some((row) => row.indicator.id === indicator.id && row.mayWait && !isBound(row))
      // Keep the 'not due' field if it is stored or submitted although not allowed, so that it is rejected rather than
      // treated as 'no data'.
      const hasNotDue = mayWait || result?.score === null || Boolean(ctx.state.body?.notDue)
      return {indicator, agreement, period, results, result, hasNotDue}
    },
    fields: {
      ...fractionFields({numerator: '', denominator: ''}),
      ...resultFields(),
      notDue: notDueField,
      evidence: field.files({label: 'agreement.field.evidenceFiles', accept: acceptedFiles()}),
    },
    adapt({indicator, hasNotDue}) {
      const fraction = fractionOf(indicator)
      return {
        ...(fraction ? fractionFields(fraction) : {numerator: null, denominator: null}),
        ...resultFields(indicator),
        notDue: hasNotDue ? notDueField : null,
      }
    },
    widgets: ({indicator}) => (fractionOf(indicator) ? {value: {help: 'agreement.field.valueOfPartsHelp'}} : {}),
    values: ({indicator, result}) => ({
      ...typedFigures(indicator, result),
      note: result?.note,
      notDue: result?.score === null,
    }),
    check: (input, {indicator}) => figureProblems(indicator, input),
    questions: ({indicator, period, results}, input) => doubtsAbout(indicator, period, input, results),
    version: ({result}) => result?.version ?? 0,
    async page(record, t, ctx) {
      // This check is not in `load`, so that an API client that posts a result to an unsigned agreement, which has no
      // reports yet, gets the real reason instead of not-found.
      if (!(await reportsOf(deps.db, record.agreement.id)).some(({period}) => period === record.period))
        throw notFound()
      return resultPlace(record, {ability: ctx.state.caller.ability, t})
    },
    run: (tx, {indicator, period}, input, {version, ctx}) =>
      recordResult(tx, indicator.id, period, {...input, version}, ctx.state.uploads),
    flash: 'agreement.said.resultRecorded',
  })
  formGroup<{indicator: IndicatorTable}>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.ownerChange',
    back: ({indicator}) => indicatorPath(indicator.id),
  })('owner', {
    path: `${indicatorPath(':id')}/owner`,
    async load(ctx: Ctx) {
      const found = await indicatorOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Agreement', found.agreement)) throw forbidden()
      return found
    },
    fields: {owner: indicatorFields.owner, reason: correctionReason},
    values: async ({indicator}) => ({
      owner: (await ownersOf(deps.db, [indicator])).get(indicator.ownerOfficialId ?? ''),
    }),
    lead: ({indicator}) => ({name: indicator.name}),
    async run(tx, {indicator, agreement}, {owner, reason}) {
      const {id, problems} = await ownerOf(tx.db, agreement.unitId, owner)
      if (problems.length > 0) throw invalid(problems)
      await passIndicator(tx, indicator, id, reason)
    },
  })
  assessmentRoute(router, deps)
}

function assessmentRoute(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const {indicator, agreement} = await indicatorOf(ctx, deps)
    if (!can(ctx.state.caller.ability, 'verify', 'Agreement', agreement)) throw forbidden()
    const results = await resultsOfIndicator(deps.db, indicator.id)
    const result = results.find(({period}) => String(period) === ctx.params.period)
    if (!result) throw notFound()
    return {indicator, agreement, results, result}
  }
  formGroup<Awaited<ReturnType<typeof load>>>(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.assessment',
    load,
    above: ({agreement, result: {period}}, t) => [
      ...crumbsTo(agreement, t),
      {label: t('agreement.report.title', {months: period}), href: reportPath(agreement.id, period)},
    ],
  })('assessment', {
    path: assessmentPath(':id', ':period'),
    async requireOpen({agreement, result}) {
      if (sentResults([result], await reportsOf(deps.db, agreement.id)).length === 0)
        throw conflict('agreement.problem.notReported')
    },
    fields: {value: resultFields().value, reason: field.textarea(2000, {label: 'agreement.assessment.reason'})},
    adapt: ({indicator}) => ({value: resultFields(indicator).value}),
    widgets: () => ({value: {label: 'agreement.assessment.value', help: 'agreement.assessment.valueHelp'}}),
    values: ({indicator, result}) => ({
      value: typedFigures(indicator, {value: result.assessedValue, numerator: null, denominator: null}).value,
      reason: result.assessmentReason,
    }),
    version: ({result}) => result.version,
    lead: ({indicator, result}, t) => ({
      name: indicator.name,
      months: result.period,
      value: valueShown(indicator, result, t),
    }),
    questions: ({indicator, result, results}, {value}) => doubtsAbout(indicator, result.period, {value}, results),
    run: (tx, {indicator, result}, input, {version}) => assessResult(tx, indicator, result.period, {...input, version}),
    flash: 'agreement.assessment.said',
  })
}

async function indicatorOf(ctx: Ctx, {db}: Deps) {
  const indicator = await visibleIndicator(db, ctx.state.caller.ability, idParam(ctx))
  const agreement = indicator && (await agreementById(db, indicator.agreementId))
  if (!indicator || !agreement) throw notFound()
  return {indicator, agreement}
}

async function showIndicator(ctx: Ctx, deps: Deps): Promise<void> {
  const {indicator, agreement} = await indicatorOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const reports = await reportsOf(deps.db, agreement.id)
  const all = await resultsOfIndicator(deps.db, indicator.id)
  const results = mayReport(reader.ability, agreement, indicator) ? all : sentResults(all, reports)
  const data = {
    indicator,
    agreement,
    results,
    owner: (await ownersOf(deps.db, [indicator])).get(indicator.ownerOfficialId ?? '') ?? null,
    baseline: (await baselinesOf(deps.db, agreement, [indicator], reader)).get(indicator.id),
    reports,
    outdated: await outdatedReports(deps.db, [agreement]),
    evidence: await filesForMany(deps, resultSubject, idsOf(results), reader.t),
  }
  show(ctx, deps, 'performance/indicator/show', indicatorPage(data, reader))
}
