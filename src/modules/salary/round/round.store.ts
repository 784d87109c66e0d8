import {
  type Ability,
  buildNameLookup,
  can,
  entity,
  preventIndexUse,
  type Reader,
  readInBatches,
  rowById,
  translator,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {forbidden, readJson} from '#lib'
import {formatHundredthsAsDecimal} from '../increase.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {parseRoundGrades, roundName, roundPath} from './round.ts'

export const salaryRoundEntity = entity('salaryRound', {
  subject: 'SalaryRound',
  event: 'salary.round',
  name: buildNameLookup('salaryRound', (row) => roundName(row, translator('th'))),
  page: {label: 'salaryRound.one', messages: 'salaryRound', table: 'salary_round', href: roundPath},
  say: {
    grades: (_, row) => parseRoundGrades(row).map(({grade}) => grade),
    postsDeclared: Boolean,
    conductDeclared: Boolean,
  },
  unlogged: ['screenedFigures', 'sentOrders'],
})

export const salaryPools = withEvents('salaryPool', {
  subject: 'SalaryRound',
  of: 'roundId',
  event: 'salary.round',
  own: ['version'],
  known: ['name'],
  as: {name: 'pool'},
  say: {
    reservePercent: formatHundredthsAsDecimal,
    rates: (json) =>
      Object.entries(readJson<Record<string, number>>(json)).map(
        ([cell, percent]) => `${cell} ${formatHundredthsAsDecimal(percent)}%`,
      ),
  },
})

export const listRoundPools = (db: Reader, roundId: string) =>
  db.selectFrom('salaryPool').selectAll().where('roundId', '=', roundId).orderBy('name').execute()

export const roundById = (db: Reader, id: string) => rowById(db, 'salaryRound', id)

export const ordersOfRound = (db: Reader, roundId: string) =>
  db.selectFrom('personnelOrder').selectAll().where('salaryRoundId', '=', roundId).orderBy('id').execute()

export const listCancellingOrders = (db: Reader, orderIds: string[]) =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('correctsOrderId', 'in', orderIds)
    .where('kind', '=', 'cancel')
    .where('state', 'in', ['in-force', 'applied'])
    .execute()

/**
 * Returns the province whose salary rounds the user may edit.
 * @throws Refusal forbidden
 */
export async function requireSalaryProvince(db: Reader, ability: Ability) {
  const provinces = await db.selectFrom('unit').select(['id', 'name']).where('parentId', 'is', null).execute()
  const own = provinces.find(({id}) => can(ability, 'edit', 'SalaryRound', {unitId: id}))
  if (!own) throw forbidden()
  return own
}

export async function deleteRoundLinesAndPools(db: Writer, roundId: string): Promise<void> {
  await db.deleteFrom('salaryLine').where('roundId', '=', roundId).execute()
  await db.deleteFrom('salaryPool').where('roundId', '=', roundId).execute()
}

export async function findSalaryRoundsOfOrders(db: Reader, orderIds: string[]): Promise<Set<string>> {
  const rows = await readInBatches(orderIds, (batch) =>
    db.selectFrom('personnelOrder').select('salaryRoundId').where('id', 'in', batch),
  )
  return new Set(rows.flatMap(({salaryRoundId}) => salaryRoundId ?? []))
}

export const roundOfOrder = (db: Reader, orderId: string) =>
  db
    .selectFrom('salaryRound')
    .selectAll()
    .where('id', '=', db.selectFrom('personnelOrder').select('salaryRoundId').where('personnelOrder.id', '=', orderId))
    .executeTakeFirst()

export const statesOfOrders = (db: Reader, ids: string[]) =>
  db.selectFrom('personnelOrder').select('state').where('id', 'in', ids).execute()

/** Finds the previous round for the same staff category. */
export const findPreviousSalaryRound = (db: Reader, {unitId, staffKind, effectiveOn}: SalaryRoundTable) =>
  db
    .selectFrom('salaryRound')
    .selectAll()
    .where(({and}) => and({unitId, staffKind}))
    .where('effectiveOn', '<', effectiveOn)
    .orderBy('effectiveOn', 'desc')
    .executeTakeFirst()

/** Selects the round ID of each order that is neither issued nor abandoned, excluding amendments. */
export const unissuedOrders = (db: Reader) =>
  db
    .selectFrom('personnelOrder')
    .select('salaryRoundId')
    .where('personnelOrder.state', 'in', ['draft', 'proposed', 'approved'])
    // Few orders are unissued, but nearly all correct no other order.
    .where((where) => preventIndexUse(where('correctsOrderId', 'is', null)))

/**
 * Returns the first order of a salary round in each of the statuses `draft`, `proposed` and `approved`. Amendments are
 * ignored.
 */
export const listFirstUnissuedOrderPerStatus = (db: Reader, roundId: string) =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where(
      'id',
      'in',
      unissuedOrders(db)
        .clearSelect()
        .select(({fn}) => fn.min('id').as('id'))
        .where('salaryRoundId', '=', roundId)
        .groupBy('state'),
    )
    .execute()

/**
 * Counts the audit events since a salary round was created. Every write logs an event, so an unchanged count means
 * unchanged data. Events on approval requests and orders are not counted. They affect no other record until an order is
 * applied, and that logs events on the personnel files.
 */
export async function countEventsSinceRoundBegan(db: Reader, {id}: SalaryRoundTable): Promise<number> {
  const {count} = await db
    .selectFrom('event')
    .select(({fn}) => fn.countAll().as('count'))
    .where('id', '>', id)
    .where('subject', 'not in', ['Decision', 'Order'])
    .executeTakeFirstOrThrow()
  return Number(count)
}

/** Lists those of the orders that were issued after the round's latest event of this type, if there is one. */
export async function listOrdersIssuedSince(db: Reader, orderIds: string[], {id}: SalaryRoundTable, type: string) {
  const latest = db
    .selectFrom('event')
    .select(({fn}) => fn.max('id').as('id'))
    .where((where) => where.and({subject: 'SalaryRound', subjectId: id, type}))
  const rows = await db
    .selectFrom('event')
    .select('subjectId')
    .where((where) => where.and({subject: 'Order', type: 'personnel.order.issued'}))
    .where('subjectId', 'in', ['', ...orderIds])
    .where('id', '>', latest)
    .execute()
  return rows.map(({subjectId}) => subjectId)
}

export const hasRoundForStaffKind = async (
  db: Reader,
  {unitId, staffKind}: Pick<SalaryRoundTable, 'unitId' | 'staffKind'>,
) =>
  (await db
    .selectFrom('salaryRound')
    .select('id')
    .where('unitId', '=', unitId)
    .where('staffKind', '=', staffKind)
    .executeTakeFirst()) !== undefined

export const listSalaryRoundKeys = (db: Reader) =>
  db.selectFrom('salaryRound').select(['id', 'unitId', 'staffKind', 'effectiveOn']).execute()

export async function hasReadableRound(db: Reader, ability: Ability): Promise<boolean> {
  const readable = db
    .selectFrom('salaryRound')
    .select('id')
    .where(visible(ability, 'read', 'SalaryRound', 'salaryRound'))
  return (await readable.limit(1).executeTakeFirst()) !== undefined
}
