// Orders that a round of salary increases made. Their lines carry how each amount was worked out.
import {conflict} from '#lib'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** Amounts are in satang, score and percent in hundredths. */
export type IncreaseFigures = {
  ceiling: number | null
  base: number | null
  score: number | null
  grade: string | null
  percent: number
  calculated: number
  raised: number
  specialPay: number
  remark: string
}

export const figuresOf = ({details}: Pick<OrderLineTable, 'details'>): IncreaseFigures | null =>
  (JSON.parse(details ?? '{}') as {increase?: IncreaseFigures}).increase ?? null

/** He stands in the order only so that it says why. */
export const isNotRaised = (line: Pick<OrderLineTable, 'details'>): boolean => figuresOf(line)?.percent === 0

/** It replaces what an earlier order of its round gave these people, and leaves the others as they are. */
export const amends = ({salaryRoundId, correctsOrderId}: OrderTable): boolean =>
  salaryRoundId !== null && correctsOrderId !== null

/** Only the round knows the budget, so only it may change the lines. @throws Refusal conflict */
export function assertTyped({salaryRoundId}: OrderTable): void {
  if (salaryRoundId !== null) throw conflict('order.problem.ofSalaryRound')
}
