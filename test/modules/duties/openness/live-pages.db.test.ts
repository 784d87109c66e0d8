import test from 'ava'
import {changeSetting} from '#services/settings'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {readGeneratedReportLines, setRecordsBeginDate} from '../../../support/services/live.ts'

test('the structure, HR plan and HR report pages count the staff of their year and name no one', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  await office.colleague('มาใหม่ ปีนี้', [], {enteredOn: '2026-11-02', birthDate: '1967-03-01'})
  const treasury = async (year: number) =>
    (await readGeneratedReportLines(office, 'structure', year))?.find((line) => line.startsWith('สำนักงานคลังจังหวัด'))
  t.is(await treasury(2570), 'สำนักงานคลังจังหวัดมุกดาหาร | 6 | 0 | 0 | 6')
  t.is(await treasury(2569), 'สำนักงานคลังจังหวัดมุกดาหาร | 5 | 0 | 0 | 5')
  const plan = (await readGeneratedReportLines(office, 'hr-plan', 2570)) ?? []
  t.true(plan.includes('พ.ศ. 2570 | 1 | 0 | 0 | 1'))
  t.regex(plan.join(), /6 เดือน และได้รับการประเมิน 2 ครั้ง.*ไม่น้อยกว่าร้อยละ 70/)
  t.regex(
    String(await readGeneratedReportLines(office, 'hr-report', 2569)),
    /^[^|]*ไม่ทราบจำนวน[^|]*$/,
    'no order is recorded',
  )
  await setRecordsBeginDate(office.deps, 'records.personnel', '2025-10-01')
  t.true((await readGeneratedReportLines(office, 'hr-report', 2569))?.includes('รวม | 5 | 0 | 0 | 5'))
  t.is(await readGeneratedReportLines(office, 'hr-report', 2571), null)
  for (const name of ['structure', 'hr-plan', 'hr-report'])
    t.notRegex(String(await readGeneratedReportLines(office, name, 2570)), /มาใหม่|จำเลย|ลงโทษ/)
  t.is(await readGeneratedReportLines(office, 'audit-results', 2570), null)
})

test('the complaint procedure page states the legal deadline, and the channel page links to the public form only while it is enabled', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  t.regex(String(await readGeneratedReportLines(office, 'complaint-procedure', 2570)), /แจ้งผู้ร้องภายใน 15 วัน/)
  t.notRegex(String(await readGeneratedReportLines(office, 'complaint-channel', 2570)), /\/report/)
  await office.bySystem((tx) =>
    changeSetting(tx, 'report.open', {value: 'on', from: null, to: null, reason: 'เปิดรับเรื่อง', version: 0}),
  )
  t.regex(String(await readGeneratedReportLines(office, 'complaint-channel', 2570)), /\/report/)
})

test('the centre’s handling times are medians of closed matters, and are withheld for small counts', async (t) => {
  const office = await setUpDamrongthamCentre(t)
  const ended = async (closedOn: string) =>
    (await office.matter({receivedOn: '2026-10-01'})).put({state: 'closed', toldOn: '2026-10-03', closedOn})
  for (const day of ['02', '05', '11', '21']) await ended(`2026-10-${day}`)
  t.is(await readGeneratedReportLines(office, 'complaint-times', 2570), null)
  await ended('2026-10-31')
  const lines = await readGeneratedReportLines(office, 'complaint-times', 2570)
  t.true(lines?.includes('รวม | 5 | 2 | 10'))
  await office.matter()
  t.deepEqual(
    await readGeneratedReportLines(office, 'complaint-times', 2570),
    lines,
    'an open matter may yet be handed over',
  )
})
