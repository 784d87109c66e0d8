import test, {type ExecutionContext} from 'ava'
import {leaveYearPath, officialLeaveTotalPath} from '#modules/personnel/leave/leave.ts'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {moveOfficialToUnit} from '../../../support/modules/performance/appraisals.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {readPageModel, submitWithOverrides} from '../../../support/modules/salary/salary.ts'
import {readReportLines} from '../../../support/pages/report-lines.ts'
import {signedInClient} from '../../../support/people.ts'

const winter = '2026-10-01'

async function setUp(t: ExecutionContext) {
  const office = await setUpOfficeForLeaveTests(t)
  const hr = await office.as({roles: ['hr-head'], unitId: office.province})
  return {
    ...office,
    hr,
    report: async (half: string, figures: Record<string, string>) =>
      t.is((await submitWithOverrides(hr, officialLeaveTotalPath(half, office.id), figures)).status, 303),
    /** Reads a column of the yearly table's workbook, down to the empty row before its notes. */
    async readColumn(query: string, heading: RegExp) {
      const lines = await readReportLines(hr, `${leaveYearPath}/export.xlsx?${query}`)
      const end = lines.findIndex((line) => line.startsWith(','))
      const [headings = [], ...rows] = lines.slice(0, end).map((line) => line.split(','))
      return rows.map((row) => row[headings.findIndex((each) => heading.test(each))])
    },
  }
}

test('the leave of a year by agency includes the days that were reported only as totals', async (t) => {
  const {deps, id, report, readColumn} = await setUp(t)
  await insertTestLeave(deps, id, ['sick', '2026-11-09', '2026-11-09'])
  await report(winter, {leaveDays: '4.5', vacationDays: '2', daysAway: '10'})
  t.deepEqual(await readColumn('countBy=agency', /วันลารวม/), ['16.5', '16.5'])
})

test('vacation and study leave that were reported for one half-year are in the official’s row', async (t) => {
  const {report, readColumn} = await setUp(t)
  await report(winter, {vacationDays: '2', daysAway: '10'})
  t.deepEqual([await readColumn('', /^ลาพักผ่อน/), await readColumn('', /^ลาอื่น/)], [['2'], ['10']])
})

test('a pending request takes no days away from a reported total', async (t) => {
  const {deps, id, report, readColumn} = await setUp(t)
  await insertTestLeave(deps, id, ['sick', '2026-11-09', '2026-11-09'])
  await deps.db.updateTable('officialLeave').set({state: 'waiting'}).execute()
  await report(winter, {leaveDays: '4'})
  t.deepEqual(await readColumn('', /มีแต่ยอด/), ['4'])
})

test('leave is unknown, and not 0, for an office or an official without forms and totals', async (t) => {
  const {deps, id, hr, named, treasury, report} = await setUp(t)
  await report(winter, {leaveDays: '4', lateTimes: '3'})
  await moveOfficialToUnit(deps, id, named('กลุ่มงานปกครอง').id, '2026-12-01')
  await insertTestOfficial(deps, treasury)
  for (const [column, figure] of Object.entries({total: 4, withoutForms: 4, lateTimes: 3})) {
    const {summary} = await readPageModel(hr, `${leaveYearPath}?countBy=agency&measure=sum:${column}`)
    t.like(summary.lines, [{cells: [{value: 1}, {value: figure}]}, {key: treasury, cells: [{value: 2}, {value: null}]}])
  }
})

test('the example’s leave of 2569 by agency adds up to the totals that were reported', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const {summary} = await readPageModel(hr, `${leaveYearPath}?year=2569&countBy=agency`)
  t.like(summary.total.cells.slice(1, 3), [{value: 856.5}, {value: null}])
})

test('a year with totals for one half says which half it lacks, and for how many people', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  for (const [column, value, people] of [
    ['total', 856.5, 391],
    ['lateTimes', 312, 378],
  ]) {
    const query = `year=2569&countBy=agency&measure=sum:${column}`
    const {summary, notes, summaryChart} = await readPageModel(hr, `${leaveYearPath}?${query}`)
    const gap = /ยังขาดข้อมูลช่วง 1 ต.* 2568 ถึง 31 ม.* 2569 ของบุคลากร 378 คน/
    t.like(summary.total.cells[1], {value, lacks: `ขาดข้อมูล ${people} รายการ`})
    t.regex(notes.join('\n'), gap)
    t.regex(JSON.stringify(summaryChart), /\d\*/)
    t.regex((await readReportLines(hr, `${leaveYearPath}/export.xlsx?${query}`)).join('\n'), gap)
  }
  const [{total, cells}] = (await readPageModel(hr, `${leaveYearPath}?year=2569&q=กนกวรรณ ภูมาบุตร`)).items
  t.is(total, 0)
  t.regex(JSON.stringify(cells[1].lines), /ยังขาดข้อมูลช่วง 1 ต.ค. 2568.*ยังขาดวันลาพักผ่อนช่วง 1 เม.ย. 2569/)
})

test('an official’s row says what its total lacks, which is never a half-year that has not begun', async (t) => {
  const {hr, report, readColumn} = await setUp(t)
  const readTotal = async () => (await readPageModel(hr, leaveYearPath)).items[0].cells[1]
  await report(winter, {leaveDays: '0'})
  t.regex((await readTotal()).lines[0]?.text ?? '', /^ยังขาดวันลาพักผ่อนช่วง 1 ต.* 2569 ถึง 31 ม.* 2570$/)
  t.regex((await readColumn('', /^ส่วนที่ยังขาด: วันลารวม/))[0] ?? '', /^วันลาพักผ่อนช่วง 1 ต/)
  await report(winter, {leaveDays: '0', vacationDays: '2'})
  const {text, lines} = await readTotal()
  t.deepEqual([text, lines], ['2', []])
})
