import {can, canSome, inWork, type Parts} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, callerOf, formRoute, type Given, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {itemKinds} from '../agenda/agenda-item.ts'
import {committeesFor} from '../meeting/meeting.store.ts'
import {meetingReader} from '../meeting/meeting-reading.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {recordDone} from './register.actions.ts'
import {donePage, resolutionsPage, tasksPage} from './register.page.ts'
import {openTasks, resolutionsAtOnce, visibleResolutions, visibleTask} from './register.store.ts'
import {doneForm, resolutionsAddress, taskAddress, tasksAddress} from './register.ts'

const mostTasks = 200

export function registerRoutes(router: Routes, parts: Parts): void {
  router.get(resolutionsAddress, (ctx) => showResolutions(ctx as Ctx, parts))
  router.get(tasksAddress, (ctx) => showTasks(ctx as Ctx, parts))
  formRoute(router, {
    path: taskAddress(':id'),
    show: (ctx, given) => showDone(ctx, parts, given),
    submit: async (ctx) => {
      const {id} = await taskOf(ctx, parts)
      await inWork(parts, callerOf(ctx), (work) => recordDone(work, id, readForm(doneForm, ctx.state.body)))
      return {location: tasksAddress, said: {key: 'resolutions.said.done'}}
    },
  })
}

function readerOf(ctx: Ctx, parts: Parts) {
  const reader = meetingReader(ctx, parts)
  if (!canSome(reader.ability, 'read', resolutionSubject)) throw notFound()
  return reader
}

async function showResolutions(ctx: Ctx, parts: Parts): Promise<void> {
  const reader = readerOf(ctx, parts)
  const {q = '', committee = '', kind = '', after = ''} = queryOf(ctx)
  const asked = {
    q: q.trim().slice(0, 200),
    committee: idPattern.test(committee) ? committee : '',
    kind: itemKinds.find((each) => each === kind) ?? '',
    after: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(after) ? after : '',
  }
  const [day, id] = asked.after.split(' ')
  const rows = await visibleResolutions(parts.db, reader.ability, {
    text: asked.q,
    ...(asked.committee ? {committeeId: asked.committee} : {}),
    ...(asked.kind ? {kind: asked.kind} : {}),
    ...(day && id ? {day, id} : {}),
  })
  const committees = await committeesFor(parts.db, reader.ability, 'read')
  const found = {rows: rows.slice(0, resolutionsAtOnce), more: rows.length > resolutionsAtOnce, asked, committees}
  show(ctx, parts, 'committee/register/index', resolutionsPage(found, reader))
}

async function showTasks(ctx: Ctx, parts: Parts): Promise<void> {
  const reader = readerOf(ctx, parts)
  show(ctx, parts, 'committee/register/tasks', tasksPage(await openTasks(parts.db, reader.ability, mostTasks), reader))
}

async function taskOf(ctx: Ctx, parts: Parts) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleTask(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showDone(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const row = await taskOf(ctx, parts)
  if (!can(ctx.state.caller.ability, 'keep', resolutionSubject, row)) throw forbidden()
  show(ctx, parts, 'form', donePage(row, given, meetingReader(ctx, parts)), given.status)
}
