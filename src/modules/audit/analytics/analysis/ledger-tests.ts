// The registry of ledger tests, and which of them apply to a given ledger.
// A new test also needs an entry in `ledgerTestGroups`, messages in `analysis.json`, and a simple second implementation
// in `reference-implementation.db.test.ts`.
import type {LedgerField} from '../ledger/ledger.ts'
import {
  justUnderProcurementLimitTest,
  nonPositiveAmountTest,
  oneTimePayeeTest,
  roundAmountsTest,
  unusualAmountTest,
} from './amounts.ts'
import {type LedgerTestKind, ledgerTestGroups, ledgerTestKinds} from './analysis.ts'
import {abnormalBalancesTest, balanceFootingTest, unbalancedVouchersTest} from './balances.ts'
import {type LedgerKindAndFields, type LedgerTest, listColumnSourceFields} from './book.ts'
import {emptyCellsTest, unreadableCellsTest} from './cells.ts'
import {ageingTest, holidayDatesTest, latePaymentTest, outsidePeriodTest, weekendDatesTest} from './days.ts'
import {
  duplicatePaymentsTest,
  nearDuplicatePaymentsTest,
  sameReferenceDifferentPayeeTest,
  sameReferenceTest,
  similarAmountsTest,
} from './duplicate-payments.ts'
import {benfordTest} from './first-digits.ts'
import {numberGapsTest, outOfOrderNumbersTest, repeatedNumbersTest, reusedNumbersTest} from './numbers.ts'
import {
  aboveBudgetTest,
  aboveReferencePriceTest,
  directPurchaseLimitTest,
  splitPurchasesByPayeeTest,
  splitPurchasesBySubjectTest,
  supplierConcentrationTest,
} from './procurement.ts'

export const ledgerTests: Record<LedgerTestKind, LedgerTest> = {
  ...{
    aboveReference: aboveReferencePriceTest,
    aboveBudget: aboveBudgetTest,
    methodLimit: directPurchaseLimitTest,
    splitSubject: splitPurchasesBySubjectTest,
    sellerShare: supplierConcentrationTest,
  },
  ...{
    doubles: duplicatePaymentsTest,
    nearDoubles: nearDuplicatePaymentsTest,
    nearAmounts: similarAmountsTest,
    sameReference: sameReferenceTest,
    otherParty: sameReferenceDifferentPayeeTest,
  },
  ...{
    gaps: numberGapsTest,
    repeatedNumbers: repeatedNumbersTest,
    reusedNumbers: reusedNumbersTest,
    outOfOrder: outOfOrderNumbersTest,
  },
  ...{
    outsidePeriod: outsidePeriodTest,
    weekends: weekendDatesTest,
    holidays: holidayDatesTest,
    paidLate: latePaymentTest,
    ageing: ageingTest,
  },
  notPositive: nonPositiveAmountTest,
  oneTime: oneTimePayeeTest,
  roundSums: roundAmountsTest,
  splitting: splitPurchasesByPayeeTest,
  underLimit: justUnderProcurementLimitTest,
  unusual: unusualAmountTest,
  firstDigits: benfordTest,
  ...{abnormalBalances: abnormalBalancesTest, unfooted: balanceFootingTest, unbalanced: unbalancedVouchersTest},
  ...{emptyCells: emptyCellsTest, unreadCells: unreadableCellsTest},
}

/** Lists the ledger fields that an analytical test of this kind examines. */
const fieldsOfTest = (kind: LedgerTestKind, shape: LedgerKindAndFields): LedgerField[] => [
  ...new Set(ledgerTests[kind].reads.flatMap((column) => listColumnSourceFields(column, shape))),
]

/**
 * Returns the fields to display for a test's hits: those that the test examines, plus the buying office and contract
 * description where relevant.
 */
export const listTestDisplayFields = (kind: LedgerTestKind, shape: LedgerKindAndFields): LedgerField[] => [
  ...fieldsOfTest(kind, shape),
  ...(ledgerTestGroups.procurement.some((each) => each === kind) ? (['description'] as const) : []),
  ...(ledgerTests[kind].consults?.includes('office') ? (['office'] as const) : []),
]

/** The tests for this kind of ledger, each with the fields that it needs and the file lacks. */
export const listTestsWithMissingFields = (
  shape: LedgerKindAndFields,
): {kind: LedgerTestKind; lacks: LedgerField[]}[] =>
  ledgerTestKinds
    .filter((kind) => ledgerTests[kind].kinds.includes(shape.kind))
    .map((kind) => ({kind, lacks: fieldsOfTest(kind, shape).filter((field) => !shape.fields.includes(field))}))

export const listAvailableLedgerTests = (shape: LedgerKindAndFields): LedgerTestKind[] =>
  listTestsWithMissingFields(shape).flatMap(({kind, lacks}) => (lacks.length === 0 ? kind : []))
