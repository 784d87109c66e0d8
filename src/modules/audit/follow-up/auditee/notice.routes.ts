import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, orNotFound} from '#lib'
import {findSuccessorUnit} from '#modules/personnel'
import {showIssuedDocument} from '#services/documents'
import {buildUploadSuccessMessage, listFileViews} from '#services/files'
import {formatDay} from '#thai'
import {
  type Ctx,
  callout,
  type FormViewContext,
  fact,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  parseQueryParams,
  type Routes,
  show,
} from '#web'
import {showDestroyedEngagement} from '../../disposal/destroyed.page.ts'
import {findEngagementAgency} from '../../fieldwork/agency/engagement-agency.store.ts'
import {engagementById} from '../../fieldwork/engagement/engagement.store.ts'
import {
  findStatedResponseDueDate,
  isFirstAgencyLetter,
  listDraftLetters,
  selectAgencyRows,
} from '../../fieldwork/report/agency-letter.ts'
import {formatNotifiedDates, listReceivedLetters} from '../../fieldwork/report/received-letters.ts'
import {listAmendmentsAfterReport} from '../../fieldwork/report/report-since.page.ts'
import {deliverRequestedDocuments} from '../../fieldwork/request/document-request.actions.ts'
import {documentRequestBadge} from '../../fieldwork/request/document-request.page.ts'
import {
  type DocumentRequestRow,
  listDocumentRequests,
  listUndeliveredRequests,
  visibleDocumentRequest,
} from '../../fieldwork/request/document-request.store.ts'
import {documentRequestSubject} from '../../fieldwork/request/document-request.ts'
import {listReceivedFollowUpLetters} from '../round/received-letters.ts'
import {agencyFindingRoutes} from './finding.routes.ts'
import {
  agencyAuditsPage,
  auditNoticePage,
  formatAgencyMergerNote,
  maxPendingAgencyItems,
  noticePageSize,
} from './notice.page.ts'
import {
  findVisibleAuditNotice,
  listAgencyEngagementFindings,
  listAgencyOpenFindings,
  listAuditNotices,
  listClosedFindingsWithDebt,
  listOrdersToAgency,
} from './notice.store.ts'
import {agencyAuditsPath, agencyRequestPath, auditeeNoticePath} from './notice.ts'
import {filesField} from './response.fields.ts'

/** A document request on the agency's side: shown and answered on one page. */
function agencyRequestRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'auditee'})('delivery', {
    path: agencyRequestPath(':id'),
    postTo: `${agencyRequestPath(':id')}/delivery`,
    load: (ctx: Ctx) => loadRequest(ctx, deps),
    fields: {
      files: filesField('auditee.delivery.files'),
      note: field.textarea(4000, {label: 'auditee.delivery.note', optional: true}),
    },
    view: 'audit/auditee/request',
    model: (row, shown, ctx) => requestPage(ctx, deps, row, shown),
    run: (tx, {id}, {note, files}) => deliverRequestedDocuments(tx, id, {note}, files),
    redirect: (_, {id}) => agencyRequestPath(id),
    flash: (attached) => buildUploadSuccessMessage('auditee.said.delivered', attached),
  })
}

async function loadRequest(ctx: Ctx, deps: Deps): Promise<DocumentRequestRow> {
  const {ability} = ctx.state.caller
  return orNotFound(await visibleDocumentRequest(deps.db, ability, idParam(ctx), 'deliver'))
}

async function requestPage(ctx: Ctx, deps: Deps, row: DocumentRequestRow, {form, state: {refused}}: FormViewContext) {
  const reader = getPageViewerContext(ctx, deps)
  const {t, lang, today} = reader
  const over = row.engagementState === 'closed' || row.engagementState === 'cancelled'
  const open = row.withdrawnReason === null && !over && can(reader.ability, 'deliver', documentRequestSubject, row)
  const title = row.what.length > 90 ? `${row.what.slice(0, 90)}…` : row.what
  return {
    title,
    crumbs: [
      {label: t('auditee.title'), href: agencyAuditsPath},
      {label: row.engagementTitle, href: auditeeNoticePath(row.engagementId)},
      {label: t('auditee.request.one'), href: null},
    ],
    badge: documentRequestBadge(row, row.engagementState, today, t),
    merged: formatAgencyMergerNote(
      row,
      row.agencyClosedOn === null ? null : await findSuccessorUnit(deps.db, row.agencyId),
      reader,
    ),
    what: row.what,
    facts: [
      fact(t('auditee.request.letter'), row.letter),
      fact(t('auditee.request.askedOn'), formatDay(row.askedOn, lang, 'long')),
      fact(t('auditee.request.dueOn'), formatDay(row.dueOn, lang, 'long')),
      fact(t('auditee.request.came'), row.deliveredOn && formatDay(row.deliveredOn, lang, 'long'), {
        note: row.deliveredByName,
      }),
    ],
    note: row.deliveryNote,
    withdrawn:
      row.withdrawnReason === null ? null : t('auditee.request.withdrawnBecause', {reason: row.withdrawnReason}),
    files: await listFileViews(deps, documentRequestSubject, row.id, t),
    delivered: row.deliveredOn !== null,
    refused: refused && callout('attention', t(refused.key, refused.values)),
    action: open ? `${agencyRequestPath(row.id)}/delivery` : null,
    verb: t(row.deliveredOn === null ? 'auditee.delivery.submit' : 'auditee.delivery.more'),
    back: auditeeNoticePath(row.engagementId),
    form,
  }
}

