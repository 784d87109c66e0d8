// Finds the years and periods that a title or a heading names.
import {arabicDigits, cleanText} from '#thai'

/**
 * A month named in a text. `month` is 1 for January. `year` is a Buddhist calendar year, or null if the text gives
 * none.
 */
export type Month = {month: number; year: number | null}

export type PeriodsMentionedInText = {
  /** The Buddhist Era years that the text mentions without a month, as in `ปีงบประมาณ 2570` (fiscal year 2570). */
  years: number[]
  /** The period lengths mentioned in the text, in months. For example, `รอบ 9 เดือน` (nine-month period) gives 9. */
  lengths: number[]
  /** The halves of a fiscal year that the text mentions, as 1 or 2. For example, `ครึ่งปีแรก` (first half) gives 1. */
  halves: number[]
  /** Round numbers, as in `รอบที่ 2` or `ครั้งที่ 1/2570`. */
  rounds: number[]
  /** Ranges of months, as in `เม.ย. – ก.ย. 2570`. */
  ranges: {from: Month; to: Month}[]
  /** The cut-off months that the text mentions, as in `ณ 30 มิ.ย.` (as of 30 June) or `ไตรมาส 3` (third quarter). */
  ends: Month[]
  /** Whether the text describes a monthly table, as in `ประจำเดือนมีนาคม` (for March). */
  isMonthly: boolean
  /** The text with all years and periods removed. */
  rest: string
}

const monthNames = [
  'มกรา(?:คม)?|ม\\.ค\\.?|jan(?:uary)?',
  'กุมภา(?:พันธ์)?|ก\\.พ\\.?|feb(?:ruary)?',
  'มีนา(?:คม)?|มี\\.?ค(?![ก-๎])\\.?|มี\\.ค\\.|mar(?:ch)?',
  'เมษา(?:ยน)?|เม\\.?ย(?![ก-๎])\\.?|เม\\.ย\\.|apr(?:il)?',
  'พฤษภา(?:คม)?|พ\\.ค\\.?|may',
  'มิถุนา(?:ยน)?|มิ\\.?ย(?![ก-๎])\\.?|มิ\\.ย\\.|june?',
  'กรกฎา(?:คม)?|ก\\.ค\\.?|july?',
  'สิงหา(?:คม)?|ส\\.ค\\.?|aug(?:ust)?',
  'กันยา(?:ยน)?|ก\\.ย\\.?|sep(?:t|tember)?',
  'ตุลา(?:คม)?|ต\\.ค\\.?|oct(?:ober)?',
  'พฤศจิกา(?:ยน)?|พ\\.ย\\.?|nov(?:ember)?',
  'ธันวา(?:คม)?|ธ\\.ค\\.?|dec(?:ember)?',
]
const monthPatterns = monthNames.map((names) => new RegExp(`^(?:${names})$`))

const era = '(?:[พค]\\.? ?ศ\\.? ?)?'
const fullYear = '(?:25|20)\\d\\d(?!\\d)'
const anyYear = `(?:${fullYear}|[5-9]\\d(?!\\d))`
/** Captures the day, the month's name and the year. */
const date = `(?:วันที่ ?|เดือน ?)?(?:(?<!\\d)(\\d{1,2}) ?)?(?<![a-z])(${monthNames.join('|')})(?![a-z])(?: ?${era}(${anyYear}))?`
const ofYear = `(?: ?/ ?(${anyYear}))?`

