// A ledger holds all rows of one of an agency's accounting books, such as its payments or contracts. Auditors run tests
// on these rows and draw samples from them.

import {readJson} from '#lib'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'

export const ledgerKinds = ['payments', 'contracts', 'vouchers', 'fuel', 'advances', 'trialBalance'] as const
export type LedgerKind = (typeof ledgerKinds)[number]

/** The prices with which a contract's amount is compared. They are not included in any total. */
export const benchmarkPriceFields = ['budget', 'referencePrice', 'projectPrice'] as const

/** All fields that a ledger row can have, in display order. */
export const ledgerFields = [
  'number',
  'day',
  'dueOn',
  'party',
  'reference',
  'account',
  'description',
  'office',
  'method',
  'status',
  ...benchmarkPriceFields,
  'opening',
  'debit',
  'credit',
  'amount',
] as const
export type LedgerField = (typeof ledgerFields)[number]

export const moneyFields = ['opening', 'debit', 'credit', 'amount'] as const satisfies readonly LedgerField[]

export const maxLedgerRows = 500_000
export const ledgerImportJobName = 'audit.read-ledger'

export const ledgersPath = (engagementId: string): string => `${engagementPath(engagementId)}/ledgers`
export const ledgerPath = ({engagementId, id}: {engagementId: string; id: string}): string =>
  `${ledgersPath(engagementId)}/${id}`

/** Returns the fields present in a ledger's file. */
export const parseLedgerFields = ({fields}: {fields: string | null}): LedgerField[] =>
  readJson<LedgerField[]>(fields ?? '[]')

/**
 * Returns the ledger field whose sum is compared with the control total. If the ledger has a debit column, only debits
 * are summed, because debits and credits together would cancel out.
 */
export const getLedgerReconciliationField = (fields: readonly LedgerField[]) =>
  fields.includes('debit') ? 'debit' : 'amount'

/** Returns the message key that explains why a ledger cannot be tested or sampled, or null if it can. */
export function getLedgerUntestableReason({state}: {state: string}): string | null {
  if (state === 'confirmed') return null
  return state === 'withdrawn' ? 'ledger.problem.withdrawn' : 'analysis.problem.notConfirmed'
}

export type LedgerTotals = {total: number | null; rowCount: number | null}
type Control = {controlTotal: number | null; controlCount: number | null}

export const isLedgerReconciled = ({total, rowCount}: LedgerTotals, {controlTotal, controlCount}: Control): boolean =>
  controlTotal !== null && controlTotal === total && (controlCount ?? rowCount) === rowCount
