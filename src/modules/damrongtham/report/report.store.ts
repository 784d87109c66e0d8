// The queries for the centre's reports. Each count takes a single SQL statement, regardless of the number of matters.

import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, type Action, preventIndexUse, type Reader, translator, visible} from '#core'
import {findUnrecordedPeriod} from '#services/settings'
import {addDays, type Day} from '#thai'
import {excludeMistakenMattersCondition} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import type {CentreReportPeriod, MatterCountGroup, SubdistrictMatterCount} from './report.ts'

/**
 * The matters to count: those that a user's permissions allow, or all matters of a province for its official report.
 */
type Scope = Ability | {provinceId: string}

const inScope = (scope: Scope) =>
  'provinceId' in scope
    ? sql<SqlBool>`matter.unit_id = ${scope.provinceId}`
    : visible(scope, 'know', matterSubject, 'matter')

/** Selects the matters received by the end of a period, with their status on its last date. */
const selectMattersAtPeriodEnd = (db: Reader, among: Expression<SqlBool>, {until}: CentreReportPeriod) =>
  db
    .selectFrom('matter')
    .innerJoin('matterStanding as standing', 'standing.matterId', 'matter.id')
    .where(preventIndexUse(among))
    .where(excludeMistakenMattersCondition)
    .where('matter.receivedOn', '<=', until)
    .where('standing.fromDay', '<=', until)
    .where('standing.toDay', '>=', until)

const withNumericCounts = <Row extends {count: unknown}>(rows: Row[]) =>
  rows.map((row) => ({...row, count: Number(row.count)}))
const count = sql<number>`count(*)`.as('count')

const isWithHr = (day: Day) => sql<SqlBool>`matter.id in (select matter_id from handover
  where handed_on <= ${day} and (came_on is null or came_on > ${day}))`

/**
 * An SQL expression for a matter's status on a date. Both ends of a period use it, so a closing balance always equals
 * the next opening balance.
 */
const statusOn = (span: 'standing' | 'opening', day: Day) =>
  sql<MatterCountGroup['progress']>`case when ${isWithHr(day)} then 'handed-over'
    when ${sql.ref(`${span}.closedOn`)} > ${day} then 'working' else ${sql.ref(`${span}.progress`)} end`

/**
 * Builds the query that counts the matters that were open at some time in a report period. They are grouped by their
 * status at the start and at the end of the period.
 */
export function buildMatterCountQuery(db: Reader, scope: Scope, period: CentreReportPeriod) {
  const {from, until} = period
  const dayBefore = addDays(from, -1)
  const before = sql<MatterCountGroup['before']>`case when matter.received_on >= ${from} then 'new'
    else ${statusOn('opening', dayBefore)} end`
  return selectMattersAtPeriodEnd(db, inScope(scope), period)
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

export async function countMatters(db: Reader, scope: Scope, period: CentreReportPeriod): Promise<MatterCountGroup[]> {
  const rows = await buildMatterCountQuery(db, scope, period).execute()
  return withNumericCounts(rows).map(({atStart, atEnd, ...row}) => ({...row, before: atStart, progress: atEnd}))
}

/** Selects the matters that the report counts as received in a period, excluding joined and handed-over matters. */
const selectReceivedMatters = (db: Reader, ability: Ability, action: Action<'Matter'>, period: CentreReportPeriod) =>
  selectMattersAtPeriodEnd(db, visible(ability, action, matterSubject, 'matter'), period)
    .where('matter.receivedOn', '>=', period.from)
    .where(({not}) => not(isWithHr(period.until)))
    .where('standing.progress', '!=', 'joined')

export const countMattersByPlace = async (
  db: Reader,
  ability: Ability,
  period: CentreReportPeriod,
): Promise<SubdistrictMatterCount[]> =>
  withNumericCounts(
    await selectReceivedMatters(db, ability, 'know', period)
      .select(['district', 'subdistrict', count])
      .groupBy(['district', 'subdistrict'])
      .execute(),
  )

/** Counts the referred matters received in a period, by their current agency, topic, state and outcome. */
export async function countMattersByAgency(
  db: Reader,
  ability: Ability,
  {from, until}: Pick<CentreReportPeriod, 'from' | 'until'>,
) {
  const rows = await db
    .selectFrom('matter')
    .where(preventIndexUse(visible(ability, 'count', matterSubject, 'matter')))
    .where('receivedOn', '>=', from)
    .where('receivedOn', '<=', until)
    .where('state', 'not in', ['handed-over', 'joined'])
    .where('agencyId', 'is not', null)
    .where(excludeMistakenMattersCondition)
    .select(['agencyId', 'topic', 'state', 'outcome', count])
    .groupBy(['agencyId', 'topic', 'state', 'outcome'])
    .execute()
  return withNumericCounts(rows)
}

/** Lists a province's matters that were closed in a period, without checking permissions. */
export const listMattersClosedInPeriod = (db: Reader, provinceId: string, {from, until}: CentreReportPeriod) =>
  db
    .selectFrom('matter')
    .select(['nature', 'receivedOn', 'toldOn', 'closedOn'])
    .where('unitId', '=', provinceId)
    .where('state', '=', 'closed')
    .where(excludeMistakenMattersCondition)
    .where('closedOn', '>=', from)
    .where('closedOn', '<=', until)
    .execute()

export const findPeriodWithoutCentreRecords = (
  db: Reader,
  {from, until}: CentreReportPeriod,
  today: Day,
  t = translator('th'),
) => findUnrecordedPeriod(db, centreRecordKeepingStartSource, {from, until, today}, t)
