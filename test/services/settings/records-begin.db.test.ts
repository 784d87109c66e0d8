import test from 'ava'
import * as fc from 'fast-check'
import {inferRecordKeepingStartDate} from '#services/settings/records-begin.ts'
import {addDays} from '#thai'
import {serve, testDeps} from '../../support/app.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {readGeneratedReportLines} from '../../support/services/live.ts'

test('the inferred start of record-keeping is the month of the oldest record, ignoring an outlier more than a year older than the next record', async (t) => {
  t.is(inferRecordKeepingStartDate([]), null)
  t.is(inferRecordKeepingStartDate(['2026-11-20']), '2026-11-01')
  t.is(inferRecordKeepingStartDate(['2026-12-05', '2016-01-15', '2026-03-31']), '2026-03-01')
  const days = fc.array(fc.nat(4000), {minLength: 1}).map((all) => all.map((after) => addDays('2016-01-01', after)))
  await fc.assert(
    fc.property(days, (all) => all.some((day) => `${day.slice(0, 8)}01` === inferRecordKeepingStartDate(all))),
  )
})

test.serial(
  'a report for a year before record-keeping began says “unknown”, and says “none” once the start date is moved back',
  async (t) => {
    const deps = await testDeps(t)
    const province = (await seedTestUnits(deps)).units.find(({kind}) => kind === 'province')?.id ?? ''
    const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    const pages = {complaints: 'complaint-statistics', gifts: 'gift-report', privacy: 'privacy-report'}
    for (const [records, page] of Object.entries(pages)) {
      const lines = async (year: number) => (await readGeneratedReportLines({deps, province}, page, year)) ?? []
      t.deepEqual(await lines(2569), ['สำนักงานยังไม่ได้เริ่มบันทึกข้อมูลส่วนนี้ในระบบ จึงไม่ทราบจำนวนของช่วงเวลานี้'])
      const setting = `/settings/records.${records}`
      t.is((await admin.post(setting, {value: 'ปีก่อน', reason: 'เริ่มใช้'})).status, 422)
      t.is((await admin.post(setting, {value: '1/10/2567', reason: 'บันทึกย้อนหลังครบแล้ว'})).status, 303)
      t.is((await admin.getJson(setting)).json().form.fields.value.value, '1/10/2567')
      t.regex((await lines(2567)).join(), /^[^,]*เริ่มบันทึก.*1 ต\.ค\. 2567 จึงไม่ทราบจำนวน[^,]*$/)
      t.regex((await lines(2568)).join(), /ไม่มี|\| 0/)
      t.notRegex((await lines(2568)).join(), /เริ่มบันทึก|ไม่ได้บันทึก/)
    }
  },
)
