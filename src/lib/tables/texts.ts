// Normalises the text of cells for comparison and display.
import {type Cell, formatCellAsText} from '#lib/sheets'
import {arabicDigits, cleanText, isCleanText} from '#thai'

/** Invisible control characters, except line breaks. */
const controls = /[^\P{Cc}\t\n\r]/gu

export function cleanCell(cell: Cell | undefined): string {
  const text = formatCellAsText(cell)
  return isCleanText(text) ? text : cleanText(text.replace(controls, '').toWellFormed())
}

/** Whether a cell shows nothing: it is empty, or has only spaces or characters without width. */
export const isEmptyCell = (cell: Cell | undefined): boolean =>
  cell === null || cell === undefined || (typeof cell === 'string' && !/[!-~ก-ฮ]/.test(cell) && cleanText(cell) === '')

/** Whether a text is empty or a dash, which people write to mean nothing. */
export const isBlankOrDash = (text: string): boolean => text.length < 2 && /^[-‐-―−]?$/.test(text)

/** Normalises a text for matching: only its letters and digits, in lower case and with Arabic digits. */
export const normaliseForMatching = (text: string): string =>
  arabicDigits(cleanText(text))
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\d]|ฯ/gu, '')

const longNumber = /[\d๐-๙](?:[ \-‐-―−]?[\d๐-๙]){11,}/

/** Whether a cell contains a number of twelve or more digits, such as a national ID. */
export const containsIdLikeNumber = (cell: Cell | undefined): boolean =>
  typeof cell === 'number' ? cell >= 1e11 : typeof cell === 'string' && longNumber.test(cell)

/**
 * Prepares a cell's text for display: truncates it, and masks all but the last three digits of anything that may be a
 * national ID.
 */
export const truncateAndMaskIds = (text: string, maxLength = 120): string =>
  (text.length > maxLength ? `${text.slice(0, maxLength).toWellFormed()}…` : text).replace(
    new RegExp(longNumber, 'g'),
    (digits) => digits.replace(/[\d๐-๙](?=(?:[^\d๐-๙]*[\d๐-๙]){3})/g, 'x'),
  )
