import {sql} from 'kysely'
import {
  type Ability,
  cached,
  preventIndexUse,
  type Reader,
  runQueryWithCache,
  type SqlCondition,
  sqlTrue,
  visible,
} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day} from '#thai'
import type {DateCursor} from '../date-cursor.ts'
import {loadServiceTimelines} from '../departure/departure.store.ts'
import {findReachedRetirementDate} from '../departure/departure.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {activeOrderStates, isDepartureAction, type OrderState, orderActions} from '../order/order.ts'
import type {RetirementDateRange, RetirementFilterName} from './retirement-filter.ts'

/**
 * The query of the retirement list. A null `units` means all units. `may` selects the officials whom the user may read,
 * or only those the user may also export.
 */
export type RetirementQuery = {
  span: RetirementDateRange
  units: readonly string[] | null
  only: Partial<Record<RetirementFilterName, string>>
  may: 'read' | 'export'
}

const columnOf = {kind: 'personnelType', type: 'positionType', level: 'positionLevel'} as const

const visibleRetirementDates = (ability: Ability) => visible(ability, 'read', 'Official', 'official', 'retiresOn')

type Within = {rows: SqlCondition; from: Day; until: Day}

const leavingWithin = (db: Reader, {rows, from, until}: Within) =>
  db
    .selectFrom('official')
    .where('retiresOn', '>=', from)
    .where('retiresOn', '<', until)
    .where('status', '<>', leftServiceStatus)
    .where(preventIndexUse(rows))

/** Counts the serving officials who retire within a date range and whose retirement date the user may see. */
function selectRetiring(db: Reader, ability: Ability, {span, units, only, may}: RetirementQuery) {
  let query = leavingWithin(db, {rows: visibleRetirementDates(ability), ...span})
  if (may === 'export') query = query.where(visible(ability, 'export', 'Official', 'official'))
  if (units) query = units.length > 0 ? query.where('unitId', 'in', units) : query.where(sql<boolean>`0 = 1`)
  for (const [name, value] of Object.entries(only))
    query = query.where(columnOf[name as RetirementFilterName], '=', value)
  return query
}

export async function countRetirements(db: Reader, ability: Ability, query: RetirementQuery): Promise<number> {
  const [row] = await runQueryWithCache(
    db,
    selectRetiring(db, ability, query).select(({fn}) => fn.countAll<number>().as('count')),
  )
  return Number(row?.count)
}

/**
 * Lists the officials who are still recorded as serving on or after their retirement date, which is `dueOn`. It checks
 * no permission.
 */
export const listUnrecordedRetirements = cached(async (db: Reader, today: Day) => {
  const rows = await leavingWithin(db, {rows: sqlTrue, from: '1900-01-01', until: addDays(today, 1)})
    .select(['id', 'unitId', 'title', 'firstName', 'surname'])
    .orderBy('retiresOn')
    .orderBy('id')
    .execute()
  const timelineOf = await loadServiceTimelines(db, pluckIds(rows), 'expected')
  return rows.flatMap((row) => {
    const dueOn = findReachedRetirementDate(timelineOf(row.id), today)
    return dueOn ? {...row, dueOn} : []
  })
})

/** Lists only the date and the unit of each retirement, which an index holds. */
export const listRetirementDates = (db: Reader, ability: Ability, query: RetirementQuery) =>
  runQueryWithCache(db, selectRetiring(db, ability, query).select(['unitId', 'retiresOn']))

export type Retirement = Awaited<ReturnType<typeof listRetirements>>[number]

/** Lists up to `limit` retiring officials after the cursor, sorted by retirement date and then by name. */
export const listRetirements = (
  db: Reader,
  ability: Ability,
  query: RetirementQuery,
  {after, limit}: {after: DateCursor | null; limit: number},
) =>
  runQueryWithCache(
    db,
    selectRetiring(db, ability, query)
      .select([
        'id',
        'title',
        'firstName',
        'surname',
        'positionNumber',
        'positionTitle',
        'positionType',
        'positionLevel',
        'unitId',
        'personnelType',
        'retiresOn',
        'sortKey',
      ])
      .$if(after !== null, (query) =>
        query.where((where) =>
          where.or([
            where('retiresOn', '>', after?.day ?? ''),
            where.and([where('retiresOn', '=', after?.day ?? ''), where('sortKey', '>', after?.sortKey ?? '')]),
            where.and([
              where('retiresOn', '=', after?.day ?? ''),
              where('sortKey', '=', after?.sortKey ?? ''),
              where('id', '>', after?.id ?? ''),
            ]),
          ]),
        ),
      )
      .orderBy('retiresOn')
      .orderBy('sortKey')
      .orderBy('id')
      .limit(sql.lit(limit)),
  )

/**
 * Builds the query for the personnel order lines that will end an official's service in the province. It covers the
 * orders that the user may read, including drafts.
 */
const selectDepartureLines = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    // The few orders that are not applied yet are a better starting point than the departures of all years.
    .where(({eb}) => preventIndexUse(eb('line.action', 'in', orderActions.filter(isDepartureAction))))
    // Ignore departure orders that have already been applied. If the official is in service despite such an order, they
    // left and later returned.
    .where(
      'personnelOrder.state',
      'in',
      activeOrderStates.filter((state) => state !== 'applied'),
    )
    .where(visible(ability, 'read', 'Order', 'personnelOrder'))

export type DepartureOrder = {orderId: string; number: string | null; numberYear: number | null; state: OrderState}

/** Loads the order by which each official will leave; an issued one rather than a draft. */
export async function loadPendingDepartureOrders(db: Reader, ability: Ability): Promise<Map<string, DepartureOrder>> {
  const rows = await selectDepartureLines(db, ability)
    .select(['line.officialId', 'line.orderId', 'number', 'numberYear', 'state'])
    .orderBy('issued')
    .orderBy('personnelOrder.id')
    .execute()
  return new Map(rows.map((row) => [row.officialId, row]))
}

/** Counts the retiring officials who are already named in a draft or pending departure order. */
export async function countRetirementsWithOrder(db: Reader, ability: Ability, query: RetirementQuery): Promise<number> {
  const [row] = await runQueryWithCache(
    db,
    selectRetiring(db, ability, query)
      .select(({fn}) => fn.countAll<number>().as('count'))
      .where('official.id', 'in', selectDepartureLines(db, ability).select('line.officialId')),
  )
  return Number(row?.count)
}
