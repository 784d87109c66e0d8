// Checks an order against the holders of positions before it is submitted, issued or applied, and says which entry is
// at fault. It looks ahead to what `positionHolders` would find afterwards.
import {type Reader, readInBatches} from '#core'
import type {Message} from '#lib'
import {fullName, toIdentifierComparisonKey} from '#thai'
import {type ExpectedHolding, findHoldingOverlaps} from '../../position/occupancy.ts'
import {listPositionNumberSpellings} from '../../position/position-link.ts'
import {listHolderChangingLines, listPositionsOfOfficials, loadExpectedHoldings} from '../expected-holdings.store.ts'
import {officialsByIds} from '../order.store.ts'
import {
  formatOrderNumber,
  holderChangingActions,
  isOrderOutForSignature,
  type OrderLineProblems,
  undoesAnotherOrder,
} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {linkOrderLinesToPositions, loadPositionsByIds} from './line.posts.store.ts'

type Lines = readonly OrderLineTable[]
type LineProblem = {line: OrderLineTable; message: Message}

/**
 * Lists the entries that would put an official in a position which is not free. They include the entries of an order
 * that this one undoes, whose officials return to their former positions.
 * @param released the IDs of held orders that are assumed to apply too
 */
export async function listPositionObstacles(
  db: Reader,
  order: OrderTable,
  all: Lines,
  released: readonly string[] = [],
): Promise<OrderLineProblems[]> {
  const named = all.filter(({action}) => holderChangingActions.includes(action))
  const undone = undoesAnotherOrder(order.kind) ? await listHolderChangingLines(db, [order.correctsOrderId ?? '']) : []
  if (named.length + undone.length === 0) return []
  const people = await officialsByIds(
    db,
    named.flatMap(({officialId, toPositionNumber}) => (toPositionNumber === null ? [] : officialId)),
  )
  // Match the lines to positions a second time, ignoring the position title. Otherwise a line could take an occupied or
  // frozen position number just by giving it a different title.
  const titled = await linkOrderLinesToPositions(db, named, people)
  const untitled = titled.map((line) => ({...line, toPositionTitle: null}))
  const lines = await linkOrderLinesToPositions(db, untitled, people)
  const numbered = lines.filter(({toPositionNumber}) => toPositionNumber !== null)
  const found = [
    ...findRepeatedPositions(numbered),
    ...(await findUnavailablePositions(db, order, lines, undone, released)),
    ...(await findCompetingOrders(db, order, numbered)),
  ]
  return [...Map.groupBy(found, ({line}) => line)].map(([{id, place, officialId}, problems]) => ({
    lineId: id,
    place,
    officialId,
    problems: problems.map(({message}) => message),
  }))
}

/** Identifies a post: by its id if that is known, otherwise by its number and unit. */
const postKey = ({
  toPositionId,
  toPositionNumber,
  toUnitId,
}: Pick<OrderLineTable, 'toPositionId' | 'toPositionNumber' | 'toUnitId'>): string =>
  toPositionId ?? `${toIdentifierComparisonKey(toPositionNumber ?? '')} ${toUnitId}`

const findRepeatedPositions = (lines: Lines): LineProblem[] =>
  [...Map.groupBy(lines, postKey).values()]
    .flatMap((same) => same.slice(1))
    .map((line) => ({line, message: {key: 'order.problem.postTwice', values: {number: line.toPositionNumber ?? ''}}}))

