// Queries for the lines of a personnel order, each of which concerns one official. They load the form options for a new
// line, and the salary changes and departures that lines cause.
import {type Ability, can, type Deps, type Reader, readInBatches} from '#core'
import {type Day, fullName} from '#thai'
import {searchCorrectableOfficials} from '../../official/list/list.read.ts'
import {civilServant} from '../../official/official.ts'
import {findVisibleOfficial} from '../../official/official-file.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {leftServiceStatus} from '../../official/official-status.ts'
import type {OfficialHistoryRow} from '../../tables.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {activeOrderStates, appointmentOrderActions} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

/** Loads an official, or returns null if the user may not add that official to an order. */
export async function findOfficialForOrder(db: Reader, ability: Ability, id: string): Promise<OfficialRow | null> {
  const row = await findVisibleOfficial(db, ability, id)
  return row && can(ability, 'correct', 'Official', row) ? row : null
}

const maxSearchResults = 20

/**
 * The choices for a new line: officials found by part of a name, or the one with this id, and all open units.
 * @param lines the entries whose officials cannot be added again
 * @param needsLevel whether the order applies only to civil servants
 */
export async function loadOrderLineOptions(
  {db}: Deps,
  ability: Ability,
  q: string,
  id: string | null = null,
  lines: readonly OrderLineTable[] = [],
  needsLevel = false,
) {
  const directory = await unitDirectory(db)
  const named = id === null ? null : await findOfficialForOrder(db, ability, id)
  const present = new Set(lines.map(({officialId}) => officialId))
  const found = named
    ? [{...named, name: fullName(named)}]
    : await searchCorrectableOfficials(db, ability, q, maxSearchResults + present.size)
  const rows = found
    .filter((row) => !present.has(row.id) && (!needsLevel || row.personnelType === civilServant))
    .slice(0, maxSearchResults)
  return {
    q,
    sole: rows.length === 1 ? rows[0] : undefined,
    officials: rows.map((row) => ({
      value: row.id,
      label: [row.name, row.positionTitle, directory.get(row.unitId)?.label].filter(Boolean).join(' · '),
    })),
    units: [...directory.values()].filter(({closedOn}) => closedOn === null).map(({id, label}) => ({value: id, label})),
  }
}

/**
 * Whether a posting, salary or status row was created by a personnel order. Such a row either points to the order's
 * entry in `lineId`, or uses that entry's `id` or `backId` as its own ID.
 */
export const isWrittenByOrder = async (db: Reader, {id, officialId, lineId}: OfficialHistoryRow): Promise<boolean> =>
  Boolean(
    lineId ??
      (await db
        .selectFrom('personnelOrderLine')
        .select('id')
        .where('officialId', '=', officialId)
        .where((where) => where.or({id, backId: id}))
        .executeTakeFirst()),
  )

/** Builds the query for salary rows in date order, each with the action and salary round of the order that wrote it. */
export const selectSalariesWithSourceOrder = (db: Reader) =>
  db
    .selectFrom('officialSalary as pay')
    .leftJoin('personnelOrderLine as line', (join) =>
      join.on(({eb, fn}) => eb('line.id', '=', fn.coalesce('pay.lineId', 'pay.id'))),
    )
    .leftJoin('personnelOrder as source', 'source.id', 'line.orderId')
    .select([
      'pay.id',
      'pay.officialId',
      'pay.validFrom',
      'pay.salary',
      'pay.recordedAt',
      'pay.supersededAt',
      'pay.lineId',
    ])
    .select(['line.action', 'source.salaryRoundId'])
    .orderBy('pay.validFrom')
    .orderBy('pay.id')

/**
 * For the order lines that set a new salary, loads each official's salary history rows that start on or after `day`.
 * The result is keyed by official ID.
 */
export async function loadSalariesFromDate(db: Reader, lines: readonly OrderLineTable[], day: Day) {
  const query = selectSalariesWithSourceOrder(db)
    .where('pay.supersededAt', 'is', null)
    .where('pay.validFrom', '>=', day)
  const ids = lines.flatMap(({officialId, toSalary}) => (toSalary === null ? [] : officialId))
  const rows = await readInBatches(ids, (batch) => query.where('pay.officialId', 'in', batch))
  const described = rows.map((row) => ({
    ...row,
    isOfRound: row.salaryRoundId !== null,
    isAppointment: row.action !== null && appointmentOrderActions.includes(row.action),
  }))
  return Map.groupBy(described, ({officialId}) => officialId)
}

/**
 * An official's past or expected departure. `on` is the first date of absence. `on` or `how` is null if the register
 * does not record it.
 */
export type ExpectedDeparture = {
  officialId: string
  on: Day | null
  how: 'resigned' | 'retired' | 'moved' | 'other' | null
}

const reasons = {
  resign: 'resigned',
  retire: 'retired',
  'probation-failed': 'other',
  'end-contract': 'other',
  'move-out': 'moved',
} as const

/**
 * Lists the past or expected departures of officials, including those in draft orders. Use it only to warn a case
 * manager; base decisions on `departure/`.
 */
export async function listExpectedDepartures(
  db: Reader,
  ids: readonly string[],
  today: Day,
): Promise<ExpectedDeparture[]> {
  if (ids.length === 0) return []
  const [officials, statuses, lines] = await Promise.all([
    db.selectFrom('official').select(['id', 'status', 'retiresOn']).where('id', 'in', ids).execute(),
    db
      .selectFrom('officialStatus')
      .select(['officialId', 'status', 'isElsewhere', 'validFrom'])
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
      .where('personnelOrder.state', 'in', activeOrderStates)
      .orderBy('personnelOrder.effectiveOn')
      .execute(),
  ])
  return officials.flatMap(({id: officialId, status, retiresOn}): ExpectedDeparture | [] => {
    const latest = statuses.findLast((row) => row.officialId === officialId)
    const own = lines.filter((line) => line.officialId === officialId)
    const isOut = (latest?.status ?? status) === leftServiceStatus
    const line = own.find(({effectiveOn, state}) =>
      isOut ? effectiveOn === latest?.validFrom : state !== 'applied' || effectiveOn > today,
    )
    if (line) return {officialId, on: line.effectiveOn, how: reasons[line.action as keyof typeof reasons]}
    if (isOut) return {officialId, on: latest?.validFrom ?? null, how: latest?.isElsewhere ? 'moved' : null}
    return retiresOn === null ? [] : {officialId, on: retiresOn, how: 'retired'}
  })
}
