import test from 'ava'
import {expectedParsedOfficial, listTestRowErrors, listTestRowHints, readTestOfficial} from './one-row.ts'

const id = 'เลขประจำตัวประชาชน'

test('a national ID may contain spaces, any kind of dash, an apostrophe or Thai digits, or be a numeric cell', (t) => {
  for (const written of [
    '9-4902-11126-48-9',
    '9‐4902‑11126‒48–9',
    '9—4902―11126−48-9',
    "'9490211126489",
    ' 9 4902 11126 48 9 ',
    '๙๔๙๐๒๑๑๑๒๖๔๘๙',
    '94902111\u200b26489',
    9490211126489,
    '9,490,211,126,489',
    '9490211126489.0',
  ])
    t.is(readTestOfficial({[id]: written}).nationalId, '9490211126489')
})

test('a national ID needs 13 digits and a valid check digit', (t) => {
  t.deepEqual(listTestRowErrors({[id]: '9490211126488'}), [[id, 'person.nationalId.checkDigit']])
  t.deepEqual(listTestRowErrors({[id]: '949021112648'}), [[id, 'person.nationalId.length']])
  t.deepEqual(listTestRowErrors({[id]: 'ไม่มี'}), [[id, 'person.nationalId.notDigits']])
  t.deepEqual(listTestRowErrors({[id]: null}), [[id, 'person.nationalId.missing']])
  t.true(listTestRowHints({[id]: 490211126489})[0]?.includes('ตัดเลข 0'))
})

test('abbreviated and full forms of a personal title are normalised to one stored form', (t) => {
  const forms: Record<string, string[]> = {
    นางสาว: ['น.ส.', 'นส.', 'น.ส', 'นางสาว ', 'น. ส.'],
    ว่าที่ร้อยตรี: ['ว่าที่ ร.ต.', 'ว่าที่ร.ต.', 'ว่าที่ร้อยตรี'],
    ว่าที่ร้อยตรีหญิง: ['ว่าที่ ร.ต.หญิง', 'ว่าที่ร้อยตรีหญิง'],
    จ่าสิบตรี: ['จ.ส.ต.'],
    พันตำรวจโท: ['พ.ต.ท.'],
    'ม.ร.ว.': ['ม.ร.ว.', 'หม่อมราชวงศ์'],
  }
  for (const [title, written] of Object.entries(forms))
    for (const each of written) t.is(readTestOfficial({คำนำหน้า: each}).title, title)
})

test('a personal title that is not on the supported list is rejected', (t) => {
  for (const other of ['ดร.', 'ผศ.', 'คุณ', 'Dr.', 'นาวสาว', 'นายนาย'])
    t.is(listTestRowErrors({คำนำหน้า: other})[0]?.[0], 'คำนำหน้า')
})

test('a title attached to the first name is split off when the title cell is empty', (t) => {
  for (const written of ['นางสาวสมหญิง', 'น.ส. สมหญิง'])
    t.like(readTestOfficial({คำนำหน้า: null, ชื่อ: written}), {title: 'นางสาว', firstName: 'สมหญิง'})
  for (const written of ['นพ.สมชาย', 'นายแพทย์สมชาย'])
    t.deepEqual(listTestRowErrors({คำนำหน้า: null, ชื่อ: written}), [['คำนำหน้า', 'person.title.unknown']])
  t.deepEqual(listTestRowErrors({คำนำหน้า: null}), [['คำนำหน้า', 'workbook.cell.missing']])
})

test('a title repeated before the first name is removed, but a name that merely starts like a title is unchanged', (t) => {
  t.is(readTestOfficial({คำนำหน้า: 'น.ส.', ชื่อ: 'นางสาวสมหญิง'}).firstName, 'สมหญิง')
  t.is(readTestOfficial({คำนำหน้า: 'นาย', ชื่อ: 'นาย สมชาย'}).firstName, 'สมชาย')
  t.is(readTestOfficial({คำนำหน้า: 'นางสาว', ชื่อ: 'นางนวล'}).firstName, 'นางนวล')
})

test('names are normalised but keep the letters and punctuation of any script', (t) => {
  t.is(readTestOfficial({ชื่อ: ' สม\u200bชาย\u00a0 '}).firstName, 'สมชาย')
  t.is(readTestOfficial({นามสกุล: 'ณ  อยุธยา'}).surname, 'ณ อยุธยา')
  t.is(readTestOfficial({ชื่อ: 'น\u0e4d\u0e49\u0e32ฝน'}).firstName, 'น้ำฝน')
  for (const name of ["O'Brien-Müller", 'Wei (伟)', 'ศรี.', 'José']) t.is(readTestOfficial({นามสกุล: name}).surname, name)
})

test('names containing tags, formulas, emoji or digits are rejected', (t) => {
  for (const bad of ['<b>ก</b>', '=1+1', 'ก😀', 'ก2', 'ก๒', '+ก', '@ก', '-', 'ก'.repeat(256)]) {
    t.is(listTestRowErrors({ชื่อ: bad})[0]?.[0], 'ชื่อ', bad)
    t.is(listTestRowErrors({นามสกุล: bad})[0]?.[0], 'นามสกุล', bad)
  }
  t.deepEqual(listTestRowErrors({นามสกุล: null}), [['นามสกุล', 'workbook.cell.missing']])
  t.is(readTestOfficial({}).surname, expectedParsedOfficial.surname)
})
