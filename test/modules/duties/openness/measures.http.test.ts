import test from 'ava'
import {setUpYearlyDutiesOffice} from '../../../support/modules/duties/duties.ts'
import {addAntiCorruptionMeasure} from '../../../support/modules/duties/openness.ts'
import {readGeneratedReportLines} from '../../../support/services/live.ts'

const done = {result: 'อบรมแล้ว 84 คน', spent: '40,500.50', doneOn: '10/1/2570'}

test('the public anti-corruption plan is generated from the recorded measures, and the public report from their results', async (t) => {
  const office = await setUpYearlyDutiesOffice(t)
  const {hr, head} = office
  t.is(await readGeneratedReportLines(office, 'anti-corruption-plan', 2570), null)
  t.is((await addAntiCorruptionMeasure(head)).status, 404)
  const [row] = (await addAntiCorruptionMeasure(hr)).json().plans[0].rows
  await addAntiCorruptionMeasure(hr, {title: 'ประกาศเจตนารมณ์', budget: '', dueOn: '30/9/2570'})
  t.is((await readGeneratedReportLines(office, 'anti-corruption-plan', 2570))?.[0], 'รวม 2 รายการ งบประมาณ 45,000 บาท')
  t.is(await readGeneratedReportLines(office, 'anti-corruption-report', 2570), null)
  t.is(await readGeneratedReportLines(office, 'integrity-measures', 2570), null)
  const waits = async () => (await hr.get('/')).text.includes(row.href)
  t.true(await waits())
  const change = {...row, dueOn: '20/1/2570', budget: '45000', ...done}
  t.is((await head.postJson(row.href, change)).status, 403)
  t.is((await hr.postJson(row.href, change)).status, 200)
  t.is((await hr.postJson(row.href, change)).status, 409)
  t.false(await waits())
  const report = (await readGeneratedReportLines(office, 'anti-corruption-report', 2570)) ?? []
  t.is(report[0], 'แล้วเสร็จ 1 จาก 2 รายการ ใช้จ่าย 40,500.50 บาท จากงบประมาณ 45,000 บาท')
  t.regex(report[2] ?? '', /ประกาศเจตนารมณ์.*ยังไม่มีรายงานผล/)
  t.is((await hr.postJson(`${row.href}/remove`, {version: 1})).status, 409)
  t.is((await hr.postJson(`${row.href}/remove`, {version: 2})).json().plans[0].rows.length, 1)
})

test('all validation errors of a measure are returned at once', async (t) => {
  const {hr} = await setUpYearlyDutiesOffice(t)
  const answer = await addAntiCorruptionMeasure(hr, {title: '', budget: '-1', dueOn: '1/10/2570', doneOn: '16/1/2570'})
  t.deepEqual(Object.keys(answer.json().error.fields).sort(), ['budget', 'doneOn', 'dueOn', 'result', 'title'])
  for (const year of ['x', '2572', '1e9']) t.is((await hr.get(`/duties/measures?year=${year}`)).status, 404)
})

test('the public page shows last year’s integrity and transparency assessment (ITA) result above the measures that respond to it', async (t) => {
  const office = await setUpYearlyDutiesOffice(t)
  const send = (fields: object) =>
    office.hr.postJson('/duties/measures/result?year=2569', {
      iit: '๘๘.๑',
      eit: '80',
      oit: '100',
      total: '90.43',
      ...fields,
    })
  t.deepEqual(Object.keys((await send({eit: '100.01', oit: '1.234'})).json().error.fields), ['eit', 'oit'])
  await send({analysis: 'ต่ำที่สุดด้านการใช้ทรัพย์สิน'})
  t.is((await send({})).status, 409, 'a second tab')
  await addAntiCorruptionMeasure(office.hr, {plan: 'integrity', ...done})
  t.regex(
    String(await readGeneratedReportLines(office, 'integrity-measures', 2570)),
    /2569.*88\.10.*90\.43.*การใช้ทรัพย์สิน.*อบรม 80 คน/,
  )
  t.regex(String(await readGeneratedReportLines(office, 'integrity-measures-report', 2570)), /อบรมแล้ว 84 คน/)
})

test('a year that has not begun has no ITA result', async (t) => {
  const {hr, year} = await setUpYearlyDutiesOffice(t)
  t.notRegex((await hr.get((await year('openness', 2571)).address)).text, /measures\/result/)
  const result = {iit: '90', eit: '90', oit: '90', total: '90'}
  t.is((await hr.post('/duties/measures/result?year=2571', result)).status, 404)
})

test('an overdue measure is in the governor’s briefing', async (t) => {
  const {hr, as} = await setUpYearlyDutiesOffice(t)
  await addAntiCorruptionMeasure(hr, {dueOn: '10/1/2570'})
  t.regex((await (await as('governor')).get('/monday/print')).text, /อบรมเรื่องผลประโยชน์ทับซ้อน/)
})
