import test from 'ava'
import type {Client} from '../../support/app.ts'
import {officialIn} from '../../support/officials.ts'
import {energy, model, salaryOffice} from '../../support/salary.ts'

const upload = (client: Client, round: string, ...rows: string[]) =>
  client.upload(`${round}/scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes: Buffer.from(rows.join('\n'))})

test('scores come from a workbook without an appraisal round, but not the sender’s own', async (t) => {
  const {hr, as, deps, id, people, confirmTable, begin} = await salaryOffice(t)
  const officialId = await officialIn(deps, id(energy), {firstName: 'ตนเอง', surname: 'ทดสอบ'})
  await confirmTable()
  const {round, row} = await begin('2026-10-01-officials')
  const officer = await as({roles: ['hr-officer'], officialId})
  t.is((await upload(officer, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,๙๐', 'โท ทดสอบ,89.99', 'ตนเอง ทดสอบ,99')).status, 303)
  const grades = async () => [(await row('เอก')).grade, (await row('โท')).grade, (await row('ตนเอง')).grade]
  t.deepEqual(await grades(), ['ดีเด่น', 'ดีมาก', null])
  await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,70', 'ตนเอง ทดสอบ,65')
  t.deepEqual(await grades(), ['ดี', 'ดีมาก', 'พอใช้'])
  t.is((await model(hr, (await row('เอก')).href)).history.length, 2)
  t.is((await upload(people.เอก.client, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,99')).status, 404)
})

test('a workbook with wrong rows records no score and names each row', async (t) => {
  const {hr, score, confirmTable, begin} = await salaryOffice(t)
  await score(['ตรี ทดสอบ,75'])
  await confirmTable()
  const {round, row} = await begin()
  const wrong = [
    ['เอก ทดสอบ,80', 'มากกว่าหนึ่งแถว'],
    ['ไม่มี ตัวตน,80', 'ไม่พบผู้นี้ในรอบนี้'],
    ['โท ทดสอบ,100.5', '100'],
    ['ตรี ทดสอบ,76', 'แจ้งผลไว้ 75'],
  ] as const
  const {status, text} = await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,90', ...wrong.map(([row]) => row))
  t.is(status, 422)
  for (const [at, [, why]] of wrong.entries()) t.regex(text, new RegExp(`แถว ${at + 3} [^<]*${why}`))
  t.is((await row('เอก')).grade, null)
})

test('no scores are taken once the orders are drafted', async (t) => {
  const {hr, answered, settle} = await salaryOffice(t)
  const {round} = await answered()
  await settle(round)
  t.is((await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,95')).status, 409)
})

test('a workbook gives both half-years of government employees', async (t) => {
  const {hr, somebody, save, confirmTable, begin} = await salaryOffice(t)
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null, salary: 1_890_000}
  for (const firstName of ['สัญญา', 'ครึ่งปี']) await somebody(energy, {...employee, firstName, surname: 'ทดสอบ'})
  await confirmTable()
  const {round, row} = await begin('2026-10-01-employees')
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  t.is((await upload(hr, round, 'ชื่อ-สกุล,ครั้งที่ ๑,ครั้งที่ ๒', 'สัญญา ทดสอบ,70,95', 'ครึ่งปี ทดสอบ,,90')).status, 303)
  t.is((await row('สัญญา')).grade, 'ดีมาก')
  t.like(await row('ครึ่งปี'), {verdict: 'not-eligible', why: 'มีผลการประเมินไม่ครบสองครึ่งปี'})
})
