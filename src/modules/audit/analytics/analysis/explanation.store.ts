// Stores auditors' explanations of flagged items (hits). Anyone who may read the ledger may read them.
import {type Reader, withEvents} from '#core'
import type {LedgerAnalysisKind} from './analysis.ts'

export const hitExplanations = withEvents('hitExplanation', {
  subject: 'Ledger',
  of: 'ledgerId',
  event: 'audit.analysis',
  own: ['recordedAt', 'recordedByName'],
  // Column values are left out of the audit trail, because one audit event already describes all the flagged items that
  // an auditor explained together.
  unlogged: 'all',
})

const ofLedger = (db: Reader, ledgerId: string) => db.selectFrom('hitExplanation').where('ledgerId', '=', ledgerId)

/** Lists a test's explanations that were valid at revision `at` (by default now), newest first. */
export async function listHitExplanations(
  db: Reader,
  ledgerId: string,
  kind: LedgerAnalysisKind,
  at = Number.POSITIVE_INFINITY,
) {
  const all = await ofLedger(db, ledgerId)
    .selectAll()
    .where('kind', '=', kind)
    .orderBy('revision', 'desc')
    .orderBy('id')
    .execute()
  return all.filter(({revision, revokedIn}) => revision <= at && (revokedIn === null || revokedIn > at))
}

/** Lists an explanation and all others recorded in the same action. */
export const listExplanationBatch = (db: Reader, ledgerId: string, id: string) =>
  ofLedger(db, ledgerId)
    .selectAll()
    .where('revision', '=', ofLedger(db, ledgerId).select('revision').where('id', '=', id))
    .orderBy('id')
    .execute()

export async function lastExplanationRevision(db: Reader, ledgerId: string): Promise<number> {
  const {added, revoked} = await ofLedger(db, ledgerId)
    .select(({fn}) => [fn.max('revision').as('added'), fn.max('revokedIn').as('revoked')])
    .executeTakeFirstOrThrow()
  return Math.max(Number(added), Number(revoked))
}
