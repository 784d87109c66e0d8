// The texts of cells as they are compared.
import {type Cell, textOf} from '#lib/sheets'
import {arabicDigits, cleanText, isClean} from '#thai'

/** Invisible control characters, except line breaks. */
const controls = /[^\P{Cc}\t\n\r]/gu

export function cleanCell(cell: Cell | undefined): string {
  const text = textOf(cell)
  return isClean(text) ? text : cleanText(text.replace(controls, '').toWellFormed())
}

/** Whether a cell shows nothing: it is empty, or has only spaces or characters without width. */
export const isEmpty = (cell: Cell | undefined): boolean =>
  cell === null || cell === undefined || (typeof cell === 'string' && !/[!-~ก-ฮ]/.test(cell) && cleanText(cell) === '')

/** Whether a text is empty or a dash, which people write to mean nothing. */
export const isNothing = (text: string): boolean => text.length < 2 && /^[-‐-―−]?$/.test(text)

/** Only the letters and digits of a text, in small letters and Arabic digits. */
export const wordKey = (text: string): string =>
  arabicDigits(cleanText(text))
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\d]|ฯ/gu, '')

const longNumber = /[\d๐-๙](?:[ \-‐-―−]?[\d๐-๙]){11,}/

/** Whether a cell holds something as long as a national id. */
export const hasLongNumber = (cell: Cell | undefined): boolean =>
  typeof cell === 'number' ? cell >= 1e11 : typeof cell === 'string' && longNumber.test(cell)

/** A text for a page: short, and with only the last three digits of what may be a national id. */
export const shown = (text: string, longest = 120): string =>
  (text.length > longest ? `${text.slice(0, longest).toWellFormed()}…` : text).replace(
    new RegExp(longNumber, 'g'),
    (digits) => digits.replace(/[\d๐-๙](?=(?:[^\d๐-๙]*[\d๐-๙]){3})/g, 'x'),
  )
