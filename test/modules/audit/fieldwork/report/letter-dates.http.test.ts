// The number and dates of a draft letter agree everywhere, also after a correction.

import test from 'ava'
import {listFindingSteps} from '#modules/audit/follow-up/finding/step/step.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {
  land,
  setUpAuditOfSeveralAgencies as setUp,
  titles,
  titlesIn,
} from '../../../../support/modules/audit/several-agencies.ts'
import {openRenderedForm} from '../../../../support/pages/long-form.ts'
import {checkAndListRuleResults, setToday} from '../../../../sweeps/duties/scenarios.ts'

test('the first letter and a further letter treat their stated due dates alike, also in a correction', async (t) => {
  const {deps, chief, head, stranger, address, engagement} = await setUp(t)
  const dates = {onDay: '14/1/2570', responseDueOn: '25/1/2570'}
  const version = String((await engagement()).version)
  await postAndAssertAccepted(t, chief, `${address}/draft-report`, {...dates, letter: 'มห 1', version})
  await postAndAssertAccepted(t, chief, `${address}/report/draft-letter/sending`, {...dates, letter: 'มห 2'})
  const assertDueDates = async () => {
    for (const person of [head, stranger])
      t.like((await readPageJson(person, '/audits')).findings, [{dueOn: '2027-01-25'}])
    const steps = (await listFindingSteps(deps)).filter(({kind}) => kind === 'response')
    t.deepEqual(
      steps.map(({dueOn}) => dueOn),
      ['2027-01-25', '2027-01-25'],
    )
    const deadlines = await checkAndListRuleResults({deps}, 'comptroller-general/finding-responded', {full: true})
    t.deepEqual(
      deadlines.flatMap(({dueOn}) => dueOn ?? []),
      ['2027-01-25', '2027-01-25'],
    )
  }
  await assertDueDates()
  for (const [path, name] of Object.entries({correction: 'draftIssuedOn', 'report/draft-letter/correction': 'onDay'})) {
    const {form} = await readPageJson(chief, `${address}/${path}`)
    const typed = Object.fromEntries(form.list.map((it: {name: string; value: string}) => [it.name, it.value ?? '']))
    const input = {...typed, [name]: '15/1/2570', reason: 'ลงวันที่ผิด', version: String(form.version)}
    t.is((await chief.client.post(`${address}/${path}`, {...input, responseDueOn: ''})).status, 422, path)
    await postAndAssertAccepted(t, chief, `${address}/${path}`, input)
  }
  await assertDueDates()
})

test('the check of an agency’s response follows a correction of the due date alone', async (t) => {
  const {deps, chief, address, engagement} = await setUp(t)
  const letter = {onDay: '14/1/2570', responseDueOn: '25/1/2570', letter: 'มห 1'}
  await postAndAssertAccepted(t, chief, `${address}/draft-report`, {
    ...letter,
    version: String((await engagement()).version),
  })
  const listDueDates = async (options: {full?: true} = {}) =>
    (await checkAndListRuleResults({deps}, 'comptroller-general/finding-responded', options)).flatMap(
      ({dueOn}) => dueOn ?? [],
    )
  t.deepEqual(await listDueDates({full: true}), ['2027-01-25'])
  const {form} = await readPageJson(chief, `${address}/correction`)
  const typed = Object.fromEntries(form.list.map((it: {name: string; value: string}) => [it.name, it.value ?? '']))
  const input = {...typed, responseDueOn: '1/3/2570', reason: 'ขยายเวลา', version: String(form.version)}
  await postAndAssertAccepted(t, chief, `${address}/correction`, input)
  t.deepEqual(await listDueDates(), ['2027-03-01'])
})

