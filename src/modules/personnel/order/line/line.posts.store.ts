// Looks up the position numbers in a personnel order's entries, and checks that those positions can be filled when the
// order takes effect.
import {type Reader, readInBatches} from '#core'
import type {Message} from '#lib'
import {type Day, toIdentifierComparisonKey} from '#thai'
import type {OfficialRow} from '../../official/official-row.ts'
import {leftServiceStatus} from '../../official/official-status.ts'
import {loadPositionHoldings} from '../../position/position.store.ts'
import {loadPositionCandidates, pickMatchingPosition} from '../../position/position-link.store.ts'
import {listPositionNumberSpellings} from '../../position/position-link.ts'
import {officialsByIds} from '../order.store.ts'
import {historiesChangedByOrderAction, vacatesPosition} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/**
 * Sets each order line's `toPositionId` from the position number that the line gives. The lookup is repeated on every
 * call, because the position may have been created since. Exactly one position in the department must match the number
 * and title, and secondments are never linked. If `final` is set, a missing title defaults to the official's current
 * title. If `isNew` is set, a move that gives only a number may also match a unique position in another department.
 */
export async function linkOrderLinesToPositions(
  db: Reader,
  lines: readonly OrderLineTable[],
  rows: ReadonlyMap<string, OfficialRow>,
  {final = false, isNew = false} = {},
): Promise<OrderLineTable[]> {
  const named = (line: OrderLineTable) => {
    const row = rows.get(line.officialId)
    if (!row || line.toPositionNumber === null || !fillsPost(line)) return null
    const {personnelType, unitId} = row
    return {
      personnelType,
      positionNumber: line.toPositionNumber,
      positionTitle: line.toPositionTitle ?? (final ? row.positionTitle : null),
      positionId: line.toUnitId === null ? row.positionId : null,
      unitId: line.toUnitId ?? unitId,
    }
  }
  const namedPosts = lines.flatMap((line) => named(line) ?? [])
  if (namedPosts.length === 0) return [...lines]
  const candidatesOf = await loadPositionCandidates(db, namedPosts)
  return lines.map((line) => {
    const one = named(line)
    if (one === null) return line
    const {own, others} = candidatesOf(one)
    const isOpen =
      isNew &&
      own.length === 0 &&
      ['relocate', 'transfer', 'move-in'].includes(line.action) &&
      !line.toUnitId &&
      !line.toPositionTitle
    const post = pickMatchingPosition({own: isOpen ? others : own, others}, one.positionTitle)
    return {...line, toPositionId: post?.id ?? line.toPositionId}
  })
}

const fillsPost = ({action}: OrderLineTable): boolean =>
  action !== 'second' && historiesChangedByOrderAction[action].includes('posting')

/**
 * Fills each order line's empty unit, position title and position type from the registered position to which the line
 * refers.
 */
export async function fillOrderLinesFromPositions(
  db: Reader,
  lines: readonly OrderLineTable[],
): Promise<OrderLineTable[]> {
  const posts = await postsOf(db, lines)
  return lines.map((line) => {
    const post = posts.get(line.toPositionId ?? '')
    if (!post) return line
    return {
      ...line,
      toUnitId: line.toUnitId ?? post.unitId,
      toPositionTitle: line.toPositionTitle ?? post.title,
      toPositionType: line.toPositionType ?? post.positionType,
    }
  })
}

/**
 * Checks that the positions named by entries can be filled on the effective date, and are not also filled by another
 * entry or order.
 */
export async function validateOrderLinePositions(
  db: Reader,
  order: Pick<OrderTable, 'id' | 'effectiveOn'> & Partial<Pick<OrderTable, 'correctsOrderId'>>,
  named: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
  replaced: readonly OrderLineTable[] = [],
): Promise<Map<string, Message[]>> {
  // Match the lines to positions a second time, ignoring the position title. Otherwise a line could take an occupied or
  // frozen position number just by giving it a different title.
  const untitled = (await linkOrderLinesToPositions(db, named, people)).map((line) => ({
    ...line,
    toPositionTitle: null,
  }))
  const lines = await linkOrderLinesToPositions(db, untitled, people)
  const repeated = findDuplicatePositions(lines)
  const unavailable = await findUnavailablePositions(db, lines, order.effectiveOn, replaced)
  const numbers = [
    ...new Set(lines.flatMap(({toPositionNumber}) => toPositionNumber ?? []).flatMap(listPositionNumberSpellings)),
  ]
  const input = await findPositionsFilledByOtherOrders(
    db,
    [order.id, order.correctsOrderId ?? ''],
    numbers,
    order.effectiveOn,
  )
  return new Map(
    lines.map((line) => {
      const number = line.toPositionNumber
      const other = number === null ? undefined : input.get(postKey(line))
      const taken =
        other === undefined ? [] : [{key: 'order.problem.postGiven', values: {number: number ?? '', order: other}}]
      return [line.id, [...(repeated.get(line.id) ?? []), ...(unavailable.get(line.id) ?? []), ...taken]]
    }),
  )
}

