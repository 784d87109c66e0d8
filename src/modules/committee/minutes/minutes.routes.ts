import {can, type Deps} from '#core'
import {conflict, forbidden, idsOf, notFound, once, orNotFound} from '#lib'
import {showDocument, signerNote} from '#services/documents'
import {timelineFor} from '#services/history'
import {type Ctx, correctionReason, formGroup, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {itemPlaces, visibleItem} from '../agenda/agenda-item.store.ts'
import {itemNumbers} from '../agenda/agenda-item.ts'
import {secretTitleOf} from '../agenda/download-name.ts'
import {mismatchedVotes} from '../correction/mismatched-votes.ts'
import {secrecyMark} from '../meeting/agenda.paper.ts'
import {type MeetingRow, meetingAfter} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {readMeeting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, mayEdit, meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import type {MinutesTable} from '../tables.ts'
import {certificationOf} from './extract-certification.ts'
import {
  answerFields,
  answerRemark,
  beginMinutes,
  commentFields,
  commentOnMinutes,
  completionFields,
  confirmationFields,
  confirmMinutes,
  discussionFields,
  editDiscussion,
  editMinutes,
  minutesFields,
  recordCompletion,
  requireMinutesOwed,
  sendMinutes,
  withdrawRemark,
} from './minutes.actions.ts'
import {itemsOf, minutesPage} from './minutes.page.ts'
import {confirmationStatus, extractSheet, sealOfMinutes} from './minutes.paper.ts'
import {ballotsOfMany, laterMeetings, tasksOfMany, visibleComments, visibleMinutes} from './minutes.store.ts'
import {completionPath, minutesPath, minutesSubject} from './minutes.ts'
import {confirmedMinutes, copyFor, drawMinutes} from './minutes-document.ts'

const base = minutesPath(':id')

function requireUnconfirmed({minutes}: {minutes: MinutesTable}): void {
  if (minutes.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}

export function minutesRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMinutes(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${base}/items/:item/extract`, (ctx) => showExtract(ctx, deps))
  minutesFormRoutes(router, deps)
}

function minutesFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{meeting: MeetingRow}>(router, deps, {
    messages: 'minutes',
    keyOf: (name) => `minutes.${name}`,
    load: async (ctx) => ({meeting: await meetingOf(ctx, deps)}),
    above: ({meeting}, t) => [...meetingCrumbs(meeting, t), {label: t('minutes.one'), href: minutesPath(meeting.id)}],
  })
  const editable = async (ctx: Ctx) => withMinutes(ctx, deps, await editableMeetingOf(ctx, deps))
  form('beginning', {postTo: base, run: (tx, {meeting}) => beginMinutes(tx, meeting.id), flash: 'minutes.said.begun'})
  form('sending', {
    postTo: `${base}/sending`,
    run: (tx, {meeting}) => sendMinutes(tx, deps, meeting.id),
    flash: 'minutes.said.sent',
  })
  form('edit', {
    path: `${base}/edit`,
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
    path: completionPath(':id'),
    async load(ctx: Ctx) {
      const meeting = await editableMeetingOf(ctx, deps)
      return {meeting, minutes: await visibleMinutes(deps.db, ctx.state.caller.ability, meeting.id)}
    },
    requireOpen: ({meeting}) => requireMinutesOwed(meeting),
    fields: completionFields,
    widgets: ({minutes}) => (minutes ? {} : {reason: null}),
    values: ({minutes}) => minutes ?? {completedOn: deps.clock.today()},
    version: ({minutes}) => minutes?.version ?? 0,
    page: ({meeting, minutes}, t) => (minutes ? {} : {above: meetingCrumbs(meeting, t), back: meetingPath(meeting.id)}),
    run: (tx, {meeting}, input, {version}) => recordCompletion(tx, meeting.id, {...input, version}),
    flash: 'minutes.said.edited',
  })
  form('discussion', {
    path: `${base}/items/:item`,
    async load(ctx: Ctx) {
      const {meeting, minutes} = await editable(ctx)
      const item = orNotFound(await visibleItem(deps.db, ctx.state.caller.ability, meeting.id, String(ctx.params.item)))
      return {meeting, minutes, item}
    },
    requireOpen: requireUnconfirmed,
    fields: discussionFields,
    values: ({item}) => item,
    version: ({item}) => item.version,
    page: ({item}) => ({lead: item.title}),
    run: (tx, {meeting, item}, input, {version}) => editDiscussion(tx, meeting.id, item.id, {...input, version}),
    flash: 'minutes.said.edited',
  })
  form('remark', {
    path: `${base}/remarks`,
    fields: commentFields,
    async widgets(_, __, ctx) {
      const {minutes, document} = await readMinutes(ctx, deps)
      // The permission is checked here and not in `load`, so that the action can explain why a late remark is rejected.
      if (!can(ctx.state.caller.ability, 'comment', minutesSubject, minutes)) throw forbidden()
      return {itemId: {options: itemsOf(document).map(({itemId, title}) => ({value: itemId, label: title}))}}
    },
    run: (tx, {meeting}, input) => commentOnMinutes(tx, meeting.id, input),
    flash: 'minutes.said.remarked',
  })
  form('remarkWithdrawal', {
    path: `${base}/remarks/:remark/withdrawal`,
    async load(ctx: Ctx) {
      const remark = await remarkOf(ctx, deps)
      if (remark.accountId !== ctx.state.caller.actor.accountId) throw forbidden()
      return {meeting: await meetingOf(ctx, deps), remark}
    },
    fields: {reason: correctionReason},
    lead: ({remark}) => ({text: remark.text}),
    run: (tx, {remark}, {reason}) => withdrawRemark(tx, remark, reason),
  })
  form('answer', {
    path: `${base}/remarks/:remark/answer`,
    load: async (ctx: Ctx) => ({...(await editable(ctx)), remark: once(() => remarkOf(ctx, deps))}),
    requireOpen: requireUnconfirmed,
    fields: answerFields,
    values: ({remark}) => remark(),
    version: async ({remark}) => (await remark()).version,
    page: async ({remark}) => ({lead: (await remark()).text}),
    run: (tx, {meeting}, input, {param, version}) => answerRemark(tx, meeting.id, param('remark'), {...input, version}),
    flash: 'minutes.said.answered',
  })
  form('confirmation', {
    path: `${base}/confirmation`,
    async load(ctx: Ctx) {
      const {meeting, minutes} = await editable(ctx)
      return {meeting, minutes, later: await laterMeetings(deps.db, meeting)}
    },
    requireOpen(record) {
      requireUnconfirmed(record)
      if (record.later.length === 0) throw conflict('minutes.problem.noLaterMeeting')
    },
    fields: confirmationFields,
    widgets: ({later}, t) => ({
      meetingId: {
        options: later.map(({id, number, year, heldOn: day}) => ({
          value: id,
          label: t('minutes.laterMeeting', {number, year, day}),
        })),
      },
    }),
    values: ({later}) => ({meetingId: later.find(({isResolved}) => isResolved)?.id, corrections: null}),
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
  const {meeting, minutes} = await withMinutes(ctx, deps, await meetingOf(ctx, deps))
  const file = await readMeeting(deps, meeting, readerOf(ctx, deps))
  const readable = new Set(idsOf(file.items))
  const ids = idsOf(file.resolutions)
  const document =
    minutes.document === null
      ? drawMinutes({
          file,
          minutes,
          ballots: await ballotsOfMany(deps.db, ids),
          tasks: await tasksOfMany(deps.db, ids),
        })
      : confirmedMinutes(minutes.document, readable)
  return {
    meeting,
    minutes,
    document: copyFor(document, file),
    items: file.items,
    comments: await visibleComments(deps.db, minutes.id, [...readable]),
  }
}

async function showMinutes(ctx: Ctx, deps: Deps): Promise<void> {
  const record = await readMinutes(ctx, deps)
  const {caller, lang} = ctx.state
  const history = await timelineFor(deps, caller, minutesSubject, record.minutes.id, lang)
  const confirmable = (await laterMeetings(deps.db, record.meeting)).length > 0
  const next = (await meetingAfter(deps.db, record.meeting)) ?? null
  const mismatched =
    record.minutes.state === 'confirmed' ? null : await mismatchedVotes(deps, deps.db, record.meeting.id)
  const page = minutesPage({...record, mismatched, confirmable, next, history}, readerOf(ctx, deps))
  show(ctx, deps, 'committee/minutes/show', page)
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {meeting, minutes, document, items} = await readMinutes(ctx, deps)
  // The title becomes the file name. The meeting number comes first, because long file names are truncated.
  const title = document.title.replace(/^รายงานการประชุม\s*/, `รายงานการประชุม ${document.number} `)
  const shown = {...document, ...confirmationStatus(minutes), heading: document.title, title}
  const secrecy = secrecyMark(items)
  const secretTitle = secretTitleOf('รายงานการประชุม', secrecy, meeting)
  const page = {...shown, secrecy, secretTitle, crumbs: [], back: minutesPath(meeting.id)}
  const isChecked = minutes.state !== 'confirmed' && mayEdit(meeting, ctx.state.caller)
  const numbers = isChecked && (await mismatchedVotes(deps, deps.db, meeting.id)).numbers
  const notes = numbers ? [signerNote(translatorFor(ctx), {key: 'minutes.problem.mismatched', values: {numbers}})] : []
  await showDocument(ctx, deps, 'committee/minutes/print', page, notes, await sealOfMinutes(deps, minutes))
}

async function showExtract(ctx: Ctx, deps: Deps): Promise<void> {
  const {meeting, minutes, document, items} = await readMinutes(ctx, deps)
  const item = orNotFound(items.find(({id}) => id === ctx.params.item))
  const page = extractSheet({item, minutes, document})
  if (!page) throw notFound()
  const number = itemNumbers(await itemPlaces(deps.db, meeting.id)).get(item.id) ?? ''
  const secretTitle = secretTitleOf(`${number} รายงานเฉพาะเรื่อง`, page.secrecy, meeting)
  const extract = {
    item,
    committeeName: meeting.committeeName,
    resolution: page.item.resolution,
    partyId: queryOf(ctx).party,
  }
  const {notes, ...certification} = await certificationOf(deps.db, extract, readerOf(ctx, deps))
  await showDocument(ctx, deps, 'committee/minutes/extract', {...page, ...certification, secretTitle}, notes)
}

async function remarkOf(ctx: Ctx, deps: Deps) {
  return orNotFound((await readMinutes(ctx, deps)).comments.find(({id}) => id === ctx.params.remark))
}
