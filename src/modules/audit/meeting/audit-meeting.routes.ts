import type {Deps} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath} from '../engagement/engagement.ts'
import {assertWorks, engagementOf, engagementReaderOf, fileOf} from '../programme/programme-reading.ts'
import {changeMeeting, recordMeeting, removeMeeting} from './audit-meeting.actions.ts'
import {meetingPage, meetingsPage} from './audit-meeting.page.ts'
import {meetingSheet} from './audit-meeting.paper.ts'
import {meetingOf, meetingsOf} from './audit-meeting.store.ts'
import {meetingForm, meetingsPath} from './audit-meeting.ts'

/** Runs a change on the record named by the address. */
const change = changing(engagementOf, meetingsPath, 'programme.meeting.said.')

const base = `${engagementsPath}/:id/meetings`
const one = `${base}/:meeting`

/** Opening and closing meetings of an engagement, with their minutes. */
export function meetingRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showMeetings(ctx as Ctx, deps))
  formRoute(router, {
    path: `${base}/new`,
    action: base,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'recorded', (tx, id) => recordMeeting(tx, id, readForm(meetingForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/edit`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'changed', (tx, id) =>
        changeMeeting(tx, id, String(ctx.params.meeting), readForm(meetingForm, ctx.state.body)),
      ),
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  actionRoute(router, `${one}/removal`, (ctx) =>
    change(ctx, deps, 'removed', (tx, id) => removeMeeting(tx, id, String(ctx.params.meeting))),
  )
}

async function showMeetings(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await fileOf(ctx, deps)
  const rows = await meetingsOf(deps.db, read.engagement.id)
  show(ctx, deps, 'audit/meeting/index', meetingsPage(read, rows, engagementReaderOf(ctx, deps)))
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await fileOf(ctx, deps)
  assertWorks(read, engagementReaderOf(ctx, deps))
  const {engagement, file} = read
  const {meeting} = ctx.params
  const row = meeting ? await meetingOf(deps.db, engagement.id, meeting) : null
  if (row === undefined) throw notFound()
  // an audit has one opening meeting, so the next one is most likely the closing meeting
  const kind = file.small.meeting.some(({more}) => more === 'opening') ? 'closing' : 'opening'
  show(ctx, deps, 'form', meetingPage({engagement, row, kind}, formState, translatorFor(ctx)), formState.status)
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  const row = await meetingOf(deps.db, engagement.id, String(ctx.params.meeting))
  if (!row) throw notFound()
  await showDocument(ctx, deps, 'audit/programme/print', await meetingSheet(deps, engagement, row))
}