/**
 * Finds the order lines whose target position is abolished, frozen or still occupied on the date `on`. A position
 * counts as free if its holder leaves by then, through any order or by retiring. Returns error messages by line ID,
 * using at most four queries.
 */
async function findUnavailablePositions(
  db: Reader,
  lines: readonly OrderLineTable[],
  on: Day,
  replaced: readonly OrderLineTable[],
): Promise<Map<string, Message[]>> {
  const posts = await postsOf(db, lines)
  const found = new Map<string, Message[]>()
  if (posts.size === 0) return found
  const holdings = await loadPositionHoldings(db, [...posts.keys()])
  const holders = [...new Set([...holdings.values()].flat().map(({officialId}) => officialId))]
  const leaving = new Set(lines.filter(vacatesPosition).map(({officialId}) => officialId))
  // An official loses the position that a replaced order gave.
  for (const line of replaced) if (fillsPost(line) && line.toPositionNumber !== null) leaving.add(line.officialId)
  for (const id of await listOfficialsVacatingByOrder(db, holders, on)) leaving.add(id)
  for (const [id, {retiresOn, status}] of await officialsByIds(db, holders))
    if (status === leftServiceStatus || (retiresOn !== null && retiresOn <= on)) leaving.add(id)
  for (const {id, officialId, toPositionId} of lines) {
    const post = posts.get(toPositionId ?? '')
    if (!post) continue
    const isHeld = holdings
      .get(post.id)
      ?.some((each) => each.officialId !== officialId && !leaving.has(each.officialId) && (!each.to || each.to > on))
    const why = post.abolishedOn !== null ? 'Abolished' : post.frozen === 1 ? 'Frozen' : isHeld ? 'Held' : null
    if (why !== null) found.set(id, [{key: `order.problem.post${why}`, values: {number: post.number}}])
  }
  return found
}

/** Reports positions that one personnel order assigns to more than one official. */
function findDuplicatePositions(lines: readonly OrderLineTable[]): Map<string, Message[]> {
  const found = new Map<string, Message[]>()
  const posts = Map.groupBy(
    lines.filter(({toPositionNumber}) => toPositionNumber !== null),
    postKey,
  )
  for (const [, [, ...others]] of posts)
    for (const {id, toPositionNumber} of others)
      found.set(id, [{key: 'order.problem.postTwice', values: {number: toPositionNumber ?? ''}}])
  return found
}

/** Identifies a post: by its id if that is known, otherwise by its number and unit. */
const postKey = ({
  toPositionId,
  toPositionNumber,
  toUnitId,
}: Pick<OrderLineTable, 'toPositionId' | 'toPositionNumber' | 'toUnitId'>): string =>
  toPositionId ?? `${toIdentifierComparisonKey(toPositionNumber ?? '')} ${toUnitId}`

type Post = {
  id: string
  number: string
  unitId: string
  title: string
  positionType: string | null
  frozen: number
  abolishedOn: string | null
}

/** The posts that these lines name, by id. */
async function postsOf(db: Reader, lines: readonly OrderLineTable[]): Promise<Map<string, Post>> {
  const rows = await readInBatches(new Set(lines.flatMap(({toPositionId}) => toPositionId ?? [])), (batch) =>
    db
      .selectFrom('position')
      .select(['id', 'number', 'unitId', 'title', 'positionType', 'frozen', 'abolishedOn'])
      .where('id', 'in', batch),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

/** Filters official IDs to those whom an issued personnel order removes from their position on or before the date. */
export async function listOfficialsVacatingByOrder(db: Reader, officialIds: string[], on: Day): Promise<string[]> {
  const rows = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('personnelOrderLine')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
      .select(['personnelOrderLine.officialId', 'personnelOrderLine.action'])
      .where('personnelOrderLine.officialId', 'in', batch)
      .where('personnelOrder.state', '=', 'in-force')
      .where('personnelOrder.effectiveOn', '<=', on),
  )
  return rows.filter(vacatesPosition).map(({officialId}) => officialId)
}

/**
 * Finds the positions that other issued or pending personnel orders fill on a date. Maps each position's key to that
 * order's number or subject.
 */
async function findPositionsFilledByOtherOrders(db: Reader, ownIds: string[], numbers: string[], on: Day) {
  const rows = await readInBatches(numbers, (batch) =>
    db
      .selectFrom('personnelOrderLine')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
      .select([
        'personnelOrderLine.toPositionId',
        'personnelOrderLine.toPositionNumber',
        'personnelOrderLine.toUnitId',
        'personnelOrder.number',
        'personnelOrder.subject',
      ])
      .where('personnelOrderLine.toPositionNumber', 'in', batch)
      .where('personnelOrder.effectiveOn', '=', on)
      .where('personnelOrder.id', 'not in', ownIds)
      .where('personnelOrder.state', 'in', ['proposed', 'approved', 'in-force', 'applied']),
  )
  return new Map(rows.map((row) => [postKey(row), row.number ?? row.subject]))
}
