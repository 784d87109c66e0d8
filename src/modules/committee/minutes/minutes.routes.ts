import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {visibleItem} from '../agenda/agenda-item.store.ts'
import {secrecyMark} from '../meeting/agenda.paper.ts'
import {meetingAfter} from '../meeting/meeting.store.ts'
import {readMeeting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingOf, meetingReader} from '../meeting/meeting-reading.ts'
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
  minutesForm,
  minutesPath,
  minutesSubject,
} from './minutes.ts'
import {copyFor, drawMinutes, keptMinutes} from './minutes-document.ts'

const base = minutesPath(':id')

/** Changes the minutes of the meeting in the address and leads back to them. */
const change = changing(meetingOf, minutesPath, 'minutes.said.')

export function minutesRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMinutes(ctx as Ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  router.get(`${base}/items/:item/extract`, (ctx) => showExtract(ctx as Ctx, deps))
  actionRoute(router, base, (ctx) => change(ctx, deps, 'begun', beginMinutes))
  actionRoute(router, `${base}/sending`, (ctx) => change(ctx, deps, 'sent', (tx, id) => sendMinutes(tx, deps, id)))
  formRoute(router, {
    path: `${base}/edit`,
    show: async (ctx, formState) => {
      const {meeting, minutes} = await editableMinutesOf(ctx, deps)
      show(ctx, deps, 'form', minutesFormPage(meeting, minutes, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'edited', (tx, id) => editMinutes(tx, id, readForm(minutesForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/items/:item`,
    show: (ctx, formState) => showDiscussion(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'edited', (tx, id) =>
        editDiscussion(tx, id, String(ctx.params.item), readForm(discussionForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${base}/remarks`,
    show: (ctx, formState) => showRemark(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'remarked', (tx, id) => commentOnMinutes(tx, id, readForm(commentForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/remarks/:remark/answer`,
    show: (ctx, formState) => showAnswer(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'answered', (tx, id) =>
        answerRemark(tx, id, String(ctx.params.remark), readForm(answerForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${base}/confirmation`,
    show: (ctx, formState) => showConfirmation(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'confirmed', (tx, id) =>
        confirmMinutes(tx, deps, id, readForm(confirmationForm, ctx.state.body)),
      ),
  })
}

/** The minutes as this reader may see them: the stored text once they were sent, before that drawn from the records. */
async function readMinutes(ctx: Ctx, deps: Deps) {
  const meeting = await meetingOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const minutes = await visibleMinutes(deps.db, reader.ability, meeting.id)
  if (!minutes) throw notFound()
  const file = await readMeeting(deps, meeting, reader)
  const readable = new Set(file.items.map(({id}) => id))
  const ids = file.resolutions.map(({id}) => id)
  const document =
    minutes.document === null
      ? drawMinutes({
          file,
          minutes,
          dissents: await dissentsOf(deps.db, ids),
          tasks: await tasksOfMany(deps.db, ids),
        })
      : keptMinutes(minutes.document, readable)
  return {
    meeting,
    minutes,
    document: copyFor(document, file),
    items: file.items,
    comments: await visibleComments(deps.db, minutes.id, [...readable]),
  }
}

async function showMinutes(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readMinutes(ctx, deps)
  const {caller, lang} = ctx.state
  const history = await timelineFor(deps, caller, minutesSubject, read.minutes.id, lang)
  const confirmable = (await laterMeetings(deps.db, read.meeting)).length > 0
  const next = (await meetingAfter(deps.db, read.meeting)) ?? null
  const page = minutesPage({...read, confirmable, next, history}, meetingReader(ctx, deps))
  show(ctx, deps, 'committee/minutes/show', page)
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {meeting, document, items} = await readMinutes(ctx, deps)
  // the title names the file; the number comes first, because long names are cut
  const title = document.title.replace(/^รายงานการประชุม\s*/, `รายงานการประชุม ${document.number} `)
  const shown = {...document, heading: document.title, title}
  const page = {...shown, secrecy: secrecyMark(items), crumbs: [], back: minutesPath(meeting.id)}
  await showDocument(ctx, deps, 'committee/minutes/print', page)
}

async function showExtract(ctx: Ctx, deps: Deps): Promise<void> {
  const {minutes, document, items} = await readMinutes(ctx, deps)
  const item = items.find(({id}) => id === ctx.params.item)
  const page = item && extractSheet({item, minutes, document})
  if (!page) throw notFound()
  await showDocument(ctx, deps, 'committee/minutes/extract', page)
}

/** For the forms of whoever keeps the minutes. */
async function editableMinutesOf(ctx: Ctx, deps: Deps) {
  const meeting = await editableMeetingOf(ctx, deps)
  const minutes = await visibleMinutes(deps.db, ctx.state.caller.ability, meeting.id)
  if (!minutes) throw notFound()
  if (minutes.state === 'confirmed') throw conflict('minutes.problem.confirmed')
  return {meeting, minutes}
}

async function showDiscussion(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {meeting} = await editableMinutesOf(ctx, deps)
  const item = await visibleItem(deps.db, ctx.state.caller.ability, meeting.id, String(ctx.params.item))
  if (!item) throw notFound()
  show(ctx, deps, 'form', discussionPage(meeting, item, formState, meetingReader(ctx, deps)), formState.status)
}

async function showRemark(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {meeting, minutes, document} = await readMinutes(ctx, deps)
  if (!can(ctx.state.caller.ability, 'comment', minutesSubject, minutes)) throw forbidden()
  show(ctx, deps, 'form', remarkPage(meeting, document, formState, meetingReader(ctx, deps)), formState.status)
}

async function showAnswer(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  await editableMinutesOf(ctx, deps)
  const {meeting, comments} = await readMinutes(ctx, deps)
  const remark = comments.find(({id}) => id === ctx.params.remark)
  if (!remark) throw notFound()
  show(ctx, deps, 'form', answerPage(meeting, remark, formState, meetingReader(ctx, deps)), formState.status)
}

async function showConfirmation(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {meeting, minutes} = await editableMinutesOf(ctx, deps)
  const later = await laterMeetings(deps.db, meeting)
  if (later.length === 0) throw conflict('minutes.problem.noLaterMeeting')
  const page = confirmationPage({meeting, minutes, later}, formState, meetingReader(ctx, deps))
  show(ctx, deps, 'form', page, formState.status)
}
