// Reconstructs an official's probations from the file, its former values, the dated evaluations and the orders.

import {readJson} from '#lib'
import {bangkokDay, type Day} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import type {OfficialTable, ProbationAndAbsenceHistoryTable, ProbationEvaluationTable} from '../tables.ts'
import type {ProbationProgress} from './probation.ts'

export type Probationer = ProbationProgress & Pick<OfficialTable, 'id' | 'createdAt' | 'changedAt'>

type ResultOrder = {action: string; heldBefore: string | null; orderedOn: Day | null; effectiveOn: Day}

/**
 * A probation evaluation. If `evaluatedOn` is null, the exact date is unknown, but the evaluation took place by
 * `recordedOn`, when the personnel file's evaluation count first included it.
 */
export type ProbationEvaluation = {evaluatedOn: Day | null; recordedOn: Day}

export type Probation = {
  since: Day
  extensions: number
  evaluations: ProbationEvaluation[]
  /** The date of the order that states the probation's result. */
  decidedOn: Day | null
  hasPassed: boolean
  /** The date from which the personnel file no longer showed the official as being on this probation. */
  closedOn: Day | null
  /**
   * A personnel file has only one counter of probation evaluations, although an official can have several probations.
   * True if the counter refers to this probation.
   */
  ownsCounter: boolean
}

/**
 * Lists the probations, oldest first. A probation that was removed from the file without an order or a dated evaluation
 * was entered by mistake, and is left out.
 */
export function listProbations(
  row: Probationer,
  past: readonly ProbationAndAbsenceHistoryTable[],
  dated: readonly ProbationEvaluationTable[],
  orders: readonly ResultOrder[],
): Probation[] {
  const passedSince = ({heldBefore}: ResultOrder): Day | null =>
    readJson<Partial<OfficialRow>>(heldBefore ?? '{}').onProbationSince ?? null
  const named = [row.onProbationSince, ...orders.map(passedSince), ...dated.map(({probationSince}) => probationSince)]
  const starts = [...new Set(named)].filter((day) => day !== null).sort()
  const states = past.toSorted((one, other) => one.recordedAt.localeCompare(other.recordedAt))
  return starts.map((since) => {
    const isInFile = since === row.onProbationSince
    // Decide whether the evaluation count in the personnel file belongs to this probation. It can do so even after the
    // probation has ended, because the order that ends it clears the start date but keeps the count.
    const ownsCounter = isInFile || (!row.onProbationSince && since === starts.at(-1) && row.probationEvaluations > 0)
    const archived = states.findLast(({onProbationSince}) => onProbationSince === since)
    const state = ownsCounter ? row : archived
    const own = dated.filter(({probationSince}) => probationSince === since)
    const count = Math.max(state?.probationEvaluations ?? 0, ...(isInFile ? [] : own.map(({number}) => number)))
    const passed = orders.find((order) => passedSince(order) === since)
    const order =
      passed ?? orders.find(({action, effectiveOn}) => action === 'probation-failed' && effectiveOn >= since)
    return {
      since,
      extensions: state ? state.probationExtended + state.probationExtendedAgain : 0,
      evaluations: Array.from({length: count}, (_, index) => ({
        evaluatedOn: own.find(({number}) => number === index + 1)?.evaluatedOn ?? null,
        recordedOn: firstCountedOn(row, states, since, index + 1),
      })),
      decidedOn: order ? (order.orderedOn ?? order.effectiveOn) : null,
      hasPassed: passed !== undefined,
      closedOn: isInFile ? null : (archived?.untilDay ?? since),
      ownsCounter,
    }
  })
}

/**
 * A personnel file counts the completed probation evaluations. This searches the file's history for the earliest date
 * on which that count is known to have reached `number`.
 */
function firstCountedOn(
  row: Probationer,
  past: readonly ProbationAndAbsenceHistoryTable[],
  since: Day,
  number: number,
): Day {
  const states = [...past, row]
  const last = states.findLastIndex(({onProbationSince}) => onProbationSince === since)
  // Find the version of the probation data from which the evaluation count stayed at `number` or higher. If the count
  // reached `number` earlier and was lowered again, that was a mistake and is ignored. Each version starts when the
  // previous one was archived.
  const first = states.findLastIndex((state, index) => index <= last && state.probationEvaluations < number) + 1
  const instants = [row.createdAt, ...past.map(({recordedAt}) => recordedAt)].slice(first, last + 2)
  const days = first <= last ? instants.map((instant) => bangkokDay(instant)) : []
  return days.find((day) => day > since) ?? bangkokDay(row.changedAt)
}
