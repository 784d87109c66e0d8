// Keeps referrals in sync when their matter or their agency changes.

import {hasChangedFields, type RecordedEvent, type Tx} from '#core'
import {findSuccessorUnit, loadUnitDirectoryOnDate, type SuccessorUnit} from '#modules/personnel'
import {deleteRecordDispatches} from '#services/dispatch'
import type {Day} from '#thai'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  listMatterReferrals,
  listOutOfSyncReferralIds,
  listReferralsByOriginalMatter,
  listReferralsToDissolvedAgencies,
  loadReferralOriginalMatter,
  referralEntity,
} from './link.store.ts'
import {isActiveReferral, isSameRecipient, referralSubject} from './link.ts'
import {addReferralEntry, lockReferral, recallReferralApprovalRequest, refreshMatterState} from './lock.ts'
import type {ReferralEntryTable, ReferralTable} from './tables.ts'

const batchSize = 500

export async function syncReferralsWithMatters(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const ids = [...new Set(events.map(({subjectId}) => subjectId))]
  for (let from = 0; from < ids.length; from += batchSize)
    for (const id of await listOutOfSyncReferralIds(tx.db, ids.slice(from, from + batchSize)))
      await syncLinkWithMatter(tx, id)
  await tx.flush()
}

async function syncLinkWithMatter(tx: Tx, id: string): Promise<void> {
  const {matter, link} = await lockReferral(tx, id)
  if (link.originId !== matter.id && (await loadReferralOriginalMatter(tx.db, link)).state !== 'joined') {
    await moveLinkToMatter(tx, link, link.originId)
    return refreshMatterState(tx, matter.id)
  }
  if (isMatterOpen(matter)) return
  if (matter.state === 'handed-over') {
    await deleteRecordDispatches(tx.db, referralSubject, [link.id])
    return endLink(tx, link, 'matter-ended', {past: 1, hidden: 1})
  }
  if (matter.state === 'joined' && matter.joinedToId !== null) return moveLinkToMatter(tx, link, matter.joinedToId)
  return endLink(tx, link, matter.outcome === 'withdrawn' ? 'matter-withdrawn' : 'matter-ended', {past: 1})
}

async function endLink(tx: Tx, link: ReferralTable, kind: ReferralEntryTable['kind'], changes: Partial<ReferralTable>) {
  if (isActiveReferral(link)) await addReferralEntry(tx, link, {kind}, {...changes, state: 'ended'})
  else await referralEntity.change(tx, link, changes, 'followed')
}

/**
 * Moves an agency referral to another petition (matter). If that petition already has an open referral to the same
 * agency, the moved one is ended unless it was answered. The agency then has to answer only once.
 */
async function moveLinkToMatter(tx: Tx, link: ReferralTable, matterId: string): Promise<void> {
  const matter = await matters.locked(tx, matterId, null)
  const hasBoth = (await listMatterReferrals(tx.db, matterId)).some(
    (other) => isActiveReferral(other) && isSameRecipient(other, link),
  )
  if (hasBoth && link.state !== 'answered') await endLink(tx, link, 'matter-joined', {matterId})
  else await referralEntity.change(tx, link, {matterId}, 'followed')
  await (isMatterOpen(matter) ? refreshMatterState(tx, matterId) : syncLinkWithMatter(tx, link.id))
}

/**
 * Updates a matter's referrals after its receipt date or number is corrected. The sending deadline runs from the new
 * date, and letters awaiting signature are recalled because they show the old values.
 */
export async function syncReferralsAfterReceiptCorrection(
  tx: Tx,
  before: MatterTable,
  receivedOn: Day,
  isRenumbered: boolean,
): Promise<void> {
  for (const link of await listReferralsByOriginalMatter(tx.db, before.id)) {
    const readyOn = link.readyOn === before.receivedOn ? receivedOn : link.readyOn
    const changes = {
      readyOn,
      ...((isRenumbered || receivedOn !== before.receivedOn) && (await recallReferralApprovalRequest(tx, link))),
    }
    if (hasChangedFields(link, changes)) await referralEntity.change(tx, link, changes, 'followed')
  }
}

/** Finds the current successor of a closed unit, following any number of mergers. */
async function findCurrentSuccessor({db, today}: Tx, unitId: string): Promise<SuccessorUnit | null> {
  const directory = await loadUnitDirectoryOnDate(db)
  const passed = new Set([unitId])
  for (const id of passed) {
    const next = await findSuccessorUnit(db, id)
    if (!next) return null
    const closedOn = directory.get(next.id)?.closedOn ?? null
    if (closedOn === null || closedOn > today) return next
    passed.add(next.id)
  }
  return null
}

/**
 * Moves the referrals of closed agencies to their successors, keeping the due date. Without a successor, the referral
 * returns to the centre.
 */
export async function reassignClosedAgencyReferrals(tx: Tx): Promise<void> {
  for (const {id} of await listReferralsToDissolvedAgencies(tx.db, tx.today)) {
    const {link} = await lockReferral(tx, id)
    const successor = await findCurrentSuccessor(tx, link.agencyId ?? '')
    const body = successor && {agencyId: successor.id, agencyName: successor.name}
    if (body) await addReferralEntry(tx, link, {kind: 'moved', ...body}, body)
    else if (link.state === 'sent')
      await addReferralEntry(tx, link, {kind: 'dissolved'}, {state: 'not-ours', lastNewsOn: tx.today})
    await refreshMatterState(tx, link.matterId)
  }
  await tx.flush()
}
