// Tests the payment lists sent to the office that pays salaries. The amounts on all the lists must add up to exactly
// what each official is owed. The arrears cover eight months, April to November.
import test, {type ExecutionContext} from 'ava'
import {countLeaveDays} from '#modules/personnel/leave/days.ts'
import {holidayCalendar} from '#services/settings'
import {addDays} from '#thai'
import {insertTestLeave} from '../../support/modules/personnel/leave.ts'
import {setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {submitWithOverrides} from '../../support/modules/salary/salary.ts'

async function april(t: ExecutionContext, name = 'เอก') {
  const office = await setUpSalaryAmendmentOffice(t)
  const drafted = await office.draft('04')
  const {round} = drafted
  await office.issue(drafted.order)
  const listed = async () =>
    (await office.payerList(`${round}/payer.xlsx`)).find((row) => row.ชื่อและนามสกุล.includes(name))
  /**
   * Records that the payment list was sent to the office that pays salaries, and returns the official's total arrears
   * on that list.
   */
  async function sendList() {
    const row = await listed()
    await office.save(`${round}/payer`)
    return row.ตกเบิกตามคำสั่งเลื่อน + row.ตกเบิกหรือเรียกคืนจากการแก้ไข
  }
  const lateSalary = () => office.ordered(office.people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  return {...office, ...drafted, listed, sendList, lateSalary}
}

for (const isToldBetween of [true, false])
  test(`an order that is cancelled and reissued is paid only once (payer list sent in between: ${isToldBetween})`, async (t) => {
    const {round, order, special, cancel, save, issue, ordersOf, listed, sendList} = await april(t)
    t.is(await sendList(), 3920)
    t.regex((await listed()).หมายเหตุ, /อย่าเบิกซ้ำ/)
    await cancel(special)
    await cancel(order)
    t.like(await listed(), {เงินเดือนใหม่: 28_000, ตกเบิกหรือเรียกคืนจากการแก้ไข: -3920})
    if (isToldBetween) await sendList()
    const before = await ordersOf(round)
    await save(`${round}/reopening`, {reason: 'ยกเลิกคำสั่งแล้ว'})
    await save(`${round}/orders`)
    await issue((await ordersOf(round)).find((href) => !before.includes(href)) ?? '')
    t.is(await sendList(), isToldBetween ? 3920 : 0)
  })

test('cancelling an amendment reclaims its arrears in the next list sent to the paying office', async (t) => {
  const {amend, cancel, lateSalary, sendList} = await april(t)
  await sendList()
  await lateSalary()
  const amendment = await amend()
  t.is(await sendList(), 4000)
  await cancel(amendment ?? '')
  t.is(await sendList(), -4000)
})

test('special pay that is cancelled and ordered again is not paid twice', async (t) => {
  const {special, amend, cancel, sendList} = await april(t, 'เพดาน')
  t.true((await sendList()) > 5000)
  await cancel(special)
  t.truthy(await amend())
  t.is(await sendList(), 0)
})

test('cancelling an order that was recorded late also reclaims its arrears for the months before the round', async (t) => {
  const {amend, cancel, lateSalary, listed, sendList} = await april(t)
  const late = await lateSalary()
  await amend()
  await sendList()
  await cancel(late)
  await amend()
  t.regex(JSON.stringify(await listed()), /ส่วนต่างก่อนรอบนี้.*ก\.พ\. 2570 เรียกคืน 500/)
})

test('an order dated after the paying office’s list was sent counts as unsent, and a superseded rate shows its end date', async (t) => {
  const {deps, people, round, amend, save, lateSalary, listed, ordered} = await april(t)
  await deps.db.updateTable('personnelOrder').set({orderedOn: '2027-11-11'}).execute()
  await lateSalary()
  await amend()
  await save(`${round}/payer`, {sentToPayerOn: '12/11/2570'})
  await ordered(people.เอก.id, 'salary', '1/11/2570', {toSalary: '30000'})
  t.like(await listed(), {
    ตกเบิกตามคำสั่งเลื่อน: 0,
    ตกเบิกหรือเรียกคืนจากการแก้ไข: 4000,
    หมายเหตุ: 'อัตราของรอบนี้ใช้ถึง 31 ต.ค. 2570 คำนวณใหม่ตามข้อมูลที่บันทึกภายหลัง',
  })
})

test('after an amendment, the paying office’s list contains only the officials whose pay changed', async (t) => {
  const {round, amend, lateSalary, sendList, payerList} = await april(t)
  const names = async (query = '') => (await payerList(`${round}/payer.xlsx${query}`)).map((row) => row.ชื่อและนามสกุล)
  const all = await names()
  t.is(all.length, 7)
  await sendList()
  await lateSalary()
  await amend()
  t.deepEqual(await names(), ['นายเอก ทดสอบ'])
  await sendList()
  t.deepEqual(await names(), ['นายเอก ทดสอบ'])
  t.deepEqual(await names('?everybody=yes'), all)
})

test('an order that was entered after the list was downloaded is on the next list, although it bears an earlier date', async (t) => {
  const {round, amend, save, lateSalary, listed} = await april(t)
  t.like(await listed(), {ตกเบิกตามคำสั่งเลื่อน: 3920, ตกเบิกหรือเรียกคืนจากการแก้ไข: 0})
  await lateSalary()
  await amend()
  await save(`${round}/payer`)
  t.like(await listed(), {ตกเบิกตามคำสั่งเลื่อน: 0, ตกเบิกหรือเรียกคืนจากการแก้ไข: 4000})
  await save(`${round}/payer`)
  t.regex((await listed()).หมายเหตุ, /อย่าเบิกซ้ำ/)
})

test('the unpaid days of approved leave earn no arrears', async (t) => {
  const {deps, people, listed} = await april(t)
  const {id} = people.เอก
  await insertTestLeave(deps, id, ['child-care', '2027-08-01', '2027-08-31'], {
    state: 'waiting',
    unpaidFrom: '2027-08-01',
  })
  await insertTestLeave(deps, id, ['sick', '2027-09-01', '2027-09-03'])
  t.like(await listed(), {ตกเบิกตามคำสั่งเลื่อน: 8 * 490})
  await insertTestLeave(deps, id, ['ordination', '2027-05-01', '2027-07-31'], {unpaidFrom: '2027-06-16'})
  t.like(await listed(), {ตกเบิกตามคำสั่งเลื่อน: 6.5 * 490})
})

test('leave beyond the yearly limit earns no arrears unless pay was granted, nor does unpaid leave with a spouse', async (t) => {
  const {deps, hr, people, listed} = await april(t)
  const {id} = people.เอก
  const arrears = async () => (await listed()).ตกเบิกตามคำสั่งเลื่อน
  async function statePay(leaveId: string, isFullyPaid: string) {
    const path = `/personnel/leave/${leaveId}/correction`
    const answer = await submitWithOverrides(hr, path, {isFullyPaid, why: 'ตามหนังสือ'})
    t.is(answer.status, 303, answer.text)
  }
  // These four months have more than the 60 paid working days, and lie before the round.
  await insertTestLeave(deps, id, ['sick', '2026-11-02', '2027-02-26'])
  await insertTestLeave(deps, id, ['personal', '2027-05-17', '2027-05-21'])
  await insertTestLeave(deps, id, ['sick', '2027-10-04', '2027-10-08'])
  const spouse = await insertTestLeave(deps, id, ['spouse', '2027-08-01', '2027-08-31'])
  t.is(await arrears(), 8 * 490)
  const sick = await insertTestLeave(deps, id, ['sick', '2027-06-01', '2027-06-15'])
  t.is(await arrears(), 7.5 * 490)
  await statePay(spouse, 'no')
  t.is(await arrears(), 6.5 * 490)
  await statePay(sick, 'yes')
  t.is(await arrears(), 7 * 490)
})

test('a leave that passes the yearly limit is paid up to its last paid working day', async (t) => {
  const {deps, people, listed} = await april(t)
  const {id} = people.เอก
  const calendar = await holidayCalendar(deps.db)
  const lastPaidDay = '2027-09-15'
  let from = lastPaidDay
  const days = () =>
    countLeaveDays({kind: 'personal', fromDay: from, toDay: lastPaidDay, startsAtNoon: 0, endsAtNoon: 0}, calendar)
  while (days() < 45) from = addDays(from, -1)
  await insertTestLeave(deps, id, ['personal', from, '2027-10-08'])
  t.like(await listed(), {ตกเบิกตามคำสั่งเลื่อน: 7.5 * 490})
})
