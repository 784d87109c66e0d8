// Looks up the position numbers in a personnel order's entries.
import {type Reader, readInBatches} from '#core'
import type {Day} from '#thai'
import type {OfficialRow} from '../../official/official-row.ts'
import {loadPositionCandidates, pickMatchingPosition} from '../../position/position-link.store.ts'
import {historiesChangedByOrderAction, vacatesPosition} from '../order.ts'
import type {OrderLineTable} from '../tables.ts'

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
  const posts = await loadPositionsByIds(
    db,
    lines.flatMap(({toPositionId}) => toPositionId ?? []),
  )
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

type Post = {
  id: string
  number: string
  unitId: string
  title: string
  positionType: string | null
  frozen: number
  abolishedOn: string | null
}

export async function loadPositionsByIds(db: Reader, ids: Iterable<string>): Promise<Map<string, Post>> {
  const rows = await readInBatches(new Set(ids), (batch) =>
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
