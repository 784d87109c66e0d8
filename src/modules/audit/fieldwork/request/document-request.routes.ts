import {can, type Deps} from '#core'
import {conflict, forbidden, notFound, pluckIds} from '#lib'
import {filesOfRecord, listFileViewsByRecord} from '#services/files'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show, withdrawalForm} from '#web'
import {agenciesById} from '../../agencies.ts'
import {buildMistakenFileRemovalForm} from '../../wrong-files-form.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'
import {loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {
  deliveryWithdrawal,
  documentRequestWithdrawal,
  listRequestableAgencies,
  recordDelivery,
  removeDeliveredFiles,
  requestDocuments,
} from './document-request.actions.ts'
import {documentRequestFields, handDeliveryFields, validateDocumentRequests} from './document-request.fields.ts'
import {documentRequestCrumbs, documentRequestsPage} from './document-request.page.ts'
import {listDocumentRequests} from './document-request.store.ts'
import {documentRequestSubject, documentRequestsPath} from './document-request.ts'

const requestsRoute = documentRequestsPath(':id')
const requestRoute = `${requestsRoute}/:request`

type WithRequest = EngagementRow & {entry: DocumentRequestTable}

/** Throws forbidden if the engagement has ended, so that no form is shown, not even to display errors. */
function requireRunning(engagement: EngagementRow): void {
  if (isEngagementClosedOrCancelled(engagement)) throw forbidden()
}

/** The document requests of an engagement, on the audit unit's side. */
export function documentRequestRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const engagement = await loadRequestedEngagement(ctx, deps)
    if (!mayAsk(ctx, engagement)) throw forbidden()
    return engagement
  }
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditee',
    keyOf: (name) => `auditee.${name}Form`,
    load,
    above: (row, t) => [
      ...documentRequestCrumbs(row, t),
      {label: t('auditee.request.title'), href: documentRequestsPath(row.id)},
    ],
  })
  form('ask', {
    path: `${requestsRoute}/new`,
    postTo: requestsRoute,
    requireOpen(row) {
      requireRunning(row)
      if (row.notifiedOn === null)
        throw conflict('auditee.problem.notNotified', {
          remedy: {label: 'engagement.go.notified', href: engagementPath(row.id)},
        })
    },
    fields: documentRequestFields,
    async widgets({id}) {
      const options = (await listRequestableAgencies(deps.db, id)).map((it) => ({
        value: it.agencyId,
        label: it.agencyName,
      }))
      return {agencyIds: options.length > 1 ? {options} : null}
    },
    async values(row) {
      requireRunning(row)
      const agencyIds = (await listRequestableAgencies(deps.db, row.id)).map(({agencyId}) => agencyId)
      return {askedOn: deps.clock.today(), agencyIds}
    },
    lead: async ({id}) => ({
      agency: (await listRequestableAgencies(deps.db, id)).map((it) => it.agencyName).join(', '),
    }),
    check: validateDocumentRequests,
    run: (tx, {id}, input) => requestDocuments(tx, id, input),
    flash: (count) => ({key: 'auditee.said.asked', values: {count}}),
    created: true,
  })
  router.get(requestsRoute, async (ctx) => show(ctx, deps, 'audit/request/index', await loadList(ctx, deps)))

  const ofRequest = {
    async load(ctx: Ctx): Promise<WithRequest> {
      const engagement = await load(ctx)
      const rows = await listDocumentRequests(deps.db, ctx.state.caller.ability, engagement.id)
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
    path: `${requestRoute}/withdrawal`,
    ...withdrawalForm(deps, documentRequestWithdrawal),
    ...ofRequest,
    fields: {reason: field.textarea(2000, {label: 'auditee.withdrawalForm.reason'})},
    flash: 'auditee.said.withdrawn',
  })
  form('deliveryWithdrawal', {
    path: `${requestRoute}/delivery/mistake`,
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
    path: `${requestRoute}/files/removal`,
    load: ofRequest.load,
    ...buildMistakenFileRemovalForm(({entry}: WithRequest) => filesOfRecord(deps.db, documentRequestSubject, entry.id)),
    run: (tx, {id, entry}, input) => removeDeliveredFiles(tx, id, entry.id, input),
  })
  form('hand', {
    path: `${requestRoute}/delivery`,
    ...ofRequest,
    fields: handDeliveryFields,
    values: () => ({deliveredOn: deps.clock.today()}),
    run: (tx, {id, entry}, input, {version}) => recordDelivery(tx, id, entry.id, {...input, version}),
    flash: 'auditee.said.deliveryRecorded',
  })
}

const mayAsk = (ctx: Ctx, {unitId}: EngagementRow) =>
  can(ctx.state.caller.ability, 'ask', documentRequestSubject, {unitId})

async function loadList(ctx: Ctx, deps: Deps) {
  const engagement = await loadRequestedEngagement(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  // A peer reviewer may see the working papers, but not the document requests.
  if (!can(reader.ability, 'read', 'DocumentRequest', engagement)) throw notFound()
  const rows = await listDocumentRequests(deps.db, reader.ability, engagement.id)
  const files = await listFileViewsByRecord(deps, documentRequestSubject, pluckIds(rows), reader.t)
  const ask = mayAsk(ctx, engagement) && !isEngagementClosedOrCancelled(engagement)
  const notNotified = engagement.notifiedOn === null
  const may = {ask: ask && !notNotified, notNotified}
  const known = await agenciesById(deps.db)
  const named = rows.map((row) => ({...row, agencyName: known.get(row.agencyId)?.name ?? ''}))
  return documentRequestsPage({engagement, rows: named, files, may}, reader)
}
