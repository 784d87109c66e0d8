// Calculates the complaint statistics of a fiscal year from the dockets' steps.
import {type Ability, canSome} from '#core'
import type {Figure} from '#lib'
import {type Penalty, penalties} from '#modules/committee'
import {addMonths, type Day, daysBetween, fiscalYearStart} from '#thai'
import type {StepName} from '../docket/details.ts'
import {categories, channels, docketSubject} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {all, ever, isUndecided, stateOf, type Whose} from '../docket/standing.ts'
import type {DocketTable} from '../docket/tables.ts'

export const statisticsPath = '/integrity/statistics'

/** Returns true if the user may see the public statistics, which are masked for people who may not read the dockets. */
export const mayCount = (ability: Ability): boolean => canSome(ability, 'count', docketSubject)

/**
 * Returns true if the user may see exact statistics of the dockets that they may read. This permission comes from a
 * position, not from an assignment to individual dockets.
 */
export const countsOwn = (ability: Ability): boolean => canSome(ability, 'tally', docketSubject)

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
export type Outcome = (typeof outcomes)[number]

export type Counted = Pick<DocketTable, 'category' | 'channel' | 'receivedOn'> & {
  accused: {id: string}[]
  steps: Step[]
}

/** Finds the penalty order that has not been replaced, quashed or cancelled. */
const standingPenalty = (whose: Whose): Step<'penalty-ordered'> | undefined =>
  all(whose, 'penalty-ordered', 'penalty-cancelled', 'appeal-decided').reduce<Step<'penalty-ordered'> | undefined>(
    (order, step) => {
      if (step.kind === 'penalty-ordered') return step
      const ends =
        step.kind === 'appeal-decided'
          ? step.details.outcome.startsWith('quashed')
          : step.details.penaltyStepId === order?.id
      return ends ? undefined : order
    },
    undefined,
  )

export function outcomeOf(whose: Whose): Outcome {
  const state = stateOf(whose)
  if (isUndecided(state) || ['received', 'screening', 'to-send-on'].includes(state)) return 'pending'
  if (standingPenalty(whose)) return 'punished'
  const decided = all(whose, 'penalty-ordered', 'discharged').at(-1)
  if (decided) return decided.kind === 'discharged' ? 'discharged' : 'quashed'
  return outcomes.find((outcome) => outcome === state) ?? 'no-grounds'
}

/**
 * The stages whose duration is measured, as [starting kinds, ending kinds]. A stage runs from its first starting step,
 * or from the complaint's receipt if none is listed, to the next ending step.
 */
const spans = {
  screening: [[], ['screened']],
  factFinding: [['fact-finding-ordered'], ['fact-finding-reported']],
  inquiry: [['inquiry-ordered'], ['inquiry-reported']],
  committee: [['sent-to-committee'], ['resolved']],
  order: [[], ['penalty-ordered', 'discharged']],
} satisfies Record<string, [StepName[], StepName[]]>

function daysOf(whose: Whose, receivedOn: Day, [begins, ends]: [StepName[], StepName[]]): number[] {
  const from = begins.length === 0 ? {onDay: receivedOn, place: 0} : ever(whose, ...begins)[0]
  const to = from && ever(whose, ...ends).find(({place}) => (place ?? 0) > (from.place ?? 0))
  return from && to ? [Math.max(0, daysBetween(from.onDay, to.onDay))] : []
}

function timeOf(days: number[]) {
  const sorted = days.toSorted((one, other) => one - other)
  const middle = ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2
  return {count: days.length, median: days.length > 0 ? middle : null, longest: sorted.at(-1) ?? null}
}

export type Shares<K extends string = string> = {total: Figure; rows: {name: K; count: Figure}[]}
export type Month = {total: Figure; finished: Figure; pending: Figure}

export type Figures = {
  category: Shares
  channel: Shares
  /** `outcome` and `penalty` count people, not dockets. A docket without a named accused counts as one person. */
  outcome: Shares<Outcome>
  penalty: Shares<Penalty>
  times: {name: string; count: Figure; median: Figure; longest: Figure}[]
  /** Complaints of corruption and misconduct, by month of receipt. */
  corruption: Month & {months: (Month & {from: Day})[]}
}

function sharesOf<K extends string>(names: readonly K[], found: readonly K[]): Shares<K> {
  const groups = Map.groupBy(found, (name) => name)
  return {total: found.length, rows: names.map((name) => ({name, count: groups.get(name)?.length ?? 0}))}
}

const peopleIn = ({accused, steps}: Counted): Whose[] =>
  (accused.length > 0 ? accused : [null]).map((who) => ({steps, proposed: [], who}))

function monthOf(dockets: readonly Counted[]): Month {
  const pending = dockets.filter((docket) => peopleIn(docket).some((whose) => outcomeOf(whose) === 'pending')).length
  return {total: dockets.length, finished: dockets.length - pending, pending}
}

/** Calculates a fiscal year's statistics from its dockets. Months that start after `until` are left out. */
export function figuresOf(dockets: readonly Counted[], year: number, until: Day): Figures {
  const people = dockets.flatMap(peopleIn)
  const punished = people.filter((whose) => outcomeOf(whose) === 'punished')
  const corrupt = dockets.filter(({category}) => corruptionCategories.includes(category))
  const months = Array.from({length: 12}, (_, at) => addMonths(fiscalYearStart(year), at)).filter(
    (from) => from <= until,
  )
  return {
    category: sharesOf(
      categories,
      dockets.map(({category}) => category),
    ),
    channel: sharesOf(
      channels,
      dockets.map(({channel}) => channel),
    ),
    outcome: sharesOf(outcomes, people.map(outcomeOf)),
    penalty: sharesOf(
      penalties,
      punished.flatMap((whose) => standingPenalty(whose)?.details.penalty ?? []),
    ),
    times: Object.entries(spans).map(([name, span]) => ({
      name,
      ...timeOf(dockets.flatMap(({steps, receivedOn}) => daysOf({steps, proposed: [], who: null}, receivedOn, span))),
    })),
    corruption: {
      ...monthOf(corrupt),
      months: months.map((from) => ({
        from,
        ...monthOf(corrupt.filter(({receivedOn}) => receivedOn.startsWith(from.slice(0, 7)))),
      })),
    },
  }
}
