// Follows the orders: when one takes effect, whoever takes or leaves a listed post by it is noted.

import {differs, inBatches, type Recorded, type Tx} from '#core'
import {emptiesPost, leftService, type PostHeld, postsHeldOn} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {addDays} from '#thai'
import {linesOfOrder, ordersApplied, postChanges, postChangesOfOrder} from './interest.store.ts'
import {isListed} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

type Order = Awaited<ReturnType<typeof ordersApplied>>[number]
type Found = Pick<PostChangeTable, 'officialId' | 'name' | 'postTaken' | 'postLeft'>

const changesEffect = /\.(issued|applied|cancelled|corrected|heading-changed|line-\w+)$/

export async function followOrders(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const ids = new Set(events.filter(({type}) => changesEffect.test(type)).map(({subjectId}) => subjectId))
  if (ids.size === 0) return
  for (const order of await ordersApplied(tx.db, [...ids])) {
    const {id: orderId, unitId, effectiveOn} = order
    const found = order.state === 'applied' ? await changesBy(tx, order) : []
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

async function changesBy({db, today}: Tx, {id, effectiveOn}: Order): Promise<Found[]> {
  const rows = (await linesOfOrder(db, id)).filter(emptiesPost)
  if (rows.length === 0) return []
  const listed = await readSetting(db, 'integrity.declaringPosts', today)
  const postOf = (posting?: PostHeld) =>
    posting && posting.status !== leftService && isListed(posting, listed)
      ? [posting.post, posting.agency].join(' ').trim()
      : null
  const newcomers = new Set(rows.filter(({action}) => action === 'instate').map(({officialId}) => officialId))
  const found: Found[] = []
  await inBatches([...new Set(rows.map(({officialId}) => officialId))], async (ids) => {
    const before = new Map(
      (await postsHeldOn(db, ids, addDays(effectiveOn, -1))).map((posting) => [posting.officialId, posting]),
    )
    for (const posting of await postsHeldOn(db, ids, effectiveOn)) {
      const {officialId, name} = posting
      const postTaken = postOf(posting)
      const postLeft = newcomers.has(officialId) ? null : postOf(before.get(officialId))
      if (postTaken !== postLeft) found.push({officialId, name, postTaken, postLeft})
    }
  })
  return found
}
