import test from 'ava'
import type {Client} from '../../support/app.ts'
import {lateOffice} from '../../support/late-papers.ts'
import {appraisalOffice, openRound} from '../../support/performance/appraisals.ts'
import {correct} from '../../support/personnel/official-form.ts'
import {salaryOffice} from '../../support/salary/salary.ts'

const move = async (hr: Client, {id}: {id: string}, statusSince: string, status = 'รับราชการที่อื่น') =>
  (await correct(hr, id, {status, statusManner: 'change', statusSince})).status

test('whoever moves out on the day of the increase is raised here, and the payer is told of the move', async (t) => {
  const {people, ordered, draft, issue, payerList} = await lateOffice(t)
  await ordered(people.เอก.id, 'move-out', '1/4/2570', {otherOffice: 'สำนักงานพลังงานจังหวัดนครพนม'})
  const {round, order} = await draft('04')
  await issue(order)
  const row = (await payerList(`${round}/payer.xlsx`)).find((each) => each.ชื่อและนามสกุล.includes('เอก'))
  t.like(row, {เงินเดือนใหม่: 28_490})
  t.falsy(row.ตกเบิกตามคำสั่งเลื่อน)
  t.regex(row.หมายเหตุ, /ย้ายหรือโอนออกตั้งแต่/)
})

test('the day of the payroll decides the pool; months elsewhere count, and their leave is not taken for none', async (t) => {
  const {hr, deps, people, answered} = await salaryOffice(t)
  await move(hr, people.เอก, '1/3/2570')
  await move(hr, people.โท, '1/10/2568')
  await move(hr, people.โท, '1/2/2570', 'ปฏิบัติราชการ')
  const {row} = await answered()
  t.is(await row('เอก'), undefined)
  const line = deps.db.selectFrom('salaryLine').select('recorded').where('officialId', '=', people.โท.id)
  const {recorded} = await line.executeTakeFirstOrThrow()
  t.like(JSON.parse(recorded), {monthsServed: 6, monthsSuspended: 0, leaveDays: null})
})

test('forms that are made after a move include whoever was here in the last month of the round', async (t) => {
  const office = await appraisalOffice(t, {today: '2027-04-05'})
  const {hr, deps, official, colleague} = office
  t.deepEqual([await move(hr, official, '1/4/2570'), await move(hr, colleague, '1/3/2570')], [303, 303])
  await openRound(t, office)
  const forms = deps.db
    .selectFrom('appraisal')
    .select('officialId')
    .where('officialId', 'in', [official.id, colleague.id])
  t.deepEqual(await forms.execute(), [{officialId: official.id}])
})
