import {type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, invalidField, notFound} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {nextOrderNumber, registerYear, writtenNumber} from '#services/registers'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {attachToOrder, enforceRecorded, issueOrder, mayDraft, proposeOrder} from './order.actions.ts'
import {approvingSignature, orders} from './order.store.ts'
import {isDiscipline, issue, orderPath, orderStep, ordersPath} from './order.ts'
import {issueForm, proposeForm, scanForm} from './order-form.page.ts'
import {orderShown} from './page/page.ts'
import {orderForm, paysSeen} from './paper/paper.page.ts'
import {orderPaper} from './paper/paper.proposal.ts'
import type {OrderTable} from './tables.ts'

const one = `${ordersPath}/:id`

const change = changing(orderOf, orderPath, 'order.said.')

export function orderRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: one,
    action: `${one}/enforcement`,
    show: (ctx, formState) => showOrder(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'issued', (tx, id) => enforceRecorded(tx, id, readForm(orderStep, ctx.state.body))),
  })
  router.get(`${one}/print`, (ctx) => printOrder(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) =>
      showOwn(ctx, deps, formState, (order) => proposeForm(order, orderPaper.routes, formState, translatorFor(ctx))),
    submit: (ctx) => submitProposal(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/issue`,
    show: (ctx, formState) => showIssue(ctx, deps, formState),
    submit: (ctx) => change(ctx, deps, 'issued', (tx, id) => issueOrder(tx, deps, id, readForm(issue, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/scans/new`,
    action: `${one}/scans`,
    show: (ctx, formState) => showOwn(ctx, deps, formState, (order) => scanForm(order, formState, translatorFor(ctx))),
    submit: (ctx) => attachScan(ctx, deps),
  })
}

/** Attaches a scan of the signed order. There may be several, also after the order is in force. */
async function attachScan(ctx: Ctx, deps: Deps): Promise<Done> {
  const [file] = ctx.state.uploads.filter(({field}) => field === 'file')
  if (!file) throw invalidField('file', 'form.required')
  return change(ctx, deps, 'scanned', (tx, id) => attachToOrder(tx, deps, id, file))
}

/** The order at this address, if this reader may see it. @throws Refusal not-found */
export async function orderOf(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await orders.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** `refused`: why a recorded order was not put in force. The problems of its lines are on the page anyway. */
async function showOrder(ctx: Ctx, deps: Deps, {refused, status}: FormState): Promise<void> {
  const order = await orderOf(ctx, deps)
  const {caller, lang} = ctx.state
  const page = await orderShown(deps, caller, order, queryOf(ctx), lang)
  const payload = refused && {
    tone: 'attention',
    text: null,
    items: [],
    ...page.notice,
    title: translatorFor(ctx)(refused.key, refused.values),
  }
  show(ctx, deps, 'personnel/order/show', {...page, notice: payload ?? page.notice}, status)
}

/** Only the province's own orders are printed here. For others the scan is the paper; that of discipline lies in its docket. */
async function printOrder(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await orderOf(ctx, deps)
  if (order.origin !== 'own' || isDiscipline(order.kind)) throw notFound()
  await showIssued(ctx, deps, orderForm, order.id, {may: await paysSeen(deps.db, order, ctx.state.caller)})
}

/** The order at this address, for those who make orders. @throws Refusal not-found, forbidden */
export async function drafted(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const order = await orderOf(ctx, deps)
  if (!mayDraft(ctx.state.caller.ability, order.unitId)) throw forbidden()
  return order
}

/**
 * The draft at this address, for those who may change it.
 * @throws Refusal not-found, forbidden; conflict when it is no longer a draft
 */
export async function draftSeen(ctx: Ctx, deps: Deps): Promise<OrderTable> {
  const order = await drafted(ctx, deps)
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return order
}

type OwnForm = (order: OrderTable) => ReturnType<typeof proposeForm>

async function showOwn(ctx: Ctx, deps: Deps, formState: FormState, form: OwnForm): Promise<void> {
  show(ctx, deps, 'form', form(await drafted(ctx, deps)), formState.status)
}

async function showIssue(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const order = await drafted(ctx, deps)
  const today = formatDay(deps.clock.today(), ctx.state.lang, 'numeric')
  const signature = order.decisionId === null ? [] : await approvingSignature(deps.db, order.decisionId)
  const year = registerYear(deps.clock.today())
  const next = writtenNumber({number: await nextOrderNumber(deps.db, order.unitId, year), year})
  show(ctx, deps, 'form', issueForm(order, {today, next, signature}, formState, translatorFor(ctx)), formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await orderOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeOrder(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'order.said.proposed'}}
}
