import type {Reader} from '#core'
import type {Day} from '#thai'
import {leftService} from '../official/official-status.ts'
import {binding} from './order.ts'

/** `on`: the first day out of service. Null where the register does not say when, or why. */
export type Leaving = {officialId: string; on: Day | null; how: 'resigned' | 'retired' | 'other' | null}

const reasons = {resign: 'resigned', retire: 'retired', 'probation-failed': 'other', 'end-contract': 'other'} as const

/** When each of these officials left service or is to leave it: by an order, even a draft, else by his age. */
export async function leavingOf(db: Reader, ids: readonly string[], today: Day): Promise<Leaving[]> {
  if (ids.length === 0) return []
  const [officials, statuses, lines] = await Promise.all([
    db.selectFrom('official').select(['id', 'status', 'retiresOn']).where('id', 'in', ids).execute(),
    db
      .selectFrom('officialStatus')
      .select(['officialId', 'status', 'validFrom'])
      .where('officialId', 'in', ids)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id')
      .execute(),
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
      .select(['line.officialId', 'line.action', 'personnelOrder.effectiveOn', 'personnelOrder.state'])
      .where('line.officialId', 'in', ids)
      .where('line.action', 'in', Object.keys(reasons) as (keyof typeof reasons)[])
      .where('personnelOrder.state', 'in', binding)
      .orderBy('personnelOrder.effectiveOn')
      .execute(),
  ])
  return officials.flatMap(({id: officialId, status, retiresOn}): Leaving | [] => {
    const latest = statuses.findLast((row) => row.officialId === officialId)
    const own = lines.filter((line) => line.officialId === officialId)
    const isOut = (latest?.status ?? status) === leftService
    const line = own.find(({effectiveOn, state}) =>
      isOut ? effectiveOn === latest?.validFrom : state !== 'applied' || effectiveOn > today,
    )
    if (line) return {officialId, on: line.effectiveOn, how: reasons[line.action as keyof typeof reasons]}
    if (isOut) return {officialId, on: latest?.validFrom ?? null, how: null}
    return retiresOn === null ? [] : {officialId, on: retiresOn, how: 'retired'}
  })
}