test('a deadline that was missed before an amendment stays that of the letter, also after a correction', async (t) => {
  const {deps, chief, address, id, add, ofLand, sendFirst, amends, issues} = await setUp(t)
  await add({title: 'ไม่มีทะเบียนคุม', agencyId: id(land)})
  await sendFirst()
  const letter = {about: ofLand, onDay: '14/1/2570', responseDueOn: '25/1/2570', letter: 'มห 2'}
  await postAndAssertAccepted(t, chief, `${address}/report/draft-letter/sending`, letter)
  setToday(deps, '2027-02-01')
  await issues(await amends(ofLand))
  const listDeadlines = async () =>
    (await checkAndListRuleResults({deps, subjectId: ofLand}, 'comptroller-general/finding-responded')).map(
      ({state, dueOn}) => `${state} ${dueOn}`,
    )
  t.deepEqual(await listDeadlines(), ['past 2027-01-25', 'due 2027-02-16'])
  const correction = {...letter, responseDueOn: '29/1/2570', reason: 'ลงวันที่ผิด'}
  await postAndAssertAccepted(t, chief, `${address}/report/draft-letter/correction?about=${ofLand}`, correction)
  t.deepEqual(await listDeadlines(), ['past 2027-01-29', 'due 2027-02-16'])
})

const letters = {
  first: {path: 'correction', number: 'draftLetter', day: 'draftIssuedOn', title: titles[0]},
  further: {path: 'report/draft-letter/correction', number: 'letter', day: 'onDay', title: titles[1]},
}

for (const [which, {path, number, day, title}] of Object.entries(letters)) {
  for (const change of ['amends', 'withdraws'] as const)
    test(`the ${which} letter shows its corrected number and dates, but its original findings, after an auditor ${change} one`, async (t) => {
      const office = await setUp(t)
      const {deps, chief, address, own, ofLand, sendFirst, send, letter, issues} = office
      const finding = which === 'first' ? own : ofLand
      const stated = which === 'first' ? '3 กุมภาพันธ์ พ.ศ. 2570' : '11 กุมภาพันธ์ พ.ศ. 2570'
      const criteria = `ต้องส่งภายในวันที่ ${stated}`
      await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({criteria}).execute())
      await sendFirst()
      await send(ofLand)
      await issues(await office[change](finding))
      const corrected = {[number]: 'มห 204', [day]: '13/1/2570', responseDueOn: '1/3/2570'}
      await resubmitForm(t, chief, `${address}/${path}`, corrected)
      const text = await letter(which === 'first' ? undefined : ofLand)
      t.regex(text, /ที่ มห 204 .* 13 มกราคม 2570 .*ภายในวันที่ 1 มีนาคม พ\.ศ\. 2570 จะขอบคุณยิ่ง/)
      t.deepEqual([titlesIn(text), text.includes(criteria), text.includes('เบิกจ่าย 9 รายการ')], [[title], true, false])
    })

  test(`an amended finding of the ${which} letter is due on the later of the letter’s and the amendment’s dates`, async (t) => {
    const {chief, address, own, ofLand, sendFirst, send, amends, issues, rowOf} = await setUp(t)
    const finding = which === 'first' ? own : ofLand
    await sendFirst()
    await send(ofLand)
    await issues(await amends(finding))
    const {answerDueOn: amendedDueOn} = await rowOf(finding)
    for (const [responseDueOn, answerDueOn] of Object.entries({'20/1/2570': amendedDueOn, '1/3/2570': '2027-03-01'})) {
      await resubmitForm(t, chief, `${address}/${path}`, {responseDueOn})
      t.like(await rowOf(finding), {answerDueOn})
    }
  })

  test(`the ${which} letter raises a question if it sets a completion date that has passed`, async (t) => {
    const {deps, chief, address, ofLand, sendFirst, engagement} = await setUp(t)
    if (which === 'further') await sendFirst()
    const form = which === 'first' ? 'draft-report' : 'report/draft-letter/sending'
    const about: Record<string, string> =
      which === 'first' ? {version: String((await engagement()).version)} : {about: ofLand}
    async function send(dueOn: string) {
      await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({dueOn}).execute())
      return chief.client.post(`${address}/${form}`, {...about, onDay: '12/1/2570', letter: 'มห 2', confirmed: 'none'})
    }
    const question = /กำหนดแล้วเสร็จไว้วันที่ 11 มกราคม.* ซึ่งอยู่ก่อนวันที่ของหนังสือ/
    t.regex((await send('2027-01-11')).text, question)
    t.notRegex((await send('2027-01-12')).text, question)
  })
}

