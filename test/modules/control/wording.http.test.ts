import test from 'ava'
import {changeSettings} from '#services/settings'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {readControlSection, setUpInternalControlOffice} from '../../support/modules/control/control.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {addedWordingSentencePattern, addSentenceViaWordingEditor} from '../../support/services/form-wording.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('all three internal control approval requests keep the secretary’s edited wording when they are decided', async (t) => {
  const {deps, secretary, auditor, send, decide, call} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  async function rewordAndDecide(form: string, outcome: string) {
    await addSentenceViaWordingEditor(t, form, secretary.client, auditor.client)
    const request = await send(secretary, form)
    await decide(request, outcome)
    t.regex(await fetchPrintedDocumentText(secretary.client, `${request}/print`), addedWordingSentencePattern)
  }
  const {report, reviewed} = await call()
  await reviewed()
  t.regex((await secretary.client.get(`${report}/print/1`)).text, /ยังไม่ได้ตรวจสอบกับต้นฉบับ/)
  await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตรวจแล้ว', {'control.formsChecked': 'on'}))
  t.notRegex((await secretary.client.get(`${report}/print/1`)).text, /ยังไม่ได้ตรวจสอบกับต้นฉบับ/)
  await rewordAndDecide(`${report}/proposal`, 'sign')

  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  const risk = {kind: 'corruption', process: 'การจัดซื้อ', risk: 'เอื้อผู้ขาย', likelihood: '3', impact: '4'}
  const response = {response: 'reduce', measure: 'หมุนเวียนกรรมการ', owner: 'พัสดุ', dueOn: '30/6/2570'}
  await send(secretary, `${plan}/risks/new`, {...risk, ...response})
  t.regex(await fetchPrintedDocumentText(secretary.client, `${plan}/print`), /ข้อควรทราบสำหรับผู้ลงนาม.*เกณฑ์ที่ระบบกำหนด/s)
  await rewordAndDecide(`${plan}/proposal`, 'approve')
  t.notRegex(await fetchPrintedDocumentText(secretary.client, `${plan}/print`), /เกณฑ์ที่ระบบกำหนด/)
  t.regex(await fetchPrintedDocumentText(secretary.client, `${plan}/results/print`), /บันทึกผลอีก 1 รายการ/)
  const result = {progress: 'done', progressWords: 'หมุนเวียนแล้ว', likelihoodAfter: '1', impactAfter: '4'}
  await send(secretary, (await readControlSection(secretary, plan, 'risks')).entries[0].ways[0].href, result)
  await rewordAndDecide(`${plan}/results`, 'note')
})

test('a form recorded as a scan links to the scan and has no signature block', async (t) => {
  const {secretary, send, call} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  const {client} = secretary
  const {report, first} = await call()
  async function assertCoverSheet(print: string) {
    const {text} = await client.get(print)
    t.notRegex(text, /class="sign-line"|<table/)
    t.regex(text, /มห 0003\/55.*นายสมชาย ใจดี/)
    t.is((await client.get(/\/files\/\w+/.exec(text)?.[0] ?? '/files/none')).status, 200)
  }
  const paper = {doneOn: '20/11/2569', paperNumber: 'มห 0003/55', signer: 'นายสมชาย ใจดี'}
  await sendWithScan(client, `${first.own}/from-paper`, paper)
  await assertCoverSheet(`${first.own}/print`)
  t.is((await client.get(`${first.own}/print?as=word`)).status, 200)
  await send(secretary, `${first.own}/return`, {returnedWords: 'ไม่ครบ'})
  t.regex(await fetchPrintedDocumentText(client, `${first.own}/print`), /ส่งคืนให้แก้ไข: ไม่ครบ.*ยังไม่ได้กรอก ปค\.4/s)
  await first.write()
  await first.submit()
  t.regex((await client.get(`${first.own}/print`)).text, /<table.*class="sign-line"/s)
  await assertCoverSheet(`${first.own}/print?edition=1`)
  await sendWithScan(client, `${report}/from-paper`, paper)
  for (const form of [1, 4, 5]) await assertCoverSheet(`${report}/print/${form}`)
})
