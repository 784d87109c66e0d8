// A workbook with one valid row, which each test changes as needed.

import {langs, translator} from '#core'
import type {Message} from '#lib'
import type {Cell, Sheet} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import type {ImportAnswers} from '#lib/tables'
import {personnelWorkbookColumns} from '#modules/personnel/workbook/columns.ts'
import {parseOfficialSheets, readOfficialsTable} from '#modules/personnel/workbook/read-officials.ts'
import type {OfficialsWorkbookParseResult, ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import type {ImportUnit} from '#modules/personnel/workbook/unit-lookup.ts'
import {buildRejectedRowsWorkbook} from '#services/imports'
import type {Lang} from '#thai'

export const today = '2027-01-15'

const unit = (
  id: string,
  name: string,
  abbreviation: string | null,
  parentId: string | null,
  kind: string,
): ImportUnit => ({
  id,
  name,
  abbreviation,
  parentId,
  kind,
})

export const workbookTestUnits: ImportUnit[] = [
  unit('province', 'จังหวัดมุกดาหาร', 'จ.มห', null, 'province'),
  unit('office', 'สำนักงานจังหวัดมุกดาหาร', 'สนจ.มห', 'province', 'provincial-office'),
  unit('hr', 'กลุ่มงานบริหารทรัพยากรบุคคล', 'กบค.มห', 'office', 'group'),
  unit('audit', 'หน่วยงานตรวจสอบภายใน', 'ตภจ.มห', 'office', 'audit-unit'),
  unit('treasury', 'สำนักงานคลังจังหวัดมุกดาหาร', 'คลจ.มห', 'province', 'agency'),
  unit('health', 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร', 'สสจ.มห', 'province', 'agency'),
  unit('health-general', 'ฝ่ายบริหารทั่วไป', 'ฝบท.สสจ.มห', 'health', 'group'),
  unit('farming', 'สำนักงานเกษตรจังหวัดมุกดาหาร', 'สกจ.มห', 'province', 'agency'),
  unit('farming-general', 'ฝ่ายบริหารทั่วไป', 'ฝบท.สกจ.มห', 'farming', 'group'),
  unit('district', 'ที่ทำการปกครองอำเภอเมืองมุกดาหาร', 'ปค.อ.เมืองมุกดาหาร', 'province', 'district-office'),
]

export const validWorkbookRow: Record<string, Cell> = {
  เลขประจำตัวประชาชน: '9490211126489',
  คำนำหน้า: 'นาย',
  ชื่อ: 'สมชาย',
  นามสกุล: 'ใจดี',
  วันเกิด: '5 มี.ค. 2531',
  วันบรรจุ: '1 ต.ค. 2554',
  ประเภทบุคลากร: 'ข้าราชการ',
  เลขที่ตำแหน่ง: '11',
  ตำแหน่ง: 'นักจัดการงานทั่วไป',
  ประเภทตำแหน่ง: 'วิชาการ',
  ระดับ: 'ชำนาญการ',
  หน่วยงาน: 'สำนักงานจังหวัดมุกดาหาร',
  กลุ่มงาน: 'กลุ่มงานบริหารทรัพยากรบุคคล',
  เงินเดือน: '25,470',
  วันที่ดำรงตำแหน่งปัจจุบัน: '1/10/2564',
  วุฒิการศึกษา: 'ปริญญาตรี',
  โทรศัพท์: '042-000-001',
  อีเมล: 'person1@mukdahan.example',
  สถานะ: 'ปฏิบัติราชการ',
}

export const expectedParsedOfficial: ParsedOfficial = {
  nationalId: '9490211126489',
  title: 'นาย',
  firstName: 'สมชาย',
  surname: 'ใจดี',
  birthDate: '1988-03-05',
  enteredOn: '2011-10-01',
  personnelType: 'ข้าราชการ',
  positionNumber: '11',
  positionTitle: 'นักจัดการงานทั่วไป',
  positionType: 'วิชาการ',
  positionLevel: 'ชำนาญการ',
  unitId: 'hr',
  salary: 2_547_000,
  positionSince: '2021-10-01',
  education: 'ปริญญาตรี',
  phone: '042-000-001',
  email: 'person1@mukdahan.example',
  status: 'ปฏิบัติราชการ',
}

/** Five national IDs with valid check digits. */
export const validNationalIds = ['9490211126489', '9490311205674', '9490411284860', '9490613106237', '9490513581375']

export type CellOverrides = Record<string, Cell | undefined>

/**
 * A sheet with one row for each set of changes to the valid row. An undefined value removes the column from all rows.
 */
export function buildTestSheet(...changes: CellOverrides[]): Sheet {
  const left = new Set(
    changes.flatMap((change) => Object.keys(change).filter((heading) => change[heading] === undefined)),
  )
  const known = personnelWorkbookColumns.map(({heading}) => heading)
  const others = changes.flatMap((change) => Object.keys(change)).filter((heading) => !known.includes(heading))
  const headings = [...known, ...new Set(others)].filter((heading) => !left.has(heading))
  const rows = changes.map((change, at) => {
    const row: Record<string, Cell | undefined> = {
      ...validWorkbookRow,
      เลขประจำตัวประชาชน: validNationalIds[at] ?? null,
      เลขที่ตำแหน่ง: String(at + 11),
      ...change,
    }
    return {row: at + 2, cells: headings.map((heading) => row[heading] ?? null)}
  })
  return {name: '', rows: [{row: 1, cells: headings}, ...rows], from1904: false}
}

export const readTestRows = (...changes: CellOverrides[]): OfficialsWorkbookParseResult =>
  readTestSheets(buildTestSheet(...changes))

export function readTestSheets(sheets: Sheet | Sheet[], answers: ImportAnswers = {}): OfficialsWorkbookParseResult {
  const reading = parseOfficialSheets([sheets].flat(), {units: workbookTestUnits, today, answers})
  for (const {problem, hint} of reading.problems) for (const each of [problem, hint]) if (each) sayIn(each)
  for (const {problem} of [...reading.warnings, ...reading.table.remarks]) sayIn(problem)
  for (const {asks} of reading.table.questions) sayIn(asks)
  return reading
}

/** Builds the downloadable workbook of a sheet's rejected rows, and parses it back into a sheet. */
export async function buildRejectedRowsSheet(sheet: Sheet, lang: Lang = 'th'): Promise<Sheet> {
  const {refused} = readTestSheets(sheet)
  const table = readOfficialsTable([sheet], {units: workbookTestUnits, today}).plain(refused.map(({row}) => row))
  return (await parseSheets(await buildRejectedRowsWorkbook(table, refused, lang)))[0]!
}

/** Fails the test if a message is missing in one of the two languages. */
function sayIn(message: Message): void {
  for (const lang of langs) translator(lang)(message.key, message.values)
}

/** Applies `changes` to the valid row and returns the official read from it. Throws if the row is rejected. */
export function readTestOfficial(changes: CellOverrides): ParsedOfficial {
  const {rows, problems} = readTestRows(changes)
  if (!rows[0]) throw new Error(`refused: ${JSON.stringify(problems)}`)
  return rows[0].official
}

/** Applies `changes` to the valid row and returns `[column, problem key]` for each invalid cell. */
export const listTestRowErrors = (changes: CellOverrides): [string, string][] =>
  readTestRows(changes).problems.map(({column, problem}) => [column, problem.key])

/** Applies `changes` to the valid row and returns the Thai hint for each invalid cell. */
export const listTestRowHints = (changes: CellOverrides): string[] =>
  readTestRows(changes).problems.map(({hint}) => (hint ? translator('th')(hint.key, hint.values) : ''))
