// Makes any number of invented officials. They come from a fixed seed, so they are the same every time.
import {readFileSync} from 'node:fs'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {isSubunitWithinOffice, levelsByPositionType} from '#modules/personnel'
import {type PositionLevel, type PositionType, salaryCeiling} from '#modules/personnel/position/position-level.ts'
import {parseUnitsCsv} from '#modules/personnel/unit/unit-table.ts'
import {personnelWorkbookColumns} from '#modules/personnel/workbook/columns.ts'
import type {ImportUnit} from '#modules/personnel/workbook/unit-lookup.ts'
import {addDays, addYears, type Day, formatDay} from '#thai'
import {surnameMiddleSyllables, surnamePrefixes, surnameSuffixes} from './invented.ts'

/** The day on which the generated officials are in service. */
export const generatedOfficialsReferenceDate: Day = '2027-01-15'

const seed = 25_700
const men = [
  'สมชาย',
  'วิชัย',
  'ประเสริฐ',
  'นพดล',
  'อนุชา',
  'กิตติพงษ์',
  'ณัฐพล',
  'ศรายุทธ',
  'เฉลิมพล',
  'ภาณุพงศ์',
  'วุฒิไกร',
  'ธนากร',
]
const women = [
  'สมหญิง',
  'ปาริชาติ',
  'นงลักษณ์',
  'จุฑามาศ',
  'วันเพ็ญ',
  'รุ่งนภา',
  'พรทิพย์',
  'กัญญารัตน์',
  'อำไพ',
  'ศศิธร',
  'น้ำฝน',
  'สุนีย์',
]
const positions: Record<PositionType, string[]> = {
  บริหาร: ['รองผู้ว่าราชการจังหวัด'],
  อำนวยการ: ['ผู้อำนวยการกลุ่มงาน', 'นายอำเภอ'],
  วิชาการ: ['นักจัดการงานทั่วไป', 'นักวิเคราะห์นโยบายและแผน', 'นักทรัพยากรบุคคล', 'นักวิชาการตรวจสอบภายใน', 'นักวิชาการเงินและบัญชี'],
  ทั่วไป: ['เจ้าพนักงานธุรการ', 'เจ้าพนักงานการเงินและบัญชี', 'นายช่างโยธา', 'เจ้าพนักงานพัสดุ'],
}
const education = ['ปริญญาตรี', 'ปริญญาโท', 'ประกาศนียบัตรวิชาชีพชั้นสูง', 'ปริญญาเอก']

/** The headings of the generated rows, in the order of the personnel workbook. */
export const generatedHeadings: readonly string[] = personnelWorkbookColumns.map(({heading}) => heading)

/** The units of the example province. Their position in its file serves as id. */
export function exampleUnits(): ImportUnit[] {
  const lines = parseUnitsCsv(
    readFileSync(new URL('../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)),
  )
  return lines.map(({name, abbreviation, parent, kind}, at) => ({
    id: `unit-${at + 1}`,
    name,
    abbreviation,
    parentId: parent === null ? null : `unit-${lines.findIndex((line) => line.name === parent) + 1}`,
    kind,
  }))
}

/** `count` rows of text for `generatedHeadings`. All of them can be imported. */
export const generateOfficials = (count: number, units: readonly ImportUnit[]): string[][] =>
  officials(count, units).map((official) => official.map((cell) => textOf(cell)))

/**
 * A personnel workbook with `count` officials of the example province. Some dates are real dates, others text; pay is
 * in numbers.
 */
export const officialsWorkbook = (count: number): Promise<Uint8Array> =>
  writeWorkbook({sheet: 'บุคลากร', headings: generatedHeadings, rows: officials(count, exampleUnits())})

function textOf(cell: ExportCellValue): string {
  if (cell === null) return ''
  return typeof cell === 'object' ? formatDay(cell.date, 'th', 'numeric') : String(cell)
}

function officials(count: number, units: readonly ImportUnit[]): ExportCellValue[][] {
  const random = generator(seed)
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  return Array.from({length: count}, (_, at) => official(at, units, byId, random))
}

type Random = {below(max: number): number; of<Item>(items: readonly Item[]): Item}

/** The mulberry32 generator: small, fast and the same on every machine. */
function generator(start: number): Random {
  let state = start
  const next = () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
  const below = (max: number) => Math.floor(next() * max)
  return {below, of: (items) => items[below(items.length)]!}
}

function official(
  at: number,
  units: readonly ImportUnit[],
  byId: ReadonlyMap<string, ImportUnit>,
  random: Random,
): ExportCellValue[] {
  const isMan = random.below(2) === 0
  const unit = units[1 + (at % (units.length - 1))]!
  const office = isSubunitWithinOffice(unit) ? byId.get(unit.parentId ?? '') : unit
  const birth = addDays(addYears(generatedOfficialsReferenceDate, -59), random.below(34 * 365))
  const entered = addDays(addYears(birth, 22), random.below(2 * 365))
  const since = addDays(entered, random.below(300))
  const day = dayStyles[at % dayStyles.length]!
  const post = positionOf(random)
  return [
    nationalId(at, random),
    isMan ? 'นาย' : random.of(['นาง', 'นางสาว', 'น.ส.']),
    random.of(isMan ? men : women),
    random.of(surnamePrefixes) + random.of(surnameMiddleSyllables) + random.of(surnameSuffixes),
    day(birth),
    day(entered),
    post.personnelType,
    String(at + 1),
    random.of(positions[post.type]),
    post.level === null ? null : post.type,
    post.level,
    office?.name ?? unit.name,
    office === unit ? null : unit.name,
    post.salary,
    day(since),
    random.of(education),
    `042-${String(Math.floor(at / 1000) % 1000).padStart(3, '0')}-${String(at % 1000).padStart(3, '0')}`,
    `person${at + 1}@mukdahan.example`,
    random.below(20) === 0 ? 'ช่วยราชการ' : 'ปฏิบัติราชการ',
  ]
}

/** The date formats that different offices use in their workbooks. */
const dayStyles: readonly ((day: Day) => ExportCellValue)[] = [
  (day) => formatDay(day, 'th', 'short'),
  (day) => formatDay(day, 'th', 'numeric'),
  (day) => ({date: day}),
  (day) => formatDay(day, 'th', 'long').replace('พ.ศ. ', ''),
]

function positionOf(random: Random): {
  personnelType: string
  type: PositionType
  level: PositionLevel | null
  salary: number
} {
  const type: PositionType = random.below(3) === 0 ? 'ทั่วไป' : 'วิชาการ'
  if (random.below(5) === 0) {
    const salary = 14_000 + random.below(1000) * 10
    return {personnelType: random.of(['พนักงานราชการ', 'ลูกจ้างประจำ']), type, level: null, salary}
  }
  const level = levelsByPositionType[type][random.below(3)]!
  const ceiling = (salaryCeiling(type, level, generatedOfficialsReferenceDate) ?? 2_000_000) / 100
  return {personnelType: 'ข้าราชการ', type, level, salary: Math.floor((ceiling * (60 + random.below(40))) / 1000) * 10}
}

/**
 * Generates a valid national ID number. It begins with 9, which is never issued, and the running number makes it
 * unique.
 */
function nationalId(at: number, random: Random): string {
  const digits = `9${String(at).padStart(7, '0')}${String(random.below(10_000)).padStart(4, '0')}`
  let sum = 0
  for (let place = 0; place < 12; place += 1) sum += Number(digits[place]) * (13 - place)
  return digits + String((11 - (sum % 11)) % 10)
}
