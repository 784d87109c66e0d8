import test from 'ava'
import {newId} from '#lib'
import {verifyTrail} from '#services/seals'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {auditRetentionExpiredOn, setUpAuditDisposals} from '../../../../support/modules/audit/audit-disposals.ts'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {
  createRoundActions,
  findSignedCopyLink,
  replyLetter,
  replyRow,
  roundsPath,
  setUpFollowUpRound,
} from '../../../../support/modules/audit/follow-up-round.ts'
import {findTablesContaining} from '../../../../support/modules/privacy/remains.ts'
import {listTodayRows} from '../../../../support/services/tasks.ts'

const listRoundTasks = async ({client}: TestPersonWithClient) =>
  (await listTodayRows(client)).flatMap(({label}) => (/หนังสือติดตาม|ผลการติดตาม/.test(label) ? label : []))

test('a quarter’s follow-up of 15 findings at six agencies takes nine forms', async (t) => {
  const {deps, chief, auditor, register, send, on, finding} = await setUpFollowUpRound(t)
  const ids: string[] = []
  for (const [at, agency] of ['คลัง', 'ที่ดิน', 'พลังงาน', 'พาณิชย์', 'เกษตร', 'แรงงาน'].entries())
    for (const number of at < 3 ? [1, 2, 3] : [1, 2])
      ids.push(await register(agency, `เรื่อง${agency}${number}`, {toReturn: '1,000'}))
  const events = deps.db.selectFrom('event').select('requestId').distinct()
  const before = (await events.execute()).length

  const round = await send(`${roundsPath}/new`)
  let page = await readPageJson(auditor, round)
  t.regex(page.title, /ไตรมาสที่ 1 ปีงบประมาณ 2570/)
  t.deepEqual(await listRoundTasks(auditor), ['ส่งหนังสือติดตามผล'])
  t.is((await fetchPageText(auditor, `${page.printAll}?copy=clean`)).match(/เรื่อง ติดตามผลการดำเนินการ/g)?.length, 6)
  await send(page.main.href, {letter: 'มห 0017.6/101'})

  on('2027-01-25')
  for (const {actions} of (await readPageJson(auditor, round)).rows) {
    const {form} = await readPageJson(auditor, actions[0].href)
    const own = ids.filter((id) => `words-${id}` in form.fields)
    const rows = own.map((id) => replyRow(id, {stance: 'agree', percent: '50', words: 'ทำแล้ว', returned: '400'}))
    t.is(await send(actions[0].href, Object.assign({...replyLetter, doneOn: '20/1/2570'}, ...rows)), round)
  }
  page = await readPageJson(chief, round)
  t.is(page.main.href, '/audit/findings/report?from=2026-10-01&to=2027-01-25')
  t.deepEqual(await listRoundTasks(chief), ['รายงานผลการติดตามต่อผู้ว่าราชการจังหวัด'])
  const report = await fetchPageText(chief, page.main.href)
  t.regex(report, /ที่ มห 0017.6\/106 ลงวันที่ 15 ม.ค. 2570 5 ก.พ. 2570 ตอบเมื่อ 20 ม.ค. 2570/)
  t.regex(report, /รวมได้คืนในช่วงนี้ 6,000/)
  await send(
    await findSignedCopyLink(chief.client, page.main.href),
    {paperNumber: 'มห 901', doneOn: '25/1/2570'},
    chief,
  )

  t.is((await events.execute()).length - before, 9, 'the number of forms')
  t.is((await readPageJson(auditor, round)).step, 'ended')
  t.deepEqual(await listRoundTasks(chief), [])
  for (const id of ids) t.like(await finding(id), {lastFollowedUpOn: '2027-01-15', percent: 50, returned: 400_00})

  on('2027-04-05')
  const next = await send(`${roundsPath}/new`)
  await send(`${next}/sending`, {letter: 'มห 0017.6/301'})
  t.regex(JSON.stringify((await readPageJson(auditor, next)).menu), /from=2027-01-26&to=2027-04-05/)
  const copy = await deps.db
    .selectFrom('signature')
    .select('id')
    .where('closingOn', 'is not', null)
    .executeTakeFirstOrThrow()
  t.is((await auditor.client.get(`${round}/edit`)).status, 409)
  await send(`/signatures/${copy.id}/withdrawal`, {reason: 'ผิด'}, chief)
  t.is((await readPageJson(auditor, round)).step, 'report')
})

