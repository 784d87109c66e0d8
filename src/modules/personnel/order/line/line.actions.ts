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

/** The reader and the database to ask. */
export type Sight = Pick<Caller, 'ability' | 'actor'> & {db: Reader}

/**
 * Adds an official to an order.
 * @throws Refusal invalid when the official is unknown, out of reach or already in the order, or when the unit is
 * closed, and as `assertPlausible`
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
 * Adds the official for whom a new order was begun, if his name is all that the line needs. Otherwise leads to the
 * form for the rest.
 * @returns the address to go to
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

/** Checks a line of an acting order. @throws Refusal invalid when it names agencies outside the office */
export async function withinOffice(tx: Tx, deps: Deps, input: ActingLine): Promise<LineInput> {
  const reached = await reachOf(tx, deps, input.toUnitId)
  if (input.agencies.some((id) => !reached.has(id))) throw invalidField('agencies', 'order.problem.beyondOffice')
  return lineOfActing(input)
}

/**
 * Changes a line of an order. The official and his place in the list stay.
 * @throws Refusal not-found, and as `addLine`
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

// not the number of lines, because an earlier one may have been removed
export const lastPlace = (lines: readonly Pick<OrderLineTable, 'place'>[]): number => lines.at(-1)?.place ?? 0

export function assertFits(found: readonly Problem[][]): void {
  const problems = found.flat()
  if (problems.length > 0) throw invalid(problems)
}

type Officials = ReadonlyMap<string, OfficialRow>

/**
 * The problems with adding each of these to an order that has `lines` already, each at its field. Takes one query,
 * however many there are.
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

/** What the lines of an order do. @throws Refusal conflict for an order that only cancels another */
export async function actionOfLines(db: Reader, order: OrderTable): Promise<OrderAction> {
  assertTyped(order)
  const action = await actionOf(db, order)
  if (action === null) throw conflict('order.problem.noLines')
  return action
}

/** The rows for these lines, numbered after the place `last`, each with the post that it names. */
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

/** @throws Refusal not-found; forbidden for one's own line */
export async function removeLine(tx: Tx, orderId: string, lineId: string): Promise<void> {
  const order = await draftOf(tx, orderId)
  assertTyped(order)
  const line = orNotFound((await linesOf(tx.db, orderId)).find(({id}) => id === lineId))
  if (line.officialId === tx.actor.officialId) throw forbidden('order.problem.oneself')
  await orderLines.remove(tx, line, 'line-removed', {unitId: order.unitId})
}
