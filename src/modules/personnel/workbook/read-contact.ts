// Reads the cells with an official's contact details.
import {pastedAddress} from '#lib'
import {bad, good, message, type ReadCell, readOptionalText} from './read-cell.ts'

/** An e-mail address without what was pasted around it. It must have a name, an @ and a domain. */
export function readEmailCell(cell: string): ReadCell<string | null> {
  const text = readOptionalText(cell)
  if (!text.ok || text.value === null) return text
  const address = pastedAddress(text.value)
  if (/^[^\s@]+@[^\s@]+$/.test(address)) return good(address)
  return bad(message('email.unreadable', {value: text.value}), message('email.write'))
}
