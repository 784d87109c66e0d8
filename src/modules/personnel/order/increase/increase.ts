// The personnel orders that a salary round creates. Each order line stores how that official's increase was calculated.

import type {Ability, Deps, Reader, Tx} from '#core'
import {conflict, type Message, readJson, sumCounts} from '#lib'
import type {Day} from '#thai'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** An amount of arrears for one month, identified by its first day. A negative amount must be repaid. */
export type MonthlyArrearsAmount = {month: Day; amount: number}

export const sumMonthlyAmounts = (months: readonly MonthlyArrearsAmount[]): number =>
  sumCounts(months.map(({amount}) => amount))

/**
 * The calculation of one official's salary increase. Amounts are in satang; `score` and `percent` are in hundredths.
 */
export type SalaryIncreaseFigures = {
  ceiling: number | null
  base: number | null
  score: number | null
  grade: string | null
  percent: number
  calculated: number
  raised: number
  specialPay: number
  remark: string
  agency?: string
  /**
   * Salary records with later dates that this increase also corrects. The orders behind those records did not set a new
   * salary, but only repeated the amount from before the increase.
   */
  restated?: {validFrom: Day; salary: number}[]
  /**
   * The back pay, by month, that results from amending a salary increase. `arrearsBefore` is the back pay for months
   * before the increase took effect, owed because a salary was recorded late.
   */
  arrears?: MonthlyArrearsAmount[]
  arrearsBefore?: MonthlyArrearsAmount[]
}

/**
 * A snapshot of the salary round and its budget pool, stored with a salary order when it is drafted. Orders from
 * earlier releases, which were not split by department, have no snapshot.
 */
export type SalaryIncreaseTerms = {
  poolId: string
  department: string
  roundOn: Day
  /** The period whose appraisals the round uses. Orders that earlier releases drafted lack it. */
  period?: {from: Day; to: Day}
  /** The Thai term for the type of pay that is increased, such as เงินเดือน (salary). */
  pay: string
  budget: number
  used: number
  /** If the increases cost more than `budget`, the source of the extra money. */
  funding: string | null
  screening: string
  /** The questions that the drafter confirmed. They are not asked again when the order is issued. */
  confirmed?: Message[] | undefined
  /** The salary round's warnings at the time when the order was submitted for approval. */
  warnings?: string
  /**
   * The IDs of the orders that must be issued before this order. A special pay order cites the first order in this list
   * as its basis.
   */
  waitsFor: string[]
  arrearsUntil: Day | null
}

export const parseSalaryIncreaseTerms = ({terms}: OrderTable): SalaryIncreaseTerms | null =>
  readJson<SalaryIncreaseTerms>(terms)

/** The functions that the salary round module provides for its orders. */
export type SalaryRoundHooks = {
  /** Lists the ways in which these orders differ from a recalculation with current records. */
  outdated(deps: Deps, db: Reader, orders: readonly OrderTable[]): Promise<Message[]>
  /**
   * Replaces draft salary orders whose figures are out of date. If no order is ready to submit afterwards, `href` is
   * the page to send the user to.
   */
  redraft(tx: Tx, deps: Deps, drafts: readonly OrderTable[]): Promise<{orderIds: string[]; href: string | null}>
  /** Returns true if the official's salary increase matches the table of increase percentages for their budget pool. */
  followsTable(db: Reader, roundId: string, officialId: string): Promise<boolean>
  /** Lists the warnings that the user must confirm before an order of this round is drafted or issued. */
  questions(db: Reader, roundId: string): Promise<Message[]>
  /**
   * Returns hyperlinks with which the user can amend the salary increases in an issued order, except increases that a
   * later order has replaced.
   */
  amendmentLinks(db: Reader, ability: Ability, orderId: string): Promise<{text: string; href: string}[]>
}

declare module '#core' {
  interface Module {
    salaryRounds?(): Promise<SalaryRoundHooks>
  }
}

export function loadSalaryRoundHooks({modules}: Pick<Deps, 'modules'>): Promise<SalaryRoundHooks> {
  const read = modules.find((module) => module.salaryRounds)?.salaryRounds
  if (!read) throw new Error('no module keeps salary rounds')
  return read()
}

export const parseIncreaseFigures = ({details}: Pick<OrderLineTable, 'details'>): SalaryIncreaseFigures | null =>
  readJson<{increase?: SalaryIncreaseFigures}>(details ?? '{}').increase ?? null

/**
 * Whether a line of a salary order gives an increase of 0%. The official is listed only so that the order states why
 * they get none.
 */
export const isZeroIncreaseLine = (line: Pick<OrderLineTable, 'details'>): boolean =>
  parseIncreaseFigures(line)?.percent === 0

/** Whether an order amends an earlier order of its salary round, replacing the results of only the people it lists. */
export const isSalaryAmendment = (order: OrderTable): boolean =>
  order.salaryRoundId !== null && Boolean(order.correctsOrderId ?? parseSalaryIncreaseTerms(order)?.arrearsUntil)

/**
 * Rejects manual edits to a salary round's order, because only the round can check the budget.
 * @throws Refusal `conflict`
 */
export function assertNotSalaryRoundOrder({salaryRoundId}: OrderTable): void {
  if (salaryRoundId !== null) throw conflict('order.problem.ofSalaryRound')
}

/**
 * Returns the key of the wording template for a salary round's order. Keep the keys stable, because offices have saved
 * wording under them.
 */
export const salaryOrderWordingKey = ({kind, correctsOrderId}: OrderTable): string =>
  `${correctsOrderId ? 'amend' : 'round'}-${kind}`

/** The key of the wording template for the memorandum that submits a salary round's orders. */
export const salaryOrdersMemoWordingKey = 'salary-order-request'
