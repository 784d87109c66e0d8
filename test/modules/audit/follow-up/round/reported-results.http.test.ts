import test from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpDistrictRound} from '../../../../support/modules/audit/district-round.ts'
import {
  findSignedCopyLink,
  replyLetter,
  replyRow,
  setUpFollowUpRound,
} from '../../../../support/modules/audit/follow-up-round.ts'

const replyPath = (id: string) => `/audit/findings/${id}/progress-letter`
const reportPath = (to: string) => `/audit/findings/report?from=2027-01-01&to=${to}`

test('a reply that only disagrees is the latest result, and the next round’s letter does not start corrective action', async (t) => {
  const {chief, auditor, register, send, startAndSend, finding, on} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'บัญชีพัก')
  await startAndSend()
  on('2027-02-03')
  const disagreement = replyRow(id, {stance: 'disagree', reasons: 'ล้างบัญชีแล้ว'})
  await send(replyPath(id), {...replyLetter, doneOn: '3/2/2570', ...disagreement})
  on('2027-04-05')
  const next = await startAndSend({letter: 'มห 301'})
  t.is((await finding(id)).state, 'responded')
  t.regex(
    await fetchPageText(auditor, (await readPageJson(auditor, next)).rows[0].letters[0].href),
    /3 ก.พ. 2570 ไม่เห็นด้วย เหตุผล: ล้างบัญชีแล้ว/,
  )
  for (const to of ['2027-03-31', '2027-04-05'])
    t.regex(
      await fetchPageText(chief, reportPath(to)),
      /หน่วยรับตรวจชี้แจงแล้ว.*ผลการติดตามล่าสุด ไม่เห็นด้วย.*ล้างบัญชีแล้ว.*เมื่อวันที่ 3 ก.พ. 2570/,
    )
  t.notRegex(await fetchPageText(chief, reportPath('2027-02-02')), /ล้างบัญชีแล้ว/)

  await send(replyPath(id), {...replyLetter, doneOn: '5/4/2570', ...replyRow(id, {percent: '40', words: 'กำลังทบทวน'})})
  t.regex(await fetchPageText(chief, reportPath('2027-04-05')), /รอผลการแก้ไข.*ผลการติดตามล่าสุด กำลังทบทวน/)
  t.regex(await fetchPageText(chief, reportPath('2027-03-31')), /2570 หน่วยรับตรวจชี้แจงแล้ว/)
})

test('a reply with only a receipt states its amount, and the next letter keeps the earlier percentage', async (t) => {
  const {chief, auditor, register, send, startAndSend} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'เบิกซ้ำ', {toReturn: '1,000'})
  await send(replyPath(id), {...replyLetter, ...replyRow(id, {stance: 'agree', percent: '65', words: 'เรียกคืนแล้ว'})})
  await send(replyPath(id), {...replyLetter, paperNumber: 'มห 8', ...replyRow(id, {returned: '400'})})
  t.regex(await fetchPageText(chief, reportPath('2027-01-15')), /ผลการติดตามล่าสุด แจ้งการส่งเงินคืน 400 บาท/)
  const {rows} = await readPageJson(auditor, await startAndSend())
  t.regex(await fetchPageText(auditor, rows[0].letters[0].href), /ร้อยละ 65 เรียกคืนแล้ว 15 ม.ค. 2570 แจ้งการส่งเงินคืน 400/)
})

test('a partial reply stays partial when the other findings are settled', async (t) => {
  const {deps, register, send, startAndSend, replies} = await setUpFollowUpRound(t)
  const answered = await register('คลัง', 'เบิกซ้ำ')
  const settled = [await register('คลัง', 'ทะเบียนคุม'), await register('ที่ดิน', 'ค่าธรรมเนียม')]
  const round = await startAndSend()
  await send(replyPath(answered), {...replyLetter, ...replyRow(answered, {stance: 'agree'})})
  await deps.db.updateTable('finding').set({verifiedOn: '2027-01-15'}).where('id', 'in', settled).execute()
  t.deepEqual(await replies(round), [
    'ตอบบางส่วนเมื่อ 15 ม.ค. 2570 (1 จาก 2 ข้อ) ข้อที่เหลือไม่ต้องตอบแล้ว',
    'ไม่ได้ตอบ และไม่มีข้อที่ต้องตอบแล้ว',
  ])
})

test('the form for a report’s signed copy names the report’s period, and returns to that report', async (t) => {
  const {chief, register, send, on} = await setUpFollowUpRound(t)
  await register('คลัง', 'เบิกซ้ำ')
  const report = reportPath('2027-01-10')
  const form = await findSignedCopyLink(chief.client, report)
  t.regex(await fetchPageText(chief, form), /1 มกราคม พ.ศ. 2570 ถึงวันที่ 10 มกราคม/)
  t.is(await send(form, {paperNumber: 'มห 901', doneOn: '15/1/2570'}, chief), report)
  on('2027-04-05')
  const [correction = ''] = /\/[\w/-]+\/correction/.exec((await chief.client.get(report)).text) ?? []
  const text = await fetchPageText(chief, correction)
  t.regex(text, /1 ม.ค. 2570 – 10 ม.ค. 2570/)
  t.notRegex(text, /1 ตุลาคม/)
})

