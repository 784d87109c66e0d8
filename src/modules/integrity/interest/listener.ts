// Records who takes up or leaves an NACC-designated position as soon as the order is issued, because the time limit of
// มาตรา 107 runs from the date of the order.

import {differs, inBatches, type Recorded, type Tx} from '#core'
import {emptiesPost, explicitValues, isGone, type PostHeld, postsHeldOn} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {addDays} from '#thai'
import {linesOfOrder, ordersIssued, postChanges, postChangesOfOrder} from './interest.store.ts'
import {isListed} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

type Order = Awaited<ReturnType<typeof ordersIssued>>[number]
type Found = Pick<PostChangeTable, 'officialId' | 'name' | 'postTaken' | 'postLeft'>

const changesEffect = /\.(issued|applied|cancelled|corrected|heading-changed|line-\w+)$/

export async function followOrders(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const ids = new Set(events.filter(({type}) => changesEffect.test(type)).map(({subjectId}) => subjectId))
  if (ids.size === 0) return
  for (const order of await ordersIssued(tx.db, [...ids])) {
    const {id: orderId, unitId, effectiveOn} = order
    // Wait until the order is applied if its effective date has come, as that is imminent, or if the order is secret
    // and must not be revealed earlier.
    if (order.state === 'in-force' && (effectiveOn <= tx.today || order.secret === 1)) continue
    const found = order.state === 'cancelled' ? [] : await changesBy(tx, order)
    const known = await postChangesOfOrder(tx.db, orderId)
    for (const row of known)
      if (row.state !== 'void' && !found.some(({officialId}) => officialId === row.officialId))
        await postChanges.change(tx, row, {state: 'void'}, 'voided')
    for (const change of found) {
      const row = known.find(({officialId}) => officialId === change.officialId)
      const state = row?.state === 'waived' ? row.state : 'standing'
      const now = {...change, orderedOn: order.orderedOn ?? effectiveOn, effectiveOn, state} as const
      if (!row) await postChanges.add(tx, null, {...now, unitId, orderId})
      else if (differs(row, now)) await postChanges.change(tx, row, now)
    }
  }
  await tx.flush()
}

async function changesBy({db, today}: Tx, {id, state, effectiveOn}: Order): Promise<Found[]> {
  const rows = (await linesOfOrder(db, id)).filter(emptiesPost)
  if (rows.length === 0) return []
  const listed = await readSetting(db, 'integrity.declaringPosts', today)
  const postOf = (posting?: PostHeld) =>
    posting && !isGone(posting.status) && isListed(posting, listed)
      ? [posting.post, posting.agency].join(' ').trim()
      : null
  const newcomers = new Set(
    rows.filter(({action}) => action === 'instate' || action === 'move-in').map(({officialId}) => officialId),
  )
  const pending = new Map(
    state === 'applied' ? [] : rows.map((line) => [line.officialId, explicitValues(line, effectiveOn)]),
  )
  const found: Found[] = []
  await inBatches([...new Set(rows.map(({officialId}) => officialId))], async (ids) => {
    const before = new Map(
      (await postsHeldOn(db, ids, addDays(effectiveOn, -1))).map((posting) => [posting.officialId, posting]),
    )
    for (const posting of await postsHeldOn(db, ids, effectiveOn, pending)) {
      const {officialId, name} = posting
      const postTaken = postOf(posting)
      const postLeft = newcomers.has(officialId) ? null : postOf(before.get(officialId))
      if (postTaken !== postLeft) found.push({officialId, name, postTaken, postLeft})
    }
  })
  return found
}
