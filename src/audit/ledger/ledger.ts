// A ledger: all rows of one of an agency's books, as the population of tests and samples.
import {engagementAddress} from '../engagement/engagement.ts'

export const ledgerKinds = ['payments', 'contracts', 'vouchers', 'fuel', 'advances', 'trialBalance'] as const
export type LedgerKind = (typeof ledgerKinds)[number]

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
  'opening',
  'debit',
  'credit',
  'amount',
] as const
export type LedgerField = (typeof ledgerFields)[number]

export const moneyFields = ['opening', 'debit', 'credit', 'amount'] as const satisfies readonly LedgerField[]

export const mostLedgerRows = 500_000

export const ledgersAddress = (engagementId: string): string => `${engagementAddress(engagementId)}/ledgers`
export const ledgerAddress = ({engagementId, id}: {engagementId: string; id: string}): string =>
  `${ledgersAddress(engagementId)}/${id}`

/** The fields that its file has. */
export const fieldsIn = ({fields}: {fields: string | null}): LedgerField[] => JSON.parse(fields ?? '[]')

/** Debits and credits cancel out, so a book that has both is tied by its debits. */
export const totalField = (fields: readonly LedgerField[]) => (fields.includes('debit') ? 'debit' : 'amount')
