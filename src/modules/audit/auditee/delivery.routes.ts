import {can, type Deps, transact} from '#core'
import {idPattern, newId, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {successorOf} from '#modules/personnel'
import {type Attached, attachedFlash, filesFor, uploadsOf} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, callerOf, type Done, type FormState, formModel, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../reader.ts'
import {deliver} from '../request/document-request.actions.ts'
import {requestBadge} from '../request/document-request.page.ts'
import {type RequestRow, visibleRequest} from '../request/document-request.store.ts'
import {delivery, requestSubject} from '../request/document-request.ts'
import {mergedText} from './notice.page.ts'
import {agencyRequestPath, noticePath, noticesPath} from './notice.ts'

/** A document request on the agency's side: shown and answered on one page. */
export function agencyRequestRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: agencyRequestPath(':id'),
    action: `${agencyRequestPath(':id')}/delivery`,
    show: (ctx, formState) => showRequest(ctx, deps, formState),
    submit: (ctx) => submitDelivery(ctx, deps),
  })
}

async function requestOf(ctx: Ctx, deps: Deps): Promise<RequestRow> {
  const id = String(ctx.params.id)
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await visibleRequest(deps.db, ability, id, 'deliver') : undefined
  if (!row) throw notFound()
  return row
}

async function showRequest(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await requestOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {t, lang, today} = reader
  const over = row.engagementState === 'closed' || row.engagementState === 'cancelled'
  const open = row.withdrawnReason === null && !over && can(reader.ability, 'deliver', requestSubject, row)
  const fields = [
    {
      name: 'files',
      kind: 'file',
      label: 'auditee.delivery.files',
      help: 'auditee.delivery.filesHelp',
      optional: true,
      multiple: true,
      accept: acceptedFiles(),
    },
    {name: 'note', kind: 'textarea', label: 'auditee.delivery.note', optional: true, max: 4000},
  ] as const
  const title = row.what.length > 90 ? `${row.what.slice(0, 90)}…` : row.what
  show(
    ctx,
    deps,
    'audit/auditee/request',
    {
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
        {label: t('auditee.request.letter'), value: row.letter, href: null, note: null},
        {label: t('auditee.request.askedOn'), value: formatDay(row.askedOn, lang, 'long'), href: null, note: null},
        {label: t('auditee.request.dueOn'), value: formatDay(row.dueOn, lang, 'long'), href: null, note: null},
        {
          label: t('auditee.request.came'),
          value: row.deliveredOn && formatDay(row.deliveredOn, lang, 'long'),
          href: null,
          note: row.deliveredByName,
        },
      ],
      note: row.deliveryNote,
      withdrawn:
        row.withdrawnReason === null ? null : t('auditee.request.withdrawnBecause', {reason: row.withdrawnReason}),
      files: await filesFor(deps, requestSubject, row.id, t),
      delivered: row.deliveredOn !== null,
      refused: formState.refused && {
        tone: 'attention',
        title: t(formState.refused.key, formState.refused.values),
        text: null,
        items: [],
      },
      action: open ? `${agencyRequestPath(row.id)}/delivery` : null,
      verb: t(row.deliveredOn === null ? 'auditee.delivery.submit' : 'auditee.delivery.more'),
      back: noticePath(row.engagementId),
      form: formModel({fields, submission: newId()}, formState.values ?? {}, formState.problems, t),
    },
    formState.status,
  )
}

async function submitDelivery(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await requestOf(ctx, deps)
  let attached: Attached = {kept: 0, repeated: []}
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const {note} = readForm(delivery, ctx.state.body)
    attached = await deliver(tx, id, {note}, uploadsOf(ctx.state.uploads))
    return agencyRequestPath(id)
  })
  return {location, flash: attachedFlash('auditee.said.delivered', attached)}
}
