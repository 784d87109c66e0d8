// Reads the type and the dates of a leave form as clerks write them in a table.
import {langs, translator} from '#core'
import {once, type Problem} from '#lib'
import {arabicDigits, cleanText, type Day, daysBetween, monthOf, normalisePersonName, readThaiDate, yearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import {type LeaveKind, leaveKinds} from '../leave.ts'

/** The office's words and abbreviations, besides each type's own name. A leading ลา and all dots are ignored. */
const otherWords: Record<LeaveKind, string> = {
  vacation: 'พ พผ พัก พักร้อน พักผ่อนประจำปี annual',
  sick: 'ป',
  personal: 'ก กิจ',
  maternity: 'ค คลอด',
  paternity: 'ช่วยภริยา ช่วยภรรยา ช่วยเหลือภริยา ช่วยเหลือภรรยา ช่วยภริยาคลอด ช่วยภริยาคลอดบุตร ช่วยเหลือภริยาคลอดบุตร',
  'child-care': 'เลี้ยงบุตร เลี้ยงดูบุตร กิจเลี้ยงดูบุตร กิจเพื่อเลี้ยงดูบุตร',
  'long-illness': 'ป่วยนาน ป่วยระยะยาว',
  'duty-injury': 'ป่วยในหน้าที่ บาดเจ็บในหน้าที่',
  ordination: 'บวช อุปสมบท ฮัจย์ ฮัจญ์ ประกอบพิธีฮัจย์ hajj',
  'call-up': 'ตรวจเลือก เตรียมพล เกณฑ์ทหาร',
  study: 'ศึกษา ศึกษาต่อ ฝึกอบรม อบรม วิจัย ดูงาน',
  international: 'องค์การระหว่างประเทศ',
  spouse: 'ตามคู่สมรส',
  rehabilitation: 'ฟื้นฟู ฟื้นฟูสมรรถภาพ',
}

const toKindKey = (text: string) => normalisePersonName(text).replace(/^(?:ลา)?(?:ไป)?|leave$/g, '')

const kindsByKey = once(
  () =>
    new Map(
      leaveKinds.flatMap((kind) =>
        [kind, ...langs.map((lang) => translator(lang)(`leave.kind.${kind}`)), ...otherWords[kind].split(' ')].map(
          (word) => [toKindKey(word), kind] as const,
        ),
      ),
    ),
)

const halfDayWords = /ครึ่ง(?:วัน)?|ช่วง|เช้า|บ่าย|half[ -]?day|morning|afternoon|(?<![a-z]|:\d\d ?)[ap]\.?m\b\.?|[()]/gi

/** Separates the words for a half day from a cell. The half is 'unstated' if they do not name exactly one. */
function splitHalfDay(cell: string) {
  const text = arabicDigits(cleanText(cell))
  const words = (text.match(halfDayWords) ?? []).join(' ')
  const isMorning = /เช้า|morning|a\.?m/i.test(words)
  const isAfternoon = /บ่าย|afternoon|p\.?m/i.test(words)
  const isUnstated = isMorning || /ครึ่ง|half/i.test(words)
  const half = isMorning !== isAfternoon ? (isMorning ? 'morning' : 'afternoon') : isUnstated ? 'unstated' : null
  return {text: text.replace(halfDayWords, ' ').trim(), half} as const
}

/** The two readings of a two-digit year lie 43 years apart, so at most one is this near to today. */
const maxDaysFromToday = 10 * 366

/** Reads a date. A two-digit year is accepted in the era that puts it near today. */
export function readCellDate(text: string, today: Day): Day | null {
  const read = readThaiDate(text)
  if (read.ok) return read.day
  for (const era of ['buddhist', 'christian'] as const) {
    const short = readThaiDate(text, {era})
    if (short.ok && Math.abs(daysBetween(today, short.day)) < maxDaysFromToday) return short.day
  }
  return null
}

/** Reads the start of a range, which may leave out the year, or the month and year, of its end. */
function readRangeStart(text: string, end: Day, today: Day): Day | null {
  if (/^\d\d?$/.test(text)) return readCellDate(`${text}/${monthOf(end)}/${yearOf(end)}`, today)
  const inYear = (year: number) => readCellDate(`${text} ${year}`, today)
  const day = inYear(yearOf(end))
  // Only a range from December to January is taken to cross the new year. Any other is more likely mistyped.
  const crossesYear = day && monthOf(day) === 12 && monthOf(end) === 1
  return readCellDate(text, today) ?? (crossesYear ? inYear(yearOf(end) - 1) : day)
}

/** Splits a cell such as `5-7 ม.ค. 70` into its two dates, each with its half day. Returns null for any other cell. */
function splitRange(cell: string, today: Day) {
  if (readCellDate(splitHalfDay(cell).text, today)) return null
  for (const {0: mark, index} of cell.matchAll(/[-–—]|ถึง|\bto\b/g)) {
    const first = splitHalfDay(cell.slice(0, index))
    const last = splitHalfDay(cell.slice(index + mark.length))
    const end = readCellDate(last.text, today)
    const start = end && readRangeStart(first.text, end, today)
    if (start) return {first: {...first, text: start}, last: {...last, text: end}}
  }
  return null
}

/**
 * Converts the cells to the values of the single leave form. A date that cannot be read is passed on as text, so that
 * the form's own field reports it.
 */
export function readRowCells(cells: {kind: string; from: string; to: string}, today: Day) {
  const problems: Problem[] = []
  const add = (field: string, key: string) => problems.push(buildFieldError(field, key))
  const kindCell = splitHalfDay(cells.kind)
  const kind = kindsByKey().get(toKindKey(kindCell.text))
  if (!kind) add('kind', cells.kind === '' ? 'form.required' : 'leaveGrid.problem.kind')
  const range = splitRange(cells.from, today)
  const {first, last} = range ?? {first: splitHalfDay(cells.from), last: splitHalfDay(cells.to)}
  if (range && /[^-–]/.test(cells.to)) add('to', 'leaveGrid.problem.twoEnds')
  const from = readCellDate(first.text, today) ?? first.text
  const to = readCellDate(last.text, today) ?? last.text.replace(/^[-–]$/, '')
  const halves = new Set([kindCell.half, first.half, last.half].filter(Boolean))
  const isOneDay = to === '' || to === from
  const stated = [...halves].filter((half) => half !== 'unstated')
  const isWholeDay = first.half === 'morning' && last.half === 'afternoon'
  const startsAtNoon = isOneDay ? halves.has('afternoon') && !isWholeDay : first.half === 'afternoon'
  const endsAtNoon = isOneDay ? halves.has('morning') && !isWholeDay : last.half === 'morning'
  const isUnclear = isOneDay
    ? halves.size > 0 && stated.length !== 1 && !isWholeDay
    : first.half === 'unstated' || last.half === 'unstated' || (kindCell.half !== null && !startsAtNoon && !endsAtNoon)
  if (isUnclear) add('from', 'leaveGrid.problem.whichHalf')
  return {values: {kind, from, to, startsAtNoon, endsAtNoon}, problems}
}
