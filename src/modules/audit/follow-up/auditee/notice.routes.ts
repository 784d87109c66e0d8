import {canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, readerOf, show} from '#web'
import {showDestroyedEngagement} from '../../disposal/destroyed.page.ts'
import {editionsSince} from '../../fieldwork/report/report-since.page.ts'
import {owedRequests, requestsOf} from '../../fieldwork/request/document-request.store.ts'
import {agencyRequestRoutes} from './delivery.routes.ts'
import {agencyFindingRoutes} from './finding.routes.ts'
import {mostWaiting, noticePage, noticePageSize, noticesPage} from './notice.page.ts'
import {
  findingsOfNotice,
  listNotices,
  openFindingsOf,
  ordersGiven,
  owingFindingsOf,
  visibleNotice,
} from './notice.store.ts'
import {noticePath, noticesPath} from './notice.ts'

/** The agency's side: the audits it was notified of, the documents it is asked for, and the findings. */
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
  const id = String(ctx.params.id)
  const notice = idPattern.test(id) ? await visibleNotice(db, reader.ability, id) : undefined
  if (!notice) throw notFound()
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
