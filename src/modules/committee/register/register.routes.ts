import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {findDepartedOfficialIds} from '#modules/personnel'
import {listFileViews} from '#services/files'
import {applyListSortAndGrouping, listRoutes} from '#services/lists'
import {buildScanOptions} from '#services/signatures'
import {
  buildPager,
  type Ctx,
  correctionForm,
  formGroup,
  getPageViewerContext,
  idParam,
  type PageViewerContextWithActor,
  pageHead,
  parseQueryParams,
  type Routes,
  withQuery,
} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {agendaItemKinds, agendaItemPath} from '../agenda/agenda-item.ts'
import {listTaskRowsPerOwner} from '../assignment/assignment.actions.ts'
import {validateTaskOwners} from '../assignment/assignment.fields.ts'
import {
  assignedTaskPath,
  groupResolutionTasks,
  isOwnerKnownUnitOrOfficial,
  listTaskOwnerNames,
  resolutionTaskSubject,
} from '../assignment/assignment.ts'
import {buildTaskOwnerWidgets} from '../assignment/owner.ts'
import {listPermittedCommittees} from '../meeting/meeting.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {formatResolutionText} from '../resolution/resolution-wording.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {
  completeResolutionTask,
  sharedTaskCorrection,
  sharedTaskCorrectionFields,
  taskCompletionFields,
  taskCorrection,
  taskCorrectionFields,
} from './register.actions.ts'
import {buildResolutionsSheet, buildResolutionTasksSheet} from './register.sheet.ts'
import {
  buildResolutionListSource,
  buildResolutionTaskListSource,
  isResolutionTaskOverdue,
  resolutionOutcomeBadge,
} from './register.source.ts'
import {
  findVisibleResolutionTask,
  listOpenResolutionTasks,
  type ResolutionRow,
  type ResolutionTaskRow,
  resolutionsPageSize,
  visibleResolutions,
} from './register.store.ts'
import {resolutionsPath, resolutionTaskPath, resolutionTasksPath, sharedTaskCorrectionPath} from './register.ts'

const registerTabs = (current: 'resolutions' | 'tasks', t: Translate) => ({
  tabsLabel: t('resolutions.title'),
  tabs: [
    {label: t('resolutions.title'), href: resolutionsPath, current: current === 'resolutions'},
    {label: t('resolutions.tasks.title'), href: resolutionTasksPath, current: current === 'tasks'},
  ],
})

type RegisterParams = {q: string; committee: string; kind: string; after: string}

type ResolutionsPageData = {
  rows: ResolutionRow[]
  more: boolean
  asked: RegisterParams
  committees: {id: string; name: string}[]
}

function resolutionsPage(
  {rows, more, asked: params, committees}: ResolutionsPageData,
  {ability, t}: PageViewerContextWithActor,
) {
  const {q, committee, kind} = params
  const chosen = committees.find(({id}) => id === committee)
  const last = rows.at(-1)
  const next =
    more && last ? withQuery(resolutionsPath, {q, committee, kind, after: `${last.resolvedOn} ${last.id}`}) : null
  const hiddenFields = Object.entries({committee, kind}).filter(([, value]) => value !== '')
  return {
    ...pageHead(t('resolutions.title')),
    lead: t('resolutions.lead'),
    ...registerTabs('resolutions', t),
    search: {
      action: resolutionsPath,
      q,
      label: t('resolutions.search'),
      placeholder: t(
        canSome(ability, 'edit', resolutionSubject) ? 'resolutions.searchPeopleHelp' : 'resolutions.searchHelp',
      ),
      keep: hiddenFields.map(([name, value]) => ({name, value})),
    },
    committees: committees.map(({id, name}) => ({
      label: name,
      href: withQuery(resolutionsPath, {q, committee: id, kind}),
    })),
    kinds: agendaItemKinds.map((each) => ({
      label: t(`agenda.kind.${each}`),
      href: withQuery(resolutionsPath, {q, committee, kind: each}),
    })),
    chips: [
      ...(chosen ? [{label: chosen.name, href: withQuery(resolutionsPath, {q, kind})}] : []),
      ...(kind ? [{label: t(`agenda.kind.${kind}`), href: withQuery(resolutionsPath, {q, committee})}] : []),
    ],
    clear: resolutionsPath,
    export: last ? {href: withQuery(`${resolutionsPath}/export.xlsx`, {q, committee, kind}), count: null} : null,
    items: rows.map((row) => ({
      id: row.id,
      href: agendaItemPath({id: row.itemId, meetingId: row.meetingId}),
      title: row.title,
      text: formatResolutionText(row, t),
      committee: row.committeeName,
      meeting: `${row.number}/${row.year}`,
      resolvedOn: row.resolvedOn,
      badge: resolutionOutcomeBadge(row, t),
    })),
    next,
    total: null,
    pager: buildPager(params.after === '' ? null : withQuery(resolutionsPath, {q, committee, kind}), next),
    empty: {
      why: t(q || committee || kind ? 'resolutions.noneFound' : 'resolutions.none'),
      todo: t('resolutions.noneTodo'),
      action: null,
    },
  }
}

