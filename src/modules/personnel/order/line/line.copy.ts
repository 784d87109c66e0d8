// A correcting order replaces the whole original, so it starts with a copy of the original's entries.
import {newId} from '#lib'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {blankOrderLine, toOrderLineColumns} from './line.ts'

export const copyOrderLine = (line: OrderLineTable, orderId: string): OrderLineTable => ({
  ...line,
  id: newId(),
  backId: newId(),
  orderId,
  eve: null,
  heldBefore: null,
  appliedAt: null,
})

/** Lists the lines that a newly added entry may not duplicate. In a correction, such an entry changes the copy. */
export const listUnrepeatableLines = ({kind}: OrderTable, lines: readonly OrderLineTable[]) =>
  kind === 'correct' ? [] : lines

const placeColumns = [
  'toUnitId',
  'toPositionId',
  'toPositionNumber',
  'toPositionTitle',
  'toDepartment',
  'toRegisterKeeper',
  'toPayer',
  'administration',
]

/**
 * Lays a new entry over the person's existing line, keeping what the entry leaves empty. Another unit or position number
 * replaces the whole place. An entry with `details` comes from a complete form, and keeps nothing.
 */
export function mergeOrderLines(existing: OrderLineTable | undefined, entered: OrderLineTable): OrderLineTable {
  if (!existing) return entered
  const differs = (name: 'toUnitId' | 'toPositionNumber') => entered[name] !== null && entered[name] !== existing[name]
  const isMoved = differs('toUnitId') || differs('toPositionNumber')
  const names = ['toPositionId', ...Object.keys(toOrderLineColumns(blankOrderLine('')))] as (keyof OrderLineTable)[]
  const unchangedColumns = names.filter(
    (name) => entered.details === null && entered[name] === null && !(isMoved && placeColumns.includes(name)),
  )
  const {id, backId, place} = existing
  return {...entered, ...Object.fromEntries(unchangedColumns.map((name) => [name, existing[name]])), id, backId, place}
}
