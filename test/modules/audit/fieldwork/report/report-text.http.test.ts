import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {auditDocumentEmailSource} from '#modules/audit/fieldwork/report/distribution.mail.ts'
import {readWordXml} from '../../../../support/formats/word.ts'
import {fetchPageText, setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {
  acknowledgeDecisionInput,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {insertTestWorkingPaper, writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {findingResponseInput} from '../../../../support/modules/audit/follow-up.ts'
import {insertTestLedger} from '../../../../support/modules/audit/ledgers.ts'

const pasted = (word: string) => `พบดังนี้\r\n๑.\t${word}\r\nฎีกา\tบาท\r\n<${word}>\t1,200.00\r\n`
const laidOut = (word: string) =>
  new RegExp(`<span>๑\\.</span> <span>${word}</span>.*?>&lt;${word}&gt;</td><td[^>]*class="number"`, 's')

test('lists and tables pasted into a finding or its response keep their formatting on every page, in print and in Word', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, contact, governor, report, address} = office
  const id = await office.issued({recommendation: pasted('เสนอ')})
  await office.answers(id, findingResponseInput({action: pasted('ตอบ')}))
  const shows = async (who: typeof auditor, path: string, ...words: string[]) => {
    for (const word of words) t.regex((await who.client.get(path)).text, laidOut(word), path)
  }
  await shows(contact, `/audits/findings/${id}`, 'เสนอ', 'ตอบ')
  for (const path of [`/audit/findings/${id}`, `/audit/findings/${id}/print`, `${report}/print`])
    await shows(auditor, path, 'เสนอ', 'ตอบ')
  for (const path of [report, `${report}/draft-letter`, `${address}/follow-up/print`])
    await shows(auditor, path, 'เสนอ')
  const file = await fetch(`${auditor.client.url}${report}/print?as=word`, {headers: {cookie: auditor.cookie}})
  t.regex(
    await readWordXml(await file.bytes()),
    /<w:b\/>(?:(?!<w:r>).)*>ข้อเสนอแนะ<.*?w:hanging.*?<w:tbl>.*?&lt;เสนอ&gt;/,
  )
  const edition = await office.amends(id, {cause: pasted('แก้')})
  await office.issues(edition)
  for (const path of [edition, `${edition}/print`]) await shows(governor, path, 'เสนอ', 'แก้')
})

test('pasted lists and tables keep their formatting in a working paper and an urgent report', async (t) => {
  const {auditor, address, add} = await setUpFindingResponses(t)
  const paper = await postAndAssertAccepted(t, auditor, `${address}/papers`, {
    reference: 'A-1',
    title: 'ฎีกา',
    result: pasted('พบ'),
  })
  const finding = await add({severity: 'ร้ายแรง', seriousNotedOn: '15/1/2570', conditionFound: pasted('พบ')})
  for (const path of [paper, `${paper}/print`, `${finding}/urgent-report/print`])
    t.regex((await auditor.client.get(path)).text, laidOut('พบ'), path)
})

test('the report names the agency, the team and the samples used in the working papers', async (t) => {
  const {deps, auditor, report, engagement, unit} = await setUpFindingResponses(t)
  const ledger = await insertTestLedger(deps, await engagement(), 'payments', [{}, {}, {}])
  const recorded = {recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ'}
  const drawn = (['monetary', 'strata'] as const).map((kind) => ({
    id: newId(),
    ledgerId: ledger.id,
    unitId: unit,
    kind,
    parameters: '{}',
    rowCount: 2,
    ...recorded,
  }))
  await writeFixtureInTransaction(deps, (db) => db.insertInto('ledgerResult').values(drawn).execute())
  const sample = JSON.stringify({method: 'random', count: 1240, size: 60})
  await insertTestWorkingPaper(deps, await engagement(), 'A-1', {sample, ledgerResults: JSON.stringify(drawn.slice(1))})
  const text = await fetchPageText(auditor, `${report}/print`)
  t.regex(text, /หน่วยรับตรวจ สำนักงานคลัง\S+ คณะผู้ตรวจสอบ \S*หนึ่ง \S+ \(หัวหน้าคณะ\) \S*สอง/)
  t.regex(text, /\(A-1\) สุ่มอย่างง่าย 1,240 60 [^(]+\(A-1\) สุ่มแบบแบ่งชั้น 3 2 ผลตาม/)
})

async function decided(t: ExecutionContext, outcome: Record<string, string>) {
  const office = await setUpFindingResponses(t)
  const {auditor, report, address} = office
  const letter = `${report}/letter`
  await office.answers(await office.issued())
  const agencyId = office.agency
  await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId, what: 'ให้เรียกเงินคืน', byWhen: '31/3/2570'})
  const decision = await office.sendsUp()
  t.is((await auditor.client.get(letter)).status, 404)
  await postAndAssertAccepted(t, office.governor, `${decision}/signature`, outcome)
  const sends = (number: string, others = 'สำนักงานคลังจังหวัดมุกดาหาร') =>
    postAndAssertAccepted(t, auditor, `${address}/distribution/report`, {
      others,
      letter: number,
      sentOn: '15/1/2570',
      way: 'letter',
    })
  return {...office, letter, sends}
}

test('the covering letter contains the governor’s orders, and no longer changes once it is sent to the auditee', async (t) => {
  const {auditor, stranger, report, letter, sends, bring} = await decided(t, {
    ...instructionDecisionInput,
    words: 'ให้เร่งรัด',
  })
  t.is((await readPageJson(auditor, report)).coveringLetter, letter)
  t.is((await stranger.client.get(letter)).status, 404)
  t.regex(await fetchPageText(auditor, letter), /เรียน \S*คลัง.*สิ่งที่ส่งมาด้วย.*ให้เรียกเงินคืน.*31 มีนาคม.*ให้เร่งรัด/)
  await sends('มห 1', 'กรมบัญชีกลาง')
  t.like(await readPageJson(auditor, letter), {letter: null, date: null})
  await sends('มห 2')
  await bring({title: 'ชื่อใหม่'})
  await sends('มห 3', 'สตง.')
  t.like(await readPageJson(auditor, letter), {letter: 'มห 2', title: 'แจ้งผลการตรวจสอบการเบิกจ่าย'})
})

test('a mistyped covering letter number is corrected in the distribution list, and an amended report needs a new letter', async (t) => {
  const {auditor, chief, governor, address, report, letter, sends, sendsUp} = await decided(t, instructionDecisionInput)
  await sends('มห 2')
  await sends('มห 20')
  await postAndAssertAccepted(
    t,
    auditor,
    (await readPageJson(auditor, `${address}/distribution`)).papers[2].rows[0].mistake,
    {
      reason: 'พิมพ์เลขผิด',
    },
  )
  await postAndAssertAccepted(t, chief, `${report}/revision`, {reason: 'แก้บทสรุป'})
  t.is((await readPageJson(auditor, letter)).letter, 'มห 20')
  await postAndAssertAccepted(t, governor, `${await sendsUp()}/signature`, instructionDecisionInput)
  t.like(await readPageJson(auditor, letter), {letter: null, enclosed: 'รายงานผลการตรวจสอบ ฉบับที่ 2 จำนวน 1 ชุด'})
})

test('each decided version of a report shows its own decision, also while it is amended and when it is emailed', async (t) => {
  const office = await decided(t, instructionDecisionInput)
  const {deps, auditor, chief, governor, engagementId, report, sendsUp} = office
  const ordered = /ทราบ และสั่งการตามที่เสนอ ?\(/
  const papers = await auditDocumentEmailSource.papers(deps, auditor.caller, engagementId)
  const content = await papers.find(({name}) => name === 'report')?.contentFor(null)
  t.regex(content?.enclosures?.at(-1)?.document.json ?? '', /"ทราบ และสั่งการตามที่เสนอ"/)
  t.is((await readPageJson(auditor, report)).approvedPrint, null)
  await postAndAssertAccepted(t, chief, `${report}/revision`, {reason: 'แก้บทสรุป'})
  t.notRegex(await fetchPageText(auditor, `${report}/print`), ordered)
  t.regex(await fetchPageText(auditor, (await readPageJson(auditor, report)).approvedPrint), ordered)
  await postAndAssertAccepted(t, governor, `${await sendsUp()}/signature`, acknowledgeDecisionInput)
  t.regex(await fetchPageText(auditor, `${report}/print`), /ภายใน ?ทราบ ?\(/)
  t.regex(await fetchPageText(auditor, `${report}/print?edition=1`), ordered)
})

test('the covering letter is emailed with the report only once the letter has a number', async (t) => {
  const {deps, auditor, engagementId, sends} = await decided(t, instructionDecisionInput)
  async function enclosed() {
    const report = (await auditDocumentEmailSource.papers(deps, auditor.caller, engagementId)).find(
      ({name}) => name === 'report',
    )
    return (await report?.contentFor(null))?.enclosures?.length
  }
  t.is(await enclosed(), 1)
  await sends('มห 2')
  t.is(await enclosed(), 2)
})

test('an audit report’s covering letter omits the proposed corrective orders if the governor acknowledged the report without issuing them', async (t) => {
  const {auditor, letter} = await decided(t, acknowledgeDecisionInput)
  t.notRegex(await fetchPageText(auditor, letter), /สั่งการ|ให้เรียกเงินคืน|ที่ดิน/)
})

test('the follow-up report lists a withdrawn finding with the reason, but excludes it from the totals', async (t) => {
  const office = await setUpFindingResponses(t)
  const [first = ''] = await office.several('ค่าเช่าบ้าน', 'เงินยืม')
  const own = `${office.address}/follow-up/print`
  const period = (from: string) => `/audit/findings/report?from=${from}&to=31/1/2570`
  const edition = await office.withdraws(first)
  t.notRegex(await fetchPageText(office.chief, own), /ถอน/)
  await office.issues(edition)
  for (const path of [own, period('15/1/2570')])
    t.regex(await fetchPageText(office.chief, path), /ทั้งหมด 1 ข้อ.*ข้อตรวจพบที่ 1 ค่าเช่าบ้าน.*ถอนเมื่อวันที่ 15.*ได้รับยกเว้นแล้ว/)
  t.notRegex(await fetchPageText(office.chief, period('16/1/2570')), /ถอน/)
})

test('the report shows the name of the chief auditor who submitted it, and the covering letter shows the governor’s', async (t) => {
  const {auditor, chief, governor, report, letter} = await decided(t, instructionDecisionInput)
  for (const [path, {caller}] of [
    [`${report}/print`, chief],
    [letter, governor],
  ] as const) {
    const name = `(${caller.actor.name})`
    t.true((await fetchPageText(auditor, path)).includes(name), path)
    const file = await fetch(`${auditor.client.url}${path}?as=word`, {headers: {cookie: auditor.cookie}})
    t.true((await readWordXml(await file.bytes())).replace(/<[^>]+>|\u200b/g, '').includes(name), `${path} in Word`)
  }
})

test('the form for a new order is prefilled with the first recommendation that has no order yet', async (t) => {
  const {auditor, agency, report, add, issued} = await setUpFindingResponses(t)
  await add({recommendation: 'ให้เรียกเงินคืน'})
  await issued({recommendation: 'ให้ทำทะเบียนคุม'})
  const suggested = async () => (await readPageJson(auditor, `${report}/orders/new`)).form.fields.what.value
  for (const words of [/^ให้เรียกเงินคืน/, /^ให้ทำทะเบียนคุม/]) {
    const what = await suggested()
    t.regex(what, words)
    await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId: agency, what})
  }
  t.falsy(await suggested())
})

test('the report begins with the audit’s origin and the proposed orders, and does not change after it is signed', async (t) => {
  const office = await setUpFindingResponses(t)
  const {deps, auditor, governor, report, agency} = office
  const order = (specialLetter: string) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('engagement').set({specialLetter, specialDueOn: '2027-01-29'}).execute(),
    )
  await order('มห 1/77')
  await office.answers(await office.issued())
  await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId: agency, what: 'ให้ตั้งกรรมการ'})
  const first = /ที่มา.*มห 1\/77.*29 มกราคม.*บทสรุปผู้บริหาร.*ให้ตั้งกรรมการ.*คณะผู้ตรวจสอบ.*ข้อตรวจพบที่ 1/s
  const signature = `${await office.sendsUp()}/signature`
  await order('มห 1/78')
  t.is((await governor.client.post(signature, instructionDecisionInput)).status, 409)
  await order('มห 1/77')
  await postAndAssertAccepted(t, governor, signature, instructionDecisionInput)
  await order('มห 1/78')
  t.regex(await fetchPageText(auditor, `${report}/print`), first)
})
