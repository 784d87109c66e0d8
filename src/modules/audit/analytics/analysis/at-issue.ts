// Calculates how much of a flagged amount is in question. For a contract above its reference price, for example, only
// the excess is.
import type {LedgerAnalysisKind, StoredLedgerHit} from './analysis.ts'

/**
 * How each ledger test decides what part of a flagged amount is questionable. For example, 'budget' means only the
 * excess over the budget. For a test not listed here, the full amount is questionable. The labels are the messages
 * `analysis.atIssue.<measure>`.
 */
export const questionedAmountBasisByTest: Partial<
  Record<LedgerAnalysisKind, 'reference' | 'budget' | 'limit' | 'repeated' | 'difference'>
> = {
  aboveReference: 'reference',
  aboveBudget: 'budget',
  methodLimit: 'limit',
  splitting: 'limit',
  splitSubject: 'limit',
  doubles: 'repeated',
  nearDoubles: 'repeated',
  otherParty: 'repeated',
  unfooted: 'difference',
  unbalanced: 'difference',
}

/**
 * Returns how much of a flagged item's amount is questionable. For most tests this is the excess over a limit, or an
 * unexplained difference. For duplicate payments it is the total minus one payment, because one payment was really
 * owed.
 */
export const calculateQuestionedAmount = (
  kind: LedgerAnalysisKind,
  {note, amount, count}: Omit<StoredLedgerHit, 'lines'>,
): number =>
  questionedAmountBasisByTest[kind] === 'repeated'
    ? amount - amount / count
    : Math.abs(Number(note?.over ?? note?.difference ?? 0))
