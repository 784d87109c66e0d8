// Checks acting orders against the current data, and gives the power when an order takes effect.
import type {Reader, Tx} from '#core'
import type {Message} from '#lib'
import {endByOrder, giveByOrder, mandatesBetween} from '#services/mandates'
import type {OfficialRow} from '../../official/official-row.ts'
import {alertOverseers} from '../../official/overseer.actions.ts'
import {linesOf, officialsByIds} from '../order.store.ts'
import {undoes, writtenOrder} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {actsAs, lastDay, overlapProblems, powerOf} from './acting.ts'

/** The problems by line id. Takes two queries, however many lines there are. */
export async function actingProblems(
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
): Promise<Map<string, Message[]>> {
  const acting = lines.filter(({action}) => actsAs(action) !== null)
  const found = new Map<string, Message[]>()
  if (acting.length === 0) return found
  const accounts = await accountsOf(db, acting)
  const unitIds = acting.flatMap(({toUnitId}) => toUnitId ?? [])
  const others = (await mandatesBetween(db, unitIds, order.effectiveOn, '9999-12-31')).filter(
    // this order's own power may be recorded already, and a power it corrects stands until the order takes effect
    ({orderId}) => orderId === null || (orderId !== order.id && orderId !== order.correctsOrderId),
  )
  for (const line of acting) found.set(line.id, problemsOfLine(line))
  return found

  function problemsOfLine(line: OrderLineTable): Message[] {
    const kind = actsAs(line.action)
    const power = powerOf(line)
    const row = people.get(line.officialId)
    const accountId = accounts.get(line.officialId)
    if (!kind || !power || !row) return [{key: 'order.problem.powerMissing'}]
    const to = lastDay(line, row) ?? '9999-12-31'
    const overlapping = others.filter(({unitId, fromDay}) => unitId === line.toUnitId && fromDay <= to)
    const twice = acting.filter(
      (each) =>
        each.toUnitId === line.toUnitId && each.action === line.action && powerOf(each)?.office === power.office,
    )
    return [
      ...overlapProblems(kind, power.office, accountId ?? '', overlapping),
      ...(kind !== 'delegated' && twice.length > 1 ? [{key: 'order.problem.actingTwice'}] : []),
    ]
  }
}

/** The open account of each official who acts. */
async function accountsOf(db: Reader, lines: readonly OrderLineTable[]): Promise<Map<string, string>> {
  const ids = lines.map(({officialId}) => officialId)
  const rows = await db
    .selectFrom('account')
    .select(['id', 'officialId'])
    .where('officialId', 'in', ids)
    .where('closedAt', 'is', null)
    .execute()
  return new Map(rows.flatMap(({id, officialId}) => (officialId === null ? [] : [[officialId, id]])))
}

/**
 * Records the mandates of an order that is issued. Each begins and ends on its own days, whenever the order itself is
 * applied. What the province decided is in force at once. What one person recorded from a paper, and what somebody
 * decided in his own favour, must be confirmed by a second person. An order that undoes another ends the power that
 * the other gave.
 */
export async function givePower(tx: Tx, order: OrderTable): Promise<void> {
  if (undoes(order.kind)) await endByOrder(tx, order.correctsOrderId ?? '', order.effectiveOn)
  await givePowerOf(tx, order, await linesOf(tx.db, order.id))
}

/** How a mandate cites its order. */
export const citedAs = (order: OrderTable) => ({
  orderNumber: `${order.issuer} ที่ ${writtenOrder(order)}`,
  orderedOn: order.orderedOn ?? order.effectiveOn,
})

/** Records the mandates of some lines. */
export async function givePowerOf(tx: Tx, order: OrderTable, lines: readonly OrderLineTable[]): Promise<void> {
  const acting = lines.filter(({action}) => actsAs(action) !== null)
  if (acting.length === 0) return
  const people = await officialsByIds(
    tx.db,
    acting.map(({officialId}) => officialId),
  )
  const accounts = await accountsOf(tx.db, acting)
  const deciders = order.origin === 'own' ? await decidersOf(tx.db, order.decisionId) : null
  for (const line of acting) {
    const kind = actsAs(line.action)
    const power = powerOf(line)
    const row = people.get(line.officialId)
    const accountId = accounts.get(line.officialId)
    // papers can be recorded in his name at once, with or without an account
    if (power && power.office !== 'unit-head' && deciders === null)
      await alertOverseers(tx, line.officialId, 'official.alert.acts', [power.office], {orderId: order.id})
    if (!kind || !power || !row || !accountId || line.toUnitId === null) continue
    await giveByOrder(tx, {
      id: line.id,
      kind,
      office: power.office,
      accountId,
      position: power.position,
      matters: power.matters.length === 0 ? null : JSON.stringify(power.matters),
      amountLimit: power.limit,
      unitId: line.toUnitId,
      agencies: JSON.stringify(power.agencies.length === 0 ? [line.toUnitId] : power.agencies),
      fromDay: order.effectiveOn,
      toDay: lastDay(line, row),
      ...citedAs(order),
      orderId: order.id,
      awaitsSecond: deciders === null || deciders.includes(accountId) ? 1 : 0,
    })
  }
}

async function decidersOf(db: Reader, decisionId: string | null): Promise<(string | null)[]> {
  const rows = await db
    .selectFrom('decisionStep')
    .select('signedBy')
    .where('decisionId', '=', decisionId ?? '')
    .where('state', '=', 'done')
    .execute()
  return rows.map(({signedBy}) => signedBy)
}

/** Whether whoever approved this paper did so on delegated power, which cannot be delegated further. */
export async function decidedByDelegate(db: Reader, decisionId: string): Promise<boolean> {
  const step = await db
    .selectFrom('decisionStep')
    .select('id')
    .where('decisionId', '=', decisionId)
    .where('outcome', '=', 'approve')
    .where('capacity', '=', 'delegated')
    .executeTakeFirst()
  return step !== undefined
}
