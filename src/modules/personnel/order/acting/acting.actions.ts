// Validates acting and delegation orders, and creates their mandates when they are issued.

import type {Reader, Tx} from '#core'
import {type Message, readJson} from '#lib'
import {listDecisionSteps} from '#services/approvals'
import {createMandateByOrder, endMandatesByOrder, listMandatesInPeriod} from '#services/mandates'
import type {Day} from '#thai'
import type {OfficialRow} from '../../official/official-row.ts'
import {recordOversightAlertForOfficial} from '../../official/overseer.actions.ts'
import {allUnits} from '../../unit/unit.store.ts'
import {findOrderRestoredBy} from '../effect/effect.replaced.store.ts'
import {listOrderLines, officialsByIds} from '../order.store.ts'
import {formatOrderNumber, grantsMandate, undoesAnotherOrder} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {calculateMandateEndDate, parseGrantedAuthority, toMandateKind, validateMandateOverlap} from './acting.ts'

/**
 * Checks the entries of an acting or delegation order for overlapping mandates, and returns the problems by entry id.
 * The number of queries does not depend on the number of entries.
 */
export async function validateActingOrderLines(
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
): Promise<Map<string, Message[]>> {
  const acting = lines.filter(({action}) => toMandateKind(action) !== null)
  const found = new Map<string, Message[]>()
  if (acting.length === 0) return found
  const accounts = await accountsOf(db, acting)
  const unitIds = acting.flatMap(({toUnitId}) => toUnitId ?? [])
  const others = (await listMandatesInPeriod(db, unitIds, order.effectiveOn, '9999-12-31')).filter(
    // When looking for overlapping mandates, ignore any that this order has already created. Also ignore those of the
    // order that it corrects, because they end when this order is issued.
    ({orderId}) => orderId === null || (orderId !== order.id && orderId !== order.correctsOrderId),
  )
  const parents = new Map((await allUnits(db)).map(({id, parentId, reportsToId}) => [id, reportsToId ?? parentId]))
  const isWithin = (id: string | null | undefined, agencies: readonly string[]): boolean =>
    typeof id === 'string' && (agencies.includes(id) || isWithin(parents.get(id), agencies))
  const sharesAgency = (one: readonly string[], other: readonly string[]) =>
    one.length === 0 || one.some((id) => isWithin(id, other)) || other.some((id) => isWithin(id, one))
  for (const line of acting) found.set(line.id, problemsOfLine(line))
  return found

  function problemsOfLine(line: OrderLineTable): Message[] {
    const kind = toMandateKind(line.action)
    const power = parseGrantedAuthority(line)
    const row = people.get(line.officialId)
    const accountId = accounts.get(line.officialId)
    if (!kind || !power || !row) return [{key: 'order.problem.powerMissing'}]
    const to = calculateMandateEndDate(line, row) ?? '9999-12-31'
    const overlapping = others
      .filter(({unitId, fromDay}) => unitId === line.toUnitId && fromDay <= to)
      .map((other) => ({...other, sharesAgency: sharesAgency(power.agencies, readJson(other.agencies))}))
    const twice = acting.filter(
      (each) =>
        each.toUnitId === line.toUnitId &&
        each.action === line.action &&
        parseGrantedAuthority(each)?.office === power.office,
    )
    return [
      ...validateMandateOverlap(kind, power, accountId ?? '', overlapping),
      ...(kind !== 'delegated' && twice.length > 1 ? [{key: 'order.problem.actingTwice'}] : []),
    ]
  }
}

/**
 * Finds the active user accounts of the officials whom these order entries appoint to act for someone else. Returns a
 * map from official ID to account ID.
 */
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
 * Creates the mandates (rights to act or sign for someone else) that an issued personnel order grants. Each mandate has
 * its own start and end dates, regardless of when the order is applied. A second user must confirm a mandate if the
 * order was entered from paper, or was approved by the person who receives the mandate. A correcting or cancelling
 * order ends the original order's mandates, a correction at once. Cancelling a correction grants them again.
 */
