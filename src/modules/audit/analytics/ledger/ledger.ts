// A ledger: all rows of one of an agency's books, as the population of tests and samples.

import {readJson} from '#lib'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'

export const ledgerKinds = ['payments', 'contracts', 'vouchers', 'fuel', 'advances', 'trialBalance'] as const
export type LedgerKind = (typeof ledgerKinds)[number]

/** Money that a contract's amount is compared with. It counts in no total. */
export const priceFields = ['budget', 'referencePrice', 'projectPrice'] as const

/** In the order in which they are shown. */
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
  ...priceFields,
  'opening',
  'debit',
  'credit',
  'amount',
] as const
export type LedgerField = (typeof ledgerFields)[number]

export const moneyFields = ['opening', 'debit', 'credit', 'amount'] as const satisfies readonly LedgerField[]

export const mostLedgerRows = 500_000
export const readLedgerJob = 'audit.read-ledger'

export const ledgersPath = (engagementId: string): string => `${engagementPath(engagementId)}/ledgers`
export const ledgerPath = ({engagementId, id}: {engagementId: string; id: string}): string =>
  `${ledgersPath(engagementId)}/${id}`

/** The fields that its file has. */
export const fieldsIn = ({fields}: {fields: string | null}): LedgerField[] => readJson<LedgerField[]>(fields ?? '[]')

/** Debits and credits cancel out, so a book that has both is tied by its debits. */
export const totalField = (fields: readonly LedgerField[]) => (fields.includes('debit') ? 'debit' : 'amount')

/** The key of the reason for which it cannot be tested or sampled. */
export function whyUntestable({state}: {state: string}): string | null {
  if (state === 'confirmed') return null
  return state === 'withdrawn' ? 'ledger.problem.withdrawn' : 'analysis.problem.notConfirmed'
}

export type Figures = {total: number | null; rowCount: number | null}
type Control = {controlTotal: number | null; controlCount: number | null}

export const isTied = ({total, rowCount}: Figures, {controlTotal, controlCount}: Control): boolean =>
  controlTotal !== null && controlTotal === total && (controlCount ?? rowCount) === rowCount
