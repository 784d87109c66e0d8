import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {departedAmong} from '#modules/personnel'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import {arrangeList, listRoutes} from '#services/lists'
import {
  type Ctx,
  correctionForm,
  formGroup,
  idParam,
  type PersonalReader,
  pageHead,
  pagerOf,
  queryOf,
  type Routes,
  readerOf,
  withQuery,
} from '#web'
import {itemKinds, itemPath} from '../agenda/agenda-item.ts'
import {rowsOfTask} from '../assignment/assignment.actions.ts'
import {checkOwners} from '../assignment/assignment.fields.ts'
import {assignedTaskPath, groupedTasks, hasOwner, ownerNames, taskSubject} from '../assignment/assignment.ts'
import {ownerWidget} from '../assignment/owner.ts'
import {committeesFor} from '../meeting/meeting.store.ts'
import {decidedIn} from '../resolution/decided.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {
  doneFields,
  recordDone,
  sharedCorrection,
  sharedCorrectionFields,
  taskCorrection,
  taskCorrectionFields,
} from './register.actions.ts'
import {resolutionsSheet, tasksSheet} from './register.sheet.ts'
import {isOverdue, outcomeBadge, resolutionsSource, tasksSource} from './register.source.ts'
import {
  openTasks,
  type ResolutionRow,
  resolutionsAtOnce,
  type TaskRow,
  visibleResolutions,
  visibleTask,
} from './register.store.ts'
import {resolutionsPath, sharedCorrectionPath, taskPath, tasksPath} from './register.ts'

const tabsOf = (current: 'resolutions' | 'tasks', t: Translate) => ({
  tabsLabel: t('resolutions.title'),
  tabs: [
    {label: t('resolutions.title'), href: resolutionsPath, current: current === 'resolutions'},
    {label: t('resolutions.tasks.title'), href: tasksPath, current: current === 'tasks'},
  ],
})

type RegisterParams = {q: string; committee: string; kind: string; after: string}

type Found = {rows: ResolutionRow[]; more: boolean; asked: RegisterParams; committees: {id: string; name: string}[]}

function resolutionsPage({rows, more, asked: params, committees}: Found, {ability, t}: PersonalReader) {
  const {q, committee, kind} = params
  const chosen = committees.find(({id}) => id === committee)
  const last = rows.at(-1)
  const next =
    more && last ? withQuery(resolutionsPath, {q, committee, kind, after: `${last.resolvedOn} ${last.id}`}) : null
  const hiddenFields = Object.entries({committee, kind}).filter(([, value]) => value !== '')
  return {
    ...pageHead(t('resolutions.title')),
    lead: t('resolutions.lead'),
    ...tabsOf('resolutions', t),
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
    kinds: itemKinds.map((each) => ({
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
      href: itemPath({id: row.itemId, meetingId: row.meetingId}),
      title: row.title,
      text: decidedIn(row, t),
      committee: row.committeeName,
      meeting: `${row.number}/${row.year}`,
      resolvedOn: row.resolvedOn,
      badge: outcomeBadge(row, t),
    })),
    next,
    total: null,
    pager: pagerOf(params.after === '' ? null : withQuery(resolutionsPath, {q, committee, kind}), next),
    empty: {
      why: t(q || committee || kind ? 'resolutions.noneFound' : 'resolutions.none'),
      todo: t('resolutions.noneTodo'),
      action: null,
    },
  }
}

