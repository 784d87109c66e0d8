import {can, canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionForm, formGroup, queryOf, type Routes, readerOf} from '#web'
import {itemKinds} from '../agenda/agenda-item.ts'
import {taskSubject} from '../assignment/assignment.ts'
import {ownerWidget} from '../assignment/owner.ts'
import {committeesFor} from '../meeting/meeting.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {recordDone, taskCorrection} from './register.actions.ts'
import {doneFields, taskCorrectionFields} from './register.fields.ts'
import {resolutionsPage, tasksPage} from './register.page.ts'
import {openTasks, resolutionsAtOnce, visibleResolutions, visibleTask} from './register.store.ts'
import {resolutionsPath, taskPath, tasksPath} from './register.ts'

const mostTasks = 200

export function registerRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: resolutionsPath,
    view: 'committee/register/index',
    page: (ctx) => loadResolutions(ctx, deps),
  })
  listRoutes(router, deps, {path: tasksPath, view: 'committee/register/tasks', page: (ctx) => loadTasks(ctx, deps)})
  const form = formGroup(router, deps, {
    messages: 'resolutions',
    keyOf: (name) => `resolutions.${name}`,
    load: (ctx) => editableTaskOf(ctx, deps),
    above: (_, t) => [{label: t('resolutions.tasks.title'), href: tasksPath}],
  })
  form('done', {
    path: taskPath(':id'),
    fields: doneFields,
    version: (row) => row.version,
    page: ({what, who}) => ({lead: `${what} · ${who}`}),
    run: (tx, {id}, input, {version}) => recordDone(tx, deps, id, {...input, version}),
    flash: 'resolutions.said.done',
  })
  form('correction', {
    path: `${taskPath(':id')}/correction`,
    ...correctionForm(deps, taskCorrection),
    fields: taskCorrectionFields,
    adapt: ({outcome}) => (outcome === null ? {reopen: null} : {}),
    widgets: async ({id, unitId}, t) => ({
      ...(await ownerWidget(deps.db, unitId)),
      wrongScans: scanChoice(await filesFor(deps, taskSubject, id, t)),
    }),
    flash: (lacksOwner) => (lacksOwner ? 'assignment.savedWithoutOwner' : 'resolutions.correction.said'),
  })
}

function allowedReader(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', resolutionSubject)) throw notFound()
  return reader
}

async function loadResolutions(ctx: Ctx, deps: Deps) {
  const reader = allowedReader(ctx, deps)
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
  return resolutionsPage(found, reader)
}

async function loadTasks(ctx: Ctx, deps: Deps) {
  const reader = allowedReader(ctx, deps)
  return tasksPage(await openTasks(deps.db, reader.ability, mostTasks), reader)
}

async function editableTaskOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleTask(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  if (!can(ctx.state.caller.ability, 'edit', resolutionSubject, row)) throw forbidden()
  return row
}
