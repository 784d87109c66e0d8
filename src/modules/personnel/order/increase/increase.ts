// Orders that a round of salary increases made. Their lines carry how each amount was worked out.

import type {Ability, Deps, Reader, Tx} from '#core'
import {conflict, type Message, readJson, sum} from '#lib'
import type {Day} from '#thai'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** `month`: its first day. A negative amount is to be paid back. */
export type MonthAmount = {month: Day; amount: number}

export const sumOf = (months: readonly MonthAmount[]): number => sum(months.map(({amount}) => amount))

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
  agency?: string
  /** Later salaries in his file that the line puts right, because their orders only repeated the one before. */
  restated?: {validFrom: Day; salary: number}[]
  /** For an amendment: what is owed by it, and what by the salary recorded late before its day. */
  arrears?: MonthAmount[]
  arrearsBefore?: MonthAmount[]
}

/** Frozen with an order when its round drafts it. Orders from before there was one for each department have none. */
export type IncreaseTerms = {
  poolId: string
  department: string
  roundOn: Day
  /** The word for what is raised. */
  pay: string
  budget: number
  used: number
  /** Where the money beyond the budget comes from. */
  funding: string | null
  screening: string
  /** What the round warned of when the order was proposed. */
  warnings?: string
  /** The orders that must be issued first. Special pay cites the first of them. */
  waitsFor: string[]
  arrearsUntil: Day | null
}

export const termsOf = ({terms}: OrderTable): IncreaseTerms | null => readJson<IncreaseTerms>(terms)

/** What only the module of the rounds can say about their orders. */
export type SalaryRounds = {
  /** How these orders differ from what the records would give now. */
  outdated(deps: Deps, db: Reader, orders: readonly OrderTable[]): Promise<Message[]>
  /** Replaces the drafts that differ. `href`: the page to go to, if nothing can be submitted yet. */
  redraft(tx: Tx, deps: Deps, drafts: readonly OrderTable[]): Promise<{orderIds: string[]; href: string | null}>
  /** Whether this official's increase in the round is the one that the table of his pool gives. */
  followsTable(db: Reader, roundId: string, officialId: string): Promise<boolean>
  /** What is asked once before an order of this round is issued. */
  questions(db: Reader, roundId: string): Promise<Message[]>
  /** Returns the links by which this reader can amend the results that an issued order still determines. */
  amendmentLinks(db: Reader, ability: Ability, orderId: string): Promise<{text: string; href: string}[]>
}

declare module '#core' {
  interface Module {
    salaryRounds?(): Promise<SalaryRounds>
  }
}

export function salaryRounds({modules}: Pick<Deps, 'modules'>): Promise<SalaryRounds> {
  const read = modules.find((module) => module.salaryRounds)?.salaryRounds
  if (!read) throw new Error('no module keeps salary rounds')
  return read()
}

export const figuresOf = ({details}: Pick<OrderLineTable, 'details'>): IncreaseFigures | null =>
  readJson<{increase?: IncreaseFigures}>(details ?? '{}').increase ?? null

/** He stands in the order only so that it says why. */
export const isNotRaised = (line: Pick<OrderLineTable, 'details'>): boolean => figuresOf(line)?.percent === 0

/** It replaces what an earlier order of its round gave these people, and leaves the others as they are. */
export const amends = (order: OrderTable): boolean =>
  order.salaryRoundId !== null && Boolean(order.correctsOrderId ?? termsOf(order)?.arrearsUntil)

/** Only the round knows the budget, so only it may change the lines. @throws Refusal conflict */
export function assertTyped({salaryRoundId}: OrderTable): void {
  if (salaryRoundId !== null) throw conflict('order.problem.ofSalaryRound')
}

/** Names the wording of a round's order. Offices have saved their wording under these names. */
export const roundVariant = ({kind, correctsOrderId}: OrderTable): string =>
  `${correctsOrderId ? 'amend' : 'round'}-${kind}`

/** Names the wording of the memorandum that proposes a round's orders. */
export const folderMemoKind = 'salary-order-request'
