// Calculates the complaint statistics of a fiscal year from the dockets' steps.
import {type Ability, canSome} from '#core'
import type {SuppressibleCount} from '#lib'
import {type Penalty, penalties} from '#modules/committee'
import {addMonths, type Day, daysBetween, fiscalYearStart} from '#thai'
import type {DocketStepName} from '../docket/details.ts'
import {complaintCategories, complaintChannels, docketSubject} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  isUndecidedCase,
  listStepsInCurrentProceedings,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import type {DocketTable} from '../docket/tables.ts'

export const statisticsPath = '/integrity/statistics'

/** Returns true if the user may see the public statistics, which are masked for people who may not read the dockets. */
export const canSeePublicComplaintStatistics = (ability: Ability): boolean => canSome(ability, 'count', docketSubject)

/**
 * Returns true if the user may see exact statistics of the dockets that they may read. This permission comes from a
 * position, not from an assignment to individual dockets.
 */
export const canSeeInternalComplaintStatistics = (ability: Ability): boolean => canSome(ability, 'tally', docketSubject)

/** The categories that count as 'corruption and misconduct' for ITA, because they allege an abuse of office. */
export const corruptionCategories: readonly string[] = ['corruption', 'duty'] satisfies DocketTable['category'][]

const outcomes = [
  'pending',
  'closed-no-accusation',
  'handed-over',
  'no-grounds',
  'discharged',
  'punished',
  'quashed',
  'accused-died',
] as const
export type ComplaintOutcome = (typeof outcomes)[number]

export type DocketStatisticsInput = Pick<DocketTable, 'category' | 'channel' | 'receivedOn'> & {
  accused: {id: string}[]
  steps: DocketStep[]
}

/** Finds the penalty order that has not been replaced, quashed or cancelled. */
export const findEffectivePenalty = (whose: AccusedProceedings): DocketStep<'penalty-ordered'> | undefined =>
  listStepsInCurrentProceedings(whose, 'penalty-ordered', 'penalty-cancelled', 'appeal-decided').reduce<
    DocketStep<'penalty-ordered'> | undefined
  >((order, step) => {
    if (step.kind === 'penalty-ordered') return step
    const ends =
      step.kind === 'appeal-decided'
        ? step.details.outcome.startsWith('quashed')
        : step.details.penaltyStepId === order?.id
    return ends ? undefined : order
  }, undefined)

export function getComplaintOutcome(whose: AccusedProceedings): ComplaintOutcome {
  const state = deriveProceedingsState(whose)
  if (isUndecidedCase(state) || ['received', 'screening', 'to-send-on'].includes(state)) return 'pending'
  if (findEffectivePenalty(whose)) return 'punished'
  const decided = listStepsInCurrentProceedings(whose, 'penalty-ordered', 'discharged').at(-1)
  if (decided) return decided.kind === 'discharged' ? 'discharged' : 'quashed'
  return outcomes.find((outcome) => outcome === state) ?? 'no-grounds'
}

/**
 * The stages whose duration is measured, as [starting kinds, ending kinds]. A stage runs from its first starting step,
 * or from the complaint's receipt if none is listed, to the next ending step.
 */
const measuredStages = {
  screening: [[], ['screened']],
  factFinding: [['fact-finding-ordered'], ['fact-finding-reported']],
  inquiry: [['inquiry-ordered'], ['inquiry-reported']],
  committee: [['sent-to-committee'], ['resolved']],
  order: [[], ['penalty-ordered', 'discharged']],
} satisfies Record<string, [DocketStepName[], DocketStepName[]]>

function measureStageDays(
  whose: AccusedProceedings,
  receivedOn: Day,
  [begins, ends]: [DocketStepName[], DocketStepName[]],
): number[] {
  const from =
    begins.length === 0 ? {onDay: receivedOn, place: 0} : listStepsIncludingEarlierProceedings(whose, ...begins)[0]
  const to =
    from && listStepsIncludingEarlierProceedings(whose, ...ends).find(({place}) => (place ?? 0) > (from.place ?? 0))
  return from && to ? [Math.max(0, daysBetween(from.onDay, to.onDay))] : []
}

function summariseDurations(days: number[]) {
  const sorted = days.toSorted((one, other) => one - other)
  const middle = ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2
  return {count: days.length, median: days.length > 0 ? middle : null, longest: sorted.at(-1) ?? null}
}

export type CountBreakdown<K extends string = string> = {
  total: SuppressibleCount
  rows: {name: K; count: SuppressibleCount}[]
}
export type ComplaintCounts = {total: SuppressibleCount; finished: SuppressibleCount; pending: SuppressibleCount}

export type ComplaintFigures = {
  category: CountBreakdown
  channel: CountBreakdown
  /** `outcome` and `penalty` count people, not dockets. A docket without a named accused counts as one person. */
  outcome: CountBreakdown<ComplaintOutcome>
  penalty: CountBreakdown<Penalty>
  times: {name: string; count: SuppressibleCount; median: SuppressibleCount; longest: SuppressibleCount}[]
  /** Complaints of corruption and misconduct, by month of receipt. */
  corruption: ComplaintCounts & {months: (ComplaintCounts & {from: Day})[]}
}

function countByName<K extends string>(names: readonly K[], found: readonly K[]): CountBreakdown<K> {
  const groups = Map.groupBy(found, (name) => name)
  return {total: found.length, rows: names.map((name) => ({name, count: groups.get(name)?.length ?? 0}))}
}

const listCasesByAccused = ({accused, steps}: DocketStatisticsInput): AccusedProceedings[] =>
  (accused.length > 0 ? accused : [null]).map((who) => ({steps, proposed: [], who}))

function countComplaintsByStatus(dockets: readonly DocketStatisticsInput[]): ComplaintCounts {
  const pending = dockets.filter((docket) =>
    listCasesByAccused(docket).some((whose) => getComplaintOutcome(whose) === 'pending'),
  ).length
  return {total: dockets.length, finished: dockets.length - pending, pending}
}

/** Calculates a fiscal year's statistics from its dockets. Months that start after `until` are left out. */
export function calculateComplaintFigures(
  dockets: readonly DocketStatisticsInput[],
  year: number,
  until: Day,
): ComplaintFigures {
  const people = dockets.flatMap(listCasesByAccused)
  const punished = people.filter((whose) => getComplaintOutcome(whose) === 'punished')
  const corrupt = dockets.filter(({category}) => corruptionCategories.includes(category))
  const months = Array.from({length: 12}, (_, at) => addMonths(fiscalYearStart(year), at)).filter(
    (from) => from <= until,
  )
  return {
    category: countByName(
      complaintCategories,
      dockets.map(({category}) => category),
    ),
    channel: countByName(
      complaintChannels,
      dockets.map(({channel}) => channel),
    ),
    outcome: countByName(outcomes, people.map(getComplaintOutcome)),
    penalty: countByName(
      penalties,
      punished.flatMap((whose) => findEffectivePenalty(whose)?.details.penalty ?? []),
    ),
    times: Object.entries(measuredStages).map(([name, span]) => ({
      name,
      ...summariseDurations(
        dockets.flatMap(({steps, receivedOn}) => measureStageDays({steps, proposed: [], who: null}, receivedOn, span)),
      ),
    })),
    corruption: {
      ...countComplaintsByStatus(corrupt),
      months: months.map((from) => ({
        from,
        ...countComplaintsByStatus(corrupt.filter(({receivedOn}) => receivedOn.startsWith(from.slice(0, 7)))),
      })),
    },
  }
}
