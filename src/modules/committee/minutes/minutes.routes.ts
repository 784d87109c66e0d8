import {can, type Deps} from '#core'
import {conflict, forbidden, notFound, once, orNotFound, pluckIds} from '#lib'
import {showDocument, signerNote} from '#services/documents'
import {loadTimeline} from '#services/history'
import {
  type Ctx,
  correctionReason,
  formGroup,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {listAgendaItemPositions} from '../agenda/agenda-item.store.ts'
import {numberAgendaItems} from '../agenda/agenda-item.ts'
import {formatSecretDocumentTitle} from '../agenda/download-name.ts'
import {findMismatchedVotes} from '../correction/mismatched-votes.ts'
import {highestSecrecyLabel} from '../meeting/agenda.paper.ts'
import {findNextMeeting, type MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {loadFullMeetingData} from '../meeting/meeting-file.ts'
import {
  canEditMeeting,
  meetingCrumbs,
  requireEditableMeeting,
  requireVisibleMeeting,
} from '../meeting/meeting-reading.ts'
import type {MinutesTable} from '../tables.ts'
import {loadExtractCertification} from './extract-certification.ts'
import {
  answerMinutesRemark,
  assertMeetingNeedsMinutes,
  commentOnMinutes,
  confirmMinutes,
  createDraftMinutes,
  editMinutes,
  minutesCommentFields,
  minutesCompletionFields,
  minutesConfirmationFields,
  minutesFields,
  noteMinutesUpdate,
  recordMinutesCompletion,
  remarkAnswerFields,
  sendMinutes,
  withdrawMinutesRemark,
} from './minutes.actions.ts'
import {listMinutesItems, minutesPage} from './minutes.page.ts'
import {buildMinutesExtractSheet, loadMinutesAuditTrailSeal, minutesConfirmationStatus} from './minutes.paper.ts'
import {
  findSentMinutesUpdate,
  listBallotsOfResolutions,
  listPossibleMinutesConfirmationMeetings,
  listTasksOfResolutions,
  listVisibleMinutesComments,
  visibleMinutes,
} from './minutes.store.ts'
import {minutesCompletionPath, minutesPath, minutesSubject} from './minutes.ts'
import {buildMinutesDocument, buildRedactedMinutes, parseStoredMinutes} from './minutes-document.ts'

const minutesRoute = minutesPath(':id')

function requireUnconfirmed({minutes}: {minutes: MinutesTable}): void {
  if (minutes.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}

export function minutesRoutes(router: Routes, deps: Deps): void {
  router.get(minutesRoute, (ctx) => showMinutes(ctx, deps))
  router.get(`${minutesRoute}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${minutesRoute}/items/:item/extract`, (ctx) => showExtract(ctx, deps))
  minutesFormRoutes(router, deps)
}

function minutesFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{meeting: MeetingRow}>(router, deps, {
    messages: 'minutes',
    keyOf: (name) => `minutes.${name}`,
    load: async (ctx) => ({meeting: await requireVisibleMeeting(ctx, deps)}),
    above: ({meeting}, t) => [...meetingCrumbs(meeting, t), {label: t('minutes.one'), href: minutesPath(meeting.id)}],
  })
  const editable = async (ctx: Ctx) => withMinutes(ctx, deps, await requireEditableMeeting(ctx, deps))
  form('beginning', {
    postTo: minutesRoute,
    run: (tx, {meeting}) => createDraftMinutes(tx, meeting.id),
    flash: 'minutes.said.begun',
  })
  form('sending', {
    postTo: `${minutesRoute}/sending`,
    run: (tx, {meeting}) => sendMinutes(tx, deps, meeting.id),
    flash: 'minutes.said.sent',
  })
  form('updateNote', {
    postTo: `${minutesRoute}/update-note`,
    run: (tx, {meeting}) => noteMinutesUpdate(tx, meeting.id),
    flash: 'minutes.said.updateNoted',
  })
  form('edit', {
    path: `${minutesRoute}/edit`,
    load: editable,
    requireOpen: requireUnconfirmed,
    fields: minutesFields,
    merges: true,
    values: ({minutes}) => minutes,
    version: ({minutes}) => minutes.version,
    run: (tx, {meeting}, input, {version}) => editMinutes(tx, meeting.id, {...input, version}),
    flash: 'minutes.said.edited',
  })
  form('completion', {
    path: minutesCompletionPath(':id'),
    async load(ctx: Ctx) {
      const meeting = await requireEditableMeeting(ctx, deps)
      return {meeting, minutes: await visibleMinutes(deps.db, ctx.state.caller.ability, meeting.id)}
    },
    requireOpen: ({meeting}) => assertMeetingNeedsMinutes(meeting),
    fields: minutesCompletionFields,
    widgets: ({minutes}) => (minutes ? {} : {reason: null}),
    values: ({minutes}) => minutes ?? {completedOn: deps.clock.today()},
    version: ({minutes}) => minutes?.version ?? 0,
    page: ({meeting, minutes}, t) => (minutes ? {} : {above: meetingCrumbs(meeting, t), back: meetingPath(meeting.id)}),
    run: (tx, {meeting}, input, {version}) => recordMinutesCompletion(tx, meeting.id, {...input, version}),
    flash: 'minutes.said.edited',
  })
  form('remark', {
    path: `${minutesRoute}/remarks`,
    fields: minutesCommentFields,
    async widgets(_, __, ctx) {
      const {minutes, document} = await readMinutes(ctx, deps)
      // The permission is checked here and not in `load`, so that the action can explain why a late remark is rejected.
      if (!can(ctx.state.caller.ability, 'comment', minutesSubject, minutes)) throw forbidden()
      return {itemId: {options: listMinutesItems(document).map(({itemId, title}) => ({value: itemId, label: title}))}}
    },
    run: (tx, {meeting}, input) => commentOnMinutes(tx, meeting.id, input),
    flash: 'minutes.said.remarked',
  })
  form('remarkWithdrawal', {
    path: `${minutesRoute}/remarks/:remark/withdrawal`,
    async load(ctx: Ctx) {
      const remark = await requireRemark(ctx, deps)
      if (remark.accountId !== ctx.state.caller.actor.accountId) throw forbidden()
      return {meeting: await requireVisibleMeeting(ctx, deps), remark}
    },
    fields: {reason: correctionReason},
    lead: ({remark}) => ({text: remark.text}),
    run: (tx, {remark}, {reason}) => withdrawMinutesRemark(tx, remark, reason),
  })
  form('answer', {
    path: `${minutesRoute}/remarks/:remark/answer`,
    load: async (ctx: Ctx) => ({...(await editable(ctx)), remark: once(() => requireRemark(ctx, deps))}),
    requireOpen: requireUnconfirmed,
    fields: remarkAnswerFields,
    values: ({remark}) => remark(),
    version: async ({remark}) => (await remark()).version,
    page: async ({remark}) => ({lead: (await remark()).text}),
    run: (tx, {meeting}, input, {param, version}) =>
      answerMinutesRemark(tx, meeting.id, param('remark'), {...input, version}),
    flash: 'minutes.said.answered',
  })
  form('confirmation', {
    path: `${minutesRoute}/confirmation`,
    async load(ctx: Ctx) {
      const {meeting, minutes} = await editable(ctx)
      return {meeting, minutes, later: await listPossibleMinutesConfirmationMeetings(deps.db, meeting)}
    },
    requireOpen(record) {
      requireUnconfirmed(record)
      if (record.later.length === 0) throw conflict('minutes.problem.noLaterMeeting')
    },
    fields: minutesConfirmationFields,
    widgets: ({later}, t) => ({
      meetingId: {
        options: later.map(({id, number, year, heldOn: day}) => ({
          value: id,
          label: t('minutes.laterMeeting', {number, year, day}),
        })),
      },
    }),
    values({later, minutes}) {
      const meetingId = later.find(({isResolved}) => isResolved)?.id
      return {meetingId, corrections: meetingId ? minutes.corrections : null}
    },
    questions: ({later}, {meetingId}) =>
      later.some(({id, isResolved}) => id === meetingId && isResolved)
        ? []
        : [{key: 'minutes.confirmation.unresolved'}],
    version: ({minutes}) => minutes.version,
    run: (tx, {meeting}, input, {version}) => confirmMinutes(tx, deps, meeting.id, {...input, version}),
    flash: 'minutes.said.confirmed',
  })
}

async function withMinutes(ctx: Ctx, deps: Deps, meeting: MeetingRow) {
  const minutes = orNotFound(await visibleMinutes(deps.db, ctx.state.caller.ability, meeting.id))
  return {meeting, minutes}
}

/**
 * Loads the minutes as the user may see them. Sent minutes use their stored text, and a draft is built from the
 * meeting's records.
 */
async function readMinutes(ctx: Ctx, deps: Deps) {
  const {meeting, minutes} = await withMinutes(ctx, deps, await requireVisibleMeeting(ctx, deps))
  const file = await loadFullMeetingData(deps, meeting, getPageViewerContext(ctx, deps))
  const readable = new Set(pluckIds(file.items))
  const ids = pluckIds(file.resolutions)
  const document =
    minutes.document === null
      ? buildMinutesDocument({
          file,
          minutes,
          ballots: await listBallotsOfResolutions(deps.db, ids),
          tasks: await listTasksOfResolutions(deps.db, ids),
        })
      : parseStoredMinutes(minutes.document, readable)
  return {
    meeting,
    minutes,
    document: buildRedactedMinutes(document, file),
    items: file.items,
    comments: await listVisibleMinutesComments(deps.db, minutes.id, [...readable]),
  }
}

async function showMinutes(ctx: Ctx, deps: Deps): Promise<void> {
  const record = await readMinutes(ctx, deps)
  const {caller, lang} = ctx.state
  const history = await loadTimeline(deps, caller, minutesSubject, record.minutes.id, lang)
  const later = await listPossibleMinutesConfirmationMeetings(deps.db, record.meeting)
  const confirmation = {confirmable: later.length > 0, isAdopted: later.some(({isResolved}) => isResolved)}
  const next = (await findNextMeeting(deps.db, record.meeting)) ?? null
  const mismatched =
    record.minutes.state === 'confirmed' ? null : await findMismatchedVotes(deps, deps.db, record.meeting.id)
  const update = await findSentMinutesUpdate(deps.db, record.minutes)
  const page = minutesPage(
    {...record, mismatched, update, ...confirmation, next, history},
    getPageViewerContext(ctx, deps),
  )
  show(ctx, deps, 'committee/minutes/show', page)
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {meeting, minutes, document, items} = await readMinutes(ctx, deps)
  // The title becomes the file name. The meeting number comes first, because long file names are truncated.
  const title = document.title.replace(/^รายงานการประชุม\s*/, `รายงานการประชุม ${document.number} `)
  const shown = {...document, ...minutesConfirmationStatus(minutes), heading: document.title, title}
  const secrecy = highestSecrecyLabel(items)
  const secretTitle = formatSecretDocumentTitle('รายงานการประชุม', secrecy, meeting)
  const page = {...shown, secrecy, secretTitle, crumbs: [], back: minutesPath(meeting.id)}
  const isChecked = minutes.state !== 'confirmed' && canEditMeeting(meeting, ctx.state.caller)
  const numbers = isChecked && (await findMismatchedVotes(deps, deps.db, meeting.id)).numbers
  const notes = numbers ? [signerNote(translatorFor(ctx), {key: 'minutes.problem.mismatched', values: {numbers}})] : []
  await showDocument(ctx, deps, 'committee/minutes/print', page, notes, await loadMinutesAuditTrailSeal(deps, minutes))
}

async function showExtract(ctx: Ctx, deps: Deps): Promise<void> {
  const {meeting, minutes, document, items} = await readMinutes(ctx, deps)
  const item = orNotFound(items.find(({id}) => id === ctx.params.item))
  const page = buildMinutesExtractSheet({item, minutes, document})
  if (!page) throw notFound()
  const number = numberAgendaItems(await listAgendaItemPositions(deps.db, meeting.id)).get(item.id) ?? ''
  const secretTitle = formatSecretDocumentTitle(`${number} รายงานเฉพาะเรื่อง`, page.secrecy, meeting)
  const extract = {
    item,
    committeeName: meeting.committeeName,
    resolution: page.item.resolution,
    partyId: parseQueryParams(ctx).party,
  }
  const {notes, ...certification} = await loadExtractCertification(deps.db, extract, getPageViewerContext(ctx, deps))
  await showDocument(ctx, deps, 'committee/minutes/extract', {...page, ...certification, secretTitle}, notes)
}

async function requireRemark(ctx: Ctx, deps: Deps) {
  return orNotFound((await readMinutes(ctx, deps)).comments.find(({id}) => id === ctx.params.remark))
}
