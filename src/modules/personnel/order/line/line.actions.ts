// Adds people to an order, one by one or many at once, and changes or removes their lines.

import {type Caller, can, type Deps, mapInBatches, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, orNotFound, type Problem} from '#lib'
import {loadUnitAndSubordinateIds} from '#services/mandates'
import type {OfficialRow} from '../../official/official-row.ts'
import {loadVisibleUnitsById} from '../../unit/unit.store.ts'
import {type ActingOrderLineInput, buildActingOrderLine} from '../acting/acting.ts'
import {assertNotSalaryRoundOrder} from '../increase/increase.ts'
import {withdrawOrderLine} from '../newcomer/newcomer.withdrawal.actions.ts'
import {lockDraftOrder} from '../order.actions.ts'
import {listOrderLines, officialsByIds, orderLines, resolveOrderAction} from '../order.store.ts'
import {isCrossProvinceMove, type OrderAction, type OrderKind, orderPath, undoesAnotherOrder} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listUnrepeatableLines, mergeOrderLines} from './line.copy.ts'
import {fillOrderLinesFromPositions, linkOrderLinesToPositions} from './line.posts.store.ts'
import {blankOrderLine, type OrderLineInput, toOrderLineColumns} from './line.ts'
import {assertPlausibleOrderLine} from './line.warnings.ts'

/** The acting user and the database, as needed to validate order entries. */
export type OrderLineContext = Pick<Caller, 'ability' | 'actor'> & {db: Reader}

/**
 * Adds an official to a draft order. If a correction already lists the official, the entry changes that line.
 * @throws Refusal `invalid` if the official is unknown, outside the user's scope or already in the order, if the unit
 * is closed, or as `assertPlausibleOrderLine`
 */
export async function addOrderLine(tx: Tx, orderId: string, input: OrderLineInput): Promise<void> {
  const order = await lockDraftOrder(tx, orderId)
  const lines = await listOrderLines(tx.db, orderId)
  const officials = await officialsByIds(tx.db, [input.officialId])
  assertNoLineProblems(await validateOrderLineInputs(tx, listUnrepeatableLines(order, lines), [input], officials))
  const existing = lines.find(({officialId}) => officialId === input.officialId)
  for (const entered of await buildOrderLineRows(tx.db, order, lastOrderLineNumber(lines), [input], officials)) {
    const row = mergeOrderLines(existing, entered)
    await assertPlausibleOrderLine(tx.db, order, row, input)
    if (existing) await rewriteOrderLine(tx, order, existing, row)
    else await orderLines.add(tx, row, 'line-added', {unitId: order.unitId})
  }
}

/** Replaces an entry. It keeps the two answers that only the form for the rules' facts asks for. */
export function rewriteOrderLine(
  tx: Tx,
  {unitId}: OrderTable,
  line: OrderLineTable,
  {id, backId, ...row}: OrderLineTable,
) {
  const facts = {
    administration: row.administration ?? line.administration,
    lowerLevel: row.lowerLevel ?? line.lowerLevel,
  }
  return orderLines.change(tx, line, {...row, ...facts}, 'line-changed', {unitId, after: {officialId: line.officialId}})
}

/** The types of personnel order in which an entry only names the official, with no other details to fill in. */
const kindsWithoutChanges: readonly OrderKind[] = [
  'probation-passed',
  'probation-failed',
  'resign',
  'retire',
  'end-contract',
]

const needsNoChanges = (kind: OrderKind): boolean => kindsWithoutChanges.includes(kind)

/**
 * Adds the official for whom a new order was started, if the entry needs no other details. Otherwise returns the path
 * of the entry form.
 * @returns the path to redirect to
 */
export async function addFirstOfficialToOrder(tx: Tx, orderId: string, officialId: string | null): Promise<string> {
  const path = orderPath(orderId)
  if (officialId === null) return path
  const {kind} = await lockDraftOrder(tx, orderId)
  if (undoesAnotherOrder(kind)) return path
  if (!needsNoChanges(kind)) return `${path}/lines/new?official=${officialId}`
  await addOrderLine(tx, orderId, blankOrderLine(officialId))
  return path
}

/**
 * Validates an order line that appoints someone to act in an office, and converts it to the standard line input.
 * @throws Refusal `invalid` if it names agencies outside that office
 */
export async function validateActingLineInput(
  tx: Tx,
  deps: Deps,
  input: ActingOrderLineInput,
): Promise<OrderLineInput> {
  const reached = await loadUnitAndSubordinateIds(tx, deps, input.toUnitId)
  if (input.agencies.some((id) => !reached.has(id))) throw invalidField('agencies', 'order.problem.beyondOffice')
  return buildActingOrderLine(input)
}

