// Parses a spreadsheet's number formats to find out whether a cell shows a date, a percentage, or digits padded with
// leading zeros.

export type NumberFormat = {
  /** Whether the format shows a date, with or without a time. A time alone does not count. */
  isDate: boolean
  /** The year is shown in the Buddhist Era, 543 more than the year stored. */
  isBuddhist: boolean
  isPercent: boolean
  /**
   * The format's digit pattern, such as `0000000000` or `000-000-0000`. Each zero stands for a digit, and dashes,
   * spaces or dots may separate them. Null if the format has no such pattern.
   */
  pattern: string | null
}

/**
 * The IDs of Excel's built-in date formats, which have no code in the file. 14-17 and 22 exist everywhere, and the
 * others in Asian and Thai editions.
 */
const builtInDates = [14, 15, 16, 17, 22, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58, 71, 72, 73, 74, 77]
const builtInPercents = [9, 10, 67, 68]
const builtInBuddhist = 81

const thaiBuddhistCalendar = 7
/**
 * The maximum length of a format code. Excel allows no more, and the regular expressions below would be slow on longer
 * input.
 */
const maxCodeLength = 255

/** Excel's built-in format IDs, each with a format code that Mukda interprets in the same way. */
export const excelBuiltInFormatCodes: readonly (readonly [id: number, code: string])[] = [
  ...builtInDates.map((id) => [id, 'd/m/yyyy'] as const),
  ...builtInPercents.map((id) => [id, '0%'] as const),
  [builtInBuddhist, 'd/m/bb'],
]

/** Returns the number format for a built-in format ID, which has no code in the file. */
export const getExcelBuiltInFormat = (id: number): NumberFormat =>
  parseNumberFormat(excelBuiltInFormatCodes.find(([each]) => each === id)?.[1] ?? '')

/** Reads a format code such as `[$-107041E]d mmm yyyy;@`, `#,##0.00` or `000-000-0000`. */
export function parseNumberFormat(code: string): NumberFormat {
  const [positive = ''] = code.slice(0, maxCodeLength).split(';')
  const letters = positive.replace(/"[^"]*"|\\.|_.|\*.|\[[^\]]*\]/g, '').toLowerCase()
  const isDate =
    letters !== 'general' && (/[ydวดป]|bb/.test(letters) || (letters.includes('m') && !/[hs]/.test(letters)))
  return {
    isDate,
    isBuddhist: isDate && isBuddhist(positive, letters),
    isPercent: letters.includes('%'),
    pattern: isDate ? null : digitPattern(positive),
  }
}

/**
 * Whether a date format shows the Buddhist year. In `[$-107041E]`, the calendar is the two digits before the last four;
 * newer files write `[$-th-TH,107]`.
 */
function isBuddhist(code: string, letters: string): boolean {
  const locale = /\[\$-([0-9a-f]{5,8})\]/i.exec(code)
  if (locale && ((Number.parseInt(locale[1]!, 16) >>> 16) & 0xff) === thaiBuddhistCalendar) return true
  const named = /\[\$-[a-z]{2,3}(?:-[a-z0-9]+)*,([0-9a-f]+)\]/i.exec(code)
  if (named && (Number.parseInt(named[1]!, 16) & 0xff) === thaiBuddhistCalendar) return true
  return /bb/.test(letters) || /\[~buddhist\]/i.test(code)
}

function digitPattern(code: string): string | null {
  const pattern = code.replace(/\[[^\]]*\]/g, '').replace(/\\(.)|"([^"]*)"/g, '$1$2')
  return /^0[0\- ]*0$/.test(pattern) ? pattern : null
}

/** Shows a whole number in a pattern of zeros: 420000001 in `000-000-0000` is `042-000-0001`. */
export function applyDigitPattern(digits: string, pattern: string): string {
  const places = pattern.replace(/[^0]/g, '').length
  const filled = digits.padStart(places, '0')
  let used = filled.length - places
  const shown = pattern.replace(/0/g, () => filled[used++]!)
  return filled.slice(0, filled.length - places) + shown
}
