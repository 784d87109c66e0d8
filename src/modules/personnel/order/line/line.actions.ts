// Adds people to an order, one by one or many at once, and changes or removes their lines.

import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, orNotFound, type Problem} from '#lib'
import {reachOf} from '#services/mandates'
import type {OfficialRow} from '../../official/official-row.ts'
import {visibleUnits} from '../../unit/unit.store.ts'
import {type ActingLine, lineOfActing} from '../acting/acting.ts'
import {assertTyped} from '../increase/increase.ts'
import {draftOf} from '../order.actions.ts'
import {actionOf, linesOf, officialsByIds, orderLines} from '../order.store.ts'
import {crossesProvince, type OrderAction, type OrderKind, orderPath, undoes} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {filledFromPosts, withPosts} from './line.posts.store.ts'
import {type LineInput, openLine, storedLine} from './line.ts'
import {assertPlausible} from './line.warnings.ts'

/** The acting user and the database, as needed to validate order entries. */
export type Sight = Pick<Caller, 'ability' | 'actor'> & {db: Reader}

/**
 * Adds an official to a draft order.
 * @throws Refusal `invalid` if the official is unknown, outside the user's scope or already in the order, if the unit
 * is closed, or as `assertPlausibleOrderLine`
 */
export async function addLine(tx: Tx, orderId: string, input: LineInput): Promise<void> {
  const order = await draftOf(tx, orderId)
  const lines = await linesOf(tx.db, orderId)
  const officials = await officialsByIds(tx.db, [input.officialId])
  assertFits(await problemsOfInput(tx, lines, [input], officials))
  for (const row of await rowsOfLines(tx.db, order, lastPlace(lines), [input], officials)) {
    await assertPlausible(tx.db, order, row, input)
    await orderLines.add(tx, row, 'line-added', {unitId: order.unitId})
  }
}

/** The kinds of order whose lines need nothing but the official. */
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
export async function beginWith(tx: Tx, orderId: string, officialId: string | null): Promise<string> {
  const path = orderPath(orderId)
  if (officialId === null) return path
  const {kind} = await draftOf(tx, orderId)
  if (undoes(kind)) return path
  if (!needsNoChanges(kind)) return `${path}/lines/new?official=${officialId}`
  await addLine(tx, orderId, openLine(officialId))
  return path
}

/**
 * Validates the agencies of an acting order's entry and converts it to an ordinary entry.
 * @throws Refusal `invalid` if it names agencies outside the office
 */
export async function withinOffice(tx: Tx, deps: Deps, input: ActingLine): Promise<LineInput> {
  const reached = await reachOf(tx, deps, input.toUnitId)
  if (input.agencies.some((id) => !reached.has(id))) throw invalidField('agencies', 'order.problem.beyondOffice')
  return lineOfActing(input)
}

/**
 * Changes an entry of a draft order, keeping its official and its sequence number.
 * @throws Refusal `not-found`, or as `addOrderLine`
 */
export async function changeLine(tx: Tx, orderId: string, lineId: string, input: LineInput): Promise<void> {
  const order = await draftOf(tx, orderId)
  const lines = await linesOf(tx.db, orderId)
  const line = orNotFound(lines.find(({id}) => id === lineId))
  const payload = {...input, officialId: line.officialId}
  const others = lines.filter((each) => each !== line)
  const officials = await officialsByIds(tx.db, [line.officialId])
  assertFits(await problemsOfInput(tx, others, [payload], officials))
  const more = {unitId: order.unitId, after: {officialId: line.officialId}}
  for (const {id: _, backId: __, ...row} of await rowsOfLines(tx.db, order, line.place - 1, [payload], officials)) {
    await assertPlausible(tx.db, order, {...line, ...row}, input)
    await orderLines.change(tx, line, row, 'line-changed', more)
  }
}

/**
 * Returns the highest sequence number among an order's entries. It can exceed their count, because earlier entries may
 * have been removed.
 */
export const lastPlace = (lines: readonly Pick<OrderLineTable, 'place'>[]): number => lines.at(-1)?.place ?? 0

export function assertFits(found: readonly Problem[][]): void {
  const problems = found.flat()
  if (problems.length > 0) throw invalid(problems)
}

type Officials = ReadonlyMap<string, OfficialRow>

/**
 * Validates new entries for an order that already has `lines`, and returns the field problems of each input. Runs one
 * query for all inputs.
 */
export async function problemsOfInput(
  {db, ability, actor}: Sight,
  lines: readonly OrderLineTable[],
  inputs: readonly LineInput[],
  officials: Officials,
): Promise<Problem[][]> {
  const unitIds = [...new Set(inputs.flatMap(({toUnitId}) => toUnitId ?? []))]
  const units = await visibleUnits(db, ability, unitIds)
  const present = new Set(lines.map(({officialId}) => officialId))
  return inputs.map(({officialId, toUnitId}) => {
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
export async function actionOfLines(db: Reader, order: OrderTable): Promise<OrderAction> {
  assertTyped(order)
  const action = await actionOf(db, order)
  if (action === null) throw conflict('order.problem.noLines')
  return action
}

/** Builds the rows of new order entries, numbered from `last` + 1 and linked to the positions that they name. */
export async function rowsOfLines(
  db: Reader,
  order: OrderTable,
  last: number,
  inputs: readonly LineInput[],
  officials: Officials,
): Promise<OrderLineTable[]> {
  const action = await actionOfLines(db, order)
  const lines = inputs.map((line, at) => newRow(order, action, last + at + 1, line))
  return filledFromPosts(db, await withPosts(db, lines, officials, {isNew: true}))
}

const newRow = (order: OrderTable, action: OrderAction, place: number, input: LineInput): OrderLineTable => ({
  id: newId(),
  backId: newId(),
  orderId: order.id,
  place,
  action,
  toPositionId: null,
  ...storedLine(input),
  ...(!crossesProvince(action) && {otherOffice: null}),
  details: input.details ? JSON.stringify(input.details) : null,
  heldBefore: null,
  appliedAt: null,
})

/**
 * Removes an entry from a draft order.
 * @throws Refusal `not-found`, or `forbidden` if the entry is about the user
 */
export async function removeLine(tx: Tx, orderId: string, lineId: string): Promise<void> {
  const order = await draftOf(tx, orderId)
  assertTyped(order)
  const line = orNotFound((await linesOf(tx.db, orderId)).find(({id}) => id === lineId))
  if (line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  await orderLines.remove(tx, line, 'line-removed', {unitId: order.unitId})
}
