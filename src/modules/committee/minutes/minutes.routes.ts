import {can, type Parts} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {actionRoute, type Ctx, changing, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {visibleItem} from '../agenda/agenda-item.store.ts'
import {secrecyMark} from '../meeting/agenda.paper.ts'
import {meetingAfter} from '../meeting/meeting.store.ts'
import {readMeeting} from '../meeting/meeting-file.ts'
import {keptMeetingOf, meetingOf, meetingReader} from '../meeting/meeting-reading.ts'
import {extractSheet} from './extract.paper.ts'
import {
  answerRemark,
  beginMinutes,
  commentOnMinutes,
  confirmMinutes,
  editDiscussion,
  editMinutes,
  sendMinutes,
} from './minutes.actions.ts'
import {answerPage, confirmationPage, discussionPage, minutesFormPage, minutesPage, remarkPage} from './minutes.page.ts'
import {dissentsOf, laterMeetings, tasksOfMany, visibleComments, visibleMinutes} from './minutes.store.ts'
import {
  answerForm,
  commentForm,
  confirmationForm,
  discussionForm,
  minutesAddress,
  minutesForm,
  minutesSubject,
} from './minutes.ts'
import {copyFor, drawMinutes, keptMinutes} from './minutes-document.ts'

const base = minutesAddress(':id')

/** Changes the minutes of the meeting in the address and leads back to them. */
const change = changing(meetingOf, minutesAddress, 'minutes.said.')

export function minutesRoutes(router: Routes, parts: Parts): void {
  router.get(base, (ctx) => showMinutes(ctx as Ctx, parts))
  router.get(`${base}/print`, (ctx) => showPrint(ctx as Ctx, parts))
  router.get(`${base}/items/:item/extract`, (ctx) => showExtract(ctx as Ctx, parts))
  actionRoute(router, base, (ctx) => change(ctx, parts, 'begun', beginMinutes))
  actionRoute(router, `${base}/sending`, (ctx) =>
    change(ctx, parts, 'sent', (work, id) => sendMinutes(work, parts, id)),
  )
  formRoute(router, {
    path: `${base}/edit`,
    show: async (ctx, given) => {
      const {meeting, minutes} = await keptOf(ctx, parts)
      show(ctx, parts, 'form', minutesFormPage(meeting, minutes, given, meetingReader(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'edited', (work, id) => editMinutes(work, id, readForm(minutesForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/items/:item`,
    show: (ctx, given) => showDiscussion(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'edited', (work, id) =>
        editDiscussion(work, id, String(ctx.params.item), readForm(discussionForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${base}/remarks`,
    show: (ctx, given) => showRemark(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'remarked', (work, id) => commentOnMinutes(work, id, readForm(commentForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/remarks/:remark/answer`,
    show: (ctx, given) => showAnswer(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'answered', (work, id) =>
        answerRemark(work, id, String(ctx.params.remark), readForm(answerForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${base}/confirmation`,
    show: (ctx, given) => showConfirmation(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'confirmed', (work, id) =>
        confirmMinutes(work, parts, id, readForm(confirmationForm, ctx.state.body)),
      ),
  })
}

/** The minutes as this reader may see them: the stored text once they were sent, before that drawn from the records. */
async function readMinutes(ctx: Ctx, parts: Parts) {
  const meeting = await meetingOf(ctx, parts)
  const reader = meetingReader(ctx, parts)
  const minutes = await visibleMinutes(parts.db, reader.ability, meeting.id)
  if (!minutes) throw notFound()
  const file = await readMeeting(parts, meeting, reader)
  const readable = new Set(file.items.map(({id}) => id))
  const ids = file.resolutions.map(({id}) => id)
  const document =
    minutes.document === null
      ? drawMinutes({
          file,
          minutes,
          dissents: await dissentsOf(parts.db, ids),
          tasks: await tasksOfMany(parts.db, ids),
        })
      : keptMinutes(minutes.document, readable)
  return {
    meeting,
    minutes,
    document: copyFor(document, file),
    items: file.items,
    comments: await visibleComments(parts.db, minutes.id, [...readable]),
  }
}

async function showMinutes(ctx: Ctx, parts: Parts): Promise<void> {
  const read = await readMinutes(ctx, parts)
  const {caller, lang} = ctx.state
  const history = await timelineFor(parts, caller, minutesSubject, read.minutes.id, lang)
  const confirmable = (await laterMeetings(parts.db, read.meeting)).length > 0
  const next = (await meetingAfter(parts.db, read.meeting)) ?? null
  const page = minutesPage({...read, confirmable, next, history}, meetingReader(ctx, parts))
  show(ctx, parts, 'committee/minutes/show', page)
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  const {meeting, document, items} = await readMinutes(ctx, parts)
  // the title names the file; the number comes first, because long names are cut
  const title = document.title.replace(/^รายงานการประชุม\s*/, `รายงานการประชุม ${document.number} `)
  const shown = {...document, heading: document.title, title}
  const page = {...shown, secrecy: secrecyMark(items), crumbs: [], back: minutesAddress(meeting.id)}
  await showDocument(ctx, parts, 'committee/minutes/print', page)
}

async function showExtract(ctx: Ctx, parts: Parts): Promise<void> {
  const {minutes, document, items} = await readMinutes(ctx, parts)
  const item = items.find(({id}) => id === ctx.params.item)
  const page = item && extractSheet({item, minutes, document})
  if (!page) throw notFound()
  await showDocument(ctx, parts, 'committee/minutes/extract', page)
}

/** For the forms of whoever keeps the minutes. */
async function keptOf(ctx: Ctx, parts: Parts) {
  const meeting = await keptMeetingOf(ctx, parts)
  const minutes = await visibleMinutes(parts.db, ctx.state.caller.ability, meeting.id)
  if (!minutes) throw notFound()
  if (minutes.state === 'confirmed') throw conflict('minutes.problem.confirmed')
  return {meeting, minutes}
}

async function showDiscussion(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {meeting} = await keptOf(ctx, parts)
  const item = await visibleItem(parts.db, ctx.state.caller.ability, meeting.id, String(ctx.params.item))
  if (!item) throw notFound()
  show(ctx, parts, 'form', discussionPage(meeting, item, given, meetingReader(ctx, parts)), given.status)
}

async function showRemark(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {meeting, minutes, document} = await readMinutes(ctx, parts)
  if (!can(ctx.state.caller.ability, 'comment', minutesSubject, minutes)) throw forbidden()
  show(ctx, parts, 'form', remarkPage(meeting, document, given, meetingReader(ctx, parts)), given.status)
}

async function showAnswer(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  await keptOf(ctx, parts)
  const {meeting, comments} = await readMinutes(ctx, parts)
  const remark = comments.find(({id}) => id === ctx.params.remark)
  if (!remark) throw notFound()
  show(ctx, parts, 'form', answerPage(meeting, remark, given, meetingReader(ctx, parts)), given.status)
}

async function showConfirmation(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {meeting, minutes} = await keptOf(ctx, parts)
  const later = await laterMeetings(parts.db, meeting)
  if (later.length === 0) throw conflict('minutes.problem.noLaterMeeting')
  const page = confirmationPage({meeting, minutes, later}, given, meetingReader(ctx, parts))
  show(ctx, parts, 'form', page, given.status)
}