test('the audit’s page shows the audited agency’s due date, and that of its letter if an amendment has moved it', async (t) => {
  const {chief, address, own, sendFirst, amends, issues} = await setUp(t)
  await sendFirst()
  const letter = {onDay: '12/1/2570', responseDueOn: '25/1/2570', letter: 'มห 2'}
  await postAndAssertAccepted(t, chief, `${address}/report/draft-letter/sending`, letter)
  const stated = /หนังสือส่งร่างรายงานกำหนดไว้วันที่ 3 กุมภาพันธ์/
  t.notRegex(await fetchPageText(chief, address), stated)
  await issues(await amends(own, {answerDays: '30'}))
  t.regex(await fetchPageText(chief, address), new RegExp(`14 กุมภาพันธ์.{0,20}${stated.source}`))
})

test('a corrected title reaches the first letter only while the records say what the agency received', async (t) => {
  const {deps, chief, address, sendFirst, letter} = await setUp(t)
  await sendFirst()
  await resubmitForm(t, chief, `${address}/correction`, {title: 'ตรวจสอบเงินทดรอง'})
  t.regex(await letter(), /ตรวจสอบเงินทดรอง/)
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({criteria: 'เกณฑ์ใหม่'}).execute())
  await resubmitForm(t, chief, `${address}/correction`, {draftLetter: 'มห 98'})
  await resubmitForm(t, chief, `${address}/correction`, {draftLetter: 'มห 99', title: 'ตรวจสอบเงินยืม'})
  const text = await letter()
  t.regex(text, /ที่ มห 99 .*ตรวจสอบเงินทดรอง/)
  t.notRegex(text, /เกณฑ์ใหม่/)
})

test('another agency opens the letter that sent its finding, and the audited agency does not', async (t) => {
  const {head, stranger, ofLand, sendFirst, send} = await setUp(t)
  await sendFirst()
  await send(ofLand)
  const [{href}] = (await readPageJson(stranger, '/audits')).items
  const {letters, facts} = await readPageJson(stranger, href)
  t.notRegex(JSON.stringify(facts), /แจ้งเข้าตรวจ|มห 1/)
  t.like(letters, [{letter: `มห ${ofLand}`}])
  t.deepEqual(titlesIn(await fetchPageText(stranger, letters[0].href)), [titles[1]])
  t.is((await head.client.get(letters[0].href)).status, 404)
  t.is((await stranger.client.get(`${href}/letters?name=notice`)).status, 404)
})

test('a finding that is sent after the report’s orders were saved gets a proposed order, unlike one that was left out', async (t) => {
  const {chief, address, ofLand, sendFirst, send, add} = await setUp(t)
  const leftOut = (await add({title: 'ไม่มีทะเบียนคุม'})).slice(-26)
  await sendFirst()
  const save = async (typed: Record<string, string> = {}) =>
    (await openRenderedForm(chief.client, `${address}/reporting`)).submit({propose: '', ...typed})
  const countOrders = async () => (await readPageJson(chief, `${address}/report`)).orders.length
  t.is(await save({[`what-${leftOut}`]: ''}), 'saved')
  const saved = await countOrders()
  await send(ofLand)
  const {fields} = (await readPageJson(chief, `${address}/reporting`)).form
  t.deepEqual([`what-${ofLand}` in fields, `what-${leftOut}` in fields], [true, false])
  for (const _ of [1, 2]) t.is(await save(), 'saved')
  t.is(await countOrders(), saved + 1)
})
