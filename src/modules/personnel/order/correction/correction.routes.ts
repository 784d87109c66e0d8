// The forms of a draft once more, with a reason, for a recorded order that is in force.

import type {Deps} from '#core'
import {conflict, type Problem} from '#lib'
import {fullName} from '#thai'
import {type Ctx, type Done, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm, zodProblems} from '#web/fields'
import {headingForm} from '../draft/draft.page.ts'
import {headingOf} from '../draft/draft.ts'
import {lineSeen, readLine, showLine, written} from '../line/line.routes.ts'
import {drafted} from '../order.routes.ts'
import {officialsByIds} from '../order.store.ts'
import {orderPath} from '../order.ts'
import {above} from '../order-form.page.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {correctHeading, correctLine} from './correction.actions.ts'
import {correctionPath, isCorrectable, reasoned, reasonField} from './correction.ts'

const one = correctionPath(':id')

export function orderCorrectionRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: one,
    show: async (ctx, formState) =>
      show(ctx, deps, 'form', headingForm(await seen(ctx, deps), [], formState, translatorFor(ctx)), formState.status),
    submit: (ctx) => submitHeading(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/lines/new`,
    action: `${one}/lines`,
    show: (ctx, formState) => showLine(ctx, deps, formState, null, seen),
    submit: (ctx) => submitLine(ctx, deps, null),
  })
  formRoute(router, {
    path: `${one}/lines/:line/change`,
    show: async (ctx, formState) => showLine(ctx, deps, formState, await lineSeen(ctx, deps), seen),
    submit: async (ctx) => submitLine(ctx, deps, await lineSeen(ctx, deps)),
  })
  formRoute(router, {
    path: `${one}/lines/:line/removal`,
    show: (ctx, formState) => showRemoval(ctx, deps, formState),
    async submit(ctx) {
      const {id} = await seen(ctx, deps)
      const line = await lineSeen(ctx, deps)
      return written(ctx, deps, 'lineRemoved', line, (tx) =>
        correctLine(tx, id, line.id, null, readForm(reasoned, ctx.state.body)),
      )
    },
  })
}

async function seen(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const order = await drafted(ctx, deps)
  if (!isCorrectable(order)) throw conflict('order.problem.notCorrectable')
  return order
}

/** A missing reason is said together with the other mistakes. */
function reasonProblems({state}: Ctx): Problem[] {
  const {error} = reasoned.safeParse({...state.body})
  return error ? zodProblems(error) : []
}

async function submitHeading(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id, kind, origin, correctsOrderId} = await seen(ctx, deps)
  const body = {...ctx.state.body, correctsOrderId: correctsOrderId ?? ''}
  const input = {...readForm(headingOf(kind, origin), body, reasonProblems(ctx)), ...readForm(reasoned, body)}
  return written(ctx, deps, 'headingChanged', null, (tx) => correctHeading(tx, deps, id, input))
}

async function submitLine(ctx: Ctx, deps: Deps, line: OrderLineTable | null): Promise<Done> {
  const order = await seen(ctx, deps)
  return written(ctx, deps, line ? 'lineChanged' : 'lineAdded', line, async (tx) => {
    const input = await readLine(tx, deps, {order, line}, ctx.state.body, reasonProblems(ctx))
    await correctLine(tx, order.id, line?.id ?? null, input, readForm(reasoned, ctx.state.body))
  })
}

async function showRemoval(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const order = await seen(ctx, deps)
  const {id, officialId} = await lineSeen(ctx, deps)
  const official = (await officialsByIds(deps.db, [officialId])).get(officialId)
  const t = translatorFor(ctx)
  const place = {
    title: t('order.line.removeWhat', {name: official ? fullName(official) : ''}),
    lead: t('order.correction.removalLead'),
    verb: t('order.line.remove'),
    above: above(t, order),
    action: `${correctionPath(order.id)}/lines/${id}/removal`,
    back: orderPath(order.id),
    version: order.version,
  }
  show(ctx, deps, 'form', formPage({...place, grave: true}, [reasonField], formState, t), formState.status)
}
