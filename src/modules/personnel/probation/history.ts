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
  /** The day on which the file ceased to show the probation. */
  closedOn: Day | null
  /** Whether the evaluation count in the personnel file belongs to this probation. */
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
    // The order on the result clears the probation's start date but keeps the evaluation count.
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
 * Finds the earliest date on which the personnel file's evaluation count is known to have included a given probation
 * evaluation.
 */
function firstCountedOn(
  row: Probationer,
  past: readonly ProbationAndAbsenceHistoryTable[],
  since: Day,
  number: number,
): Day {
  const states = [...past, row]
  const last = states.findLastIndex(({onProbationSince}) => onProbationSince === since)
  // Each version of the probation data starts when the previous version was archived. Ignore any period after which the
  // evaluation count was lowered again, because the higher count was then a mistake.
  const first = states.findLastIndex((state, index) => index <= last && state.probationEvaluations < number) + 1
  const instants = [row.createdAt, ...past.map(({recordedAt}) => recordedAt)].slice(first, last + 2)
  const days = first <= last ? instants.map((instant) => bangkokDay(instant)) : []
  return days.find((day) => day > since) ?? bangkokDay(row.changedAt)
}
