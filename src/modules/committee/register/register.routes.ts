import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {listFileViews} from '#services/files'
import {serveList} from '#services/lists'
import {buildScanOptions} from '#services/signatures'
import {type Ctx, correctionForm, formGroup, idParam, type Routes} from '#web'
import {listTaskRowsPerOwner} from '../assignment/assignment.actions.ts'
import {validateTaskOwners} from '../assignment/assignment.fields.ts'
import {listTaskOwnerNames, resolutionTaskSubject} from '../assignment/assignment.ts'
import {buildTaskOwnerWidgets} from '../assignment/owner.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {
  completeResolutionTask,
  sharedTaskCorrection,
  sharedTaskCorrectionFields,
  taskCompletionFields,
  taskCorrection,
  taskCorrectionFields,
} from './register.actions.ts'
import {findVisibleResolutionTask} from './register.store.ts'
import {resolutionTaskPath, resolutionTasksPath, sharedTaskCorrectionPath} from './register.ts'
import {resolutionList} from './resolution.list.ts'
import {resolutionTaskList} from './task.list.ts'

export function resolutionRegisterRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, resolutionList)
  serveList(router, deps, resolutionTaskList)
  const form = formGroup(router, deps, {
    messages: 'resolutions',
    keyOf: (name) => `resolutions.${name}`,
    load: (ctx) => requireEditableTask(ctx, deps),
    above: (_, t) => [{label: t('resolutions.tasks.title'), href: resolutionTasksPath}],
  })
  form('done', {
    path: resolutionTaskPath(':id'),
    fields: taskCompletionFields,
    version: (row) => row.version,
    page: ({what, who}) => ({lead: `${what} · ${who}`}),
    run: (tx, {id}, input, {version}) => completeResolutionTask(tx, deps, id, {...input, version}),
    flash: 'resolutions.said.done',
  })
  form('correction', {
    path: `${resolutionTaskPath(':id')}/correction`,
    ...correctionForm(deps, taskCorrection),
    fields: taskCorrectionFields,
    page: ({who}, t) => ({lead: t('resolutions.correction.lead', {who})}),
    adapt: ({outcome}) => (outcome === null ? {reopen: null} : {}),
    widgets: async ({id, unitId}, t) => ({
      who: (await buildTaskOwnerWidgets(deps.db, unitId)).who,
      wrongScans: buildScanOptions(await listFileViews(deps, resolutionTaskSubject, id, t)),
    }),
    flash: (lacksOwner) => (lacksOwner ? 'assignment.savedWithoutOwner' : 'resolutions.correction.said'),
  })
  form('sharedCorrection', {
    path: sharedTaskCorrectionPath(':id'),
    ...correctionForm(deps, sharedTaskCorrection),
    fields: sharedTaskCorrectionFields,
    check: validateTaskOwners,
    widgets: ({unitId}) => buildTaskOwnerWidgets(deps.db, unitId),
    values: (task) => sharedTaskFormValues(deps, task),
    flash: (lacksOwner) => (lacksOwner ? 'assignment.savedWithoutOwner' : 'resolutions.correction.said'),
  })
}

/**
 * Returns the initial values of the form that corrects a shared task. Individual agencies become ticked checkboxes, and
 * groups and other owners go into the text field.
 */
async function sharedTaskFormValues({db}: Deps, task: ResolutionTaskTable) {
  const rows = await listTaskRowsPerOwner(db, task)
  const {options} = (await buildTaskOwnerWidgets(db, task.unitId)).agencies
  const ticked = rows.filter((row) => row.groupName === null && options.some(({value}) => value === row.ownerUnitId))
  const who = listTaskOwnerNames(rows.filter((row) => !ticked.includes(row))).join(', ')
  return {...task, who, agencies: ticked.map(({ownerUnitId}) => ownerUnitId)}
}

async function requireEditableTask(ctx: Ctx, deps: Deps) {
  const row = orNotFound(await findVisibleResolutionTask(deps.db, ctx.state.caller.ability, idParam(ctx)))
  if (!can(ctx.state.caller.ability, 'edit', resolutionSubject, row)) throw forbidden()
  return row
}
