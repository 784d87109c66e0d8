import test from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {
  approveInput,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {commonFinding, districtOffice, setUpDistrictRound} from '../../../../support/modules/audit/district-round.ts'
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

test('an agency and the auditors can still open the result letter on an earlier edition of the report', async (t) => {
  const {chief, governor, engagement, submit, heads} = await setUpDistrictRound(t, 'decided')
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 301'}))
  await submit(chief, `${engagement}/report/revision`, () => ({reason: 'ยอดผิด'}))
  const request = await postAndAssertAccepted(t, chief, `${engagement}/report/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${request}/signature`, instructionDecisionInput)
  const readNumber = async (reader: typeof chief, href: string) => (await readPageJson(reader, href)).letter
  const readReceived = () =>
    Array.fromAsync(heads.slice(0, 2), async (head) => {
      const {letters} = await readPageJson(head, (await readPageJson(head, '/audits')).items[0].href)
      const results: {href: string}[] = letters.filter(({href}: {href: string}) => href.includes('result'))
      return (await Array.fromAsync(results, ({href}) => readNumber(head, `${href}&edition=1`))).join()
    })
  t.deepEqual(await readReceived(), ['มห 301', 'มห 302'])
  await submit(chief, `${engagement}/closing`, () => ({letter: 'มห 401'}))
  t.deepEqual(await readReceived(), ['มห 301,มห 401', 'มห 302,มห 402'])
  const {papers} = await readPageJson(chief, `${engagement}/distribution`)
  for (const number of ['มห 301', 'มห 302', 'มห 402']) {
    const {links} = papers[2].rows.find(({letter}: {letter: string}) => letter === number)
    t.is(await readNumber(chief, links[0].href), number)
  }
})

test('the request to withdraw a finding cites the governor’s orders by their numbers in the report', async (t) => {
  const {chief, auditor, engagement, findings, submit, steps, cellNamer, inRow} = await setUpDistrictRound(t, 'results')
  const second = await inRow(1, {...commonFinding, title: 'เงินขาด', recommendation: 'ให้ชดใช้'})
  const failed = {[(await cellNamer())('outcome', 1, 3)]: 'failed', sign: 'yes'}
  await submit(auditor, `${engagement}/grid`, () => ({...second, ...failed}))
  for (const step of [steps.drafts, steps.responses, steps.decided]) await step()
  const own = (await findings()).at(-1)
  const edition = await submit(auditor, `/audit/findings/${own?.id}/editions/withdrawal`, () => ({reason: 'พบใบนำส่ง'}))
  const proposal = {route: 'governor', note: '', version: '1'}
  const request = await postAndAssertAccepted(t, chief, `${edition}/proposal`, proposal)
  t.regex(await fetchPageText(chief, request), /ข้อสั่งการที่ให้ไว้แก่หน่วยรับตรวจ ข้อ 2 \(ข้อตรวจพบที่ 2\)/)
})

test('the distribution list links to no draft letter before there can be one', async (t) => {
  const {chief, engagement, steps} = await setUpDistrictRound(t, 'notified')
  const countDrafts = async () => (await readPageJson(chief, `${engagement}/distribution`)).papers[1].agencies.length
  t.is(await countDrafts(), 0)
  await steps.fieldwork()
  t.is(await countDrafts(), 5)
})

test('the request to withdraw a finding and the follow-up report state the money that it concerns', async (t) => {
  const {chief, auditor, governor, findings, submit} = await setUpDistrictRound(t, 'decided')
  const id = (await findings())[1]?.id
  await submit(auditor, `/audit/findings/${id}/receipts/new`, () => ({amount: '300', receivedOn: '23/11/2570'}))
  const edition = await submit(auditor, `/audit/findings/${id}/editions/withdrawal`, () => ({reason: 'พบใบนำส่ง'}))
  const request = await postAndAssertAccepted(t, chief, `${edition}/proposal`, {
    route: 'governor',
    note: '',
    version: '1',
  })
  t.regex(await fetchPageText(chief, request), /ล่าช้า 12 ครั้ง.* 2,000 .* 300 .* 1,700 /)
  const showsDebt = async () => (await fetchPageText(chief, `/audit/findings/${id}`)).includes('1,700')
  t.true(await showsDebt())
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  t.false(await showsDebt())
  t.regex(
    await fetchPageText(chief, '/audit/findings/report?from=2027-10-01&to=2027-11-23'),
    /ที่ถอนแล้ว ไม่ต้องติดตามต่อ.*เดิมต้องส่งคืน 2,000 บาท ได้คืนแล้ว 300 บาท/,
  )
})
