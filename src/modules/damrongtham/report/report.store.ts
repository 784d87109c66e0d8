// The queries for the centre's reports. Each count takes a single SQL statement, regardless of the number of matters.

import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, type Action, type Reader, translator, visible, withoutIndex} from '#core'
import {unrecordedOf} from '#services/settings'
import {addDays, type Day} from '#thai'
import {isGenuine} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {centreRecords} from '../records-begin.store.ts'
import type {Group, Period, PlaceGroup} from './report.ts'

/**
 * The matters to count: those that a user's permissions allow, or all matters of a province for its official report.
 */
type Scope = Ability | {provinceId: string}

const inScope = (scope: Scope) =>
  'provinceId' in scope
    ? sql<SqlBool>`matter.unit_id = ${scope.provinceId}`
    : visible(scope, 'know', matterSubject, 'matter')

/** Selects the matters received by the end of a period, with their status on its last date. */
const standingAt = (db: Reader, among: Expression<SqlBool>, {until}: Period) =>
  db
    .selectFrom('matter')
    .innerJoin('matterStanding as standing', 'standing.matterId', 'matter.id')
    .where(withoutIndex(among))
    .where(isGenuine)
    .where('matter.receivedOn', '<=', until)
    .where('standing.fromDay', '<=', until)
    .where('standing.toDay', '>=', until)

const counted = <Row extends {count: unknown}>(rows: Row[]) => rows.map((row) => ({...row, count: Number(row.count)}))
const count = sql<number>`count(*)`.as('count')

const isWithHr = (day: Day) => sql<SqlBool>`matter.id in (select matter_id from handover
  where handed_on <= ${day} and (came_on is null or came_on > ${day}))`

/**
 * An SQL expression for a matter's status on a date. Both ends of a period use it, so a closing balance always equals
 * the next opening balance.
 */
const statusOn = (span: 'standing' | 'opening', day: Day) =>
  sql<Group['progress']>`case when ${isWithHr(day)} then 'handed-over'
    when ${sql.ref(`${span}.closedOn`)} > ${day} then 'working' else ${sql.ref(`${span}.progress`)} end`

/** Counts the matters that were not closed before a period, by their status before the period and at its end. */
export function tableQuery(db: Reader, scope: Scope, period: Period) {
  const {from, until} = period
  const dayBefore = addDays(from, -1)
  const before = sql<Group['before']>`case when matter.received_on >= ${from} then 'new'
    else ${statusOn('opening', dayBefore)} end`
  return standingAt(db, inScope(scope), period)
    .leftJoin('matterStanding as opening', (join) =>
      join
        .onRef('opening.matterId', '=', 'matter.id')
        .on('opening.fromDay', '<=', dayBefore)
        .on('opening.toDay', '>=', dayBefore),
    )
    .where((where) =>
      where.or([
        where('matter.receivedOn', '>=', from),
        where('standing.progress', '!=', 'closed'),
        where('standing.closedOn', '>=', from),
      ]),
    )
    .select(['standing.topic', 'standing.nature', before.as('atStart'), statusOn('standing', until).as('atEnd'), count])
    .groupBy(['standing.topic', 'standing.nature', 'atStart', 'atEnd'])
}

export async function countMatters(db: Reader, scope: Scope, period: Period): Promise<Group[]> {
  const rows = await tableQuery(db, scope, period).execute()
  return counted(rows).map(({atStart, atEnd, ...row}) => ({...row, before: atStart, progress: atEnd}))
}

/** Selects the matters that the report counts as received in a period, excluding joined and handed-over matters. */
const received = (db: Reader, ability: Ability, action: Action<'Matter'>, period: Period) =>
  standingAt(db, visible(ability, action, matterSubject, 'matter'), period)
    .where('matter.receivedOn', '>=', period.from)
    .where(({not}) => not(isWithHr(period.until)))
    .where('standing.progress', '!=', 'joined')

export const countPlaces = async (db: Reader, ability: Ability, period: Period): Promise<PlaceGroup[]> =>
  counted(
    await received(db, ability, 'know', period)
      .select(['district', 'subdistrict', count])
      .groupBy(['district', 'subdistrict'])
      .execute(),
  )

/** Counts the referred matters received in a period, by their current agency, topic, state and outcome. */
export async function countByAgency(db: Reader, ability: Ability, {from, until}: Pick<Period, 'from' | 'until'>) {
  const rows = await db
    .selectFrom('matter')
    .where(withoutIndex(visible(ability, 'count', matterSubject, 'matter')))
    .where('receivedOn', '>=', from)
    .where('receivedOn', '<=', until)
    .where('state', 'not in', ['handed-over', 'joined'])
    .where('agencyId', 'is not', null)
    .where(isGenuine)
    .select(['agencyId', 'topic', 'state', 'outcome', count])
    .groupBy(['agencyId', 'topic', 'state', 'outcome'])
    .execute()
  return counted(rows)
}

/** Lists a province's matters that were closed in a period, without checking permissions. */
export const endedIn = (db: Reader, provinceId: string, {from, until}: Period) =>
  db
    .selectFrom('matter')
    .select(['nature', 'receivedOn', 'toldOn', 'closedOn'])
    .where('unitId', '=', provinceId)
    .where('state', '=', 'closed')
    .where(isGenuine)
    .where('closedOn', '>=', from)
    .where('closedOn', '<=', until)
    .execute()

export const unrecordedIn = (db: Reader, {from, until}: Period, today: Day, t = translator('th')) =>
  unrecordedOf(db, centreRecords, {from, until, today}, t)
