// Reads the cells with an official's national id, title and names.
import {readNationalId, readPersonName, readTitle, splitTitle} from '#thai'
import {headingOf} from './columns.ts'
import {bad, good, message, type ReadCell} from './read-cell.ts'

export function readIdCell(text: string): ReadCell<string> {
  const id = readNationalId(text)
  return id.ok ? good(id.id) : bad(id.problem, message('id.compareCard'))
}

/**
 * Parses a personal title. If the cell is empty and the title is joined to the first name, the error hints at splitting
 * them.
 */
export function readTitleCell(text: string, firstName: string): ReadCell<string> {
  if (text !== '') {
    const read = readTitle(text)
    return read.ok ? good(read.title) : bad(read.problem)
  }
  const split = splitTitle(firstName)
  if (!split) return bad(missing('title'), message('title.choices'))
  return bad(message('title.glued'), message('title.split', {title: split.title, name: split.rest}))
}

/** The first name, without the title if that is repeated there. */
export function readFirstNameCell(text: string, title: string | null): ReadCell<string> {
  const split = title === null ? null : splitTitle(text)
  return readName('firstName', split && split.title === title ? split.rest : text)
}

export const readSurnameCell = (text: string): ReadCell<string> => readName('surname', text)

function readName(field: 'firstName' | 'surname', text: string): ReadCell<string> {
  if (text === '') return bad(missing(field), message(`${field}.none`))
  const read = readPersonName(text)
  return read.ok ? good(read.name) : bad(read.problem)
}

/** The problem of an empty cell that is required. */
export const missing = (field: Parameters<typeof headingOf>[0]) => message('cell.missing', {column: headingOf(field)})
