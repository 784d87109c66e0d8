import {cleanText} from './clean-text.ts'
import {arabicDigits} from './digits.ts'

/** Matches times such as 09:30, 9.30, 0930 and 13, optionally followed by the Thai unit น. (o'clock). */
const timePattern = /^(?:เวลา\s*)?([01]?\d|2[0-3])(?:[:.]?([0-5]\d))?(?:\s*(น\.?|นาฬิกา))?$/

/** Parses a time of day such as `๑๓:๐๐` or `09.30 น.` into `HH:MM`. Returns null if the text is not a time. */
export function readClockTime(text: string): string | null {
  const [, hour, minute, unit] = timePattern.exec(arabicDigits(cleanText(text))) ?? []
  // A bare number such as '9' is not a time. It needs either minutes or the Thai word for o'clock, as in '9 น.'.
  if (hour === undefined || (minute === undefined && unit === undefined)) return null
  return `${hour.padStart(2, '0')}:${minute ?? '00'}`
}
