// Splits the cells of the monthly procurement summary (form สขร.1) that hold two values: winner and price, or contract
// number and date.
import {cleanCell} from '#lib/tables'
import {arabicDigits, type Day, readLedgerAmount, readThaiDate} from '#thai'

/** Limits a cell's length, because the regular expressions below are slow on long input. No genuine cell is longer. */
const maxCellLength = 2000

const cleanLines = (text: string): string =>
  text
    .split(/[\r\n]+/)
    .map(cleanCell)
    .filter(Boolean)
    .join('\n')

const trimmed = (text: string): string => text.replace(/\s+/g, ' ').replace(/^[ ,;:/)=–-]+|[ ,;:/(=฿–-]+$/g, '')

/**
 * Finds the matches of `pattern` after converting Thai digits to Arabic, each with the original text that precedes it.
 */
function splitAtMatches(text: string, pattern: RegExp) {
  let from = 0
  const pieces = [...arabicDigits(text).matchAll(pattern)].map(({0: all, 1: value = '', index}) => {
    const before = trimmed(text.slice(from, index))
    from = index + all.length
    return {before, value}
  })
  return {pieces, rest: trimmed(text.slice(from))}
}

/**
 * Matches a price. Names can contain digits too, so a price needs thousands separators, decimals, a currency unit, a
 * price label or its own line.
 */
const price =
  /(?<!\d[,.]?)(\d+(?:,\d+)+(?:\.\d+)?|\d+\.\d+|\d+(?=\s?(?:บาท|\.-))|(?<=^|(?:ราคา|เงิน|ตกลง|฿) ?)\d{1,10}$)(?:\.?-)?(?:\s?บาท(?:ถ้วน)?)?/gm
const brokenThousands = /(?<=(?<![\d๐-๙])[\d๐-๙]{1,3}) ?,\s(?=[\d๐-๙]{3}(?![\d๐-๙]))/g
const barePrice = /(?<=[ /])(\d+)$/g
const priceWords =
  /(?:^|[ /(])(?:(?:ใน|โดย|รวม)?(?:เสนอ|ตกลง)?(?:ราคา|(?:เป็น|จำนวน|วง)+เงิน)(?:ที่|ตกลง|เสนอ|ซื้อ|จ้าง|หรือ|ทั้งสิ้น|\/)* ?){1,3}$/
const ordinal = /^(?:และ ?|\(?[\d๐-๙]{1,2}[.)] ?)/
const seller = /^(?:บริษัท|บจ|บมจ|บ\.|ห้าง|หจก|หสม|ร้าน|นาย|นาง|น\.ส|อู่|สหกรณ์|โรง|องค์การ|กลุ่ม|วิสาหกิจ)/

type Award = {party: string | null; amount: number | null}

/**
 * Parses a cell into one award per winning bidder. If the prices are ambiguous, returns a single award without an
 * amount.
 */
export function parseContractAwardCell(cell: string, budget: number | null): Award[] {
  if (cell.length > maxCellLength) return [{party: null, amount: null}]
  const text = cleanLines(cell).replace(brokenThousands, ',')
  const marked = splitAtMatches(text, price)
  const isLikely = ({value}: {value: string}) =>
    budget ? Number(value) * 200 >= budget && Number(value) * 50 <= budget : value.length > 2
  const pieces = marked.pieces.length > 0 ? marked.pieces : splitAtMatches(text, barePrice).pieces.filter(isLikely)
  const nameIn = (phrase: string) => trimmed(phrase.replace(ordinal, '').replace(priceWords, '')) || null
  const isWinner = (phrase: string) => ordinal.test(phrase) || seller.test(phrase)
  const [first, ...others] = pieces
  const lacksPrice = marked.pieces[0]?.before && isWinner(marked.rest)
  // Leave the amount empty unless each price in the cell can be paired with a winning bidder. A second price with no
  // bidder before it could be a tax, a unit rate or a negotiated price.
  if (!first || lacksPrice || !others.every(({before}) => isWinner(before)))
    return [{party: nameIn(first?.before ?? trimmed(text)), amount: null}]
  return pieces.map(({before, value}) => ({party: nameIn(before || marked.rest), amount: readLedgerAmount(value)}))
}

const month = String.raw`(?:(?:ม|ก|มี|เม|พ|มิ|ส|ต|ธ)\.? ?[คพย]\.?|[ก-๎]{2,7}(?:คม|ยน|พันธ์))`
const dayForms = [
  String.raw`\d\d?[\s-]?(?:เดือน ?)?${month}[\s-]?(?:พ\.? ?ศ\.?\s?)?(?:\d\d){1,2}`,
  String.raw`\d\d?(?<sign>[/.-])\d\d?\k<sign>(?:\d\d){1,2}`,
  String.raw`\d{4}-\d\d-\d\d`,
]
const day = new RegExp(String.raw`(?<!\d[/.-]?)(${dayForms.join('|')})(?![\d/]|\s?(?:ลว|ลงวัน))`, 'g')
const dayWords = /(?:(?:ลง|เมื่อ)? ?วันที่|ล\.?ว\.?(?![ก-๎])).*$/

/** A contract's number and date. `day` is undefined if the cell has no date, and null if the date cannot be parsed. */
type Contract = {number: string | null; day: Day | null | undefined}

export function parseContractCell(cell: string): Contract[] {
  if (cell.length > maxCellLength) return [{number: null, day: null}]
  const {pieces, rest} = splitAtMatches(cleanLines(cell), day)
  // Keep a prefix such as 'purchase order' as part of the contract number. Purchase orders and hire orders are numbered
  // separately, so the digits alone are not unique.
  const numberIn = (phrase: string) =>
    trimmed(
      arabicDigits(phrase)
        .replace(dayWords, '')
        .replace(/เลขที่|^ที่ /, ' '),
    ) || null
  if (pieces.length === 0) return [{number: numberIn(rest), day: dayWords.test(rest) ? null : undefined}]
  return pieces.map(({before, value}) => ({number: numberIn(before) ?? numberIn(rest), day: parseContractDate(value)}))
}

/** Parses a date, reading a two-digit year in whichever era, Buddhist or Christian, puts it in this century. */
function parseContractDate(text: string): Day | null {
  const readings = (['buddhist', 'christian'] as const).values().map((era) => readThaiDate(text, {era}))
  return readings.flatMap((read) => (read.ok ? [read.day] : [])).find((each) => each >= '2000') ?? null
}
