// Adds people to an order, one by one or many at once, and changes or removes their lines.

import {type Caller, can, type Deps, type Reader, type Work} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, notFound, type Problem} from '#lib'
import {reachOf} from '#services/mandates'
import type {OfficialRow} from '../../official/official-row.ts'
import {visibleUnits} from '../../unit/unit.store.ts'
import {type ActingLine, lineOfActing} from '../acting/acting.ts'
import {draftOf} from '../order.actions.ts'
import {actionSaid, linesOf, officialsByIds, orderLines} from '../order.store.ts'
import {type OrderAction, type OrderKind, orderAddress, undoes} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {filledFromPosts, withPosts} from './line.posts.store.ts'
import {type GivenLine, openLine, storedLine} from './line.ts'
import {assertPlausible} from './line.warnings.ts'

/** The reader and the database to ask. */
export type Sight = Pick<Caller, 'ability' | 'actor'> & {db: Reader}

/**
 * Adds an official to an order.
 * @throws Refusal invalid when the official is unknown, out of reach or already in the order, or when the unit is
 * closed, and as `assertPlausible`
 */
export async function addLine(work: Work, orderId: string, given: GivenLine): Promise<void> {
  const order = await draftOf(work, orderId)
  const lines = await linesOf(work.db, orderId)
  const officials = await officialsByIds(work.db, [given.officialId])
  assertFits(await problemsOfGiven(work, lines, [given], officials))
  for (const row of await rowsOfLines(work.db, order, lastPlace(lines), [given], officials)) {
    await assertPlausible(work.db, order, row, given.confirmed)
    await orderLines.add(work, row, 'line-added', {unitId: order.unitId})
  }
}

/** The kinds of order whose lines need nothing but the official. */
const saidByNaming: readonly OrderKind[] = ['probation-passed', 'probation-failed', 'resign', 'retire', 'end-contract']

const isSaidByNaming = (kind: OrderKind): boolean => saidByNaming.includes(kind)

/**
 * Adds the official for whom a new order was begun, if his name is all that the line needs. Otherwise leads to the
 * form for the rest.
 * @returns the address to go to
 */
export async function beginWith(work: Work, orderId: string, officialId: string | null): Promise<string> {
  const address = orderAddress(orderId)
  if (officialId === null) return address
  const {kind} = await draftOf(work, orderId)
  if (undoes(kind)) return address
  if (!isSaidByNaming(kind)) return `${address}/lines/new?official=${officialId}`
  await addLine(work, orderId, openLine(officialId))
  return address
}

/** Checks a line of an acting order. @throws Refusal invalid when it names agencies outside the office */
export async function withinOffice(work: Work, deps: Deps, given: ActingLine): Promise<GivenLine> {
  const reached = await reachOf(work, deps, given.toUnitId)
  if (given.agencies.some((id) => !reached.has(id))) throw invalidField('agencies', 'order.problem.beyondOffice')
  return lineOfActing(given)
}

/**
 * Changes a line of an order. The official and his place in the list stay.
 * @throws Refusal not-found, and as `addLine`
 */
export async function changeLine(work: Work, orderId: string, lineId: string, given: GivenLine): Promise<void> {
  const order = await draftOf(work, orderId)
  const lines = await linesOf(work.db, orderId)
  const line = lines.find(({id}) => id === lineId)
  if (!line) throw notFound()
  const said = {...given, officialId: line.officialId}
  const others = lines.filter((each) => each !== line)
  const officials = await officialsByIds(work.db, [line.officialId])
  assertFits(await problemsOfGiven(work, others, [said], officials))
  const more = {unitId: order.unitId, after: {officialId: line.officialId}}
  for (const {id: _, backId: __, ...row} of await rowsOfLines(work.db, order, line.place - 1, [said], officials)) {
    await assertPlausible(work.db, order, {...line, ...row}, given.confirmed)
    await orderLines.change(work, line, row, 'line-changed', more)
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
export async function problemsOfGiven(
  {db, ability, actor}: Sight,
  lines: readonly OrderLineTable[],
  given: readonly GivenLine[],
  officials: Officials,
): Promise<Problem[][]> {
  const unitIds = [...new Set(given.flatMap(({toUnitId}) => toUnitId ?? []))]
  const units = await visibleUnits(db, ability, unitIds)
  const present = new Set(lines.map(({officialId}) => officialId))
  return given.map(({officialId, toUnitId}) => {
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
  const action = await actionSaid(db, order)
  if (action === null) throw conflict('order.problem.noLines')
  return action
}

/** The rows for these lines, numbered after the place `last`, each with the post that it names. */
export async function rowsOfLines(
  db: Reader,
  order: OrderTable,
  last: number,
  given: readonly GivenLine[],
  officials: Officials,
): Promise<OrderLineTable[]> {
  const action = await actionOfLines(db, order)
  const lines = given.map((line, at) => newRow(order, action, last + at + 1, line))
  return filledFromPosts(db, await withPosts(db, lines, officials, {isNew: true}))
}

const newRow = (order: OrderTable, action: OrderAction, place: number, given: GivenLine): OrderLineTable => ({
  id: newId(),
  backId: newId(),
  orderId: order.id,
  place,
  action,
  toPositionId: null,
  ...storedLine(given),
  details: given.details ? JSON.stringify(given.details) : null,
  heldBefore: null,
  appliedAt: null,
})

/** @throws Refusal not-found; forbidden for one's own line */
export async function removeLine(work: Work, orderId: string, lineId: string): Promise<void> {
  const order = await draftOf(work, orderId)
  const line = (await linesOf(work.db, orderId)).find(({id}) => id === lineId)
  if (!line) throw notFound()
  if (line.officialId === work.actor.officialId) throw forbidden('order.problem.oneself')
  await orderLines.remove(work, line, 'line-removed', {unitId: order.unitId})
}