const patterns = {
  dateInFigures: new RegExp(`(?<![\\d/])(\\d{1,2})/(\\d{1,2})/(${anyYear})`, 'g'),
  // Matches a reference to a law, letter or order, such as `ที่ 12/2570`. The year in it must not be taken for the
  // period that the table covers.
  citation:
    /(?:ระเบียบ|พระราช|พ\.ร\.[บฎ]|กฎ(?!า)|หลักเกณฑ์)(?:(?!ปี)\D){0,150}พ\.ศ\. ?\d{4}|(?<!(?:ครั้ง|รอบ|ไตรมาส))ที่ ?\d+\/\d{4}/g,
  range: new RegExp(`(?:ตั้งแต่|ระหว่าง)? ?${date} ?(?:-|(?:จน)?ถึง|to) ?${date}`, 'g'),
  date: new RegExp(`(ตั้งแต่ ?|ลง)?(?:ณ |สิ้น)?${date}`, 'g'),
  length: /(?:ใน)?(?:รอบ|งวด)? ?(?<![\d.])(3|6|9|12)[ -]?(?:เดือน|months?)(?: ?(แรก|หลัง))?/g,
  quarter: new RegExp(`(?:ไตรมาส(?:ที่)?|(?<![a-z])q) ?([1-4])(?!\\d)${ofYear}`, 'g'),
  half: new RegExp(`(?:ครึ่งปี|รอบ)(แรก|หลัง)|(?:รอบ(?:การประเมิน)?|ครั้ง)(?:ที่)? ?([1-4])(?!\\d)${ofYear}`, 'g'),
  year: new RegExp(
    `(?:(?:ประจำ)?ปี(?:งบ(?:ประมาณ)?)?|fy) ?${era}(${anyYear})|${era}(?<![\\d/.,])(25[5-9]\\d)(?![\\d/])`,
    'g',
  ),
}

/**
 * The maximum number of characters searched for a reporting period in one line. Longer lines are prose rather than
 * titles, and would make the regular expressions slow.
 */
const maxLength = 500

function buddhistYear(digits: string | undefined): number | null {
  if (!digits) return null
  const year = Number(digits)
  return year < 100 ? 2500 + year : year < 2400 ? year + 543 : year
}

const parseMonth = (name = '', year?: string): Month => ({
  month: monthPatterns.findIndex((pattern) => pattern.test(name)) + 1,
  year: buddhistYear(year),
})

/**
 * Whether a date can mark a reporting period: 1 April, 1 October or the last day of a quarter. Any other date is
 * assumed to say only when the imported table was created.
 */
const isBoundary = (day: number, month: number): boolean =>
  day === 1 ? month % 6 === 4 : month % 3 === 0 && day === (month === 3 || month === 12 ? 31 : 30)

export function parseStatedPeriods(text: string): PeriodsMentionedInText {
  const stated: Omit<PeriodsMentionedInText, 'isMonthly' | 'rest'> = {
    years: [],
    lengths: [],
    halves: [],
    rounds: [],
    ranges: [],
    ends: [],
  }
  let rest = arabicDigits(cleanText(text.slice(0, maxLength)))
    .toLowerCase()
    .replace(/[‐-―−~]/g, '-')
    .replace(patterns.dateInFigures, (all, day, month, year) => {
      const name = /[a-z]{3}/.exec(monthNames[Number(month) - 1] ?? '')
      return name ? `${day} ${name[0]} ${year}` : all
    })
  function take(pattern: RegExp, read: (groups: (string | undefined)[]) => void): void {
    for (const [, ...groups] of rest.matchAll(pattern)) read(groups)
    rest = rest.replace(pattern, ' ')
  }
  function addYear(digits: string | undefined): void {
    const year = buddhistYear(digits)
    if (year !== null) stated.years.push(year)
  }
  take(patterns.citation, () => {})
  take(patterns.range, ([, first, firstYear, , last, lastYear]) => {
    stated.ranges.push({from: parseMonth(first, firstYear), to: parseMonth(last, lastYear)})
  })
  const isMonthly = stated.ranges.length === 0 && rest.includes('ประจำเดือน')
  take(patterns.length, ([months, which]) => {
    if (which && months === '6') stated.halves.push(which === 'แรก' ? 1 : 2)
    else stated.lengths.push(Number(months))
  })
  take(patterns.quarter, ([quarter, year]) => {
    stated.ends.push({month: Number(quarter) * 3 - 3 || 12, year: null})
    addYear(year)
  })
  take(patterns.half, ([which, number, year]) => {
    if (which) stated.halves.push(which === 'แรก' ? 1 : 2)
    else stated.rounds.push(Number(number))
    addYear(year)
  })
  take(patterns.date, ([isNoEnd, day, name, year]) => {
    const end = parseMonth(name, year)
    // Ignore ก.พ. without a year: it abbreviates both February and the Civil Service Commission.
    if (isNoEnd || (name?.startsWith('ก.พ') && !year)) return
    if (!day || isBoundary(Number(day), end.month)) stated.ends.push(end)
  })
  take(patterns.year, ([marked, bare]) => addYear(marked ?? bare))
  return {...stated, isMonthly, rest: cleanText(rest.replace(/\( *\)/g, ''))}
}
