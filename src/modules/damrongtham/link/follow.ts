// Keeps referrals in sync when their matter or their agency changes.

import {differs, type Recorded, type Tx} from '#core'
import {directoryOn, type Successor, successorOf} from '#modules/personnel'
import {forgetDispatches} from '#services/dispatch'
import type {Day} from '#thai'
import {matters} from '../matter/matter.store.ts'
import {isOpen} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {leftBehind, links, linksFrom, linksOf, originOf, withClosedAgencies} from './link.store.ts'
import {isLive, isSameBody, linkSubject} from './link.ts'
import {enter, lockLink, recalled, restand} from './lock.ts'
import type {EntryTable, LinkTable} from './tables.ts'

const atOnce = 500

export async function followMatters(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const ids = [...new Set(events.map(({subjectId}) => subjectId))]
  for (let from = 0; from < ids.length; from += atOnce)
    for (const id of await leftBehind(tx.db, ids.slice(from, from + atOnce))) await followMatter(tx, id)
  await tx.flush()
}

async function followMatter(tx: Tx, id: string): Promise<void> {
  const {matter, link} = await lockLink(tx, id)
  if (link.originId !== matter.id && (await originOf(tx.db, link)).state !== 'joined') {
    await moveTo(tx, link, link.originId)
    return restand(tx, matter.id)
  }
  if (isOpen(matter)) return
  if (matter.state === 'handed-over') {
    await forgetDispatches(tx.db, linkSubject, [link.id])
    return stop(tx, link, 'matter-ended', {past: 1, hidden: 1})
  }
  if (matter.state === 'joined' && matter.joinedToId !== null) return moveTo(tx, link, matter.joinedToId)
  return stop(tx, link, matter.outcome === 'withdrawn' ? 'matter-withdrawn' : 'matter-ended', {past: 1})
}

async function stop(tx: Tx, link: LinkTable, kind: EntryTable['kind'], changes: Partial<LinkTable>) {
  if (isLive(link)) await enter(tx, link, {kind}, {...changes, state: 'ended'})
  else await links.change(tx, link, changes, 'followed')
}

/**
 * Moves a referral to another matter. If the same agency is already working on that matter, an unanswered referral
 * ends, so that the agency answers only once.
 */
async function moveTo(tx: Tx, link: LinkTable, matterId: string): Promise<void> {
  const matter = await matters.locked(tx, matterId, null)
  const hasBoth = (await linksOf(tx.db, matterId)).some((other) => other.state === 'sent' && isSameBody(other, link))
  if (hasBoth && link.state !== 'answered') await stop(tx, link, 'matter-joined', {matterId})
  else await links.change(tx, link, {matterId}, 'followed')
  await (isOpen(matter) ? restand(tx, matterId) : followMatter(tx, link.id))
}

/**
 * Updates a matter's referrals after its receipt date or number is corrected. The sending deadline runs from the new
 * date, and letters awaiting signature are recalled because they show the old values.
 */
export async function followReceipt(
  tx: Tx,
  before: MatterTable,
  receivedOn: Day,
  isRenumbered: boolean,
): Promise<void> {
  for (const link of await linksFrom(tx.db, before.id)) {
    const readyOn = link.readyOn === before.receivedOn ? receivedOn : link.readyOn
    const changes = {readyOn, ...((isRenumbered || receivedOn !== before.receivedOn) && (await recalled(tx, link)))}
    if (differs(link, changes)) await links.change(tx, link, changes, 'followed')
  }
}

/** Finds the current successor of a closed unit, following any number of mergers. */
async function heirOf({db, today}: Tx, unitId: string): Promise<Successor | null> {
  const directory = await directoryOn(db)
  const passed = new Set([unitId])
  for (const id of passed) {
    const next = await successorOf(db, id)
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
export async function followAgencies(tx: Tx): Promise<void> {
  for (const {id} of await withClosedAgencies(tx.db, tx.today)) {
    const {link} = await lockLink(tx, id)
    const heir = await heirOf(tx, link.agencyId ?? '')
    const body = heir && {agencyId: heir.id, agencyName: heir.name}
    if (body) await enter(tx, link, {kind: 'moved', ...body}, body)
    else if (link.state === 'sent')
      await enter(tx, link, {kind: 'dissolved'}, {state: 'not-ours', lastNewsOn: tx.today})
    await restand(tx, link.matterId)
  }
  await tx.flush()
}
