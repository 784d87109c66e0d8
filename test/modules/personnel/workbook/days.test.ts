import test from 'ava'
import type {Cell} from '#lib/sheets'
import {buildTestSheet, listTestRowErrors, listTestRowHints, readTestOfficial, readTestSheets} from './one-row.ts'

test('a date is parsed from every supported format, with the day before the month in numeric dates', (t) => {
  const written: Cell[] = [
    '5/3/2531',
    '05-03-2531',
    '5.3.2531',
    '5 3 2531',
    '5 มี.ค. 2531',
    '5 มีค 2531',
    '๕ มีนาคม ๒๕๓๑',
    'วันที่ 5 มีนาคม พ.ศ. 2531',
    '5 มีนาคม ค.ศ. 1988',
    '5/3/1988',
    '5 March 1988',
    '5-Mar-88',
    'Mar 5th, 1988',
    '2531/3/5',
    '5/3/31',
    32207,
    '1988-03-05',
    '5/3/2531 14:30',
    '1988-03-05T00:00:00',
    '5 มีนาคม 2531 เวลา 14.30 น.',
    {date: '1988-03-05'},
  ]
  for (const each of written) t.is(readTestOfficial({วันเกิด: each}).birthDate, '1988-03-05', String(each))
})

test('ambiguous and invalid dates are rejected', (t) => {
  const refused: Record<string, string> = {
    '13/2/45': 'date.twoDigitYearReadings',
    '31 เม.ย. 2518': 'date.noSuchDayIn.4',
    '29/2/2530': 'date.noLeapDay',
    '13/13/2531': 'date.noSuchMonth',
    '19880305': 'date.digitsOnly',
    '2531': 'date.yearAlone',
    '5/3/2200': 'date.yearOutOfRange',
    '5/3/1899': 'date.yearOutOfRange',
    ไม่ทราบ: 'date.unreadable',
  }
  for (const [written, problem] of Object.entries(refused))
    t.deepEqual(listTestRowErrors({วันเกิด: written}), [['วันเกิด', problem]], written)
  t.deepEqual(listTestRowErrors({วันเกิด: null}), [['วันเกิด', 'workbook.cell.missing']])
})

test('a number that is implausible as a date serial is rejected, with a hint showing the date that it would mean', (t) => {
  t.deepEqual(listTestRowErrors({วันเกิด: 45000}), [['วันเกิด', 'workbook.day.number']])
  t.true(listTestRowHints({วันเกิด: 45000})[0]?.includes('15 มีนาคม พ.ศ. 2566'))
  t.false(listTestRowHints({วันเกิด: 19880305})[0]?.includes('พ.ศ.'))
  t.is(readTestSheets({...buildTestSheet({วันเกิด: 30745}), from1904: true}).rows[0]?.official.birthDate, '1988-03-05')
})

test('a birth date in the future or more than 100 years ago is rejected', (t) => {
  t.deepEqual(listTestRowErrors({วันเกิด: '16/1/2570'})[0], ['วันเกิด', 'workbook.day.birthAhead'])
  t.deepEqual(listTestRowErrors({วันเกิด: '14/1/2470'}), [['วันเกิด', 'workbook.day.birthTooLong']])
  t.is(readTestOfficial({วันเกิด: '15/1/2470'}).birthDate, '1927-01-15')
})

test('a first appointment before the 15th birthday, or more than one year in the future, is rejected', (t) => {
  const born = {วันเกิด: '5/3/2531'}
  t.is(readTestOfficial({...born, วันบรรจุ: '5/3/2546'}).enteredOn, '2003-03-05')
  t.deepEqual(listTestRowErrors({...born, วันบรรจุ: '4/3/2546'}), [['วันบรรจุ', 'workbook.day.entryTooYoung']])
  t.is(readTestOfficial({วันบรรจุ: '15/1/2571'}).enteredOn, '2028-01-15')
  t.deepEqual(listTestRowErrors({วันบรรจุ: '16/1/2571'}), [['วันบรรจุ', 'workbook.day.entryAhead']])
})

test('an invalid date in an optional column also rejects the row', (t) => {
  t.deepEqual(listTestRowErrors({วันที่ดำรงตำแหน่งปัจจุบัน: '31/6/2568'})[0]?.[0], 'วันที่ดำรงตำแหน่งปัจจุบัน')
  t.deepEqual(listTestRowErrors({วันที่ดำรงตำแหน่งปัจจุบัน: 2565}), [['วันที่ดำรงตำแหน่งปัจจุบัน', 'workbook.day.number']])
})
