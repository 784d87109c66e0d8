import {cleanText} from './clean-text.ts'
import {arabicDigits} from './digits.ts'

/** 09:30, 9.30, 0930 and 13, before น. or น also with a space. */
const written = /^(?:เวลา\s*)?([01]?\d|2[0-3])(?:[:.]?([0-5]\d))?(?:\s*(น\.?|นาฬิกา))?$/

/** A time of day as people write it (`๑๓:๐๐`, `09.30 น.`) as `HH:MM`; null for what is none. */
export function readClockTime(text: string): string | null {
  const [, hour, minute, unit] = written.exec(arabicDigits(cleanText(text))) ?? []
  // an hour alone is a time only where its unit says so
  if (hour === undefined || (minute === undefined && unit === undefined)) return null
  return `${hour.padStart(2, '0')}:${minute ?? '00'}`
}