/** Routes for the audited agency: its audit notices, document requests and findings. */
export function auditeeRoutes(router: Routes, deps: Deps): void {
  router.get(agencyAuditsPath, async (ctx) => show(ctx, deps, 'audit/auditee/index', await loadList(ctx, deps)))
  agencyRequestRoutes(router, deps)
  agencyFindingRoutes(router, deps)
  router.get(auditeeNoticePath(':id'), (ctx) => showNotice(ctx, deps))
  router.get(`${auditeeNoticePath(':id')}/letters`, (ctx) => showLetter(ctx, deps))
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {db, clock} = deps
  const {id, engagementId} = orNotFound(await findVisibleAuditNotice(db, ctx.state.caller.ability, idParam(ctx)))
  const {name = 'notice'} = parseQueryParams(ctx)
  const letters = await listReceivedLetters(
    db,
    orNotFound(await engagementById(db, engagementId)),
    orNotFound(await findEngagementAgency(db, id)),
    clock.today(),
  )
  const {template, subjectId, edition} = orNotFound(letters.find((letter) => letter.name === name))
  const options = {latestOnly: true, upToEdition: edition, back: auditeeNoticePath(id), withSeal: name === 'report'}
  await showIssuedDocument(ctx, deps, template, subjectId, options)
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = getPageViewerContext(ctx, deps)
  if (!canSome(reader.ability, 'read', 'AuditNotice')) throw forbidden()
  const {before} = parseQueryParams(ctx)
  const from = before !== undefined && idPattern.test(before) ? before : null
  const read = {
    notices: await listAuditNotices(db, reader.ability, {before: from, limit: noticePageSize + 1}),
    requests: await listUndeliveredRequests(db, reader.ability, maxPendingAgencyItems),
    findings: await listAgencyOpenFindings(db, reader.ability, maxPendingAgencyItems + 1),
    owing: await listClosedFindingsWithDebt(db, reader.ability),
    onFirst: from === null,
  }
  return {...agencyAuditsPage(read, reader), followUpLetters: await listReceivedFollowUpLetters(db, reader)}
}

async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const reader = getPageViewerContext(ctx, deps)
  const notice = orNotFound(await findVisibleAuditNotice(db, reader.ability, idParam(ctx)))
  const {engagementId: id} = notice
  if (notice.destroyedOn) {
    const above = {label: reader.t('auditee.title'), href: agencyAuditsPath}
    return showDestroyedEngagement(ctx, deps, notice, notice.destroyedOn, above)
  }
  const engagement = orNotFound(await engagementById(db, id))
  const agency = orNotFound(await findEngagementAgency(db, notice.id))
  const draft = (await selectAgencyRows(db, notice, await listDraftLetters(db, engagement))).find(({entry}) => entry)
  const read = {
    notice,
    draft: draft && {
      sentOn: draft.entry?.sentOn ?? null,
      dueOn: isFirstAgencyLetter(draft) ? engagement.responseDueOn : findStatedResponseDueDate(draft),
    },
    auditDates: await formatNotifiedDates(db, engagement, agency, reader.today, reader.lang),
    letters: await listReceivedLetters(db, engagement, agency, reader.today),
    requests: await selectAgencyRows(db, notice, await listDocumentRequests(db, reader.ability, id)),
    findings: await selectAgencyRows(db, notice, await listAgencyEngagementFindings(db, reader.ability, id)),
    orders: await listOrdersToAgency(db, notice, reader.t),
    since: await listAmendmentsAfterReport(db, id, reader.t),
    successor: notice.agencyClosedOn === null ? null : await findSuccessorUnit(db, notice.agencyId),
  }
  show(ctx, deps, 'audit/auditee/notice', auditNoticePage(read, reader))
}