/** Finds the registered positions that are abolished or frozen, or that would get a second holder through the order. */
async function findUnavailablePositions(
  db: Reader,
  order: OrderTable,
  lines: Lines,
  undone: Lines,
  released: readonly string[],
): Promise<LineProblem[]> {
  const byOfficial = new Map([...undone, ...lines].map((line) => [line.officialId, line]))
  const filledIds = lines.flatMap(({toPositionId}) => toPositionId ?? [])
  const posts = await loadPositionsByIds(db, [...filledIds, ...(await listPositionsOfOfficials(db, byOfficial.keys()))])
  const before = await loadExpectedHoldings(db, [...posts.keys()], {without: order.id, released})
  const after = await loadExpectedHoldings(db, [...posts.keys()], {with: {order, lines}, released})
  const found = new Map<OrderLineTable, Message>()
  for (const {id, number} of posts.values()) {
    const known = findHoldingOverlaps(before.get(id) ?? [], order.effectiveOn)
    for (const [key, {holdings, isOver}] of findHoldingOverlaps(after.get(id) ?? [], order.effectiveOn)) {
      if (known.has(key) && (isOver || !known.get(key)?.isOver)) continue
      const [own, rival] = holdings.toSorted((one, other) => rank(other.officialId) - rank(one.officialId))
      const line = byOfficial.get(own?.officialId ?? '')
      if (!line || !rival || rank(rival.officialId) === fills) continue
      const promise = rival.promise?.number
      const values = {number, order: promise ?? '', day: rival.from ?? ''}
      if (rank(line.officialId) !== fills) found.set(line, await describeNewHolder(db, number, rival))
      else if (promise) found.set(line, {key: 'order.problem.postGiven', values})
      else found.set(line, {key: 'order.problem.postHeld', values: {number}})
    }
    /** Ranks the official to whom the order gives this position first, and its other officials next. */
    function rank(officialId: string): number {
      const line = byOfficial.get(officialId)
      return line?.toPositionId === id && line.orderId === order.id ? fills : Number(line !== undefined)
    }
  }
  for (const line of lines) {
    const {number = '', abolishedOn, frozen} = posts.get(line.toPositionId ?? '') ?? {}
    if (abolishedOn) found.set(line, {key: 'order.problem.postAbolished', values: {number}})
    else if (frozen === 1) found.set(line, {key: 'order.problem.postFrozen', values: {number}})
  }
  return [...found].map(([line, message]) => ({line, message}))
}

const fills = 2

/**
 * Says who has taken the position to which an official would return, and by which order. A secret order is not named,
 * and neither is its official before the staff list shows the appointment.
 */
async function describeNewHolder(db: Reader, number: string, holding: ExpectedHolding): Promise<Message> {
  const {officialId, positionId, from, promise} = holding
  const row = (await officialsByIds(db, [officialId])).get(officialId)
  if (!row || promise?.number === null) return {key: 'order.problem.postRefilled', values: {number}}
  const applied = await db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
    .select(['head.number', 'head.numberYear'])
    .where('line.officialId', '=', officialId)
    .where('line.toPositionId', '=', positionId)
    .where('head.effectiveOn', '=', from)
    .where('head.state', '=', 'applied')
    .where('head.secret', '=', 0)
    .executeTakeFirst()
  const order = promise?.number ?? (applied && formatOrderNumber(applied))
  const values = {number, holder: fullName(row)}
  return order
    ? {key: 'order.problem.postRefilledByOrder', values: {...values, order}}
    : {key: 'order.problem.postRefilledBy', values}
}

/**
 * Finds the other orders for the same positions that the expected holdings do not show. An issued order competes for a
 * number outside the position register if it has the same date. An order that is out for signature competes with a
 * draft of the province, but never holds back a signed order.
 */
async function findCompetingOrders(db: Reader, order: OrderTable, lines: Lines): Promise<LineProblem[]> {
  const numbers = new Set(lines.flatMap(({toPositionNumber}) => listPositionNumberSpellings(toPositionNumber ?? '')))
  const rows = await readInBatches(numbers, (batch) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder as other', 'other.id', 'line.orderId')
      .select(['officialId', 'toPositionId', 'toPositionNumber', 'toUnitId', 'state', 'effectiveOn', 'secret'])
      .select(['number', 'numberYear'])
      .where('toPositionNumber', 'in', batch)
      .where('action', 'in', holderChangingActions)
      .where('other.id', 'not in', [order.id, order.correctsOrderId ?? ''])
      .where('heldUp', 'is', null)
      .where('state', 'in', ['proposed', 'approved', 'in-force', 'applied']),
  )
  const byPost = Map.groupBy(rows, postKey)
  return lines.flatMap((line): LineProblem[] => {
    const number = line.toPositionNumber ?? ''
    for (const other of byPost.get(postKey(line)) ?? []) {
      const day = other.effectiveOn
      const isUnissued = isOrderOutForSignature(other)
      const competes = isUnissued
        ? order.origin === 'own' && order.state === 'draft'
        : line.toPositionId === null && day === order.effectiveOn
      if (!competes || other.officialId === line.officialId) continue
      if (other.secret === 1) return [{line, message: {key: 'order.problem.postHeld', values: {number}}}]
      const key = isUnissued ? 'order.problem.postProposed' : 'order.problem.postGiven'
      return [{line, message: {key, values: {number, day, order: formatOrderNumber(other) ?? ''}}}]
    }
    return []
  })
}