test('a period’s report marks the findings of an undecided audit report, and asks the governor to press only the others', async (t) => {
  const {deps, chief, steps} = await setUpDistrictRound(t, 'responses')
  async function readOverdueReport() {
    await deps.db.updateTable('finding').set({dueOn: '2026-10-01'}).execute()
    return fetchPageText(chief, `/audit/findings/report?from=2026-10-01&to=${deps.clock.today()}`)
  }
  const marks = (text: string) =>
    [/ยังไม่ได้พิจารณา:? \d ข้อ/, /\(รายงานการตรวจสอบยังไม่ได้รับการพิจารณา\)/, /ให้เร่งดำเนินการ/].map((it) => it.test(text))
  t.deepEqual(marks(await readOverdueReport()), [true, true, false])
  await steps.decided()
  t.deepEqual(marks(await readOverdueReport()), [false, false, true])
})

test('a reply needs no percentage, and no page says that a disputed finding is being corrected', async (t) => {
  const {
    id: unit,
    staff,
    chief,
    auditor,
    register,
    send,
    startAndSend,
    replies,
    finding,
    on,
  } = await setUpFollowUpRound(t)
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: unit('สำนักงานคลังจังหวัดมุกดาหาร')})
  const id = await register('คลัง', 'บัญชีพัก')
  await send(replyPath(id), {...replyLetter, ...replyRow(id, {stance: 'disagree', reasons: 'ล้างบัญชีแล้ว'})})
  await send(`/audit/findings/${id}/follow-ups`, {words: 'โทรสอบถามแล้ว ยังไม่ดำเนินการ'})
  for (const [reader, path] of [
    [chief, reportPath('2027-01-15')],
    [head, `/audits/findings/${id}`],
  ] as const)
    t.regex(await fetchPageText(reader, path), /รอผลการแก้ไข/)

  on('2027-01-20')
  const round = await startAndSend()
  await send(replyPath(id), {...replyLetter, doneOn: '20/1/2570', ...replyRow(id, {words: 'ยังคงไม่เห็นด้วย'})})
  t.deepEqual([await replies(round), (await finding(id)).percent], [['ตอบเมื่อ 20 ม.ค. 2570'], null])
  t.regex(await fetchPageText(chief, reportPath('2027-01-20')), /ผลการติดตามล่าสุด ยังคงไม่เห็นด้วย/)
  await send((await readPageJson(auditor, replyPath(id))).sections.at(-1).links[0].href, {reason: 'ผิดเรื่อง'})
  t.deepEqual(await replies(round), ['ยังไม่ตอบ'])
})

test('a letter and the report quote a response that came after the last progress report, even on its day', async (t) => {
  const {id: unit, staff, chief, auditor, register, send, startAndSend} = await setUpFollowUpRound(t)
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: unit('สำนักงานคลังจังหวัดมุกดาหาร')})
  const id = await register('คลัง', 'บัญชีพัก')
  await send(replyPath(id), {...replyLetter, ...replyRow(id, {stance: 'agree', percent: '20', words: 'เริ่มแล้ว'})})
  await send(`/audits/findings/${id}/response`, {stance: 'disagree', reasons: 'จะไม่ดำเนินการต่อ'}, head)
  const {rows} = await readPageJson(auditor, await startAndSend())
  t.regex(await fetchPageText(auditor, rows[0].letters[0].href), /เริ่มแล้ว 15 ม.ค. 2570 ไม่เห็นด้วย เหตุผล: จะไม่ดำเนินการต่อ/)
  t.regex(await fetchPageText(chief, reportPath('2027-01-15')), /ผลการติดตามล่าสุด ไม่เห็นด้วย/)
})

test('a reply that takes no position answers the letter, and the next letter asks for the position again', async (t) => {
  const {auditor, register, send, startAndSend, replies, on} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'บัญชีพัก')
  const round = await startAndSend()
  await send(replyPath(id), {...replyLetter, ...replyRow(id, {words: 'อยู่ระหว่างหารือกรม'})})
  t.deepEqual(await replies(round), ['ตอบเมื่อ 15 ม.ค. 2570'])
  on('2027-04-05')
  const {rows} = await readPageJson(auditor, await startAndSend({letter: 'มห 301'}))
  t.regex(await fetchPageText(auditor, rows[0].letters[0].href), /อยู่ระหว่างหารือกรม ยังไม่ได้ชี้แจง/)
})
