// The columns by which resolutions and their tasks can be sorted and counted.
import type {Reader, Translate} from '#core'
import {unitDirectory} from '#modules/personnel'
import type {FormerListSource} from '#services/lists'
import type {Day} from '#thai'
import type {PageViewerContext} from '#web'
import {
  listOpenResolutionTasks,
  type ResolutionFilter,
  type ResolutionRow,
  type ResolutionTaskRow,
  visibleResolutions,
} from './register.store.ts'

export function resolutionOutcomeBadge({way, carried}: ResolutionRow, t: Translate) {
  if (way === 'minutes') return {tone: 'neutral', label: t('resolution.outcome.minutes')}
  return carried === 1
    ? {tone: 'good', label: t('resolutions.carried')}
    : {tone: 'neutral', label: t('resolutions.lost')}
}

export const buildResolutionListSource = (
  db: Reader,
  {ability, t}: PageViewerContext,
  filter: ResolutionFilter & {text: string},
): FormerListSource<ResolutionRow> => ({
  columns: [
    {name: 'title', label: t('resolutions.matter'), value: (row) => row.title, sortOnly: true},
    {name: 'committee', label: t('resolutions.committee'), value: (row) => row.committeeName},
    {
      name: 'meeting',
      label: t('resolutions.meeting'),
      kind: 'number',
      value: (row) => row.year * 10_000 + row.number,
      sortOnly: true,
    },
    {name: 'resolvedOn', label: t('resolutions.resolvedOn'), kind: 'day', value: (row) => row.resolvedOn},
    {
      name: 'outcome',
      label: t('resolutions.outcome'),
      value: (row) => resolutionOutcomeBadge(row, t).label,
      order: [t('resolutions.carried'), t('resolutions.lost'), t('resolution.outcome.minutes')],
    },
  ],
  readAll: () => visibleResolutions(db, ability, {...filter, limit: Number.MAX_SAFE_INTEGER}),
})

export const isResolutionTaskOverdue = ({dueOn}: ResolutionTaskRow, today: Day): boolean =>
  dueOn !== null && dueOn < today

/**
 * Defines the columns and rows of the list of open tasks. A task has one row for each owner, so it counts once for
 * every agency that has not finished.
 */
export async function buildResolutionTaskListSource(
  db: Reader,
  {ability, today, t}: PageViewerContext,
): Promise<FormerListSource<ResolutionTaskRow>> {
  const directory = await unitDirectory(db)
  /**
   * Returns the agency name by which a task is grouped in the list's totals. For a task assigned to a person or an
   * outside body, that owner's name is used instead.
   */
  const agencyOf = ({ownerUnitId, who}: ResolutionTaskRow) =>
    directory.get(directory.get(ownerUnitId ?? '')?.officeId ?? '')?.name ?? who
  return {
    columns: [
      {name: 'what', label: t('resolution.task.what'), value: (row) => row.what, sortOnly: true},
      {name: 'agency', label: t('resolutions.tasks.agency'), value: agencyOf},
      {name: 'committee', label: t('resolutions.committee'), value: (row) => row.committeeName},
      {name: 'dueOn', label: t('resolution.task.dueOn'), kind: 'day', value: (row) => row.dueOn},
      {
        name: 'state',
        label: t('assignment.field.state'),
        value: (row) => (isResolutionTaskOverdue(row, today) ? 'overdue' : 'open'),
        valueLabel: (state) => t(state === 'overdue' ? 'resolutions.tasks.late' : 'resolutions.tasks.notLate'),
        order: ['overdue', 'open'],
      },
    ],
    readAll: () => listOpenResolutionTasks(db, ability, Number.MAX_SAFE_INTEGER),
  }
}
