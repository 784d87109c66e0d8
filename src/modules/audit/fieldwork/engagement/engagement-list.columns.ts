// The columns of the list of engagements.
import type {Reader, Translate} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {fiscalYearColumn, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {type Day, daysBetween, fiscalYearEnd} from '#thai'
import {auditKinds} from '../../audit-kind.ts'
import {minutesToPersonDays} from '../../planning/schedule/quarters.ts'
import {loadRoundAgencyIds} from '../agency/engagement-agency.store.ts'
import {formatAgenciesBriefly} from '../agency/engagement-agency.ts'
import {type EngagementDelay, timedSteps} from './delay.ts'
import {engagementBadge, formatEngagementNumber} from './engagement.page.ts'
import {engagementStates, isConsulting, stepDateColumns} from './engagement.ts'
import type {EngagementDetails} from './engagement-details.store.ts'
import type {ListedEngagement, PageSummaryColumns} from './engagement-list.store.ts'
import type {EngagementTable} from './tables.ts'

/** `countedAgencyId` is the agency of a round that this row stands for. */
export type EngagementListRow = ListedEngagement &
  Partial<PageSummaryColumns> & {
    carriedFrom?: number
    countedAgencyId?: string
    details?: EngagementDetails & {reportDueOn: Day | null; delay: EngagementDelay}
  }

type Column = ListColumn<EngagementListRow>

/** The columns that need no details. The page shows them. */
export const usualEngagementColumns = ['title', 'agency', 'carriedFrom', 'number', 'kind', 'state', 'step', 'steppedOn']

/** The columns that describe an engagement in every list whose rows belong to one. */
export function buildSharedEngagementColumns<
  Row extends Pick<EngagementTable, 'number' | 'fiscalYear' | 'kind' | 'state'>,
>(t: Translate): ListColumn<Row>[] {
  return [
    {
      name: 'number',
      label: t('engagement.number'),
      kind: 'number',
      value: (row) => row.fiscalYear * 10_000 + row.number,
      text: (row) => formatEngagementNumber(row, t),
      sortOnly: true,
    },
    fiscalYearColumn(t),
    {
      name: 'kind',
      label: t('audit.planForm.item.kind'),
      value: (row) => row.kind,
      ...translatedCodes(auditKinds, 'audit.kind', t),
    },
    {
      name: 'state',
      label: t('audit.state.title'),
      value: (row) => row.state,
      ...translatedCodes(engagementStates, 'engagement.state', t),
      tone: (row) => engagementBadge(row, t).tone,
    },
  ]
}

export const cancelledEngagements = (t: Translate) => ({
  column: 'state',
  label: t('engagement.cancelledOnes'),
  test: ({state}: Pick<EngagementTable, 'state'>) => state === 'cancelled',
})

const statesBeforeWork: readonly EngagementTable['state'][] = ['planned', 'notified', 'programme-approved']

/** The value of person-days that are not recorded. They are lacking only once the work has begun. */
export const absentDaysOf = ({state}: Pick<EngagementTable, 'state'>) =>
  statesBeforeWork.includes(state) ? notApplicable : null

/** The first and the last step of each duration. */
const durations = {
  daysOfNotice: ['notifiedOn', 'startedOn'],
  daysOfFieldwork: ['startedOn', 'fieldworkEndedOn'],
  daysToDraft: ['fieldworkEndedOn', 'draftIssuedOn'],
  daysToReport: ['fieldworkEndedOn', 'reportSubmittedOn'],
  daysToDecision: ['reportSubmittedOn', 'reportDecidedOn'],
  daysFromStartToReport: ['startedOn', 'reportSubmittedOn'],
} as const

const buildDurationColumns = (t: Translate): Column[] =>
  Object.entries(durations).map(([name, [first, last]]) => ({
    name,
    label: t(`engagement.duration.${name}`),
    kind: 'number',
    value(row) {
      const from = row.details?.[first]
      const to = row.details?.[last]
      if (from && to) return daysBetween(from, to)
      return to && !isConsulting(row) ? null : notApplicable
    },
    sortOnly: true,
    averagedOnly: true,
    summedOncePerRecord: true,
    bands: [16, 31, 61, 91],
  }))

function buildDelayColumns(t: Translate): Column[] {
  const ofDelay =
    (read: (delay: NonNullable<EngagementDelay>) => string | number): Column['value'] =>
    ({state, details}) => {
      if (state === 'cancelled' || details?.delay?.days === 0) return notApplicable
      return details?.delay ? read(details.delay) : null
    }
  const absent = {
    notApplicableLabel: t('engagement.column.notLate'),
    unrecordedLabel: t('engagement.column.noDeadline'),
  }
  return [
    {
      name: 'lateStep',
      label: t('engagement.column.lateStep'),
      value: ofDelay(({step}) => step),
      ...translatedCodes(timedSteps, 'engagement.timedStep', t),
      ...absent,
    },
    {
      name: 'daysLate',
      label: t('engagement.column.daysLate'),
      kind: 'number',
      value: ofDelay(({days}) => days),
      sortOnly: true,
      averagedOnly: true,
      summedOncePerRecord: true,
      bands: [8, 31, 91],
      ...absent,
    },
  ]
}

/** @param year agencies are named as at the end of this fiscal year */
export async function buildEngagementColumns(db: Reader, year: number, t: Translate): Promise<Column[]> {
  const directory = await unitDirectory(db, fiscalYearEnd(year))
  const rounds = await loadRoundAgencyIds(db)
  const agencyIdsOf = (row: EngagementListRow) => rounds.get(row.id) ?? [row.agencyId]
  const agencyOf = (row: EngagementListRow) => row.countedAgencyId ?? row.agencyId
  const nameOf = (id: string) => directory.get(id)?.label ?? ''
  const named = (name: string) => ({name, label: t(`engagement.column.${name}`)})
  const days = {kind: 'number', sortOnly: true, summedOncePerRecord: true} as const
  return [
    {name: 'title', label: t('engagement.one'), value: (row) => row.title, sortOnly: true},
    {
      ...unitColumn(directory, t, {
        name: 'agency',
        label: t('engagement.fact.agency'),
        unitOf: agencyOf,
        dayOf: (row) => fiscalYearEnd(row.fiscalYear),
      }),
      text: (row) => formatAgenciesBriefly(nameOf(agencyOf(row)), agencyIdsOf(row).length - 1),
      under: 'title',
    },
    ...buildSharedEngagementColumns<EngagementListRow>(t),
    {
      ...named('carriedFrom'),
      kind: 'number',
      value: (row) => row.carriedFrom ?? notApplicable,
      text: (row) => t('carryOver.from', {year: row.carriedFrom ?? row.fiscalYear}),
      sortOnly: true,
      under: 'title',
    },
    {name: 'steppedOn', label: t('engagement.latest'), kind: 'day', value: (row) => row.steppedOn, sortOnly: true},
    {
      ...named('step'),
      value: ({step}) => step && t(`engagement.fact.${step}`),
      sortOnly: true,
      under: 'steppedOn',
    },
    {...named('agencies'), value: (row) => agencyIdsOf(row).map(nameOf).join(', '), sortOnly: true},
    {
      ...named('origin'),
      value: ({details}) => (details?.planItemId ? 'planned' : 'special'),
      ...translatedCodes(['planned', 'special'], 'engagement.origin', t),
    },
    {...named('lead'), value: ({details}) => details?.lead ?? null},
    {
      ...days,
      name: 'plannedDays',
      label: t('engagement.fact.personDays'),
      value: ({details}) => details?.personDays ?? null,
      compared: true,
    },
    {
      ...days,
      name: 'actualDays',
      label: t('auditorDays.actualDays'),
      value: (row) => (row.details?.minutes ? minutesToPersonDays(Number(row.details.minutes)) : absentDaysOf(row)),
      beside: 'sum:plannedDays',
      compared: true,
    },
    ...(['scheduledFrom', 'scheduledTo', 'reportDueOn'] as const).map(
      (name): Column => ({...named(name), kind: 'day', value: ({details}) => details?.[name] ?? null}),
    ),
    ...([...stepDateColumns, 'closedOn'] as const).map(
      (name): Column => ({
        name,
        label: t(`engagement.fact.${name}`),
        kind: 'day',
        value: ({details}) => details?.[name] ?? null,
      }),
    ),
    ...buildDelayColumns(t),
    ...buildDurationColumns(t),
  ]
}