export async function createOrderMandates(tx: Tx, order: OrderTable): Promise<void> {
  const endsOn = order.kind === 'correct' && order.effectiveOn > tx.today ? tx.today : order.effectiveOn
  if (undoesAnotherOrder(order.kind)) await endMandatesByOrder(tx, order.correctsOrderId ?? '', endsOn)
  await createMandatesForOrderLines(tx, order, await listOrderLines(tx.db, order.id))
  const restored = await findOrderRestoredBy(tx.db, order)
  if (!restored) return
  const {effectiveOn, running} = await loadRestoredPeriod(tx.db, restored, endsOn)
  await endMandatesByOrder(tx, restored.id, effectiveOn)
  // Whether a second person must confirm the mandates depends on how the cancellation was approved.
  const {origin, decisionId} = order
  await createMandatesForOrderLines(tx, {...restored, effectiveOn, origin, decisionId}, running)
}

/** Finds the date from which an order applies again, and its entries that have not ended by then. */
async function loadRestoredPeriod(db: Reader, restored: OrderTable, cancelledOn: Day) {
  const effectiveOn = restored.effectiveOn > cancelledOn ? restored.effectiveOn : cancelledOn
  const running = (await listOrderLines(db, restored.id)).filter(({untilOn}) => !untilOn || untilOn >= effectiveOn)
  return {effectiveOn, running}
}

/** Checks for overlaps the mandates that will be granted again when this cancellation of a correction is issued. */
export async function validateRestoredMandates(db: Reader, order: OrderTable): Promise<Message[]> {
  const restored = order.issued === 0 ? await findOrderRestoredBy(db, order) : undefined
  if (!restored || !grantsMandate(restored.kind)) return []
  const {effectiveOn, running} = await loadRestoredPeriod(db, restored, order.effectiveOn)
  const people = await officialsByIds(
    db,
    running.map(({officialId}) => officialId),
  )
  const replacing = {...restored, effectiveOn, correctsOrderId: order.correctsOrderId}
  return [...(await validateActingOrderLines(db, replacing, running, people)).values()].flat()
}

/** Builds the order number and date that a mandate stores as its legal basis. */
export const buildMandateOrderCitation = (order: OrderTable) => ({
  orderNumber: `${order.issuer} ที่ ${formatOrderNumber(order)}`,
  orderedOn: order.orderedOn ?? order.effectiveOn,
})

/** Creates the mandates for the given entries of an order. */
export async function createMandatesForOrderLines(
  tx: Tx,
  order: OrderTable,
  lines: readonly OrderLineTable[],
): Promise<void> {
  const acting = lines.filter(({action}) => toMandateKind(action) !== null)
  if (acting.length === 0) return
  const people = await officialsByIds(
    tx.db,
    acting.map(({officialId}) => officialId),
  )
  const accounts = await accountsOf(tx.db, acting)
  const deciders = order.origin === 'own' ? await decidersOf(tx.db, order.decisionId) : null
  for (const line of acting) {
    const kind = toMandateKind(line.action)
    const power = parseGrantedAuthority(line)
    const row = people.get(line.officialId)
    const accountId = accounts.get(line.officialId)
    // This order gives the official signing authority, but was not approved in Mukda. Alert the oversight officers,
    // because users can now record documents as signed by this official, even if the official has no account.
    if (power && power.office !== 'unit-head' && deciders === null)
      await recordOversightAlertForOfficial(tx, line.officialId, 'official.alert.acts', [power.office], {
        orderId: order.id,
      })
    if (!kind || !power || !row || !accountId || line.toUnitId === null) continue
    await createMandateByOrder(tx, {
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
      toDay: calculateMandateEndDate(line, row),
      ...buildMandateOrderCitation(order),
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

/** Whether a request was approved under delegated authority, which cannot be delegated further. */
export async function isApprovedByDelegate(db: Reader, decisionId: string): Promise<boolean> {
  return (await listDecisionSteps(db, decisionId)).some(
    ({outcome, capacity}) => outcome === 'approve' && capacity === 'delegated',
  )
}
