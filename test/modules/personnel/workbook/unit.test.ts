import test from 'ava'
import {listTestRowErrors, listTestRowHints, readTestOfficial, readTestRows} from './one-row.ts'

const unitOf = (unit: string, group: string | null = null) => readTestOfficial({หน่วยงาน: unit, กลุ่มงาน: group}).unitId

test('a unit is matched by its full name, official abbreviation or common abbreviations, ignoring spaces', (t) => {
  for (const written of [
    'สำนักงานคลังจังหวัดมุกดาหาร',
    ' สำนักงานคลัง จังหวัด มุกดาหาร',
    'คลจ.มห',
    'คลจ.มห.',
    'คลจ. มห',
    'สนง.คลังจังหวัดมุกดาหาร',
    'สนง.คลัง จ.มุกดาหาร',
  ])
    t.is(unitOf(written), 'treasury', written)
  t.is(unitOf('สนง.จ.มุกดาหาร'), 'office')
  t.is(unitOf('ที่ทำการปกครองอ.เมืองมุกดาหาร'), 'district')
  t.is(unitOf('ปค.อ.เมืองมุกดาหาร'), 'district')
  t.is(unitOf('จ.มห'), 'province')
})

test('a mistyped or incomplete unit name is rejected, with the closest names as a hint', (t) => {
  for (const written of ['สำนักงานคลังจังหวัดมุกดาหร', 'สำนักงานคลัง', 'สำนักงานคลังมุกดาหาร']) {
    t.deepEqual(listTestRowErrors({หน่วยงาน: written, กลุ่มงาน: null}), [['หน่วยงาน', 'workbook.unit.unknown']])
    t.true(listTestRowHints({หน่วยงาน: written, กลุ่มงาน: null})[0]?.startsWith('ชื่อที่ใกล้เคียง: สำนักงานคลังจังหวัดมุกดาหาร'))
  }
  t.is(readTestRows({หน่วยงาน: 'กองบิน'}).problems[0]?.hint?.key, 'workbook.unit.noneAlike')
  t.deepEqual(listTestRowErrors({หน่วยงาน: null}), [['หน่วยงาน', 'workbook.cell.missing']])
})

test('a group is found by name or abbreviation within the row’s office', (t) => {
  t.is(unitOf('สำนักงานสาธารณสุขจังหวัดมุกดาหาร', 'ฝ่ายบริหารทั่วไป'), 'health-general')
  t.is(unitOf('สำนักงานเกษตรจังหวัดมุกดาหาร', 'ฝ่าย บริหารทั่วไป'), 'farming-general')
  t.is(unitOf('สนจ.มห', 'ตภจ.มห'), 'audit')
  t.is(unitOf('สำนักงานคลังจังหวัดมุกดาหาร', null), 'treasury')
})

test('a group with a unique name may be entered in the office column', (t) => {
  t.is(unitOf('กลุ่มงานบริหารทรัพยากรบุคคล'), 'hr')
  t.is(unitOf('กลุ่มงานบริหารทรัพยากรบุคคล', 'กลุ่มงานบริหารทรัพยากรบุคคล'), 'hr')
  t.deepEqual(listTestRowErrors({หน่วยงาน: 'กลุ่มงานบริหารทรัพยากรบุคคล', กลุ่มงาน: 'หน่วยงานตรวจสอบภายใน'}), [
    ['กลุ่มงาน', 'workbook.group.elsewhere'],
  ])
})

test('a unit name that matches several units is rejected, and the error lists their offices', (t) => {
  t.deepEqual(listTestRowErrors({หน่วยงาน: 'ฝ่ายบริหารทั่วไป', กลุ่มงาน: null}), [['หน่วยงาน', 'workbook.unit.several']])
  const {problem} = readTestRows({หน่วยงาน: 'ฝ่ายบริหารทั่วไป', กลุ่มงาน: null}).problems[0]!
  t.is(problem.values?.offices, 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร, สำนักงานเกษตรจังหวัดมุกดาหาร')
})

test('a group of another office is rejected at the group column, and the error names that office', (t) => {
  const changes = {หน่วยงาน: 'สำนักงานคลังจังหวัดมุกดาหาร', กลุ่มงาน: 'กลุ่มงานบริหารทรัพยากรบุคคล'}
  t.deepEqual(listTestRowErrors(changes), [['กลุ่มงาน', 'workbook.group.elsewhere']])
  t.is(readTestRows(changes).problems[0]?.problem.values?.offices, 'สำนักงานจังหวัดมุกดาหาร')
})

test('an unknown group rejects the row, with the office’s closest group names as a hint', (t) => {
  const changes = {กลุ่มงาน: 'กลุ่มงานบริหารทรัพยากร'}
  t.deepEqual(listTestRowErrors(changes), [['กลุ่มงาน', 'workbook.group.unknown']])
  t.true(listTestRowHints(changes)[0]?.includes('กลุ่มงานบริหารทรัพยากรบุคคล'))
  t.deepEqual(listTestRowErrors({กลุ่มงาน: 'สำนักงานคลังจังหวัดมุกดาหาร'}), [['กลุ่มงาน', 'workbook.group.unknown']])
})

test('the group is not validated when the office is unknown', (t) => {
  t.deepEqual(listTestRowErrors({หน่วยงาน: 'ไม่มี', กลุ่มงาน: 'ไม่มี'}), [['หน่วยงาน', 'workbook.unit.unknown']])
})
