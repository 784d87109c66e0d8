import {sql} from 'kysely'
import {cachedQuery, inBatches, type Reader} from '#core'
import {invalidField} from '#lib'
import {addDays, bangkokDay, type Day} from '#thai'
import {leftService} from '../official/official-status.ts'
import {backOn, kindsOfAction, type OrderAction, statusAfter} from '../order/order.ts'
import {isOutForGood, isOutOn, lastDayIn, movingDays, type Naming, type Posting, type Timeline} from './departure.ts'

/**
 * Builds the query for the entries of issued orders that have not yet taken effect. It omits secret orders, which count
 * only once the file shows them, and orders that a later order will undo.
 */
export const comingLines = (db: Reader) =>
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

/**
 * Returns the IDs of the officials who have left, or who may have a departure within `noticeDays` of today or later.
 */
export async function possiblyDeparting(db: Reader, today: Day, noticeDays: number): Promise<string[]> {
  const found = await Promise.all([
    comingLines(db).execute(),
    db
      .selectFrom('official')
      .select('id as officialId')
      .where((where) =>
        where.or([where('status', '=', leftService), where('retiresOn', '<=', addDays(today, noticeDays))]),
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

type Row = Omit<Posting, 'recordedOn'> & {
  kind: 'posting' | 'status' | 'order' | 'age'
  officialId: string
  recordedAt: string
  certainty: number
  /** The official's status or, in a row of kind `order`, the order's action. */
  status: string | null
  untilOn: Day | null
}

/**
 * The levels of certainty for a timeline. `begun` covers changes in effect, `recorded` adds future changes in the file,
 * and `expected` adds pending orders and retirement by age.
 */
const certainties = {begun: 0, recorded: 1, expected: 2}

const changesOf = cachedQuery((db: Reader, {ids}: {ids: string[]}) => {
  const among = sql.join(ids)
  const changes = sql<Row & {id: string}>`(
    select 'posting' as kind, id, official_id, valid_from as day, recorded_at, pending as certainty, unit_id,
      null as status, null as until_on from official_posting where official_id in (${among}) and superseded_at is null
    union all select 'status', id, official_id, valid_from, recorded_at, pending, null, status, null
      from official_status where official_id in (${among}) and superseded_at is null
    union all select 'order', id, official_id, effective_on, recorded_at, 2, to_unit_id, action, until_on
      from ${comingLines(db).where('officialId', 'in', ids)} as coming
    union all select 'age', id, id, retires_on, created_at, 2, null, null, null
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
 * Returns an official's postings or statuses in date order. A pending order is represented by the rows that it will
 * write.
 */
function datedRows(all: readonly Row[], kind: 'posting' | 'status') {
  const rows: Row[] = []
  for (const row of all) {
    const action = row.status as OrderAction
    if (row.kind === kind) rows.push(row)
    if (row.kind !== 'order' || !kindsOfAction[action].includes(kind) || (kind === 'posting' && !row.unitId)) continue
    const before = rows.at(-1)
    const day = backOn({...row, action})
    rows.push({...row, status: statusAfter[action] ?? null}, ...(before && day ? [{...before, day}] : []))
  }
  return rows
    .sort((a, b) => (a.day ?? '').localeCompare(b.day ?? ''))
    .filter(({day}, at) => day !== rows[at + 1]?.day)
    .map((row) => ({...row, recordedOn: bangkokDay(row.recordedAt)}))
}

type Ids = readonly (string | null)[]

/**
 * Loads the posting and status timelines of officials, and returns a lookup by ID. Plans and new documents use
 * `expected`. Existing responsibilities end according to the file alone, and roles also end at retirement age.
 */
export async function timelines(db: Reader, officialIds: Ids, certainty: keyof typeof certainties) {
  const rows: Row[] = []
  const named = [...new Set(officialIds)].filter((id) => id !== null)
  await inBatches(named, async (ids) => rows.push(...(await changesOf(db, {ids}))))
  const byOfficial = Map.groupBy(rows, ({officialId}) => officialId)
  return (id: string | null): Timeline => {
    const own = byOfficial.get(id ?? '')?.filter((row) => row.certainty <= certainties[certainty]) ?? []
    const retiresOn = own.find(({kind}) => kind === 'age')?.day ?? null
    return {postings: datedRows(own, 'posting'), statuses: datedRows(own, 'status'), retiresOn}
  }
}

export const readTimeline = async (db: Reader, id: string | null, certainty: keyof typeof certainties) =>
  (await timelines(db, [id], certainty))(id)

/**
 * Returns the IDs of those officials who are recorded as out of service on `day`. With `moved`, it also includes those
 * who have moved by then.
 */
export async function departedAmong(db: Reader, ids: readonly string[], day: Day, moved?: Naming) {
  const of = await timelines(db, ids, 'recorded')
  return new Set(
    ids.filter((id) => isOutOn(of(id), day) || (moved && movingDays(of(id), moved).some((on) => on <= day))),
  )
}

/** Returns the IDs of those officials who are expected to have left permanently by `day`. */
export async function goneBy(db: Reader, ids: Ids, day: Day) {
  const of = await timelines(db, ids, 'expected')
  return new Set(ids.filter((id) => isOutForGood(of(id), day)))
}

export type LastDayOf = (officialId: string | null, unitId: string | null) => Day | null

export async function lastDays(db: Reader, ids: Ids): Promise<LastDayOf> {
  const of = await timelines(db, ids, 'expected')
  return (officialId, unitId) => lastDayIn(of(officialId), unitId)
}

/**
 * Checks that an official is expected still to be in the unit on all the given dates.
 * @throws Refusal invalid on `field` otherwise.
 */
export async function requireStaying(
  db: Reader,
  field: string,
  {officialId, unitId, name}: {officialId: string | null; unitId: string | null; name: string},
  ...days: (Day | null)[]
): Promise<void> {
  const lastDay = lastDayIn(await readTimeline(db, officialId, 'expected'), unitId)
  if (lastDay && days.some((day) => day && lastDay < day))
    throw invalidField(field, 'official.leavesBefore', {name, lastDay})
}