/**
 * Changes an entry of a draft order, keeping its official and its sequence number.
 * @throws Refusal `not-found`, or as `addOrderLine`
 */
export async function changeOrderLine(tx: Tx, orderId: string, lineId: string, input: OrderLineInput): Promise<void> {
  const order = await lockDraftOrder(tx, orderId)
  const lines = await listOrderLines(tx.db, orderId)
  const line = orNotFound(lines.find(({id}) => id === lineId))
  const payload = {...input, officialId: line.officialId}
  const others = lines.filter((each) => each !== line)
  const officials = await officialsByIds(tx.db, [line.officialId])
  assertNoLineProblems(await validateOrderLineInputs(tx, others, [payload], officials))
  for (const row of await buildOrderLineRows(tx.db, order, line.place - 1, [payload], officials)) {
    await assertPlausibleOrderLine(tx.db, order, {...line, ...row, id: line.id, backId: line.backId}, input)
    await rewriteOrderLine(tx, order, line, row)
  }
}

/**
 * Returns the highest sequence number among an order's entries. It can exceed their count, because earlier entries may
 * have been removed.
 */
export const lastOrderLineNumber = (lines: readonly Pick<OrderLineTable, 'place'>[]): number => lines.at(-1)?.place ?? 0

export function assertNoLineProblems(found: readonly Problem[][]): void {
  const problems = found.flat()
  if (problems.length > 0) throw invalid(problems)
}

type Officials = ReadonlyMap<string, OfficialRow>

/**
 * Validates new entries for an order that already has `lines`, and returns the field problems of each input. Runs one
 * query for all inputs.
 */
export async function validateOrderLineInputs(
  {db, ability, actor}: OrderLineContext,
  lines: readonly OrderLineTable[],
  inputs: readonly OrderLineInput[],
  officials: Officials,
): Promise<Problem[][]> {
  const unitIds = [...new Set(inputs.flatMap(({toUnitId}) => toUnitId ?? []))]
  const units = await loadVisibleUnitsById(db, ability, unitIds)
  const present = new Set(lines.map(({officialId}) => officialId))
  return mapInBatches(inputs, ({officialId, toUnitId}) => {
    const problems: Problem[] = []
    const wrong = (field: string, key: string) => problems.push({field, message: {key}})
    const official = officials.get(officialId)
    if (!official || !can(ability, 'read', 'Official', official)) wrong('officialId', 'form.choiceUnknown')
    else if (officialId === actor.officialId) wrong('officialId', 'order.problem.oneself')
    if (present.has(officialId)) wrong('officialId', 'order.problem.inItAlready')
    const unit = units.get(toUnitId ?? '')
    if (toUnitId !== null && !unit) wrong('toUnitId', 'form.choiceUnknown')
    else if (unit && unit.closedOn !== null) wrong('toUnitId', 'official.form.unitClosed')
    return problems
  })
}

/**
 * Returns the action that the entries of an order perform.
 * @throws Refusal `conflict` for a cancelling order or an order of a salary round
 */
export async function requireOrderLineAction(db: Reader, order: OrderTable): Promise<OrderAction> {
  assertNotSalaryRoundOrder(order)
  const action = await resolveOrderAction(db, order)
  if (action === null) throw conflict('order.problem.noLines')
  return action
}

/** Builds the rows of new order entries, numbered from `last` + 1 and linked to the positions that they name. */
export async function buildOrderLineRows(
  db: Reader,
  order: OrderTable,
  last: number,
  inputs: readonly OrderLineInput[],
  officials: Officials,
): Promise<OrderLineTable[]> {
  const action = await requireOrderLineAction(db, order)
  const lines = await mapInBatches(inputs, (line, at) => newRow(order, action, last + at + 1, line))
  return fillOrderLinesFromPositions(db, await linkOrderLinesToPositions(db, lines, officials, {isNew: true}))
}

const newRow = (order: OrderTable, action: OrderAction, place: number, input: OrderLineInput): OrderLineTable => ({
  id: newId(),
  backId: newId(),
  orderId: order.id,
  place,
  action,
  toPositionId: null,
  ...toOrderLineColumns(input),
  ...(!isCrossProvinceMove(action) && {otherOffice: null}),
  details: input.details ? JSON.stringify(input.details) : null,
  heldBefore: null,
  appliedAt: null,
})

/**
 * Removes an entry from a draft order.
 * @throws Refusal `not-found`, or `forbidden` if the entry is about the user
 */
export async function removeOrderLine(tx: Tx, orderId: string, lineId: string): Promise<void> {
  const order = await lockDraftOrder(tx, orderId)
  assertNotSalaryRoundOrder(order)
  const line = orNotFound((await listOrderLines(tx.db, orderId)).find(({id}) => id === lineId))
  if (line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  await withdrawOrderLine(tx, order, line)
}