test('an agency reads only its own letter, has one task until it answers, and is reminded of the rest', async (t) => {
  const {id, staff, chief, auditor, register, send, startAndSend, on, replies, refused} = await setUpFollowUpRound(t)
  const [first, second] = [await register('คลัง', 'เบิกซ้ำ'), await register('คลัง', 'ทะเบียนคุม')]
  await register('ที่ดิน', 'ค่าธรรมเนียม')
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  const other = await staff('unit-head', 'ที่ดินจังหวัด', {unitId: id('สำนักงานที่ดินจังหวัดมุกดาหาร')})
  await send(`/audit/findings/${first}/follow-ups`, {words: 'บันทึกภายใน'})
  const round = await startAndSend()
  const [{href}, ...more] = (await readPageJson(head, '/audits')).followUpLetters
  t.deepEqual(more, [])
  const letter = await fetchPageText(head, href)
  t.regex(letter, /เบิกซ้ำ.*ทะเบียนคุม/)
  t.notRegex(letter, /ค่าธรรมเนียม|บันทึกภายใน/)
  t.is((await other.client.get(href)).status, 404)
  t.deepEqual(await listRoundTasks(head), ['รายงานผลตามหนังสือติดตามของผู้ตรวจสอบ'])

  const respond = (finding: string) =>
    postAndAssertAccepted(t, head, `/audits/findings/${finding}/response`, findingResponseInput({confirm: 'yes'}))
  await respond(first)
  t.deepEqual((await replies(round)).sort(), ['ตอบบางส่วนเมื่อ 15 ม.ค. 2570 (1 จาก 2 ข้อ)', 'ยังไม่ตอบ'])
  t.deepEqual(await listRoundTasks(auditor), [])
  on('2027-02-08')
  t.regex(String(await listRoundTasks(auditor)), /^เตือนหน่วยรับตรวจ/)
  await send((await readPageJson(auditor, round)).main.href)
  t.regex(await refused(`${round}/sending`, {letter: 'มห 201', sentOn: '14/1/2570'}), /ต้องไม่ลงวันที่ก่อนหนังสือฉบับก่อนหน้า/)
  await send(`${round}/sending`, {letter: 'มห 0017.6/201'})
  const reminder = await fetchPageText(head, (await readPageJson(head, '/audits')).followUpLetters[0].href)
  t.regex(reminder, /อ้างถึง หนังสือ\S+ ที่ มห 0017.6\/10\d ลงวันที่ 15 มกราคม.*ภายในวันที่ 15 กุมภาพันธ์.* 2 ทะเบียนคุม/)
  t.notRegex(reminder, /เบิกซ้ำ/)
  await respond(second)
  t.deepEqual(await listRoundTasks(head), [])

  const report = (to: string) => fetchPageText(chief, `/audit/findings/report?from=1/1/2570&to=${to}`)
  t.regex(await report('8/2/2570'), /ยังไม่ตอบ เตือนเมื่อ 8 ก.พ. 2570/)
  t.regex(await report('31/1/2570'), /ตอบบางส่วนเมื่อ 15 ม.ค./)
  t.notRegex(await report('31/1/2570'), /เตือนเมื่อ/)
  const {correct} = (await readPageJson(auditor, round)).rows[0].letters[0]
  t.is((await auditor.client.get(correct.replace('correction', 'withdrawal'))).status, 409)
})

test('an unsent letter follows the findings and mergers, and the round can be changed and discarded', async (t) => {
  const {id, chief, auditor, register, send, refused, merge} = await setUpFollowUpRound(t)
  t.is((await auditor.client.get(`${roundsPath}/new`)).location, roundsPath)
  await register('คลัง', 'เบิกซ้ำ')
  await register('ที่ดิน', 'ค่าธรรมเนียม')
  const mistaken = await register('พลังงาน', 'บันทึกซ้ำ')
  const round = await send(`${roundsPath}/new`)
  const treasury = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const again = {quarter: '2570-1', dueOn: '5/2/2570'}
  t.regex(await refused(`${roundsPath}/new`, {...again, agencyIds: treasury}), /มีรอบติดตามผลอยู่แล้ว/)
  t.regex(await refused(`${roundsPath}/new`, again), /อย่างน้อยหนึ่งแห่ง/)
  await send(`/audit/findings/${mistaken}/mistake`, {reason: 'ผิด'}, chief)
  await merge('สำนักงานที่ดินจังหวัดมุกดาหาร', 'สำนักงานคลังจังหวัดมุกดาหาร')
  const {rows} = await readPageJson(auditor, round)
  t.like(rows, {length: 1, 0: {agency: 'สำนักงานคลังจังหวัดมุกดาหาร', findings: 'ข้อตรวจพบ 2 ข้อ'}})
  await register('เกษตร', 'เงินยืม')
  await send(`${round}/edit`, {dueOn: '10/2/2570', agencyIds: id('สำนักงานเกษตรจังหวัดมุกดาหาร')})
  const drafts = await fetchPageText(auditor, `${round}/print`)
  t.regex(drafts, /ภายในวันที่ 10 กุมภาพันธ์.*เงินยืม/)
  t.notRegex(drafts, /เบิกซ้ำ/)
  await send(`${round}/discard`)
  t.is((await auditor.client.get(round)).status, 404)
})

