import {can, type Deps, type Tx, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {filesForMany} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {type EngagementRow, visibleEngagement} from '../engagement/engagement.store.ts'
import {isOver} from '../engagement/engagement.ts'
import {readerOf} from '../reader.ts'
import {askForDocuments, recordDelivery, withdrawRequest} from './document-request.actions.ts'
import {askForm, handForm, requestsPage, withdrawalForm} from './document-request.page.ts'
import {requestsOf} from './document-request.store.ts'
import {handDelivery, requestSubject, requestsInput, requestsPath, requestWithdrawal} from './document-request.ts'

const all = requestsPath(':id')
const one = `${all}/:request`

/** The document requests of an engagement, on the audit unit's side. */
export function requestRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${all}/new`,
    action: all,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(all, (ctx) => showAll(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/withdrawal`,
    show: async (ctx, formState) => {
      const place = await placeOf(ctx, deps, formState)
      show(ctx, deps, 'form', withdrawalForm(place, formState, translatorFor(ctx)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'auditee.said.withdrawn', (tx, id, request) =>
        withdrawRequest(tx, id, request, readForm(requestWithdrawal, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/delivery`,
    show: async (ctx, formState) => {
      const place = await placeOf(ctx, deps, formState)
      const today = formatDay(deps.clock.today(), ctx.state.lang, 'numeric')
      show(ctx, deps, 'form', handForm(place, formState, translatorFor(ctx), today), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'auditee.said.deliveryRecorded', (tx, id, request) =>
        recordDelivery(tx, id, request, readForm(handDelivery, ctx.state.body)),
      ),
  })
}

async function engagementOf(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await visibleEngagement(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

const mayAsk = (ctx: Ctx, engagement: EngagementRow): boolean =>
  can(ctx.state.caller.ability, 'ask', requestSubject, {unitId: engagement.unitId}) && !isOver(engagement)

async function showAll(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  // a peer from outside reviews the papers and sees nothing else
  if (!can(reader.ability, 'read', 'DocumentRequest', engagement)) throw notFound()
  const rows = await requestsOf(deps.db, reader.ability, engagement.id)
  const files = await filesForMany(
    deps,
    requestSubject,
    rows.map(({id}) => id),
    reader.t,
  )
  const ask = mayAsk(ctx, engagement)
  const notNotified = engagement.notifiedOn === null
  const may = {ask: ask && !notNotified, notNotified}
  show(ctx, deps, 'audit/request/index', requestsPage({engagement, rows, files, may}, reader))
}

/** The engagement, for a form that could succeed. A refused form is always shown again with what was typed. */
async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  if (!mayAsk(ctx, engagement)) throw forbidden()
  if (formState.values === null && engagement.notifiedOn === null) throw conflict('auditee.problem.notNotified')
  const today = formatDay(deps.clock.today(), ctx.state.lang, 'numeric')
  show(ctx, deps, 'form', askForm(engagement, formState, translatorFor(ctx), today), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await engagementOf(ctx, deps)
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    count = await askForDocuments(tx, id, readForm(requestsInput, ctx.state.body))
    return requestsPath(id)
  })
  return {location, flash: {key: 'auditee.said.asked', values: {count}}, created: true}
}

async function placeOf(ctx: Ctx, deps: Deps, formState: FormState) {
  const engagement = await engagementOf(ctx, deps)
  if (!mayAsk(ctx, engagement)) throw forbidden()
  const rows = await requestsOf(deps.db, ctx.state.caller.ability, engagement.id)
  const row = rows.find(({id}) => id === ctx.params.request)
  if (!row) throw notFound()
  if (formState.values === null && row.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
  if (formState.values === null && row.deliveredOn !== null) throw conflict('auditee.problem.delivered')
  return {engagement, row}
}

async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, id: string, request: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = await engagementOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id, String(ctx.params.request))
    return requestsPath(id)
  })
  return {location, flash: {key: flashKey}}
}
