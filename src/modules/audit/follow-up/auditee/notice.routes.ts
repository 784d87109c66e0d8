import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, orNotFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {attachedFlash, filesFor} from '#services/files'
import {listRoutes} from '#services/lists'
import {formatDay} from '#thai'
import {
  type Ctx,
  callout,
  fact,
  field,
  formGroup,
  idParam,
  queryOf,
  type Routes,
  readerOf,
  type ShownForm,
  show,
} from '#web'
import {showDestroyedEngagement} from '../../disposal/destroyed.page.ts'
import {editionsSince} from '../../fieldwork/report/report-since.page.ts'
import {deliver} from '../../fieldwork/request/document-request.actions.ts'
import {requestBadge} from '../../fieldwork/request/document-request.page.ts'
import {
  owedRequests,
  type RequestRow,
  requestsOf,
  visibleRequest,
} from '../../fieldwork/request/document-request.store.ts'
import {requestSubject} from '../../fieldwork/request/document-request.ts'
import {agencyFindingRoutes} from './finding.routes.ts'
import {mergedText, mostWaiting, noticePage, noticePageSize, noticesPage} from './notice.page.ts'
import {
  findingsOfNotice,
  listNotices,
  openFindingsOf,
  ordersGiven,
  owingFindingsOf,
  visibleNotice,
} from './notice.store.ts'
import {agencyRequestPath, noticePath, noticesPath} from './notice.ts'
import {filesField} from './response.fields.ts'

/** A document request on the agency's side: shown and answered on one page. */
function agencyRequestRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'auditee'})('delivery', {
    path: agencyRequestPath(':id'),
    postTo: `${agencyRequestPath(':id')}/delivery`,
    load: (ctx: Ctx) => requestOf(ctx, deps),
    fields: {
      files: filesField('auditee.delivery.files'),
      note: field.textarea(4000, {label: 'auditee.delivery.note', optional: true}),
    },
    view: 'audit/auditee/request',
    model: (row, shown, ctx) => requestPage(ctx, deps, row, shown),
    run: (tx, {id}, {note, files}) => deliver(tx, id, {note}, files),
    redirect: (_, {id}) => agencyRequestPath(id),
    flash: (attached) => attachedFlash('auditee.said.delivered', attached),
  })
}

async function requestOf(ctx: Ctx, deps: Deps): Promise<RequestRow> {
  const {ability} = ctx.state.caller
  return orNotFound(await visibleRequest(deps.db, ability, idParam(ctx), 'deliver'))
}

async function requestPage(ctx: Ctx, deps: Deps, row: RequestRow, {form, state: {refused}}: ShownForm) {
  const reader = readerOf(ctx, deps)
  const {t, lang, today} = reader
  const over = row.engagementState === 'closed' || row.engagementState === 'cancelled'
  const open = row.withdrawnReason === null && !over && can(reader.ability, 'deliver', requestSubject, row)
  const title = row.what.length > 90 ? `${row.what.slice(0, 90)}…` : row.what
  return {
    title,
    crumbs: [
      {label: t('auditee.title'), href: noticesPath},
      {label: row.engagementTitle, href: noticePath(row.engagementId)},
      {label: t('auditee.request.one'), href: null},
    ],
    badge: requestBadge(row, today, t),
    merged: mergedText(row, row.agencyClosedOn === null ? null : await successorOf(deps.db, row.agencyId), reader),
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
    files: await filesFor(deps, requestSubject, row.id, t),
    delivered: row.deliveredOn !== null,
    refused: refused && callout('attention', t(refused.key, refused.values)),
    action: open ? `${agencyRequestPath(row.id)}/delivery` : null,
    verb: t(row.deliveredOn === null ? 'auditee.delivery.submit' : 'auditee.delivery.more'),
    back: noticePath(row.engagementId),
    form,
  }
}

/** Routes for the audited agency: its audit notices, document requests and findings. */
export function auditeeRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: noticesPath, view: 'audit/auditee/index', page: (ctx) => loadList(ctx, deps)})
  agencyRequestRoutes(router, deps)
  agencyFindingRoutes(router, deps)
  router.get(noticePath(':id'), (ctx) => showOne(ctx, deps))
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', 'AuditNotice')) throw forbidden()
  const {before} = queryOf(ctx)
  const from = before !== undefined && idPattern.test(before) ? before : null
  const read = {
    notices: await listNotices(db, reader.ability, {before: from, limit: noticePageSize + 1}),
    requests: await owedRequests(db, reader.ability, mostWaiting),
    findings: await openFindingsOf(db, reader.ability, mostWaiting + 1),
    owing: await owingFindingsOf(db, reader.ability),
    onFirst: from === null,
  }
  return noticesPage(read, reader)
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const reader = readerOf(ctx, deps)
  const id = idParam(ctx)
  const notice = orNotFound(await visibleNotice(db, reader.ability, id))
  if (notice.destroyedOn) {
    const above = {label: reader.t('auditee.title'), href: noticesPath}
    return showDestroyedEngagement(ctx, deps, notice, notice.destroyedOn, above)
  }
  const read = {
    notice,
    requests: await requestsOf(db, reader.ability, id),
    findings: await findingsOfNotice(db, reader.ability, id),
    orders: await ordersGiven(db, notice, reader.t),
    since: await editionsSince(db, id, reader.t),
    successor: notice.agencyClosedOn === null ? null : await successorOf(db, notice.agencyId),
  }
  show(ctx, deps, 'audit/auditee/notice', noticePage(read, reader))
}
