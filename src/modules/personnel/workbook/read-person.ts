// Reads the cells with an official's national id, title and names.
import {readNationalId, readPersonName, readTitle, splitTitle} from '#thai'
import {personnelColumnHeading} from './columns.ts'
import {buildWorkbookImportMessage, type CellParseResult, invalidCell, validCell} from './read-cell.ts'

export function readNationalIdCell(text: string): CellParseResult<string> {
  const id = readNationalId(text)
  return id.ok ? validCell(id.id) : invalidCell(id.problem, buildWorkbookImportMessage('id.compareCard'))
}

/**
 * Parses a personal title. If the cell is empty and the title is joined to the first name, the error hints at splitting
 * them.
 */
export function readTitleCell(text: string, firstName: string): CellParseResult<string> {
  if (text !== '') {
    const read = readTitle(text)
    return read.ok ? validCell(read.title) : invalidCell(read.problem)
  }
  const split = splitTitle(firstName)
  if (!split) return invalidCell(missingCellMessage('title'), buildWorkbookImportMessage('title.choices'))
  return invalidCell(
    buildWorkbookImportMessage('title.glued'),
    buildWorkbookImportMessage('title.split', {title: split.title, name: split.rest}),
  )
}

/**
 * Parses a first name. If the cell starts with the same personal title as the row's title column, that title is
 * removed.
 */
export function readFirstNameCell(text: string, title: string | null): CellParseResult<string> {
  const split = title === null ? null : splitTitle(text)
  return readName('firstName', split && split.title === title ? split.rest : text)
}

export const readSurnameCell = (text: string): CellParseResult<string> => readName('surname', text)

function readName(field: 'firstName' | 'surname', text: string): CellParseResult<string> {
  if (text === '') return invalidCell(missingCellMessage(field), buildWorkbookImportMessage(`${field}.none`))
  const read = readPersonName(text)
  return read.ok ? validCell(read.name) : invalidCell(read.problem)
}

/** Builds the error message for a required cell that is empty. */
export const missingCellMessage = (field: Parameters<typeof personnelColumnHeading>[0]) =>
  buildWorkbookImportMessage('cell.missing', {column: personnelColumnHeading(field)})
