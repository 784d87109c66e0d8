// Shared steps for changing a referral. Every change locks the matter first, and afterwards derives the matter's state
// from its referrals.

import {differs, type NewRow, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {withdrawRequest} from '#services/approvals'
import {stopDispatches} from '#services/dispatch'
import {matters} from '../matter/matter.store.ts'
import {isOpen} from '../matter/matter.ts'
import {entries, linkById, links, linksOf} from './link.store.ts'
import {isDraft, linkSubject, standingOf} from './link.ts'
import type {EntryTable, LinkTable} from './tables.ts'

export async function lockLink(tx: Tx, id: string) {
  const found = orNotFound(await linkById(tx.db, id))
  const matter = await matters.locked(tx, found.matterId, null)
  const link = await links.locked(tx, id, null)
  if (link.matterId !== matter.id) throw conflict('link.problem.overtaken')
  return {matter, link}
}

export async function restand(tx: Tx, matterId: string): Promise<void> {
  const matter = await matters.locked(tx, matterId, null)
  const standing = standingOf(await linksOf(tx.db, matterId))
  if (isOpen(matter) && differs(matter, standing)) await matters.change(tx, matter, standing, 'linked')
}

/**
 * Recalls the approval request of a letter that awaits signature, for use when the letter has changed.
 * @returns the changes to apply to the referral
 */
export async function recalled(tx: Tx, link: LinkTable): Promise<Partial<LinkTable>> {
  if (link.state !== 'proposed') return {}
  await withdrawRequest(tx, linkSubject, link.id)
  return {state: 'returned'}
}

type Entered = Pick<EntryTable, 'kind'> & Partial<NewRow<'linkEntry'>>

/**
 * Adds an entry to a locked referral and applies `changes` to the referral, as one event.
 * @returns the entry's ID
 */
export async function enter(tx: Tx, link: LinkTable, entry: Entered, changes: Partial<LinkTable> = {}) {
  if (isDraft(link) && changes.state === 'ended') await withdrawRequest(tx, linkSubject, link.id)
  if (changes.state === 'ended') await stopDispatches(tx.db, link.id)
  const changed = differs(link, changes) ? await links.update(tx, link, changes) : {}
  const row = {linkId: link.id, onDay: tx.today, onPaper: 0, ...entry}
  return entries.add(tx, row, entry.kind, {...changed, unitId: link.unitId})
}
