// Shared steps for changing a referral. Every change locks the matter first, and afterwards derives the matter's state
// from its referrals.

import {hasChangedFields, type NewRow, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {withdrawRequest} from '#services/approvals'
import {deleteRecordEmailContent} from '#services/dispatch'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {listMatterReferrals, referralById, referralEntity, referralEntries} from './link.store.ts'
import {deriveMatterState, isDraftReferral, referralSubject} from './link.ts'
import type {ReferralEntryTable, ReferralTable} from './tables.ts'

export async function lockReferral(tx: Tx, id: string) {
  const found = orNotFound(await referralById(tx.db, id))
  const matter = await matters.locked(tx, found.matterId, null)
  const link = await referralEntity.locked(tx, id, null)
  if (link.matterId !== matter.id) throw conflict('link.problem.overtaken')
  return {matter, link}
}

export async function refreshMatterState(tx: Tx, matterId: string): Promise<void> {
  const matter = await matters.locked(tx, matterId, null)
  const derived = deriveMatterState(await listMatterReferrals(tx.db, matterId))
  if (isMatterOpen(matter) && hasChangedFields(matter, derived)) await matters.change(tx, matter, derived, 'linked')
}

/**
 * Recalls the approval request of a letter that awaits signature, for use when the letter has changed.
 * @returns the changes to apply to the referral
 */
export async function recallReferralApprovalRequest(tx: Tx, link: ReferralTable): Promise<Partial<ReferralTable>> {
  if (link.state !== 'proposed') return {}
  await withdrawRequest(tx, referralSubject, link.id)
  return {state: 'returned'}
}

type NewEntry = Pick<ReferralEntryTable, 'kind'> & Partial<NewRow<'linkEntry'>>

/**
 * Adds an entry to a locked referral and applies `changes` to the referral, as one event.
 * @returns the entry's ID
 */
export async function addReferralEntry(
  tx: Tx,
  link: ReferralTable,
  entry: NewEntry,
  changes: Partial<ReferralTable> = {},
) {
  if (isDraftReferral(link) && changes.state === 'ended') await withdrawRequest(tx, referralSubject, link.id)
  if (changes.state === 'ended') await deleteRecordEmailContent(tx.db, link.id)
  const changed = hasChangedFields(link, changes) ? await referralEntity.update(tx, link, changes) : {}
  const row = {linkId: link.id, onDay: tx.today, onPaper: 0, ...entry}
  return referralEntries.add(tx, row, entry.kind, {...changed, unitId: link.unitId})
}
