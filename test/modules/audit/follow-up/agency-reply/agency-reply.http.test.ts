import test, {type ExecutionContext} from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {submitWithScan} from '../../../../support/modules/audit/audit-paper.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {evidenceUploads, verificationInput} from '../../../../support/modules/audit/duties.ts'
import {replyLetter, replyRow, setUpFollowUpRound} from '../../../../support/modules/audit/follow-up-round.ts'
import {createFormSubmitterForLink} from '../../../../sweeps/duties/linked-form.ts'

/** The treasury office has an unanswered finding, and a closed one with 1,000 baht outstanding. */
async function setUpReply(t: ExecutionContext) {
  const office = await setUpFollowUpRound(t)
  const {register, send, chief} = office
  const open = await register('คลัง', 'ทะเบียนคุม', {toReturn: '500'})
  const closed = await register('คลัง', 'เบิกซ้ำ', {toReturn: '1,000'})
  const verify = (id: string) =>
    createFormSubmitterForLink(t, chief.client, `/audit/findings/${id}/verification`).send(
      verificationInput('2027-01-15'),
      evidenceUploads,
    )
  await verify(closed)
  await send(`/audit/findings/${closed}/closure`, {words: 'ยุติ', unreturnedReason: 'ผ่อนชำระ'}, chief)
  return {...office, open, closed, verify, path: `/audit/findings/${open}/progress-letter`}
}

test('one form records a response, progress and receipts, and one form withdraws them all', async (t) => {
  const {auditor, open, closed, path, send, register, finding, deps} = await setUpReply(t)
  const blank = await register('คลัง', 'ไม่ได้กล่าวถึง')
  await register('ที่ดิน', 'ของหน่วยอื่น')
  t.notRegex(await fetchPageText(auditor, path), /ของหน่วยอื่น/)
  await send(path, {
    ...replyLetter,
    ...replyRow(open, {stance: 'agree', percent: '100', words: 'ครบแล้ว', returned: '500', receiptOn: '10/1/2570'}),
    ...replyRow(closed, {returned: '300', reference: 'บ.12'}),
  })
  t.like(await finding(open), {respondedOn: '2027-01-15', doneReportedOn: '2027-01-15', returned: 500_00})
  t.like(await finding(closed), {state: 'closed', returned: 300_00})
  t.like(await finding(blank), {state: 'issued', version: 1})
  const receipts = deps.db.selectFrom('findingReceipt').select(['receivedOn', 'reference']).orderBy('id')
  t.deepEqual(await receipts.execute(), [
    {receivedOn: '2027-01-10', reference: null},
    {receivedOn: '2027-01-15', reference: 'บ.12'},
  ])

  const listWithdrawals = async () =>
    (await readPageJson(auditor, path)).sections.flatMap(({links}: {links: []}) => links)
  const [{href}, ...others] = await listWithdrawals()
  t.deepEqual(others, [])
  await send(href, {reason: 'ผิดหน่วย'})
  t.like(await finding(open), {state: 'issued', percent: null, doneReportedOn: null, returned: null})
  t.like(await finding(closed), {returned: null})
  t.deepEqual([await receipts.execute(), await listWithdrawals()], [[], []])
})

test('a reply that a later step depends on is not withdrawn from any finding', async (t) => {
  const {auditor, open, closed, path, send, refused, finding, verify} = await setUpReply(t)
  const rows = {
    ...replyRow(open, {stance: 'agree', percent: '100', words: 'ครบ'}),
    ...replyRow(closed, {returned: '300'}),
  }
  await send(path, {...replyLetter, ...rows})
  await verify(open)
  const {href} = (await readPageJson(auditor, path)).sections.at(-1).links[0]
  t.regex(await refused(href, {reason: 'ผิด'}), /ออกจาก “ทะเบียนคุม” ไม่ได้ มีการบันทึกขั้นตอนถัดไปแล้ว/)
  t.is((await finding(closed)).returned, 300_00)
})

test('an incomplete reply gets all its errors at once', async (t) => {
  const {auditor, open, closed, path, refused} = await setUpReply(t)
  t.regex(await refused(path, replyLetter), /อย่างน้อยหนึ่งข้อ/)
  const rows = {...replyRow(open, {percent: '50', reference: 'บ.1'}), ...replyRow(closed, {returned: '1,001'})}
  const answer = await auditor.client.postJson(path, {...replyLetter, doneOn: '1/10/2569', ...rows})
  t.deepEqual(
    Object.keys(answer.json().error.fields).sort(),
    ['doneOn', 'scans', `stance-${open}`, `words-${open}`, `returned-${open}`, `returned-${closed}`].sort(),
  )
})

test('a receipt that is already recorded raises a question, and one with the same number is not counted again', async (t) => {
  const {auditor, closed, path, send, refused, finding} = await setUpReply(t)
  await send(`/audit/findings/${closed}/receipts/new`, {amount: '300', reference: 'บ.12'})
  const reply = (returned: string, reference = '') => ({...replyLetter, ...replyRow(closed, {returned, reference})})
  t.regex(await refused(path, reply('300')), /มีรายการรับเงินคืน 300 บาท .* อยู่แล้ว/)
  t.regex(await refused(path, reply('200', 'บ.12')), /มีใบเสร็จเลขที่นี้แล้ว/)
  t.regex(await refused(path, reply('300', 'บ.12')), /ไม่นับเงินซ้ำ/)
  await send(path, reply('300', 'บ.13'))
  t.is((await submitWithScan(auditor.client, path, reply('300', 'บ.12'))).status, 303)
  t.is((await finding(closed)).returned, 600_00)
})

test('an agency that writes about a closed finding’s debt without paying has replied', async (t) => {
  const {auditor, open, closed, path, send, startAndSend, replies} = await setUpReply(t)
  await send(path, {
    ...replyLetter,
    doneOn: '10/1/2570',
    ...replyRow(open, {stance: 'agree', percent: '100', words: 'ครบ', returned: '500'}),
  })
  const round = await startAndSend()
  const [row] = (await readPageJson(auditor, round)).rows
  t.like(row, {findings: 'ข้อตรวจพบ 1 ข้อ', badge: {label: 'ยังไม่ตอบ'}})
  await send(row.actions[0].href, {...replyLetter, ...replyRow(closed, {words: 'อยู่ระหว่างฟ้องคดี'})})
  t.deepEqual(await replies(round), ['ตอบเมื่อ 15 ม.ค. 2570'])
  const {text} = await auditor.client.get(`/audit/findings/${closed}`)
  await send(/"([^"]*follow-ups\/\w+\/mistake)"/.exec(text)?.[1] ?? '', {reason: 'ผิด'})
  t.deepEqual(await replies(round), ['ยังไม่ตอบ'])
})