async function tasksPage({db}: Deps, rows: ResolutionTaskRow[], {ability, today, t}: PageViewerContextWithActor) {
  const departed = await findDepartedOfficialIds(
    db,
    rows.flatMap((row) => row.ownerOfficialId ?? []),
    today,
  )
  function itemOf(row: ResolutionTaskRow) {
    const canEdit = can(ability, 'edit', resolutionSubject, row)
    const isOwned = isOwnerKnownUnitOrOfficial(row) && !departed.has(row.ownerOfficialId ?? '')
    return {
      id: row.id,
      href: agendaItemPath({id: row.itemId, meetingId: row.meetingId}),
      what: row.what,
      who: row.who,
      state: assignedTaskPath(row.id),
      hasOwner: isOwned,
      reportedOn: row.answeredOn,
      giveOwner: canEdit && !isOwned ? `${resolutionTaskPath(row.id)}/correction` : null,
      about: row.title,
      committee: row.committeeName,
      dueOn: row.dueOn,
      badge: isResolutionTaskOverdue(row, today) ? {tone: 'attention', label: t('resolutions.tasks.late')} : null,
      done: canEdit ? resolutionTaskPath(row.id) : null,
    }
  }
  return {
    ...pageHead(t('resolutions.tasks.title'), {label: t('resolutions.title'), href: resolutionsPath}),
    lead: t('resolutions.tasks.lead'),
    ...registerTabs('tasks', t),
    export: rows.length > 0 ? {href: `${resolutionTasksPath}/export.xlsx`, count: null} : null,
    items: rows.map(itemOf),
    groups: groupResolutionTasks(rows).map(({id, who, rows: open}) => {
      const owners = open.map(itemOf)
      if (owners.length === 1) return {...owners[0], owners: null, correct: null}
      return {...owners[0], who, owners, correct: owners[0]?.done ? sharedTaskCorrectionPath(id) : null}
    }),
    quickFilters: [
      {
        label: t('resolutions.tasks.overdueByAgency'),
        href: withQuery(resolutionTasksPath, {'is.state': 'overdue', countBy: 'agency'}),
        value: null,
      },
    ],
    next: null,
    pager: null,
    total: rows.length,
    empty: {why: t('resolutions.tasks.none'), todo: t('resolutions.tasks.noneTodo'), action: null},
  }
}

/** The row limit of the task list. It is high because a single task for all agencies has about forty rows. */
const maxTaskRows = 2000

export function resolutionRegisterRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: resolutionsPath,
    view: 'committee/register/index',
    page: (ctx) => loadResolutions(ctx, deps),
    sheet: (ctx) =>
      buildResolutionsSheet(deps.db, requireResolutionReader(ctx, deps), readFilter(ctx).filter, parseQueryParams(ctx)),
  })
  listRoutes(router, deps, {
    path: resolutionTasksPath,
    view: 'committee/register/tasks',
    page: (ctx) => loadTasks(ctx, deps),
    sheet: (ctx) => buildResolutionTasksSheet(deps.db, requireResolutionReader(ctx, deps), parseQueryParams(ctx)),
  })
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

function requireResolutionReader(ctx: Ctx, deps: Deps) {
  const reader = getPageViewerContext(ctx, deps)
  if (!canSome(reader.ability, 'read', resolutionSubject)) throw notFound()
  return reader
}

function readFilter(ctx: Ctx) {
  const {q = '', after = '', ...query} = parseQueryParams(ctx)
  const {committee = '', kind = ''} = readFilters(query, {committee: idFilter, kind: choiceFilter(agendaItemKinds)})
  const params = {
    q: q.trim().slice(0, 200),
    committee,
    kind,
    after: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(after) ? after : '',
  }
  const filter = {
    text: params.q,
    ...(params.committee ? {committeeId: params.committee} : {}),
    ...(params.kind ? {kind: params.kind} : {}),
  }
  return {params, filter}
}

async function loadResolutions(ctx: Ctx, deps: Deps) {
  const reader = requireResolutionReader(ctx, deps)
  const {params, filter} = readFilter(ctx)
  const [day, id] = params.after.split(' ')
  const list = await applyListSortAndGrouping(ctx, buildResolutionListSource(deps.db, reader, filter), {
    pageSize: resolutionsPageSize,
  })
  const rows =
    list.rows ?? (await visibleResolutions(deps.db, reader.ability, {...filter, ...(day && id ? {day, id} : {})}))
  const committees = await listPermittedCommittees(deps.db, reader.ability, 'read')
  const found = {
    rows: rows.slice(0, resolutionsPageSize),
    more: rows.length > resolutionsPageSize,
    asked: params,
    committees,
  }
  const page = resolutionsPage(found, reader)
  return list.complete({...page, committees: list.keptIn(page.committees), kinds: list.keptIn(page.kinds)})
}

async function loadTasks(ctx: Ctx, deps: Deps) {
  const reader = requireResolutionReader(ctx, deps)
  const list = await applyListSortAndGrouping(ctx, await buildResolutionTaskListSource(deps.db, reader), {
    pageSize: maxTaskRows,
  })
  const rows = list.rows ?? (await listOpenResolutionTasks(deps.db, reader.ability, maxTaskRows))
  return list.complete(await tasksPage(deps, rows, reader))
}

async function requireEditableTask(ctx: Ctx, deps: Deps) {
  const row = orNotFound(await findVisibleResolutionTask(deps.db, ctx.state.caller.ability, idParam(ctx)))
  if (!can(ctx.state.caller.ability, 'edit', resolutionSubject, row)) throw forbidden()
  return row
}
