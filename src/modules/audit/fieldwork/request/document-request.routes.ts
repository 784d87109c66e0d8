import {can, type Deps} from '#core'
import {conflict, forbidden, idsOf, notFound} from '#lib'
import {filesForMany, filesOfRecord} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, field, formGroup, type Routes, readerOf, withdrawalForm} from '#web'
import {wrongFilesForm} from '../../wrong-files-form.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, isOver} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {
  askForDocuments,
  deliveryWithdrawal,
  recordDelivery,
  removeDeliveredFiles,
  requestWithdrawal,
} from './document-request.actions.ts'
import {checkRequests, handDeliveryFields, requestFields} from './document-request.fields.ts'
import {crumbsOf, requestsPage} from './document-request.page.ts'
import {requestsOf} from './document-request.store.ts'
import {requestSubject, requestsPath} from './document-request.ts'

const all = requestsPath(':id')
const one = `${all}/:request`

type WithRequest = EngagementRow & {entry: DocumentRequestTable}

/** Throws forbidden if the engagement has ended, so that no form is shown, not even to display errors. */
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
      const entry = rows.find(({id}) => id === ctx.params.request)
      if (!entry) throw notFound()
      return {...engagement, entry}
    },
    requireOpen(row: WithRequest) {
      requireRunning(row)
      if (row.entry.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
      if (row.entry.deliveredOn !== null) throw conflict('auditee.problem.delivered')
    },
    version: ({entry}: WithRequest) => entry.version,
    page(row: WithRequest) {
      requireRunning(row)
      return {lead: row.entry.what}
    },
  }
  form('withdrawal', {
    path: `${one}/withdrawal`,
    ...withdrawalForm(deps, requestWithdrawal),
    ...ofRequest,
    fields: {reason: field.textarea(2000, {label: 'auditee.withdrawalForm.reason'})},
    flash: 'auditee.said.withdrawn',
  })
  form('deliveryWithdrawal', {
    path: `${one}/delivery/mistake`,
    async load(ctx: Ctx) {
      const row = await ofRequest.load(ctx)
      if (row.entry.deliveredOn === null) throw notFound()
      return row
    },
    ...withdrawalForm(deps, deliveryWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({what: t('auditCorrection.delivery', {what: entry.what})}),
  })
  form('files', {
    path: `${one}/files/removal`,
    load: ofRequest.load,
    ...wrongFilesForm(({entry}: WithRequest) => filesOfRecord(deps.db, requestSubject, entry.id)),
    run: (tx, {id, entry}, input) => removeDeliveredFiles(tx, id, entry.id, input),
  })
  form('hand', {
    path: `${one}/delivery`,
    ...ofRequest,
    fields: handDeliveryFields,
    values: () => ({deliveredOn: deps.clock.today()}),
    run: (tx, {id, entry}, input, {version}) => recordDelivery(tx, id, entry.id, {...input, version}),
    flash: 'auditee.said.deliveryRecorded',
  })
}

const mayAsk = (ctx: Ctx, {unitId}: EngagementRow) => can(ctx.state.caller.ability, 'ask', requestSubject, {unitId})

async function loadList(ctx: Ctx, deps: Deps) {
  const engagement = await engagementOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  // A peer reviewer may see the working papers, but not the document requests.
  if (!can(reader.ability, 'read', 'DocumentRequest', engagement)) throw notFound()
  const rows = await requestsOf(deps.db, reader.ability, engagement.id)
  const files = await filesForMany(deps, requestSubject, idsOf(rows), reader.t)
  const ask = mayAsk(ctx, engagement) && !isOver(engagement)
  const notNotified = engagement.notifiedOn === null
  const may = {ask: ask && !notNotified, notNotified}
  return requestsPage({engagement, rows, files, may}, reader)
}
