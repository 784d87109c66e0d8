// The pages for drafting indicators, one by one, and for setting all their weights at once.

import type {Deps} from '#core'
import {invalid, notFound, type Problem} from '#lib'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm, zodProblems} from '#web/fields'
import {agreementPath} from '../agreement/agreement.ts'
import {agreementOf, drafted} from '../agreement/agreement-of.routes.ts'
import {readerOf} from '../reader.ts'
import type {Draft} from './draft.actions.ts'
import {
  addIndicator,
  changeIndicator,
  indicatorProblems,
  notWholeAt,
  removeIndicator,
  weighIndicators,
} from './indicator.actions.ts'
import {ownersOf} from './indicator.store.ts'
import {indicatorForm, indicatorRemoval, readable, weightField} from './indicator.ts'
import {indicatorFormPage, weightsPage} from './indicator-form.page.ts'

const one = agreementPath(':id')
const change = changing(agreementOf, agreementPath, 'agreement.said.')

export function indicatorRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${one}/indicators/new`,
    action: `${one}/indicators`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: async (ctx) => {
      const input = await inputOf(ctx, deps)
      return change(ctx, deps, 'indicatorAdded', (tx, id) => addIndicator(tx, id, input))
    },
  })
  formRoute(router, {
    path: `${one}/indicators/:indicator`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: async (ctx) => {
      const input = await inputOf(ctx, deps)
      return change(ctx, deps, 'indicatorChanged', (tx, id) =>
        changeIndicator(tx, id, String(ctx.params.indicator), input),
      )
    },
  })
  actionRoute(router, `${one}/indicators/:indicator/removal`, (ctx) =>
    change(ctx, deps, 'indicatorRemoved', (tx, id) =>
      removeIndicator(tx, id, String(ctx.params.indicator), readForm(indicatorRemoval, ctx.state.body).version),
    ),
  )
  formRoute(router, {
    path: `${one}/weights`,
    show: async (ctx, formState) => {
      const {agreement, draft} = await drafted(ctx, deps)
      show(ctx, deps, 'form', weightsPage(agreement, draft, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) => submitWeights(ctx, deps),
  })
}

const indicatorAt = (ctx: Ctx, {indicators}: Draft) => {
  const {indicator: id} = ctx.params
  const row = id === undefined ? null : indicators.find((each) => each.id === id)
  if (row === undefined) throw notFound()
  return row
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {agreement, draft} = await drafted(ctx, deps)
  const row = indicatorAt(ctx, draft)
  const owner = row ? ((await ownersOf(deps.db, [row])).get(row.ownerOfficialId ?? '') ?? null) : null
  const page = indicatorFormPage(agreement, draft, {row, owner}, formState, readerOf(ctx, deps))
  show(ctx, deps, 'performance/indicator/form', page, formState.status)
}

/** Collects problems with single fields and with the indicator among the others, so that all are shown at once. */
async function inputOf(ctx: Ctx, deps: Deps) {
  const {draft} = await drafted(ctx, deps)
  const row = indicatorAt(ctx, draft)
  const more = await indicatorProblems(deps.db, draft, row?.id ?? null, readable(ctx.state.body))
  return readForm(indicatorForm, ctx.state.body, more)
}

async function submitWeights(ctx: Ctx, deps: Deps) {
  const {draft} = await drafted(ctx, deps)
  const problems: Problem[] = []
  const weights = new Map<string, number>()
  for (const {id} of draft.indicators) {
    const field = `weight-${id}`
    const read = weightField().safeParse(ctx.state.body[field])
    if (read.success) weights.set(id, read.data)
    else problems.push(...zodProblems(read.error).map(({message}) => ({field, message})))
  }
  const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
  const whole = problems.length === 0 ? notWholeAt(draft.indicators, total) : null
  if (whole) problems.push(whole)
  if (problems.length > 0) throw invalid(problems)
  return change(ctx, deps, 'weighed', (tx, id) => weighIndicators(tx, id, weights, String(ctx.state.body.seen ?? '')))
}
