// Works out how an edit affects an official's posting, salary or status history. A change adds a row that applies from
// a given date, while a correction replaces the latest row.
import {z} from 'zod'
import type {Message, Problem} from '#lib'
import {addYears, type Day, endOfTime} from '#thai'
import {optionalChoice, optionalThaiDate} from '#web/fields'
import type {OfficialHistoryRow} from '../../tables.ts'
import type {OfficialHistoryKind} from '../official-file.store.ts'

/**
 * The two types of edit: a change applies from a given date, while a correction replaces a value that was never true.
 */
export const officialHistoryEditTypes = ['change', 'correction'] as const
type Manner = (typeof officialHistoryEditTypes)[number]

/** Whether an edit of a posting, salary or status is a change or a correction, and the date from which it applies. */
export type DatedChangeInput = {manner: Manner | null; since: Day | null}

const manner = optionalChoice(officialHistoryEditTypes)
const since = optionalThaiDate()

export const datedChangeSchema = z.object({
  postingManner: manner,
  postingSince: since,
  salaryManner: manner,
  salarySince: since,
  statusManner: manner,
  statusSince: since,
})

/**
 * A row to add to an official's history of postings, salaries or statuses. `validFrom` is its start date, or null if
 * unknown. `supersedes` lists the ids of the rows that it replaces.
 */
export type PlannedOfficialHistoryRow = {
  validFrom: Day | null
  pending: 0 | 1
  supersedes: string[]
  isOvertaken?: true
}

type StepContext = {
  kind: OfficialHistoryKind
  /**
   * The official's posting, salary or status history, latest first. It includes future rows, but not superseded ones.
   */
  rows: readonly OfficialHistoryRow[]
  asked: DatedChangeInput
  isChanged: boolean
  today: Day
  enteredOn: Day
}

/** How many years ahead an order may be recorded. */
const maxYearsAhead = 1

/**
 * Works out which history row to write when an official's posting, salary or status is edited. `step` is null if no row
 * is needed. Invalid input gives a `problem`, either on the start date or on the choice between a change and a
 * correction.
 */
export function planOfficialHistoryRow(
  context: StepContext,
): {step: PlannedOfficialHistoryRow | null} | {problem: Problem} {
  const {asked: params, isChanged, rows} = context
  const current = rows.find(({pending}) => pending === 0)
  if (!current) throw new Error('an official without a row that holds')
  // A backdated salary change is recorded even if its amount equals the current salary.
  const isLate =
    context.kind === 'salary' && params.manner === 'change' && (params.since ?? endOfTime) < (current.validFrom ?? '')
  if (!isChanged && !isLate) return planUnchanged(context, current)
  if (params.manner === null) return fieldProblem(context, 'Manner', 'official.file.mannerMissing')
  return params.manner === 'change' ? planChange(context, current) : planCorrection(context, current)
}

/** Plans an edit in which no value changed, so that only the start date can be corrected. */
function planUnchanged(context: StepContext, current: OfficialHistoryRow) {
  const {since, manner} = context.asked
  if (since === null || since === current.validFrom) return {step: null}
  if (manner === 'correction') return planCorrection(context, current)
  return fieldProblem(context, 'Since', 'official.file.nothingSince')
}

/**
 * Plans a change from a given date. Postings and statuses build on the previous row and must be recorded in date order.
 * A salary is an absolute amount, so it may be inserted before the current row.
 */
function planChange(context: StepContext, current: OfficialHistoryRow) {
  const {asked: params, today, rows, enteredOn} = context
  const {since} = params
  if (since === null) return fieldProblem(context, 'Since', 'official.file.sinceMissing')
  if (since > addYears(today, maxYearsAhead))
    return fieldProblem(context, 'Since', 'official.file.sinceAhead', {day: since})
  if (since < enteredOn) return fieldProblem(context, 'Since', 'official.file.sinceBeforeEntry', {day: enteredOn})
  const isOvertaken = current.validFrom !== null && since < current.validFrom
  if (isOvertaken && context.kind !== 'salary')
    return fieldProblem(context, 'Since', 'official.file.sinceBeforeLast', {day: current.validFrom ?? ''})
  const supersedes = rows.filter(({validFrom}) => validFrom === since).map(({id}) => id)
  return {
    step: {
      validFrom: since,
      pending: since > today ? 1 : 0,
      supersedes,
      ...(isOvertaken && {isOvertaken}),
    } satisfies PlannedOfficialHistoryRow,
  }
}

/**
 * Plans a correction to an official's history that replaces the row now in force. The row's start date may be corrected
 * too, provided that the history stays in date order.
 */
function planCorrection(context: StepContext, current: OfficialHistoryRow) {
  const {asked: params, rows, today, enteredOn} = context
  const moved = params.since === current.validFrom ? null : params.since
  const earlier = rows.find((row) => row.pending === 0 && row !== current)?.validFrom ?? null
  if (moved !== null && moved > today) return fieldProblem(context, 'Since', 'official.file.sinceNotYet')
  if (moved !== null && moved < enteredOn)
    return fieldProblem(context, 'Since', 'official.file.sinceBeforeEntry', {day: enteredOn})
  if (moved !== null && earlier !== null && moved <= earlier)
    return fieldProblem(context, 'Since', 'official.file.sinceBeforeEarlier', {day: earlier})
  return {
    step: {
      validFrom: moved ?? current.validFrom,
      pending: 0,
      supersedes: [current.id],
    } satisfies PlannedOfficialHistoryRow,
  }
}

const fieldProblem = ({kind}: StepContext, part: 'Manner' | 'Since', key: string, values?: Message['values']) => ({
  problem: {field: `${kind}${part}`, message: values ? {key, values} : {key}} satisfies Problem,
})
