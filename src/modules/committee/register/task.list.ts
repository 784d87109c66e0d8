// The list of the tasks that resolutions have set. A task has one row for each owner, so it counts once for every agency.

import {can, canSome} from '#core'
import {agencyColumn, findDepartedOfficialIds, type UnitDirectory, unitDirectory} from '#modules/personnel'
import {
  ageInDays,
  buildUncountedListExportEvent,
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {daysBetween} from '#thai'
import {buildTranslatedOptions, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {assignedTaskPath, isOwnerKnownUnitOrOfficial, resolutionTaskSubject} from '../assignment/assignment.ts'
import {committeeColumn} from '../meeting/list-parts.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {earliestMeetingDatesSource} from '../statistics/statistics.store.ts'
import {classifyTaskTimeliness, taskTimelinessStatuses} from '../statistics/statistics.ts'
import {listVisibleResolutionTasks, type ResolutionTaskRow} from './register.store.ts'
import {
  buildRegisterTabs,
  isSecretMatter,
  resolutionsPath,
  resolutionTaskPath,
  resolutionTasksPath,
} from './register.ts'

/** `hasOwner` is false if nobody is reminded of the task, because its owner is unknown to Mukda or has left. */
type Row = ResolutionTaskRow & {hasOwner?: boolean}

const stateLabels: Record<string, string> = {
  overdue: 'resolutions.tasks.late',
  open: 'resolutions.tasks.notLate',
  done: 'assignment.state.done',
}

function buildColumns(directory: UnitDirectory, {today, t}: ListRequest): ListColumn<Row>[] {
  const isOverdue = (row: Row) => classifyTaskTimeliness(row, today) === 'overdue'
  const agency = agencyColumn<Row>(
    directory,
    (row) => row.ownerUnitId,
    t,
    (row) => row.doneOn ?? undefined,
  )
  return [
    {
      name: 'what',
      label: t('resolution.task.what'),
      value: (row) => row.what,
      remarks: ({doneOn, answeredOn}) => [!doneOn && answeredOn && t('assignment.reportedOn', {day: answeredOn})],
      width: 'widest',
    },
    {name: 'who', label: t('resolution.task.who'), value: (row) => row.who, sortOnly: true, width: 'wide'},
    {name: 'matter', label: t('resolutions.matter'), value: (row) => row.title, sortOnly: true, under: 'what'},
    committeeColumn(t),
    {
      name: 'dueOn',
      label: t('resolution.task.dueOn'),
      kind: 'day',
      value: (row) => row.dueOn ?? notApplicable,
      notApplicableLabel: t('assignment.noDueDay'),
    },
    {
      name: 'state',
      label: t('assignment.field.state'),
      value: (row) => (row.doneOn ? 'done' : isOverdue(row) ? 'overdue' : 'open'),
      valueLabel: (key) => (Object.hasOwn(stateLabels, key) ? t(stateLabels[key] ?? '') : key),
      order: Object.keys(stateLabels),
      tone: (row) => (row.doneOn ? 'good' : isOverdue(row) ? 'attention' : null),
    },
    {
      ...agency,
      label: t('resolutions.tasks.agency'),
      // The task of a person or of an outside body is counted under that owner's name.
      value: (row) => agency.value(row) ?? row.who,
      valueLabel: (key) => directory.get(key)?.label ?? key,
    },
    {name: 'resolvedOn', label: t('resolutions.resolvedOn'), kind: 'day', value: (row) => row.resolvedOn},
    {name: 'doneOn', label: t('resolutions.field.doneOn'), kind: 'day', value: (row) => row.doneOn ?? notApplicable},
    {
      name: 'timeliness',
      label: t('resolutions.tasks.timeliness'),
      value: (row) => classifyTaskTimeliness(row, today),
      ...translatedCodes(taskTimelinessStatuses, 'committeeStatistics.task', t),
    },
    {
      name: 'daysOverdue',
      label: t('resolutions.tasks.daysOverdue'),
      ...ageInDays,
      value: (row) => (row.dueOn && isOverdue(row) ? daysBetween(row.dueOn, today) : notApplicable),
      notApplicableLabel: t('resolutions.tasks.notOverdue'),
    },
  ]
}

const scopes = ['done', 'all'] as const

export const resolutionTaskList = defineList<Row>({
  path: resolutionTasksPath,
  title: 'resolutions.tasks.title',
  allows: (ability) => canSome(ability, 'read', resolutionSubject),
  isGrouped: true,
  exports: true,
  area: 'committees',
  coverage: {wholeFor: ['committee-secretary'], note: 'list.covers.committees'},
  liftedDefaults: {show: ['state', 'doneOn', 'timeliness']},
  recordsBegin: createStartDateFinder(earliestMeetingDatesSource),
  reports: [
    {
      title: 'resolutions.reports.notCarriedOut',
      query: {countBy: 'agency,daysOverdue:band'},
      keywords: 'ติดตามมติ งานค้าง เกินกำหนด ล่าช้า action items late',
    },
    {
      title: 'resolutions.reports.timeliness',
      query: {show: 'all', 'in.resolvedOn': 'thisFiscalYear', countBy: 'committee,timeliness'},
      keywords: 'ติดตามมติ ทันกำหนด แล้วเสร็จ on time',
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, today, t} = request
    const {show = 'open'} = readFilters(query, {show: choiceFilter(scopes)})
    const link = (label: string, parameters: Record<string, string>) => ({
      label: t(label),
      href: withQuery(resolutionTasksPath, parameters),
      value: null,
    })
    return {
      columns: buildColumns(await unitDirectory(deps.db), request),
      shown: ['what', 'matter', 'who', 'committee', 'dueOn', 'state'],
      readAll: () => listVisibleResolutionTasks(deps.db, ability, show),
      async withDetails(rows) {
        const officialIds = rows.flatMap((row) => row.ownerOfficialId ?? [])
        const departed = await findDepartedOfficialIds(deps.db, officialIds, today)
        return rows.map((row) => ({
          ...row,
          hasOwner: isOwnerKnownUnitOrOfficial(row) && !departed.has(row.ownerOfficialId ?? ''),
        }))
      },
      isSecretRow: isSecretMatter,
      href: ({id}) => assignedTaskPath(id),
      ticks: {kind: resolutionTaskSubject},
      rowActions: (row) =>
        row.doneOn === null && can(ability, 'edit', resolutionSubject, row)
          ? [
              {label: t('resolutions.done.title'), href: resolutionTaskPath(row.id)},
              !row.hasOwner && {
                label: t('resolutions.tasks.assign'),
                href: `${resolutionTaskPath(row.id)}/correction`,
              },
            ]
          : [],
      filters: () => [
        {
          name: 'show',
          label: 'resolutions.tasks.shown',
          options: buildTranslatedOptions(scopes, 'resolutions.tasks.show', t),
          blank: 'resolutions.tasks.open',
        },
      ],
      page: () => ({
        above: [{label: t('resolutions.title'), href: resolutionsPath}],
        lead: show === 'open' ? t('resolutions.tasks.lead') : null,
        tabs: buildRegisterTabs(resolutionTasksPath, t),
        quickFilters: [
          link('resolutions.tasks.overdueByAgency', {'is.state': 'overdue', countBy: 'agency'}),
          link('resolutions.tasks.byTask', {countBy: 'what'}),
          link('resolutions.tasks.show.done', {show: 'done'}),
        ],
        empty: {why: t('resolutions.tasks.none'), todo: t('resolutions.tasks.noneTodo')},
      }),
      ...(purpose === 'export' && {
        exportEventOf: await buildUncountedListExportEvent(deps.db, 'committee.resolution.tasks-exported'),
      }),
    }
  },
})
