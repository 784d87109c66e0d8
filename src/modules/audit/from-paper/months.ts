// The months of a plan, as its table writes them.
import {translator} from '#core'
import {arabicDigits} from '#thai'
import {fiscalMonths} from '../planning/plan/annual-audit-plan.ts'

const inFull = 'ตุลา|พฤศจิกา|ธันวา|มกรา|กุมภา|มีนา|เมษา|พฤษภา|มิถุนา|กรกฎา|สิงหา|กันยา'.split('|')

const monthNames = () => [
  ...inFull,
  ...fiscalMonths.map((month) => translator('th')(`audit.month.${month}`).replaceAll('.', '')),
]

const span = (first: number, length: number) => ` ${inFull[first]}-${inFull[first + length - 1]} `
const quarter = (number: number) => span(number * 3 - 3, 3)
const quarters = /(?:ไตรมาส(?:ที่)?|q) ?([1-4](?!\d)(?: ?(?:[-,]|และ) ?[1-4](?!\d))*)(?:\/\d{2,4})?/gi

/** Writes out the parts of a fiscal year, and days in figures. */
const spelledOut = (text: string): string =>
  arabicDigits(text)
    .replaceAll('.', '')
    // a quarter that is followed by its months in brackets means those
    .replace(/ไตรมาส(?:ที่)? ?[1-4] ?(?=\((?!ปี|พศ|\d{4}))/g, '')
    .replace(/[‐-―−~]|(?:จน)?ถึง/g, '-')
    // dashes that mark the lines of a list
    .replace(/^-.*/, (list) => list.replaceAll(' - ', ', '))
    .replace(/ตลอด(?:ทั้ง)?ปี|ทั้งปี|ทุกเดือน|ทุกไตรมาส/g, span(0, 12))
    .replace(/ครึ่งปี(แรก|หลัง)/g, (_, half) => span(half === 'แรก' ? 0 : 6, 6))
    .replace(/ไตรมาส(แรก|สุดท้าย)/g, (_, which) => quarter(which === 'แรก' ? 1 : 4))
    .replace(quarters, (_, list: string) => list.replace(/\d/g, (number) => quarter(Number(number))))
    .replace(
      /\d\d?\/(1[0-2]|0?[1-9])\/(\d{2,4})/g,
      (_, month, year) => ` ${inFull[(Number(month) + 2) % 12]} ${year}, `,
    )

/** A dash joins two months unless it joins two days, as in `1-15`, or a month and its year, as in `พ.ย.-69`. */
const joinsMonths = (between: string): boolean =>
  between.replace(/(?<!\d)(?:[0-2]?\d|3[01]) ?- ?\d|-(?:\d{4}|[4-9]\d)/g, '').includes('-')

/**
 * The months that a cell names, such as `พ.ย. 69 - ม.ค. 70` or `ไตรมาส 2`, in the order of a fiscal year. None if a
 * part of it would be misread: an exception, an unknown quarter, a range beyond the year's end.
 */
export function monthsIn(text: string): number[] {
  const names = monthNames()
  const plain = spelledOut(text)
  const found = [...plain.matchAll(new RegExp(names.join('|'), 'g'))]
  const places = found.map(([name]) => names.indexOf(name) % 12)
  const spans = places.map((last, at) => {
    const isRange = at > 0 && joinsMonths(plain.slice(found[at - 1]?.index, found[at]?.index))
    return {first: isRange ? places[at - 1]! : last, last}
  })
  if (/เว้น|ไตรมาส|เป็นต้นไป/.test(plain) || spans.some(({first, last}) => first > last)) return []
  return fiscalMonths.filter((_, place) => spans.some(({first, last}) => first <= place && place <= last))
}

/** Whether a month is written with a year, of either era, that puts it outside this fiscal year. */
export function namesOtherYear(text: string, fiscalYear: number): boolean {
  const names = monthNames()
  const dated = new RegExp(`(${names.join('|')})(?:คม|ยน|พันธ์)?[ -]?(?:พศ ?)?(\\d{4}|[4-9]\\d)`, 'g')
  return [...spelledOut(text).matchAll(dated)].some(([, name = '', written]) => {
    const year = names.indexOf(name) % 12 < 3 ? fiscalYear - 1 : fiscalYear
    return ![year, year % 100, year - 543].includes(Number(written))
  })
}
