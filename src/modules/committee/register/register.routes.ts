import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, callerOf, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {itemKinds} from '../agenda/agenda-item.ts'
import {committeesFor} from '../meeting/meeting.store.ts'
import {meetingReader} from '../meeting/meeting-reading.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {recordDone} from './register.actions.ts'
import {donePage, resolutionsPage, tasksPage} from './register.page.ts'
import {openTasks, resolutionsAtOnce, visibleResolutions, visibleTask} from './register.store.ts'
import {doneForm, resolutionsPath, taskPath, tasksPath} from './register.ts'

const mostTasks = 200

export function registerRoutes(router: Routes, deps: Deps): void {
  router.get(resolutionsPath, (ctx) => showResolutions(ctx as Ctx, deps))
  router.get(tasksPath, (ctx) => showTasks(ctx as Ctx, deps))
  formRoute(router, {
    path: taskPath(':id'),
    show: (ctx, formState) => showDone(ctx, deps, formState),
    submit: async (ctx) => {
      const {id} = await taskOf(ctx, deps)
      await transact(deps, callerOf(ctx), (tx) => recordDone(tx, id, readForm(doneForm, ctx.state.body)))
      return {location: tasksPath, flash: {key: 'resolutions.said.done'}}
    },
  })
}

function readerOf(ctx: Ctx, deps: Deps) {
  const reader = meetingReader(ctx, deps)
  if (!canSome(reader.ability, 'read', resolutionSubject)) throw notFound()
  return reader
}

async function showResolutions(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  const {q = '', committee = '', kind = '', after = ''} = queryOf(ctx)
  const params = {
    q: q.trim().slice(0, 200),
    committee: idPattern.test(committee) ? committee : '',
    kind: itemKinds.find((each) => each === kind) ?? '',
    after: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(after) ? after : '',
  }
  const [day, id] = params.after.split(' ')
  const rows = await visibleResolutions(deps.db, reader.ability, {
    text: params.q,
    ...(params.committee ? {committeeId: params.committee} : {}),
    ...(params.kind ? {kind: params.kind} : {}),
    ...(day && id ? {day, id} : {}),
  })
  const committees = await committeesFor(deps.db, reader.ability, 'read')
  const found = {
    rows: rows.slice(0, resolutionsAtOnce),
    more: rows.length > resolutionsAtOnce,
    asked: params,
    committees,
  }
  show(ctx, deps, 'committee/register/index', resolutionsPage(found, reader))
}

async function showTasks(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  show(ctx, deps, 'committee/register/tasks', tasksPage(await openTasks(deps.db, reader.ability, mostTasks), reader))
}

async function taskOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleTask(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showDone(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await taskOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', resolutionSubject, row)) throw forbidden()
  show(ctx, deps, 'form', donePage(row, formState, meetingReader(ctx, deps)), formState.status)
}
