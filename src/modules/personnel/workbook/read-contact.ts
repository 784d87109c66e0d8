// Reads the cells with an official's contact details.
import {bad, good, message, type ReadCell, readOptionalText} from './read-cell.ts'

/** An e-mail address as written. It must have a name, an @ and a domain. */
export function readEmailCell(cell: string): ReadCell<string | null> {
  const text = readOptionalText(cell)
  if (!text.ok || text.value === null) return text
  if (/^[^\s@]+@[^\s@]+$/.test(text.value)) return good(text.value)
  return bad(message('email.unreadable', {value: text.value}), message('email.write'))
}
