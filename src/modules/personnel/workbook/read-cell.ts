// Parsers for a single field of an official, from the cleaned text of a spreadsheet cell or form input. Each returns
// either the value, or an error with an optional hint on how to fix it.
import type {Message} from '#lib'
import {isBlankOrDash} from '#lib/tables'

export type CellParseResult<Value> = {ok: true; value: Value} | {ok: false; problem: Message; hint: Message | null}

const maxTextLength = 255

export const validCell = <Value>(value: Value): CellParseResult<Value> => ({ok: true, value})

export const invalidCell = (problem: Message, hint: Message | null = null) => ({ok: false as const, problem, hint})

export const buildWorkbookImportMessage = (reason: string, values?: Message['values']): Message =>
  values ? {key: `workbook.${reason}`, values} : {key: `workbook.${reason}`}

/** Text of at most 255 characters; null if the cell is empty or has only a dash. */
export function readOptionalText(text: string): CellParseResult<string | null> {
  if (isBlankOrDash(text)) return validCell(null)
  const length = text.length > maxTextLength ? [...text].length : 0
  return length > maxTextLength
    ? invalidCell(buildWorkbookImportMessage('cell.tooLong', {length, longest: maxTextLength}))
    : validCell(text)
}
