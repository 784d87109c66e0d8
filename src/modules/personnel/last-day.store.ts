// When somebody's work for a unit ends. It is worked out on reading, so an order that is cancelled leaves no trace.
import {sql} from 'kysely'
import {cachedQuery, type Reader} from '#core'
import {invalidField} from '#lib'
import {addDays, bangkokDay, type Day} from '#thai'
import {leftService} from './official/official-status.ts'
import {emptiesPost, leaves, type OrderAction} from './order/order.ts'

type Change = {
  kind: 'age' | 'posting' | 'status' | 'order'
  officialId: string
  day: Day | null
  recordedAt: string
  unitId: string | null
  value: string | null
}

/** Of orders only those count that are issued and not secret. Once applied, they stand in the dated rows. */
const changesOf = cachedQuery((db: Reader, {ids}: {ids: string[]}) => {
  const among = sql.join(ids)
  const changes = sql<Change>`(
    select 'age' as kind, id as official_id, retires_on as day, created_at as recorded_at, unit_id, status as value
      from official where id in (${among})
    union all select 'posting', official_id, valid_from, recorded_at, unit_id, null
      from official_posting where official_id in (${among}) and superseded_at is null
    union all select 'status', official_id, valid_from, recorded_at, null, status
      from official_status where official_id in (${among}) and superseded_at is null
    union all select 'order', official_id, effective_on, it.recorded_at, to_unit_id, action
      from personnel_order_line join personnel_order it on it.id = order_id
      where official_id in (${among}) and it.state = 'in-force' and it.secret = 0 and not exists (
        select 1 from personnel_order later where later.corrects_order_id = it.id and later.state = 'in-force'))`
  return db.selectFrom(changes.as('changes')).selectAll().orderBy('day').orderBy('recordedAt')
})

/** The day from which he is away for good. A file that was overwritten tells only when that was done. */
function awayFrom(rows: readonly Change[], isThere: (row: Change) => boolean): Day | undefined {
  const last = rows.findLastIndex(isThere)
  const next = rows[last + 1]
  return next && ((last >= 0 && next.day) || bangkokDay(next.recordedAt))
}

function lastDayIn(unitId: string | null, changes: readonly Change[]): Day | null {
  const {age = [], posting = [], status = [], order = []} = Object.groupBy(changes, ({kind}) => kind)
  const isInUnit = (row: Change) => unitId === null || (row.unitId ?? unitId) === unitId
  const ordered = order.find((row) => {
    const action = row.value as OrderAction
    return leaves(action) || (emptiesPost({action}) && !isInUnit(row))
  })
  const days = [
    age[0]?.day,
    ordered?.day,
    awayFrom(posting, isInUnit),
    awayFrom(status, (it) => it.value !== leftService),
  ]
  const [first] = days.flatMap((day) => day ?? []).sort()
  return first ? addDays(first, -1) : null
}

/** His last day in a unit, or with null in the province: by his file, by an order that waits for its day, or by age. */
export type LastDayOf = (officialId: string | null, unitId: string | null) => Day | null

export async function lastDays(db: Reader, officialIds: readonly (string | null)[]): Promise<LastDayOf> {
  const ids = [...new Set(officialIds)].filter((id) => id !== null)
  const changes = Map.groupBy(ids.length > 0 ? await changesOf(db, {ids}) : [], ({officialId}) => officialId)
  return (officialId, unitId) => lastDayIn(unitId, changes.get(officialId ?? '') ?? [])
}

export const isGoneOn = (lastDay: Day | null, day: Day): boolean => lastDay !== null && lastDay < day

/** @throws Refusal invalid at `field`: he will have left on one of these days */
export async function requireStaying(
  db: Reader,
  field: string,
  {officialId, unitId, name}: {officialId: string | null; unitId: string | null; name: string},
  ...days: (Day | null)[]
): Promise<void> {
  const lastDay = (await lastDays(db, [officialId]))(officialId, unitId)
  if (lastDay && days.some((day) => day && lastDay < day))
    throw invalidField(field, 'official.leavesBefore', {name, lastDay})
}