async function tasksPage({db}: Deps, rows: TaskRow[], {ability, today, t}: PersonalReader) {
  const departed = await departedAmong(
    db,
    rows.flatMap((row) => row.ownerOfficialId ?? []),
    today,
  )
  function itemOf(row: TaskRow) {
    const canEdit = can(ability, 'edit', resolutionSubject, row)
    const isOwned = hasOwner(row) && !departed.has(row.ownerOfficialId ?? '')
    return {
      id: row.id,
      href: itemPath({id: row.itemId, meetingId: row.meetingId}),
      what: row.what,
      who: row.who,
      state: assignedTaskPath(row.id),
      hasOwner: isOwned,
      reportedOn: row.answeredOn,
      giveOwner: canEdit && !isOwned ? `${taskPath(row.id)}/correction` : null,
      about: row.title,
      committee: row.committeeName,
      dueOn: row.dueOn,
      badge: isOverdue(row, today) ? {tone: 'attention', label: t('resolutions.tasks.late')} : null,
      done: canEdit ? taskPath(row.id) : null,
    }
  }
  return {
    ...pageHead(t('resolutions.tasks.title'), {label: t('resolutions.title'), href: resolutionsPath}),
    lead: t('resolutions.tasks.lead'),
    ...tabsOf('tasks', t),
    export: rows.length > 0 ? {href: `${tasksPath}/export.xlsx`, count: null} : null,
    items: rows.map(itemOf),
    groups: groupedTasks(rows).map(({id, who, rows: open}) => {
      const owners = open.map(itemOf)
      if (owners.length === 1) return {...owners[0], owners: null, correct: null}
      return {...owners[0], who, owners, correct: owners[0]?.done ? sharedCorrectionPath(id) : null}
    }),
    quickFilters: [
      {
        label: t('resolutions.tasks.overdueByAgency'),
        href: withQuery(tasksPath, {'is.state': 'overdue', countBy: 'agency'}),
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

export function registerRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: resolutionsPath,
    view: 'committee/register/index',
    page: (ctx) => loadResolutions(ctx, deps),
    sheet: (ctx) => resolutionsSheet(deps.db, allowedReader(ctx, deps), readFilter(ctx).filter, queryOf(ctx)),
  })
  listRoutes(router, deps, {
    path: tasksPath,
    view: 'committee/register/tasks',
    page: (ctx) => loadTasks(ctx, deps),
    sheet: (ctx) => tasksSheet(deps.db, allowedReader(ctx, deps), queryOf(ctx)),
  })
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
    page: ({who}, t) => ({lead: t('resolutions.correction.lead', {who})}),
    adapt: ({outcome}) => (outcome === null ? {reopen: null} : {}),
    widgets: async ({id, unitId}, t) => ({
      who: (await ownerWidget(deps.db, unitId)).who,
      wrongScans: scanChoice(await filesFor(deps, taskSubject, id, t)),
    }),
    flash: (lacksOwner) => (lacksOwner ? 'assignment.savedWithoutOwner' : 'resolutions.correction.said'),
  })
  form('sharedCorrection', {
    path: sharedCorrectionPath(':id'),
    ...correctionForm(deps, sharedCorrection),
    fields: sharedCorrectionFields,
    check: checkOwners,
    widgets: ({unitId}) => ownerWidget(deps.db, unitId),
    values: (task) => sharedValues(deps, task),
    flash: (lacksOwner) => (lacksOwner ? 'assignment.savedWithoutOwner' : 'resolutions.correction.said'),
  })
}

/**
 * Returns the initial values of the form that corrects a shared task. Individual agencies become ticked checkboxes, and
 * groups and other owners go into the text field.
 */
async function sharedValues({db}: Deps, task: ResolutionTaskTable) {
  const rows = await rowsOfTask(db, task)
  const {options} = (await ownerWidget(db, task.unitId)).agencies
  const ticked = rows.filter((row) => row.groupName === null && options.some(({value}) => value === row.ownerUnitId))
  const who = ownerNames(rows.filter((row) => !ticked.includes(row))).join(', ')
  return {...task, who, agencies: ticked.map(({ownerUnitId}) => ownerUnitId)}
}

function allowedReader(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', resolutionSubject)) throw notFound()
  return reader
}

function readFilter(ctx: Ctx) {
  const {q = '', committee = '', kind = '', after = ''} = queryOf(ctx)
  const params = {
    q: q.trim().slice(0, 200),
    committee: idPattern.test(committee) ? committee : '',
    kind: itemKinds.find((each) => each === kind) ?? '',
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
  const reader = allowedReader(ctx, deps)
  const {params, filter} = readFilter(ctx)
  const [day, id] = params.after.split(' ')
  const list = await arrangeList(ctx, resolutionsSource(deps.db, reader, filter), {pageSize: resolutionsAtOnce})
  const rows =
    list.rows ?? (await visibleResolutions(deps.db, reader.ability, {...filter, ...(day && id ? {day, id} : {})}))
  const committees = await committeesFor(deps.db, reader.ability, 'read')
  const found = {
    rows: rows.slice(0, resolutionsAtOnce),
    more: rows.length > resolutionsAtOnce,
    asked: params,
    committees,
  }
  const page = resolutionsPage(found, reader)
  return list.complete({...page, committees: list.keptIn(page.committees), kinds: list.keptIn(page.kinds)})
}

async function loadTasks(ctx: Ctx, deps: Deps) {
  const reader = allowedReader(ctx, deps)
  const list = await arrangeList(ctx, await tasksSource(deps.db, reader), {pageSize: maxTaskRows})
  const rows = list.rows ?? (await openTasks(deps.db, reader.ability, maxTaskRows))
  return list.complete(await tasksPage(deps, rows, reader))
}

async function editableTaskOf(ctx: Ctx, deps: Deps) {
  const row = orNotFound(await visibleTask(deps.db, ctx.state.caller.ability, idParam(ctx)))
  if (!can(ctx.state.caller.ability, 'edit', resolutionSubject, row)) throw forbidden()
  return row
}
