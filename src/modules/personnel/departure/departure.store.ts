import {sql} from 'kysely'
import {cachedQuery, inBatches, type Reader, readInBatches} from '#core'
import {invalidField} from '#lib'
import {addDays, bangkokDay, type Day} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'
import {
  historiesChangedByOrderAction,
  type OrderAction,
  secondmentReturnDate,
  statusAfterOrderAction,
} from '../order/order.ts'
import {
  findLastDayInUnit,
  hasLeftPermanently,
  isOutOfServiceOn,
  listOfficeTransferDates,
  type OfficialTransferFilter,
  type ServiceTimeline,
  type TimelinePosting,
} from './departure.ts'

/**
 * Builds the query for the lines of issued personnel orders that have not yet taken effect. It omits orders that a
 * later order will undo. It also omits secret orders, which are ignored until they have been applied to the personnel
 * file.
 */
export const selectPendingOrderLines = (db: Reader) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
    .select(['line.id', 'officialId', 'orderId', 'action', 'toUnitId', 'untilOn', 'effectiveOn', 'recordedAt'])
    .where('head.state', '=', 'in-force')
    .where('head.secret', '=', 0)
    .where('head.kind', 'not in', ['salary', 'special-pay'])
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('personnelOrder as later')
            .select('later.id')
            .whereRef('later.correctsOrderId', '=', 'head.id')
            .where('later.state', '=', 'in-force'),
        ),
      ),
    )

/** Lists the officials in these orders, except in salary orders, which can name thousands and change no service. */
export async function listOfficialsInServiceOrders(db: Reader, orderIds: Iterable<string>): Promise<string[]> {
  const lines = await readInBatches(new Set(orderIds), (ids) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
      .select('officialId')
      .where('head.id', 'in', ids)
      .where('head.kind', 'not in', ['salary', 'special-pay']),
  )
  return lines.map(({officialId}) => officialId)
}

/**
 * Returns the IDs of the officials who have left, or who may have a departure within `noticeDays` of today or later.
 */
export async function listDepartureCandidateIds(db: Reader, today: Day, noticeDays: number): Promise<string[]> {
  const found = await Promise.all([
    selectPendingOrderLines(db).execute(),
    db
      .selectFrom('official')
      .select('id as officialId')
      .where((where) =>
        where.or([where('status', '=', leftServiceStatus), where('retiresOn', '<=', addDays(today, noticeDays))]),
      )
      .execute(),
    db
      .selectFrom('officialStatus')
      .select('officialId')
      .where('validFrom', '>=', addDays(today, -noticeDays))
      .execute(),
    db
      .selectFrom('officialPosting')
      .select('officialId')
      .where('validFrom', '>=', addDays(today, -noticeDays))
      .execute(),
  ])
  return found.flat().map(({officialId}) => officialId)
}

type Row = Omit<TimelinePosting, 'recordedOn'> & {
  kind: 'posting' | 'status' | 'order' | 'age'
  officialId: string
  recordedAt: string
  certainty: number
  /** The official's status or, in a row of kind `order`, the order's action. */
  status: string | null
  untilOn: Day | null
}

/**
 * Selects which changes an official's service timeline includes. `begun` includes only changes already in effect.
 * `recorded` adds future changes in the personnel file. `ordered` also adds pending orders, and `expected` retirement
 * by age as well.
 */
const certainties = {begun: 0, recorded: 1, ordered: 2, expected: 3}

const queryTimelineChanges = cachedQuery((db: Reader, {ids}: {ids: string[]}) => {
  const among = sql.join(ids)
  const changes = sql<Row & {id: string}>`(
    select 'posting' as kind, id, official_id, valid_from as day, recorded_at, pending as certainty, unit_id,
      null as status, null as until_on from official_posting where official_id in (${among}) and superseded_at is null
    union all select 'status', id, official_id, valid_from, recorded_at, pending, null, status, null
      from official_status where official_id in (${among}) and superseded_at is null
    union all select 'order', id, official_id, effective_on, recorded_at, 2, to_unit_id, action, until_on
      from ${selectPendingOrderLines(db).where('officialId', 'in', ids)} as coming
    union all select 'age', id, id, retires_on, created_at, 3, null, null, null
      from official where id in (${among}) and entered_on < retires_on)`
  return db
    .selectFrom(changes.as('changes'))
    .leftJoin('unit', 'unit.id', 'changes.unitId')
    .leftJoin('unit as above', 'above.id', 'unit.parentId')
    .selectAll('changes')
    .select(['unit.parentId', 'unit.closedOn', 'above.parentId as grandparentId'])
    .orderBy('changes.day')
    .orderBy('changes.id')
    .orderBy('changes.kind')
})

