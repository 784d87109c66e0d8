import test, {type ExecutionContext} from 'ava'
import {fetchPageText, setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {openRenderedForm} from '../../../../support/pages/long-form.ts'

/** Sets up an audit with two answered findings, which are due on 31 March. */
async function setUp(t: ExecutionContext) {
  const office = await setUpFindingResponses(t)
  const {chief, address, report, several, answers, issues, withdraws, amends} = office
  const [first = '', second = ''] = await several('ขาดใบสำคัญ', 'เบิกซ้ำ')
  for (const id of [first, second]) await answers(id)
  const save = async (typed: Record<string, string> = {}) =>
    (await openRenderedForm(chief.client, `${address}/reporting`)).submit({propose: '', ...typed})
  return {
    ...office,
    ...{first, second, save},
    page: () => readPageJson(chief, report),
    async changeFindings() {
      await issues(await withdraws(second))
      await issues(await amends(first, {recommendation: 'ให้จัดทำทะเบียนคุม', dueOn: '30/6/2570'}))
      await answers(first)
    },
  }
}

test('a saved report’s summary, orders and due dates follow a withdrawn and an amended finding', async (t) => {
  const {chief, governor, report, first, save, page, changeFindings, sendsUp, rowOf} = await setUp(t)
  t.is(await save(), 'saved')
  t.regex((await page()).summary, /2 เรื่อง.*เบิกซ้ำ/s)
  t.is((await page()).orders.length, 2)
  await changeFindings()
  const {summary, orders} = await page()
  t.is(summary, 'มีข้อตรวจพบ 1 เรื่อง ดังนี้\n1. ขาดใบสำคัญ')
  t.like(orders, [{byWhen: '30 มิถุนายน พ.ศ. 2570'}])
  t.is(orders.length, 1)
  const printed = () => fetchPageText(chief, `${report}/print`)
  t.regex(await printed(), /มีข้อตรวจพบ 1 เรื่อง.*ข้อ 1 ให้จัดทำทะเบียนคุม.*ภายในวันที่ 30 มิถุนายน/)
  await postAndAssertAccepted(t, governor, `${await sendsUp()}/signature`, instructionDecisionInput)
  t.is((await rowOf(first)).dueOn, '2027-06-30')
  t.like(await page(), {summary, orders: [{what: orders[0].what}]})
  t.is((await page()).orders.length, 1)
})

test('an edited summary and edited orders show their differences, and block the submission until each is answered', async (t) => {
  const {chief, address, report, first, second, save, page, changeFindings, sendsUp} = await setUp(t)
  const summary = 'ภาพรวมพอใช้\nมีข้อตรวจพบ 2 เรื่อง ดังนี้\n1. ขาดใบสำคัญ\n2. เบิกซ้ำ'
  const edited = {[`byWhen-${first}`]: '15/4/2570', [`what-${second}`]: 'ให้คืนเงินที่เบิกซ้ำ'}
  t.is(await save({summary, ...edited}), 'saved')
  await changeFindings()
  t.like(await page(), {summary, orders: [{byWhen: '15 เมษายน พ.ศ. 2570'}, {what: 'ให้คืนเงินที่เบิกซ้ำ'}]})
  t.is((await chief.client.post(`${report}/proposal`, {route: 'governor', note: ''})).status, 409)
  t.is((await chief.client.get(`${report}/proposal`)).location, `${report}/edit`)
  t.regex(await fetchPageText(chief, `${address}/reporting`), /30 มิถุนายน/)
  t.regex(await save(), /^422/)
  t.is((await page()).changedSource, `${report}/edit`)
  const printClean = () => fetchPageText(chief, `${report}/print?copy=clean`)
  t.regex(await printClean(), /\(ร่าง\).*ยังไม่ควรลงนาม/)

  const [kept, withdrawn] = (await page()).orders
  for (const path of [withdrawn.edit, `${address}/reporting`])
    t.regex(await fetchPageText(chief, path), /ข้อตรวจพบของข้อเสนอนี้ถูกถอนแล้ว.*จะถูกลบออกจากรายงาน/)
  for (const [path, typed] of [
    [`${report}/edit`, {'difference:summary': 'apply'}],
    [kept.edit, {'difference:byWhen': 'keep'}],
    [withdrawn.edit, {'difference:what': 'take'}],
  ]) {
    t.is((await chief.client.get(`${report}/proposal`)).location, path)
    t.is(await (await openRenderedForm(chief.client, path)).submit(typed), 'saved')
  }
  t.notRegex(await printClean(), /\(ร่าง\)|ยังไม่ควรลงนาม/)
  await sendsUp()
  const sent = await page()
  t.is(sent.summary, 'ภาพรวมพอใช้\nมีข้อตรวจพบ 1 เรื่อง ดังนี้\n1. ขาดใบสำคัญ')
  t.like(sent.orders, [{byWhen: '15 เมษายน พ.ศ. 2570'}])
  t.is(sent.orders.length, 1)
})

test('the texts of a returned report that nobody edited follow the findings again', async (t) => {
  const {governor, save, page, changeFindings, sendsUp} = await setUp(t)
  t.is(await save(), 'saved')
  const returned = {...instructionDecisionInput, outcome: 'return', words: 'ทบทวน', returnTo: '0'}
  await postAndAssertAccepted(t, governor, `${await sendsUp()}/signature`, returned)
  await changeFindings()
  const {summary, orders} = await page()
  t.regex(summary, /1 เรื่อง/)
  t.deepEqual(
    orders.map(({byWhen}: {byWhen: string}) => byWhen),
    ['30 มิถุนายน พ.ศ. 2570'],
  )
})

test('the agency is asked for a response only while one is missing, and cannot tell that the report was submitted', async (t) => {
  const {head, engagementId, first, amends, issues, answers, save, sendsUp} = await setUp(t)
  await issues(await amends(first))
  const readStatus = async () => (await readPageJson(head, `/audits/${engagementId}`)).badge.label
  const statuses = [await readStatus()]
  await answers(first)
  statuses.push(await readStatus())
  await save()
  await sendsUp()
  statuses.push(await readStatus(), (await readPageJson(head, '/audits')).items[0].badge.label)
  t.deepEqual(statuses, ['ขอคำชี้แจง', 'รอรายงานผล', 'รอรายงานผล', 'รอรายงานผล'])
})
