import test from 'ava'
import {listTestRowErrors, listTestRowHints, readTestOfficial, readTestRows} from './one-row.ts'

test('the codes O1–O4 and K1–K5 give the position type and level, ignoring letter case and spaces', (t) => {
  const levels: Record<string, [string, string]> = {
    O1: ['ทั่วไป', 'ปฏิบัติงาน'],
    'o 2': ['ทั่วไป', 'ชำนาญงาน'],
    O3: ['ทั่วไป', 'อาวุโส'],
    o4: ['ทั่วไป', 'ทักษะพิเศษ'],
    K1: ['วิชาการ', 'ปฏิบัติการ'],
    'k 2': ['วิชาการ', 'ชำนาญการ'],
    K๓: ['วิชาการ', 'ชำนาญการพิเศษ'],
    k4: ['วิชาการ', 'เชี่ยวชาญ'],
    K5: ['วิชาการ', 'ทรงคุณวุฒิ'],
  }
  for (const [code, [positionType, positionLevel]] of Object.entries(levels)) {
    t.like(readTestOfficial({ประเภทตำแหน่ง: null, ระดับ: code}), {positionType, positionLevel})
    t.like(readTestOfficial({ประเภทตำแหน่ง: positionType, ระดับ: code}), {positionType, positionLevel})
    t.like(readTestOfficial({ประเภทตำแหน่ง: undefined, ระดับ: code}), {positionType, positionLevel})
  }
})

test('the prefixes ประเภท (type) and ระดับ (level) are removed from cell values', (t) => {
  t.like(readTestOfficial({ประเภทตำแหน่ง: 'ประเภทวิชาการ', ระดับ: 'ระดับ ชำนาญการพิเศษ'}), {
    positionType: 'วิชาการ',
    positionLevel: 'ชำนาญการพิเศษ',
  })
  t.like(readTestOfficial({ประเภทตำแหน่ง: 'อำนวยการ', ระดับ: 'ระดับต้น'}), {positionType: 'อำนวยการ', positionLevel: 'ต้น'})
})

test('the ambiguous level codes M, S and D are rejected, with a hint listing the possible meanings', (t) => {
  for (const code of ['M1', 's 2', 'D1', 'M', 'ระดับ S1']) {
    t.deepEqual(listTestRowErrors({ประเภทตำแหน่ง: 'อำนวยการ', ระดับ: code}), [
      ['ระดับ', 'workbook.positionLevel.ambiguous'],
    ])
    const [hint = ''] = listTestRowHints({ประเภทตำแหน่ง: 'อำนวยการ', ระดับ: code})
    t.true(hint.includes('อำนวยการ') && hint.includes('บริหาร'))
  }
  t.true(listTestRowHints({ระดับ: 'M1'})[0]?.includes('ต้น'))
  t.false(listTestRowHints({ระดับ: 'M1'})[0]?.includes('สูง'))
})

test('a level from another position type is rejected, with a hint listing the valid levels', (t) => {
  t.deepEqual(listTestRowErrors({ประเภทตำแหน่ง: 'ทั่วไป', ระดับ: 'ชำนาญการ'}), [
    ['ระดับ', 'workbook.positionLevel.otherType'],
  ])
  t.true(listTestRowHints({ประเภทตำแหน่ง: 'ทั่วไป', ระดับ: 'ชำนาญการ'})[0]?.includes('ปฏิบัติงาน, ชำนาญงาน, อาวุโส, ทักษะพิเศษ'))
  t.deepEqual(listTestRowErrors({ประเภทตำแหน่ง: 'วิชาการ', ระดับ: 'O1'}), [['ระดับ', 'workbook.positionLevel.otherType']])
  t.deepEqual(listTestRowErrors({ประเภทตำแหน่ง: 'วิชาการ', ระดับ: 'ชำนาญการชั้นเอก'}), [
    ['ระดับ', 'workbook.positionLevel.unknownInType'],
  ])
  t.deepEqual(listTestRowErrors({ประเภทตำแหน่ง: 'วิชาชีพ', ระดับ: 'K6'}), [
    ['ประเภทตำแหน่ง', 'workbook.positionType.unknown'],
    ['ระดับ', 'workbook.positionLevel.unknown'],
  ])
})

test('position type and level are ignored with a warning for staff who are not civil servants', (t) => {
  const {rows, warnings} = readTestRows({ประเภทบุคลากร: 'พนักงานราชการ', ระดับ: 'M1'})
  t.like(rows[0]?.official, {
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
    positionTitle: 'นักจัดการงานทั่วไป',
  })
  t.deepEqual(
    warnings.map(({row, column, problem}) => [row, column, problem.key]),
    [
      [2, 'ประเภทตำแหน่ง', 'workbook.position.ignored'],
      [2, 'ระดับ', 'workbook.position.ignored'],
    ],
  )
  t.deepEqual(readTestRows({ประเภทบุคลากร: 'ลูกจ้างประจำ', ประเภทตำแหน่ง: null, ระดับ: '-'}).warnings, [])
})

