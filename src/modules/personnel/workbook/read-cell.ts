// Reads one value of an official from its clean text, in a table or a form: the value, or what is wrong and what to do.
import type {Message} from '#lib'
import {isNothing} from '#lib/tables'

export type ReadCell<Value> = {ok: true; value: Value} | {ok: false; problem: Message; hint: Message | null}

const longestText = 255

export const good = <Value>(value: Value): ReadCell<Value> => ({ok: true, value})

export const bad = (problem: Message, hint: Message | null = null) => ({ok: false as const, problem, hint})

export const message = (reason: string, values?: Message['values']): Message =>
  values ? {key: `workbook.${reason}`, values} : {key: `workbook.${reason}`}

/** Text of at most 255 characters; null if the cell is empty or has only a dash. */
export function readOptionalText(text: string): ReadCell<string | null> {
  if (isNothing(text)) return good(null)
  const length = text.length > longestText ? [...text].length : 0
  return length > longestText ? bad(message('cell.tooLong', {length, longest: longestText})) : good(text)
}
