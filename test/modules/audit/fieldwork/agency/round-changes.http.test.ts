import test from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {
  approveInput,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {districtOffice, setUpDistrictRound} from '../../../../support/modules/audit/district-round.ts'
import {open, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'

test('one agency’s part of a common finding is withdrawn before the report in that agency’s name', async (t) => {
  const {chief, auditor, engagement, findings, submit, steps} = await setUpDistrictRound(t, 'drafts')
  const id = (await findings())[1]?.id
  const edition = await submit(auditor, `/audit/findings/${id}/editions/withdrawal`, () => ({reason: 'พบใบนำส่ง'}))
  await postAndAssertAccepted(t, chief, `${edition}/issue`, {letter: 'มห 9', version: '1'})
  for (const step of [steps.responses, steps.decided]) await step()
  const report = await fetchPageText(chief, `${engagement}/report/print`)
  t.regex(report, /ข้อตรวจพบที่ 1 \(เฉพาะส่วนของที่ทำการปกครองอำเภอดงหลวง\) นำส่งเงินล่าช้า ถอนเมื่อ/)
  t.regex(report, /เห็นด้วย 1 ข้อ \(ข้อที่ 1 ของอำเภอดอนตาล และอำเภอคำชะอี\)/)
  t.is((await fetchPageText(chief, `${engagement}/report/letter?all`)).match(/รายงานผลพร้อมหลักฐาน/g)?.length, 2)
})

test('withdrawing one agency’s part after the signature ends its order, and the orders keep their numbers', async (t) => {
  const {chief, auditor, governor, engagement, findings, submit, heads} = await setUpDistrictRound(t, 'decided')
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 301'}))
  const id = (await findings())[1]?.id
  const edition = await submit(auditor, `/audit/findings/${id}/editions/withdrawal`, () => ({reason: 'พบใบนำส่ง'}))
  const request = await postAndAssertAccepted(t, chief, `${edition}/proposal`, {
    route: 'governor',
    note: '',
    version: '1',
  })
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  const {orders} = await readPageJson(chief, `${engagement}/report`)
  t.like(orders, [{number: 1}, {number: 1, byWhen: null, about: 'ข้อตรวจพบที่ 1 ถอนแล้ว'}, {number: 1}])
  t.regex(
    await fetchPageText(chief, `${engagement}/report/print`),
    /1 \(เฉพาะส่วนของที่ทำการปกครองอำเภอดงหลวง\) ถอนภายหลัง/,
  )
  const dueDates = await Array.fromAsync(heads.slice(0, 2), async (head) => {
    const [{href}] = (await readPageJson(head, '/audits')).items
    return Boolean((await readPageJson(head, href)).orders[0].byWhen)
  })
  t.deepEqual(dueDates, [true, false])
})

test('the recipients of a round’s whole report get a letter number of their own', async (t) => {
  const {chief, engagement, deps, areas} = await setUpDistrictRound(t, 'decided')
  const form = await open(chief, `${engagement}/closing`)
  const typed = {letter: 'มห 301', others: 'สตง.'}
  t.deepEqual(wrongFields(await form.post(typed)), ['copiesLetter'])
  t.deepEqual(wrongFields(await form.post({...typed, copiesLetter: 'มห 303'})), ['copiesLetter'])
  await form.post({...typed, copiesLetter: 'มห 400'})
  const entries = deps.db.selectFrom('distribution').select('recipient').where('paper', '=', 'report')
  t.deepEqual(await Array.fromAsync(['มห 301', 'มห 400'], (it) => entries.where('letter', '=', it).execute()), [
    [{recipient: districtOffice('ดอนตาล')}],
    [{recipient: 'สตง.'}],
  ])
  t.regex(await fetchPageText(chief, areas[1] ?? ''), / 4 (พ\.ย\.|พฤศจิกายน)/)
})

test('ending fieldwork asks about an agency whose notice was never recorded', async (t) => {
  const {chief, auditor, engagement, rows, submit, steps} = await setUpDistrictRound(t, 'opened')
  await submit(auditor, `${engagement}/programme/procedures/new`, () => ({what: 'ก', 'what-2': 'ข', sign: 'yes'}))
  const later = {[`later-${(await rows())[4]?.id}`]: 'yes'}
  await submit(chief, `${engagement}/preparation`, () => ({letter: 'มห 101', approve: 'yes', ...later}))
  for (const step of [steps.fieldwork, steps.results]) await step()
  const form = await open(chief, `${engagement}/wrap-up`)
  const {text} = await form.post({...form.fillRows({reviewed: 'yes'}), letter: 'มห 201', confirmed: 'none'})
  t.regex(text, /ยังไม่ได้แจ้ง[^<,]*หนองสูง/)
})

test('an agency’s letter on an amended report says so, and cites its first result letter', async (t) => {
  const {chief, governor, engagement, submit} = await setUpDistrictRound(t, 'decided')
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 301'}))
  await submit(chief, `${engagement}/report/revision`, () => ({reason: 'ยอดผิด'}))
  const request = await postAndAssertAccepted(t, chief, `${engagement}/report/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${request}/signature`, instructionDecisionInput)
  const letters = await fetchPageText(chief, `${engagement}/report/letter?all`)
  t.deepEqual(
    [...letters.matchAll(/ตามรายงานฉบับที่ 2\) เรียน \S+ อ้างถึง \S+ ที่ มห (\d+)/g)].map(([, number]) => number),
    ['301', '302', '303', '304', '305'],
  )
})
