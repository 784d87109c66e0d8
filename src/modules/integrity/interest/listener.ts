// Records who takes up or leaves a position designated by the National Anti-Corruption Commission (NACC). This happens
// as soon as the personnel order is issued, because the time limit in section 107 (มาตรา 107) runs from the order's
// date.

import {hasChangedFields, inBatches, type RecordedEvent, type Tx} from '#core'
import {
  isDepartedStatus,
  loadOfficialPositionsOnDate,
  type OfficialPositionSummary,
  pickValuesSetByOrderLine,
  vacatesPosition,
} from '#modules/personnel'
import {readSetting} from '#services/settings'
import {addDays} from '#thai'
import {listIssuedOrdersByIds, postChanges, postChangesOfOrder, selectLinesOfPersonnelOrder} from './interest.store.ts'
import {isNaccDesignatedPosition} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

type Order = Awaited<ReturnType<typeof listIssuedOrdersByIds>>[number]
type DetectedPostChange = Pick<PostChangeTable, 'officialId' | 'name' | 'postTaken' | 'postLeft'>

const orderEffectEventPattern = /\.(issued|applied|cancelled|corrected|restored|heading-changed|line-\w+)$/

export async function syncPostChangesWithOrders(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const ids = new Set(events.filter(({type}) => orderEffectEventPattern.test(type)).map(({subjectId}) => subjectId))
  if (ids.size === 0) return
  for (const order of await listIssuedOrdersByIds(tx.db, [...ids])) {
    const {id: orderId, unitId, effectiveOn} = order
    // Skip an order that is signed but not yet applied to personnel files, in two cases. If its effective date has
    // arrived, it is about to be applied and is handled then. If it is secret, recording the position change now would
    // reveal it too early.
    if (order.state === 'in-force' && (effectiveOn <= tx.today || order.secret === 1)) continue
    const found = order.state === 'cancelled' ? [] : await detectPostChanges(tx, order)
    const known = await postChangesOfOrder(tx.db, orderId)
    for (const row of known)
      if (row.state !== 'void' && !found.some(({officialId}) => officialId === row.officialId))
        await postChanges.change(tx, row, {state: 'void'}, 'voided')
    for (const change of found) {
      const row = known.find(({officialId}) => officialId === change.officialId)
      const state = row?.state === 'waived' ? row.state : 'standing'
      const now = {...change, orderedOn: order.orderedOn ?? effectiveOn, effectiveOn, state} as const
      if (!row) await postChanges.add(tx, null, {...now, unitId, orderId})
      else if (hasChangedFields(row, now)) await postChanges.change(tx, row, now)
    }
  }
  await tx.flush()
}

async function detectPostChanges({db, today}: Tx, {id, state, effectiveOn}: Order): Promise<DetectedPostChange[]> {
  const rows = (await selectLinesOfPersonnelOrder(db, id)).filter(vacatesPosition)
  if (rows.length === 0) return []
  const listed = await readSetting(db, 'integrity.declaringPosts', today)
  const postOf = (posting?: OfficialPositionSummary) =>
    posting && !isDepartedStatus(posting.status) && isNaccDesignatedPosition(posting, listed)
      ? [posting.post, posting.agency].join(' ').trim()
      : null
  const newcomers = new Set(
    rows.filter(({action}) => action === 'instate' || action === 'move-in').map(({officialId}) => officialId),
  )
  const pending = new Map(
    state === 'applied' ? [] : rows.map((line) => [line.officialId, pickValuesSetByOrderLine(line, effectiveOn)]),
  )
  const found: DetectedPostChange[] = []
  await inBatches([...new Set(rows.map(({officialId}) => officialId))], async (ids) => {
    const before = new Map(
      (await loadOfficialPositionsOnDate(db, ids, addDays(effectiveOn, -1))).map((posting) => [
        posting.officialId,
        posting,
      ]),
    )
    for (const posting of await loadOfficialPositionsOnDate(db, ids, effectiveOn, pending)) {
      const {officialId, name} = posting
      const postTaken = postOf(posting)
      const postLeft = newcomers.has(officialId) ? null : postOf(before.get(officialId))
      if (postTaken !== postLeft) found.push({officialId, name, postTaken, postLeft})
    }
  })
  return found
}
