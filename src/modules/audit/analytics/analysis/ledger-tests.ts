// The registry of ledger tests, and which of them apply to a given ledger.
import type {LedgerField} from '../ledger/ledger.ts'
import {notPositive, oneTime, roundSums, underLimit, unusual} from './amounts.ts'
import {type TestKind, testGroups, testKinds} from './analysis.ts'
import {abnormalBalances, unbalanced, unfooted} from './balances.ts'
import {fieldsFor, type LedgerTest, type Shape} from './book.ts'
import {emptyCells, unreadCells} from './cells.ts'
import {ageing, holidays, outsidePeriod, paidLate, weekends} from './days.ts'
import {doubles, nearAmounts, nearDoubles, otherParty, sameReference} from './doubles.ts'
import {firstDigits} from './first-digits.ts'
import {gaps, outOfOrder, repeatedNumbers, reusedNumbers} from './numbers.ts'
import {aboveBudget, aboveReference, methodLimit, sellerShare, splitSubject, splitting} from './procurement.ts'

export const ledgerTests: Record<TestKind, LedgerTest> = {
  ...{aboveReference, aboveBudget, methodLimit, splitSubject, sellerShare},
  ...{doubles, nearDoubles, nearAmounts, sameReference, otherParty},
  ...{gaps, repeatedNumbers, reusedNumbers, outOfOrder},
  ...{outsidePeriod, weekends, holidays, paidLate, ageing},
  notPositive,
  oneTime,
  roundSums,
  splitting,
  underLimit,
  unusual,
  firstDigits,
  ...{abnormalBalances, unfooted, unbalanced},
  ...{emptyCells, unreadCells},
}

/** The fields that a test looks at. */
const fieldsOfTest = (kind: TestKind, shape: Shape): LedgerField[] => [
  ...new Set(ledgerTests[kind].reads.flatMap((column) => fieldsFor(column, shape))),
]

/**
 * Returns the fields to display for a test's hits: those that the test examines, plus the buying office and contract
 * description where relevant.
 */
export const fieldsShownBy = (kind: TestKind, shape: Shape): LedgerField[] => [
  ...fieldsOfTest(kind, shape),
  ...(testGroups.procurement.some((each) => each === kind) ? (['description'] as const) : []),
  ...(ledgerTests[kind].consults?.includes('office') ? (['office'] as const) : []),
]

/** The tests for this kind of ledger, each with the fields that it needs and the file lacks. */
export const testsFor = (shape: Shape): {kind: TestKind; lacks: LedgerField[]}[] =>
  testKinds
    .filter((kind) => ledgerTests[kind].kinds.includes(shape.kind))
    .map((kind) => ({kind, lacks: fieldsOfTest(kind, shape).filter((field) => !shape.fields.includes(field))}))

export const offeredTests = (shape: Shape): TestKind[] =>
  testsFor(shape).flatMap(({kind, lacks}) => (lacks.length === 0 ? kind : []))