test('alternative names of staff categories are accepted, and an empty cell means civil servant', (t) => {
  const names: Record<string, string> = {
    ข้าราชการพลเรือนสามัญ: 'ข้าราชการ',
    'ข้าราชการ พลเรือน': 'ข้าราชการ',
    '': 'ข้าราชการ',
    พนักงานราชการทั่วไป: 'พนักงานราชการ',
    ลูกจ้างประจำ: 'ลูกจ้างประจำ',
  }
  for (const [written, type] of Object.entries(names))
    t.is(readTestOfficial({ประเภทบุคลากร: written}).personnelType, type as 'ข้าราชการ')
  t.deepEqual(listTestRowErrors({ประเภทบุคลากร: 'อาสาสมัคร'}), [['ประเภทบุคลากร', 'workbook.personnelType.unknown']])
})

test('a civil servant’s row is rejected without a position number, title, type or level, but a government employee’s row is not', (t) => {
  for (const heading of ['เลขที่ตำแหน่ง', 'ตำแหน่ง', 'ประเภทตำแหน่ง', 'ระดับ'])
    t.deepEqual(listTestRowErrors({[heading]: null}), [[heading, 'workbook.cell.missing']])
  t.true(listTestRowHints({ประเภทตำแหน่ง: null})[0]?.includes('วิชาการ'))
  t.deepEqual(
    listTestRowErrors({ประเภทบุคลากร: 'พนักงานราชการ', เลขที่ตำแหน่ง: null, ตำแหน่ง: null, ประเภทตำแหน่ง: null, ระดับ: null}),
    [],
  )
})

test('without a staff category column, missing position fields are listed as unfilled instead of rejecting the row', (t) => {
  const {rows} = readTestRows({ประเภทบุคลากร: undefined, ตำแหน่ง: undefined, ระดับ: null})
  t.deepEqual(rows[0]?.unfilled, ['positionTitle', 'positionLevel'])
  t.false(rows[0]?.present.includes('personnelType'))
  t.deepEqual(readTestRows({เลขที่ตำแหน่ง: undefined}).rows[0]?.unfilled, ['positionNumber'])
  t.deepEqual(readTestRows({}).rows[0]?.unfilled, [])
})

test('without a position type column, the type is inferred from a level that only one type has', (t) => {
  const {rows} = readTestRows({ประเภทตำแหน่ง: undefined})
  t.is(rows[0]?.official.positionType, 'วิชาการ')
  t.true(rows[0]?.present.includes('positionType'))
  const director = readTestRows({ประเภทตำแหน่ง: undefined, ระดับ: 'สูง'}).rows[0]
  t.is(director?.official.positionType, null)
  t.false(director?.present.includes('positionType'))
  t.deepEqual(director?.unfilled, ['positionType'])
})

test('salaries in various baht formats are converted to satang', (t) => {
  const pay: [string | number, number | null][] = [
    ['25,470', 2_547_000],
    ['25470.00', 2_547_000],
    ['๒๕,๔๗๐.๕๐ บาท', 2_547_050],
    ['25,470.-', 2_547_000],
    ['฿25,470', 2_547_000],
    [25470, 2_547_000],
    [25470.25, 2_547_025],
    ['-', null],
  ]
  for (const [written, satang] of pay) t.is(readTestOfficial({เงินเดือน: written}).salary, satang, String(written))
})

test('a malformed, zero or negative salary is rejected', (t) => {
  const refused: [string | number, string][] = [
    ['2,5470', 'money.commas'],
    [0, 'money.zero'],
    ['0.00', 'money.zero'],
    [-5, 'money.negative'],
    ['25470.125', 'money.decimals'],
    [25470.125, 'money.decimals'],
    ['ตามวุฒิ', 'money.unreadable'],
    ['25 470', 'money.unreadable'],
  ]
  for (const [written, key] of refused)
    t.deepEqual(listTestRowErrors({เงินเดือน: written}), [['เงินเดือน', key]], String(written))
  t.is(listTestRowErrors({เงินเดือน: {bad: 'error', text: '#REF!'}})[0]?.[1], 'workbook.cell.error')
})

test('a salary above the level’s ceiling is accepted with a warning, and one at the ceiling without a warning', (t) => {
  t.deepEqual(readTestRows({เงินเดือน: '58,390'}).warnings, [])
  const {rows, warnings} = readTestRows({เงินเดือน: '58,390.01'})
  t.is(rows.length, 1)
  t.like(warnings, [{row: 2, column: 'เงินเดือน', problem: {key: 'workbook.salary.aboveCeiling'}}])
  t.deepEqual(
    readTestRows({ประเภทบุคลากร: 'ลูกจ้างประจำ', ประเภทตำแหน่ง: null, ระดับ: null, เงินเดือน: '99,999'}).warnings,
    [],
  )
})

test('known statuses are accepted, an unknown status is rejected, and a missing status defaults to at work', (t) => {
  for (const status of ['ปฏิบัติราชการ', 'ช่วยราชการ', 'ลาศึกษาต่อ', 'พักราชการ', 'พ้นจากราชการ'] as const)
    t.is(readTestOfficial({สถานะ: status}).status, status)
  t.is(readTestOfficial({สถานะ: null}).status, 'ปฏิบัติราชการ')
  t.is(readTestOfficial({สถานะ: undefined}).status, 'ปฏิบัติราชการ')
  t.deepEqual(listTestRowErrors({สถานะ: 'รอคำสั่ง'}), [['สถานะ', 'workbook.status.unknown']])
})
