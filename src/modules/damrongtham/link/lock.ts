// Shared steps for changing a referral. Every change locks the matter first, and afterwards derives the matter's state
// from its referrals.

import {hasChangedFields, type NewRow, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {withdrawRequest} from '#services/approvals'
import {stopDispatches} from '#services/dispatch'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import {linkById, linkEntries, listMatterLinks, serviceLinks} from './link.store.ts'
import {deriveMatterState, isDraftLink, linkSubject} from './link.ts'
import type {LinkEntryTable, LinkTable} from './tables.ts'

export async function lockLink(tx: Tx, id: string) {
  const found = orNotFound(await linkById(tx.db, id))
  const matter = await matters.locked(tx, found.matterId, null)
  const link = await serviceLinks.locked(tx, id, null)
  if (link.matterId !== matter.id) throw conflict('link.problem.overtaken')
  return {matter, link}
}

export async function refreshMatterState(tx: Tx, matterId: string): Promise<void> {
  const matter = await matters.locked(tx, matterId, null)
  const derived = deriveMatterState(await listMatterLinks(tx.db, matterId))
  if (isMatterOpen(matter) && hasChangedFields(matter, derived)) await matters.change(tx, matter, derived, 'linked')
}

/**
 * Recalls the approval request of a letter that awaits signature, for use when the letter has changed.
 * @returns the changes to apply to the referral
 */
export async function recallPendingLetter(tx: Tx, link: LinkTable): Promise<Partial<LinkTable>> {
  if (link.state !== 'proposed') return {}
  await withdrawRequest(tx, linkSubject, link.id)
  return {state: 'returned'}
}

type NewEntry = Pick<LinkEntryTable, 'kind'> & Partial<NewRow<'linkEntry'>>

/**
 * Adds an entry to a locked referral and applies `changes` to the referral, as one event.
 * @returns the entry's ID
 */
export async function addLinkEntry(tx: Tx, link: LinkTable, entry: NewEntry, changes: Partial<LinkTable> = {}) {
  if (isDraftLink(link) && changes.state === 'ended') await withdrawRequest(tx, linkSubject, link.id)
  if (changes.state === 'ended') await stopDispatches(tx.db, link.id)
  const changed = hasChangedFields(link, changes) ? await serviceLinks.update(tx, link, changes) : {}
  const row = {linkId: link.id, onDay: tx.today, onPaper: 0, ...entry}
  return linkEntries.add(tx, row, entry.kind, {...changed, unitId: link.unitId})
}
