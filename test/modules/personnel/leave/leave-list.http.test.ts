import test from 'ava'
import {pluckIds} from '#lib'
import {leaveRecordsPath} from '#modules/personnel/leave/leave.ts'
import {moveOfficialToUnit} from '../../../support/modules/performance/appraisals.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {readPageModel} from '../../../support/modules/salary/salary.ts'
import {readReportLines} from '../../../support/pages/report-lines.ts'

const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

test('the list of leave says who was away on a day, counts only approved days, and keeps each under the agency of its time', async (t) => {
  const {deps, id, as, named, province, treasury} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const vacation = await insertTestLeave(deps, id, ['vacation', '2026-11-09', '2026-11-13'])
  const sick = await insertTestLeave(deps, id, ['sick', '2026-11-10', '2026-11-10'])
  const later = await insertTestLeave(deps, id, ['personal', '2027-01-18', '2027-01-18'], {endsAtNoon: 1})
  const pending = await insertTestLeave(deps, id, ['personal', '2027-02-01', '2027-02-02'], {state: 'waiting'})
  await moveOfficialToUnit(deps, id, named(health).id, '2026-12-01')
  const read = (query: string) => readPageModel(hr, `${leaveRecordsPath}?${query}`)
  for (const [query, ids] of Object.entries({
    'on=10/11/2569': [vacation, sick],
    'away=today': [],
    'away=week': [later],
    'away=month': [later, pending],
    'in.fromDay=lastFiscalYear': [],
    'in.fromDay=thisFiscalYear': [vacation, sick, later, pending],
    [`unit=${treasury}`]: [vacation, sick],
  }))
    t.deepEqual(pluckIds((await read(query)).items).sort(), ids.toSorted(), query)
  t.like((await read('countBy=agency')).summary.lines, [
    {key: treasury, cells: [{value: 2}, {value: 5}]},
    {key: named(health).id, cells: [{value: 1}, {value: 0.5}]},
  ])
  t.is((await hr.getJson(`${leaveRecordsPath}?on=31/2/2570`)).status, 422)
})

test('an agency’s head finds no reason and no other agency in the list of leave, and cannot export it', async (t) => {
  const {deps, id, named, head, self} = await setUpOfficeForLeaveTests(t)
  const stranger = await insertTestOfficial(deps, named(health).id, {firstName: 'คนอื่น'})
  for (const who of [id, stranger])
    await insertTestLeave(deps, who, ['sick', '2026-11-10', '2026-11-10'], {reason: 'ไข้เลือดออก'})
  for (const end of ['', '?panel=filters']) {
    const text = (await readReportLines(head, leaveRecordsPath + end)).join()
    t.regex(text, /สมชาย/, end)
    t.notRegex(text, /ไข้เลือดออก|คนอื่น/, end)
  }
  t.is((await head.get(`${leaveRecordsPath}/export.xlsx`)).status, 403)
  t.is((await self.get(leaveRecordsPath)).status, 404)
})
