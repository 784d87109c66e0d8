import {can, type Deps} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {filesForMany, filesOfRecord} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, field, formGroup, type Routes, readerOf} from '#web'
import {type EngagementRow, visibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath, isOver} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'
import {mistakeForm} from '../mistake-form.ts'
import {wrongFilesForm} from '../wrong-files-form.ts'
import {
  askForDocuments,
  recordDelivery,
  removeDeliveredFiles,
  withdrawDelivery,
  withdrawRequest,
} from './document-request.actions.ts'
import {checkRequests, handDeliveryFields, requestFields} from './document-request.fields.ts'
import {crumbsOf, requestsPage} from './document-request.page.ts'
import {requestsOf} from './document-request.store.ts'
import {requestSubject, requestsPath} from './document-request.ts'

const all = requestsPath(':id')
const one = `${all}/:request`

type WithRequest = EngagementRow & {request: DocumentRequestTable}

/** Once the engagement is over no form is shown, not even a refused one. */
function requireRunning(engagement: EngagementRow): void {
  if (isOver(engagement)) throw forbidden()
}

/** The document requests of an engagement, on the audit unit's side. */
export function requestRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const engagement = await engagementOf(ctx, deps)
    if (!mayAsk(ctx, engagement)) throw forbidden()
    return engagement
  }
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditee',
    keyOf: (name) => `auditee.${name}Form`,
    load,
    above: (row, t) => [...crumbsOf(row, t), {label: t('auditee.request.title'), href: requestsPath(row.id)}],
  })
  form('ask', {
    path: `${all}/new`,
    postTo: all,
    requireOpen(row) {
      requireRunning(row)
      if (row.notifiedOn === null)
        throw conflict('auditee.problem.notNotified', {
          remedy: {label: 'engagement.go.notified', href: engagementPath(row.id)},
        })
    },
    fields: requestFields,
    values(row) {
      requireRunning(row)
      return {askedOn: deps.clock.today()}
    },
    lead: (row) => ({agency: row.agencyName}),
    check: checkRequests,
    run: (tx, {id}, input) => askForDocuments(tx, id, input),
    flash: (count) => ({key: 'auditee.said.asked', values: {count}}),
    created: true,
  })
  listRoutes(router, deps, {path: all, view: 'audit/request/index', page: (ctx) => loadList(ctx, deps)})

  const ofRequest = {
    async load(ctx: Ctx): Promise<WithRequest> {
      const engagement = await load(ctx)
      const rows = await requestsOf(deps.db, ctx.state.caller.ability, engagement.id)
      const request = rows.find(({id}) => id === ctx.params.request)
      if (!request) throw notFound()
      return {...engagement, request}
    },
    requireOpen(row: WithRequest) {
      requireRunning(row)
      if (row.request.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
      if (row.request.deliveredOn !== null) throw conflict('auditee.problem.delivered')
    },
    version: ({request}: WithRequest) => request.version,
    page(row: WithRequest) {
      requireRunning(row)
      return {lead: row.request.what}
    },
  }
  form('withdrawal', {
    path: `${one}/withdrawal`,
    ...ofRequest,
    fields: {reason: field.textarea(2000, {label: 'auditee.withdrawalForm.reason'})},
    run: (tx, {id, request}, {reason}, {version}) => withdrawRequest(tx, id, request.id, {reason, version}),
    flash: 'auditee.said.withdrawn',
  })
  form('mistake', {
    path: `${one}/delivery/mistake`,
    ...mistakeForm({
      load,
      param: 'request',
      entries: async ({id}, {state}) =>
        (await requestsOf(deps.db, state.caller.ability, id)).filter(({deliveredOn}) => deliveredOn !== null),
      describe: ({what}, t) => t('auditSlip.delivery', {what}),
    }),
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, {reason}, {version}) => withdrawDelivery(tx, id, entry.id, {reason, version}),
  })
  form('files', {
    path: `${one}/files/removal`,
    load: ofRequest.load,
    ...wrongFilesForm(({request}: WithRequest) => filesOfRecord(deps.db, requestSubject, request.id)),
    run: (tx, {id, request}, input) => removeDeliveredFiles(tx, id, request.id, input),
  })
  form('hand', {
    path: `${one}/delivery`,
    ...ofRequest,
    fields: handDeliveryFields,
    values: () => ({deliveredOn: deps.clock.today()}),
    run: (tx, {id, request}, input, {version}) => recordDelivery(tx, id, request.id, {...input, version}),
    flash: 'auditee.said.deliveryRecorded',
  })
}

async function engagementOf(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await visibleEngagement(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

const mayAsk = (ctx: Ctx, {unitId}: EngagementRow) => can(ctx.state.caller.ability, 'ask', requestSubject, {unitId})

async function loadList(ctx: Ctx, deps: Deps) {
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
  const ask = mayAsk(ctx, engagement) && !isOver(engagement)
  const notNotified = engagement.notifiedOn === null
  const may = {ask: ask && !notNotified, notNotified}
  return requestsPage({engagement, rows, files, may}, reader)
}