/**
 * Returns an official's posting or status history in date order. It includes the rows that pending orders will add when
 * they take effect.
 */
function datedRows(all: readonly Row[], kind: 'posting' | 'status') {
  const rows: Row[] = []
  for (const row of all) {
    const action = row.status as OrderAction
    if (row.kind === kind) rows.push(row)
    if (
      row.kind !== 'order' ||
      !historiesChangedByOrderAction[action].includes(kind) ||
      (kind === 'posting' && !row.unitId)
    )
      continue
    const before = rows.at(-1)
    const day = secondmentReturnDate({...row, action})
    rows.push({...row, status: statusAfterOrderAction[action] ?? null}, ...(before && day ? [{...before, day}] : []))
  }
  return rows
    .sort((a, b) => (a.day ?? '').localeCompare(b.day ?? ''))
    .filter(({day}, at) => day !== rows[at + 1]?.day)
    .map((row) => ({...row, recordedOn: bangkokDay(row.recordedAt)}))
}

type Ids = readonly (string | null)[]

/**
 * Loads officials' posting and status histories, and returns a lookup by official ID. `certainty` selects which
 * departures count. Pass 'expected' for plans and new documents, to include pending orders and retirement by age. Be
 * stricter when taking something away: responsibilities end only on dates recorded in the personnel file, and user
 * roles on those dates or at retirement age.
 */
export async function loadServiceTimelines(db: Reader, officialIds: Ids, certainty: keyof typeof certainties) {
  const rows: Row[] = []
  const named = [...new Set(officialIds)].filter((id) => id !== null)
  await inBatches(named, async (ids) => rows.push(...(await queryTimelineChanges(db, {ids}))))
  const byOfficial = Map.groupBy(rows, ({officialId}) => officialId)
  return (id: string | null): ServiceTimeline => {
    const own = byOfficial.get(id ?? '')?.filter((row) => row.certainty <= certainties[certainty]) ?? []
    const retiresOn = own.find(({kind}) => kind === 'age')?.day ?? null
    return {postings: datedRows(own, 'posting'), statuses: datedRows(own, 'status'), retiresOn}
  }
}

export const loadServiceTimeline = async (db: Reader, id: string | null, certainty: keyof typeof certainties) =>
  (await loadServiceTimelines(db, [id], certainty))(id)

/**
 * Returns the IDs of those officials who are recorded as out of service on `day`. With `moved`, it also includes those
 * who have moved by then.
 */
export async function findDepartedOfficialIds(
  db: Reader,
  ids: readonly string[],
  day: Day,
  moved?: OfficialTransferFilter,
) {
  const of = await loadServiceTimelines(db, ids, 'recorded')
  return new Set(
    ids.filter(
      (id) =>
        isOutOfServiceOn(of(id), day) || (moved && listOfficeTransferDates(of(id), moved).some((on) => on <= day)),
    ),
  )
}

/** Returns the IDs of those officials who are expected to have left permanently by `day`. */
export async function findExpectedLeaverIds(db: Reader, ids: Ids, day: Day) {
  const of = await loadServiceTimelines(db, ids, 'expected')
  return new Set(ids.filter((id) => hasLeftPermanently(of(id), day)))
}

export type LastServiceDayLookup = (officialId: string | null, unitId: string | null) => Day | null

export async function loadLastServiceDayLookup(db: Reader, ids: Ids): Promise<LastServiceDayLookup> {
  const of = await loadServiceTimelines(db, ids, 'expected')
  return (officialId, unitId) => findLastDayInUnit(of(officialId), unitId)
}

/**
 * Checks that an official is expected still to be in the unit on all the given dates.
 * @throws Refusal invalid on `field` otherwise.
 */
export async function assertOfficialRemainsInUnit(
  db: Reader,
  field: string,
  {officialId, unitId, name}: {officialId: string | null; unitId: string | null; name: string},
  ...days: (Day | null)[]
): Promise<void> {
  const lastDay = findLastDayInUnit(await loadServiceTimeline(db, officialId, 'expected'), unitId)
  if (lastDay && days.some((day) => day && lastDay < day))
    throw invalidField(field, 'official.leavesBefore', {name, lastDay})
}
