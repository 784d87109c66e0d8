// Answers who served in which unit on a date or in a period. Every report about a date or a period starts here,
// because an official's own row holds only today's unit and status. Such a report takes its people from
// `listUnitStaff`, their names from `withNamesOnDate` and its offices from `unitDirectory(db, day)`. Add each new
// report to `test/sweeps/past/reports.ts`.
import {type SqlBool, sql} from 'kysely'
import {cached, inBatches, type Reader, yieldToEventLoop} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day} from '#thai'
import {loadServiceTimelines} from '../departure/departure.store.ts'
import {isOutOfServiceOn, type ServiceTimeline} from '../departure/departure.ts'
import {hasNotLeftService} from './moment/moment.store.ts'
import {leftServiceStatus} from './official-status.ts'

/** A period with its first and last day. */
export type StaffPeriod = {from: Day; to: Day}

/** The part of a period that an official served in one unit without a break. */
export type UnitStay = StaffPeriod & {unitId: string}

/** Builds the condition that a row of `official` is in service today: the person has entered and has not left. */
export const inServiceCondition = (today: Day) =>
  sql<SqlBool>`(${hasNotLeftService()} and official.entered_on <= ${today})`

/** Lists the officials whose file is already open, but whose entry date is still to come. */
export const listFutureEntrants = cached(async (db: Reader, today: Day) => {
  const rows = await db
    .selectFrom('official')
    .select(['id', 'enteredOn', 'unitId', 'personnelType', 'positionType', 'positionLevel', 'status'])
    .where('enteredOn', '>', today)
    .execute()
  return rows.filter(({status}) => status !== leftServiceStatus)
})

/**
 * Builds a condition on `official` that holds for everybody who served in a period, in one of `unitIds` if given. It
 * lets a query sort and page before the histories are read. It also holds for a few others, for whom `loadUnitStays`
 * finds nothing.
 */
export function mayHaveServedCondition({from, to}: StaffPeriod, unitIds: readonly string[] | null = null) {
  const statuses = sql`official_status as dated where dated.official_id = official.id and dated.superseded_at is null`
  const others = sql`official_posting as other where other.official_id = held.official_id and other.superseded_at is null`
  const wasPosted =
    unitIds &&
    sql`and official.id in (select held.official_id from official_posting as held
      where held.unit_id in (${sql.join(['', ...unitIds])}) and held.superseded_at is null
      and (coalesce(held.valid_from, '') <= ${to}
        or not exists (select 1 from ${others} and coalesce(other.valid_from, '') < held.valid_from))
      and not exists (select 1 from ${others}
        and other.valid_from > coalesce(held.valid_from, '') and other.valid_from <= ${from}))`
  return sql<SqlBool>`(official.entered_on <= ${to} ${wasPosted ?? sql``}
    and (${hasNotLeftService(from)} or exists (select 1 from ${statuses}
      and dated.valid_from > ${from} and dated.valid_from <= ${to} and dated.status <> ${leftServiceStatus})))`
}

function splitIntoStays(timeline: ServiceTimeline, {from, to}: StaffPeriod): UnitStay[] {
  const {postings, statuses, retiresOn} = timeline
  const changes = [from, retiresOn, ...[...postings, ...statuses].map(({day}) => day)]
  const days = [...new Set(changes)].filter((day): day is Day => day !== null && from <= day && day <= to).sort()
  const stays: UnitStay[] = []
  for (const [at, day] of days.entries()) {
    // The earliest posting also applies to any time before its start date.
    const {unitId} = postings.findLast((posting) => (posting.day ?? '') <= day) ?? postings[0] ?? {}
    if (!unitId || isOutOfServiceOn(timeline, day)) continue
    const next = days[at + 1]
    const until = next ? addDays(next, -1) : to
    const last = stays.at(-1)
    if (last?.unitId === unitId && last.to === addDays(day, -1)) last.to = until
    else stays.push({unitId, from: day, to: until})
  }
  return stays
}

/**
 * Loads where each of these officials served in a period, earliest stay first. An official who has reached the
 * retirement date is treated as retired, even if no departure is recorded.
 */
export async function loadUnitStays(db: Reader, people: readonly {id: string; enteredOn: Day}[], period: StaffPeriod) {
  const stays = new Map<string, UnitStay[]>()
  await inBatches([...people], async (batch) => {
    if (batch.length < people.length) await yieldToEventLoop()
    const timelineOf = await loadServiceTimelines(db, pluckIds(batch), 'expected')
    for (const {id, enteredOn} of batch)
      stays.set(id, splitIntoStays(timelineOf(id), enteredOn > period.from ? {...period, from: enteredOn} : period))
  })
  return stays
}

/**
 * Lists the officials who served in one of these units on a date, or at any time in a period, in order of id. `unitId`
 * is the last of these units. The names are today's: see `withNamesOnDate`.
 */
export async function listUnitStaff(db: Reader, unitIds: readonly string[], when: Day | StaffPeriod) {
  const period = typeof when === 'string' ? {from: when, to: when} : when
  const rows = await db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname', 'enteredOn', 'retiresOn', 'personnelType'])
    .where(mayHaveServedCondition(period, unitIds))
    .orderBy('id')
    .execute()
  const stays = await loadUnitStays(db, rows, period)
  const wanted = new Set(unitIds)
  return rows.flatMap((row) => {
    const own = stays.get(row.id)?.filter(({unitId}) => wanted.has(unitId)) ?? []
    const last = own.at(-1)
    return last ? {...row, unitId: last.unitId, stays: own} : []
  })
}
