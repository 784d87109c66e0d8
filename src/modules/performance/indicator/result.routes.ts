// The page of an indicator with its results, for those who answer for it and those who may read its agreement.

import type {Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {filesForMany} from '#services/files'
import {type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {agreementById} from '../agreement/agreement.store.ts'
import {readerOf} from '../reader.ts'
import {reportsOf} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import {indicatorsOwned, ownersOf, visibleIndicator} from './indicator.store.ts'
import {mayReport, recordResult} from './result.actions.ts'
import {indicatorPage, ownIndicatorsPage, resultPage} from './result.page.ts'
import {resultsOfIndicator} from './result.store.ts'
import {indicatorPath, indicatorsPath, resultForm, resultPath, resultSubject} from './result.ts'

const change = changing(indicatorOf, indicatorPath, 'agreement.said.')

export function resultRoutes(router: Routes, deps: Deps): void {
  router.get(indicatorsPath, async (ctx) => {
    const reader = readerOf(ctx as Ctx, deps)
    const {officialId} = reader.actor
    if (officialId === null) throw notFound()
    const rows = await indicatorsOwned(deps.db, officialId)
    show(ctx as Ctx, deps, 'performance/indicator/index', ownIndicatorsPage(rows, reader))
  })
  router.get(indicatorPath(':id'), (ctx) => showIndicator(ctx as Ctx, deps))
  formRoute(router, {
    path: resultPath(':id', ':period'),
    show: (ctx, formState) => showResult(ctx, deps, formState),
    submit: async (ctx) => {
      const {direction} = await indicatorOf(ctx, deps)
      const input = readForm(resultForm(direction), ctx.state.body)
      return change(ctx, deps, 'resultRecorded', (tx, id) =>
        recordResult(tx, id, Number(ctx.params.period), input, ctx.state.uploads),
      )
    },
  })
}

async function indicatorOf(ctx: Ctx, deps: Deps): Promise<IndicatorTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleIndicator(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function withAgreement(ctx: Ctx, deps: Deps) {
  const indicator = await indicatorOf(ctx, deps)
  const agreement = await agreementById(deps.db, indicator.agreementId)
  if (!agreement) throw notFound()
  return {indicator, agreement}
}

async function showIndicator(ctx: Ctx, deps: Deps): Promise<void> {
  const of = await withAgreement(ctx, deps)
  const reader = readerOf(ctx, deps)
  const results = await resultsOfIndicator(deps.db, of.indicator.id)
  const read = {
    ...of,
    results,
    owner: (await ownersOf(deps.db, [of.indicator])).get(of.indicator.ownerOfficialId ?? '') ?? null,
    reports: await reportsOf(deps.db, of.agreement.id),
    evidence: await filesForMany(
      deps,
      resultSubject,
      results.map(({id}) => id),
      reader.t,
    ),
  }
  show(ctx, deps, 'performance/indicator/show', indicatorPage(read, reader))
}

async function showResult(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const of = await withAgreement(ctx, deps)
  if (!mayReport(ctx.state.caller.ability, of.agreement, of.indicator)) throw forbidden()
  const period = Number(ctx.params.period)
  if (!(await reportsOf(deps.db, of.agreement.id)).some((report) => report.period === period)) throw notFound()
  const result = (await resultsOfIndicator(deps.db, of.indicator.id)).find((row) => row.period === period) ?? null
  show(ctx, deps, 'form', resultPage({...of, period, result}, formState, readerOf(ctx, deps)), formState.status)
}
