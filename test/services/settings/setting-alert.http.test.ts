import test, {type ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {listSettingVersions, type SettingKey} from '#services/settings'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

async function staffedOffice(t: ExecutionContext) {
  const {deps, admin, as, start, addUnits} = await setUpEmptyInstallation(t)
  const auditor = await as('chief-auditor', (await addUnits()).named('จังหวัดยโสธร').id)
  async function set(key: SettingKey, value: string, days = {}) {
    const version = String((await listSettingVersions(deps.db, key)).length)
    t.is((await admin.post(`/settings/${key}`, {value, version, reason: 'ทดลอง', ...days})).status, 303)
  }
  await runJobs(deps)
  return {deps, admin, auditor, start, set}
}

test('initial setup, changing the telephone number, saving an unchanged value and opening the complaint portal raise no alert', async (t) => {
  const {deps, auditor, start, set} = await staffedOffice(t)
  t.is((await start()).status, 200)
  await set('office.phone', '0 4500 0001')
  await set('backup.kept', '7')
  await set('report.open', 'on')
  await runJobs(deps)
  t.deepEqual(await readOpenAlertTexts(auditor), [])
})

test('changing a setting raises an alert with its values and dates, and a later change does not remove that alert', async (t) => {
  const {auditor, set} = await staffedOffice(t)
  await set('report.open', 'on', {to: '20/1/2570'})
  await set('report.open', 'off')
  await set('backup.kept', '1', {from: '1/2/2570'})
  await set('backup.kept', '7')
  const [, ahead, closed, ending] = await readOpenAlertTexts(auditor)
  t.regex(String(ahead), /จาก “7 .*” เป็น “1 .*” ตั้งแต่ 1 ก.พ. 2570/)
  t.regex(String(closed), /จาก “เปิด” เป็น “ปิด”/)
  t.regex(String(ending), /ถึง 20 ม.ค. 2570 หลังจากนั้นเป็น “ปิด”/)
})

test('changing past holidays raises an alert, whether one date or the whole year is changed', async (t) => {
  const {admin, auditor} = await staffedOffice(t)
  for (const day of ['20/1/2570', '12/1/2570'])
    t.is((await admin.post('/settings/holidays', {day, name: 'วันหยุดพิเศษ', reason: 'มติ'})).status, 303)
  await admin.post('/settings/holidays/years', {year: '2570', days: '1/1/2570 ปีใหม่\n13/1/2570 พิเศษ', reason: 'มติ'})
  t.deepEqual(
    (await readOpenAlertTexts(auditor)).map((text) => text.split(': ')[1]),
    ['เพิ่ม 13 ม.ค. 2570, ยกเลิก 12 ม.ค. 2570', 'เพิ่ม 12 ม.ค. 2570'],
  )
})
