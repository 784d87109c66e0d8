// The pagination cursor for lists that are sorted by date and then by name.
import type {Day} from '#thai'

export type DateCursor = {day: Day; sortKey: string; id: string}

export const encodeDateCursor = ({day, sortKey, id}: DateCursor): string =>
  Buffer.from(`${day}${id}${sortKey}`).toString('base64url')

/** Decodes a cursor from a URL parameter. Returns null if it is too short to be a cursor. */
export function decodeDateCursor(cursor: string): DateCursor | null {
  const text = Buffer.from(cursor.slice(0, 512), 'base64url').toString('latin1')
  return text.length < 36 ? null : {day: text.slice(0, 10), id: text.slice(10, 36), sortKey: text.slice(36)}
}
