import test from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  replyLetter,
  replyRow,
  roundsPath,
  setUpFollowUpRound,
} from '../../../../support/modules/audit/follow-up-round.ts'
import {deputyName, insertDeputyWithMandates} from '../../../../support/services/deputy.ts'

const replyPath = (id: string) => `/audit/findings/${id}/progress-letter`
const completion = (id: string) => replyRow(id, {stance: 'agree', percent: '100', words: 'ครบแล้ว', returned: '1,000'})

for (const isPrinted of [true, false])
  test(`a letter keeps the table of ${isPrinted ? 'its copy for signing' : 'its date'}, also when it is recorded again`, async (t) => {
    const {auditor, register, send, on} = await setUpFollowUpRound(t)
    const first = await register('คลัง', 'เบิกซ้ำ', {toReturn: '1,000'})
    await register('คลัง', 'ทะเบียนคุม', {toReturn: '500'})
    const round = await send(`${roundsPath}/new`)
    if (isPrinted) await auditor.client.get(`${round}/print?copy=clean`)
    on('2027-01-20')
    await send(replyPath(first), {...replyLetter, doneOn: '18/1/2570', ...completion(first)})
    if (isPrinted) await auditor.client.get(`${round}/print?copy=clean`)
    const sending = {letter: 'มห 101', sentOn: isPrinted ? '19/1/2570' : '16/1/2570'}
    async function record() {
      await send(`${round}/sending`, sending)
      const {href, correct} = (await readPageJson(auditor, round)).rows[0].letters[0]
      const text = await fetchPageText(auditor, href)
      t.regex(text, /จำนวน 2 ข้อ และมีเงินค้างส่งคืนรวม 1,500.* 1 เบิกซ้ำ.* 2 ทะเบียนคุม/)
      t.notRegex(text, /ครบแล้ว/)
      return correct
    }
    await send((await record()).replace('correction', 'withdrawal'), {reason: 'ผู้ลงนามผิด'})
    await record()
  })

test('letters that were printed for different signers are recorded with those signers', async (t) => {
  const {deps, id, auditor, register, send} = await setUpFollowUpRound(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated', agencies: [id('สำนักงานคลังจังหวัดมุกดาหาร')]})
  await register('คลัง', 'เบิกซ้ำ')
  await register('ที่ดิน', 'ค่าธรรมเนียม')
  const round = await send(`${roundsPath}/new`)
  t.is((await fetchPageText(auditor, `${round}/print?copy=clean`)).split(deputyName).length, 2)
  await send(`${round}/sending`, {letter: 'มห 101'})
  const letters: string[] = await Array.fromAsync(
    (await readPageJson(auditor, round)).rows,
    (row: {letters: {href: string}[]}) => fetchPageText(auditor, row.letters[0]?.href ?? ''),
  )
  t.deepEqual(
    letters.filter((text) => text.includes(`(${deputyName})`)).map((text) => text.includes('เบิกซ้ำ')),
    [true],
  )
})

test('a receipt alone does not answer for corrective action, and a later round ends the wait for a reply', async (t) => {
  const {auditor, register, send, startAndSend, replies, on} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'เบิกซ้ำ', {toReturn: '1,000'})
  const round = await startAndSend()
  await send(`/audit/findings/${id}/receipts/new`, {amount: '100', receivedOn: '15/1/2570'})
  t.deepEqual(await replies(round), ['ยังไม่ตอบ'])
  on('2027-04-05')
  t.is((await readPageJson(auditor, round)).step, 'remind')
  const next = await startAndSend({letter: 'มห 301'})
  on('2027-05-03')
  await send(replyPath(id), {
    ...replyLetter,
    doneOn: '30/4/2570',
    ...replyRow(id, {stance: 'agree', percent: '50', words: 'ก'}),
  })
  t.deepEqual([await replies(round), await replies(next)], [['ยังไม่ตอบ'], ['ตอบเมื่อ 30 เม.ย. 2570 ล่าช้ากว่ากำหนด']])
  t.is((await readPageJson(auditor, round)).step, 'report')
})

test('neither a withdrawn reply, its reason nor the round’s own letter is shown as the latest result', async (t) => {
  const {id, staff, chief, auditor, register, send, startAndSend, on} = await setUpFollowUpRound(t)
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  const finding = await register('คลัง', 'เบิกซ้ำ')
  const reply = (words: string) =>
    send(replyPath(finding), {...replyLetter, ...replyRow(finding, {stance: 'agree', percent: '50', words})})
  await reply('ข้อความเดิม')
  on('2027-01-20')
  await send((await readPageJson(auditor, replyPath(finding))).sections.at(-1).links[0].href, {reason: 'พิมพ์ยอดผิด'})
  await reply('ข้อความใหม่')
  await startAndSend()
  t.regex(await fetchPageText(chief, '/audit/findings/report?from=1/1/2570&to=20/1/2570'), /ผลการติดตามล่าสุด:? ข้อความใหม่/)
  const page = await fetchPageText(head, `/audits/findings/${finding}`)
  t.deepEqual(page.match(/ข้อความเดิม|ข้อความใหม่|ถอนรายงาน/g), ['ข้อความใหม่'])
})

test('a letter that was printed or once recorded stays when nothing is left to ask, until it is discarded', async (t) => {
  const {auditor, register, send, replies} = await setUpFollowUpRound(t)
  const ids = await Array.fromAsync(['คลัง', 'ที่ดิน'], (agency) => register(agency, `เรื่อง${agency}`, {toReturn: '1,000'}))
  const round = await send(`${roundsPath}/new`)
  await auditor.client.get(`${round}/print?copy=clean`)
  for (const id of ids) await send(replyPath(id), {...replyLetter, ...completion(id)})
  await send(`${round}/sending`, {letter: 'มห 101'})
  const readRow = async () => (await readPageJson(auditor, round)).rows[1]
  const [{href, correct}] = (await readRow()).letters
  t.regex(await fetchPageText(auditor, href), /มห 102.*รวม 1,000/)
  t.is((await auditor.client.get(correct.replace('correction', 'discard'))).status, 409)
  await send(correct.replace('correction', 'withdrawal'), {reason: 'ผู้ลงนามผิด'})
  t.regex(await fetchPageText(auditor, href), /รวม 1,000/)
  await send((await readRow()).actions.at(-1).href)
  t.is((await replies(round)).length, 1)
})

test('a period’s report lists a round that began earlier and was never reported', async (t) => {
  const {chief, register, startAndSend, on} = await setUpFollowUpRound(t)
  await register('คลัง', 'เบิกซ้ำ')
  await startAndSend()
  on('2027-04-30')
  const report = (from: string, to: string) => fetchPageText(chief, `/audit/findings/report?from=${from}&to=${to}`)
  t.regex(await report('1/4/2570', '30/4/2570'), /0017.6\/101 ลงวันที่ 15 ม.ค./)
  t.notRegex(await report('1/10/2569', '31/12/2569'), /0017.6\/101/)
})
