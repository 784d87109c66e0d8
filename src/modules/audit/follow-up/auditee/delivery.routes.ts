import {can, type Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {successorOf} from '#modules/personnel'
import {attachedFlash, filesFor} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, callout, fact, field, formGroup, type Routes, readerOf, type ShownForm} from '#web'
import {deliver} from '../../fieldwork/request/document-request.actions.ts'
import {requestBadge} from '../../fieldwork/request/document-request.page.ts'
import {type RequestRow, visibleRequest} from '../../fieldwork/request/document-request.store.ts'
import {requestSubject} from '../../fieldwork/request/document-request.ts'
import {mergedText} from './notice.page.ts'
import {agencyRequestPath, noticePath, noticesPath} from './notice.ts'
import {filesField} from './response.fields.ts'

/** A document request on the agency's side: shown and answered on one page. */
export function agencyRequestRoutes(router: Routes, deps: Deps): void {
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
  const id = String(ctx.params.id)
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await visibleRequest(deps.db, ability, id, 'deliver') : undefined
  if (!row) throw notFound()
  return row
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