test('correcting or withdrawing a sent letter changes its copy and the follow-up of its findings', async (t) => {
  const {auditor, register, send, refused, startAndSend, finding} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'เบิกซ้ำ')
  const later = await register('คลัง', 'แจ้งภายหลัง', {issuedOn: '14/1/2570'})
  const round = await startAndSend({sentOn: '12/1/2570'})
  t.is((await finding(later)).lastFollowedUpOn, null)
  t.is((await auditor.client.get(`${round}/discard`)).status, 409)
  const {href, correct} = (await readPageJson(auditor, round)).rows[0].letters[0]
  t.regex(await refused(correct, {sentOn: '1/10/2569', letter: 'มห 5', reason: 'ผิด'}), /ยังไม่มีข้อตรวจพบ/)
  await send(correct, {sentOn: '11/1/2570', letter: 'มห 0017.6/110', reason: 'พิมพ์ผิด'})
  t.regex(await fetchPageText(auditor, href), /ที่ มห 0017.6\/110 .* 11 มกราคม 2570/)
  t.is((await finding(id)).lastFollowedUpOn, '2027-01-11')
  t.regex(await fetchPageText(auditor, `/audit/findings/${id}`), /ส่งหนังสือติดตามผล[^/]*\/110/)

  await send(correct.replace('correction', 'withdrawal'), {reason: 'ยังไม่ได้ส่ง'})
  t.is((await finding(id)).lastFollowedUpOn, null)
  t.notRegex(await fetchPageText(auditor, href), /0017.6\/110/)
  await send(`${round}/sending`, {letter: 'มห 0017.6/120'})
  t.regex(await fetchPageText(auditor, href), /0017.6\/120.*แจ้งภายหลัง/)
})

test('an auditor who has worked at an agency records the other letters, and the chief audit executive the last', async (t) => {
  const {deps, id, chief, auditor, register, send, startAndSend, replies} = await setUpFollowUpRound(t)
  const barred = await register('คลัง', 'เบิกซ้ำ')
  await register('ที่ดิน', 'ค่าธรรมเนียม')
  await writeFixtureInTransaction(deps, async (db) => {
    const postings = db.selectFrom('officialPosting').selectAll()
    const now = await postings.where('officialId', '=', auditor.caller.actor.officialId).executeTakeFirstOrThrow()
    await db.updateTable('officialPosting').set({validFrom: '2026-08-01'}).where('id', '=', now.id).execute()
    const earlier = {id: newId(), unitId: id('สำนักงานคลังจังหวัดมุกดาหาร'), validFrom: '2024-01-01'}
    await db
      .insertInto('officialPosting')
      .values({...now, ...earlier})
      .execute()
  })
  const round = await startAndSend()
  t.deepEqual((await replies(round)).sort(), ['ยังไม่ตอบ', 'ยังไม่ได้ส่งหนังสือ'])
  t.deepEqual([await listRoundTasks(auditor), await listRoundTasks(chief)], [[], ['ส่งหนังสือติดตามผล']])
  for (const path of [`${round}/sending`, `/audit/findings/${barred}/progress-letter`])
    t.deepEqual([(await auditor.client.get(path)).status, (await chief.client.get(path)).status], [403, 200])
  await send(`${round}/sending`, {letter: 'มห 0017.6/102'}, chief)
  t.deepEqual(await replies(round), ['ยังไม่ตอบ', 'ยังไม่ตอบ'])
})

test('an audit’s finding joins a round once the report is decided, and its letter is destroyed with the audit', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {deps, auditor, contact, issued, bring} = office
  const {register, startAndSend} = createRoundActions(t, office)
  const title = 'ควายเผือก'
  const id = await issued({title})
  t.is((await auditor.client.get(`${roundsPath}/new`)).location, roundsPath)
  await bring({state: 'follow-up', reportDecidedOn: '2027-01-14'})
  await register('คลัง', 'ของ สตง.')
  const round = await startAndSend()
  const {href} = (await readPageJson(auditor, round)).rows[0].letters[0]
  const received = (await readPageJson(contact, '/audits')).followUpLetters[0].href
  t.regex(await fetchPageText(contact, received), /ควายเผือก/)
  const closed = {state: 'closed', closedOn: '2027-01-15'} as const
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set(closed).where('id', '=', id).execute())
  await bring(closed)
  const {on, destroyed} = await setUpAuditDisposals(t, office)
  on(auditRetentionExpiredOn)
  t.deepEqual(await destroyed(), ['destroyed'])
  t.deepEqual(await findTablesContaining(deps, title), [])
  t.deepEqual((await verifyTrail(deps)).problems, [])
  t.like((await readPageJson(auditor, round)).rows[0].letters[0], {label: 'มห 0017.6/101', href: null})
  t.deepEqual([(await auditor.client.get(href)).status, (await contact.client.get(received)).status], [404, 404])
  t.deepEqual((await readPageJson(contact, '/audits')).followUpLetters, [])
})

test('a letter says why a finding that was reported as complete is still open', async (t) => {
  const {chief, auditor, register, send} = await setUpFollowUpRound(t)
  const id = await register('คลัง', 'เบิกซ้ำ')
  const done = replyRow(id, {stance: 'agree', percent: '100', words: 'แก้แล้ว'})
  await send(`/audit/findings/${id}/progress-letter`, {...replyLetter, ...done})
  await send(`/audit/findings/${id}/verification`, {outcome: 'not-verified', words: 'ยังพบอีก'}, chief)
  const round = await send(`${roundsPath}/new`)
  t.regex(await fetchPageText(auditor, `${round}/print`), /ร้อยละ 100 แก้แล้ว 15 ม.ค. 2570 ยังแก้ไขไม่ครบถ้วน: ยังพบอีก/)
})
