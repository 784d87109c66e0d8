import test, {type ExecutionContext} from 'ava'
import type {Rule} from '#core/rules'
import {deleteResultsOfRecords, runComplianceCheck} from '#modules/compliance'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {buildRuleReport} from '#modules/compliance/statement/rule-report.ts'
import {runJobs} from '#services/jobs'
import {type Client, serve} from '../../../support/app.ts'
import {downloadBytes} from '../../../support/formats/pdf.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {sampleScanUpload, submitWithScan} from '../../../support/modules/audit/audit-paper.ts'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {countPrintedChecks, readStatementWorkbook} from '../../../support/modules/compliance/statement.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {downloadWorkbookAsCsv} from '../../../support/modules/integrity/traces.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {documentToPlainText, extractDocumentHtml} from '../../../tools/documents/text.ts'
import {changeOfficial, depsWithToday} from '../support.ts'

const year = '/compliance/years/2570'
const begin = `${year}/statement/new`
const probation = 'civil-service/probation-evaluated'
const retirement = 'civil-service/retirement-date'
const read = async (who: Client, path: string) => (await who.getJson(path)).json()
const printed = async (who: Client, path: string) =>
  documentToPlainText(extractDocumentHtml((await who.get(path)).text))
const totalOf = async (who: Client, workbook: string) => (await readStatementWorkbook(who, workbook)).total
const wordText = async (who: Client, path: string) =>
  (await readWordXml(await downloadBytes(who, `${path}?as=word`))).replace(/<[^>]+>/g, '')

/** An office in which the probation of one official of the treasury was not evaluated in time. */
async function office(t: ExecutionContext) {
  const people = await setUpComplaintCaseOffice(t)
  const {deps, accused, head, governor} = people
  await changeOfficial(deps, accused.officialId, {onProbationSince: '2026-06-01', probationEvaluations: 0})
  await runComplianceCheck(deps)
  async function save(path: string, typed: Record<string, string> = {}, who: Client = head) {
    const answer = await submitWithScan(who, path, typed, [])
    t.is(answer.status, 303, `${path}: ${extractErrorText(answer.text)}`)
    return answer.location?.replace(/\?.*/, '') ?? ''
  }
  const propose = (edition: string, who: Client = head) => save(`${edition}/proposal`, {route: 'governor'}, who)
  const decide = async (request: string, outcome = 'approve', who: Client = governor) =>
    (await who.post(`${request}/signature`, {outcome, words: 'พิจารณาแล้ว', returnTo: '0', version: '1'})).status
  async function misdateRetirement() {
    await changeOfficial(deps, accused.officialId, {retiresOn: '2060-10-01'})
    await runComplianceCheck(deps)
  }
  return {...people, save, propose, decide, misdateRetirement}
}

test('everyone who may read the compliance statement sees the same figures, and other users get only an unsigned extract for their own scope', async (t) => {
  const {head, chief, governor, colleague} = await office(t)
  const path = `${year}/statement/print`
  const workbook = `${year}/statement.xlsx`
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  t.like(await totalOf(auditor, workbook), {breached: 1, open: 1})
  for (const who of [head, chief, governor]) {
    t.is(await printed(who, path), await printed(auditor, path))
    t.like(await read(who, path), {kind: 'statement'})
  }
  const outsider = await colleague('คน นอก', ['centre-officer'])
  t.like(await read(outsider, path), {kind: 'extract'})
  t.like(await totalOf(outsider, workbook), {breached: 0})
  t.regex(await printed(outsider, path), /ไม่มีการลงนามรับรอง/)
  t.regex((await downloadWorkbookAsCsv(outsider, workbook)).text, /ไม่มีการลงนามรับรอง/)
  t.is((await read(outsider, year)).officeStatement, null)
  t.like(await read(auditor, `${path}?scope=own`), {kind: 'extract'})
  t.like(await totalOf(auditor, `${workbook}?scope=own`), {breached: 0})
})

test('the compliance statement names neither the official in breach nor their unit, even after the breach is removed', async (t) => {
  const {deps, head, accused, misdateRetirement} = await office(t)
  await misdateRetirement()
  const later = depsWithToday(deps, '2027-01-16')
  await changeOfficial(later, accused.officialId, {onProbationSince: null})
  await runComplianceCheck(later)
  const reader = (await serve(t, later)).as(head.cookie)
  const model = await read(reader, `${year}/statement/print`)
  t.regex(await printed(reader, `${year}/statement/print`), /พ้นจากการนับ 1 รายการ/)
  t.notRegex(
    JSON.stringify(model) + (await downloadWorkbookAsCsv(reader, `${year}/statement.xlsx`)).text,
    /จำเลย|สำนักงานคลัง/,
  )
  t.regex((await reader.get(`${year}/removed`)).text, /จำเลย สมมุติ · สำนักงานคลัง/)
})

test('a signed compliance statement keeps its text and figures, lists differences from current data, and can be superseded by a new version', async (t) => {
  const {head, governor, save, propose, decide, misdateRetirement} = await office(t)
  const first = await save(begin)
  t.is((await head.postJson(begin, {})).status, 409)
  t.regex(await printed(head, `${first}/print`), /\(ร่าง\).*1\. ข้อสรุป\s+จากการตรวจ.*ไม่ครบถ้วน/s)
  await save(`${first}/edit`, {conclusion: 'มีข้อบกพร่องหนึ่งเรื่อง', remarks: 'จะติดตามทุกเดือน'})
  await save(`${first}/remedies/${probation}`, {owner: 'ฝ่ายวินัย', remedy: 'สืบสวนภายในเดือนนี้'})
  t.regex(JSON.stringify((await read(head, first)).history), /ฝ่ายวินัย/)
  const request = await propose(first)
  t.regex(await wordText(head, `${request}/print`), /บันทึกข้อความ.*มีข้อบกพร่องหนึ่งเรื่อง.*ใบสั่งการ.*ฝ่ายวินัย/s)
  t.is(await decide(request), 303)
  const signed = await printed(governor, `${first}/print`)
  t.regex(signed, /มีข้อบกพร่องหนึ่งเรื่อง.*จะติดตามทุกเดือน.*เกรียง เมืองมั่น.*ลงนามในระบบ.*ฝ่ายวินัย.*สืบสวนภายในเดือนนี้/s)
  t.notRegex(signed, /\(ร่าง\)|%/)
  t.deepEqual((await read(head, first)).differences, [])

  await misdateRetirement()
  t.like((await read(head, first)).differences, {length: 1})
  t.regex((await downloadWorkbookAsCsv(head, `${first}/export.xlsx`)).text, /รวม,รวม,\d+,\d+,\d+,1,/)
  t.is((await head.postJson(`${first}/edit`, {conclusion: 'แก้', version: 5})).status, 409)
  t.is((await head.postJson(`${first}/withdrawal`, {reason: 'ลบ', version: 5})).status, 409)
  t.deepEqual(listInvalidFields(await head.postJson(begin, {})), ['reason'])
  const second = await save(begin, {reason: 'พบข้อบกพร่องเพิ่ม'})
  t.is(await printed(head, `${year}/statement/print`), signed)
  for (const path of [
    year,
    first,
    second,
    `${second}/print`,
    `${first}/annex/print`,
    `${year}/removed`,
    `${second}?lang=en`,
  ]) {
    const page = await head.get(path)
    t.deepEqual([page.status, await listHtmlValidationErrors(page.text)], [200, []], path)
  }
  t.is(await decide(await propose(second)), 303)
  t.like(await read(head, `${year}/statement/print`), {editionName: 'ฉบับที่ 2'})
  t.like(await totalOf(head, `${year}/statement.xlsx`), {breached: 2})
  const superseded = await printed(head, `${first}/print`)
  t.true(superseded.endsWith(signed.trimStart()))
  for (const text of [
    superseded,
    await printed(head, `${first}/annex/print`),
    await wordText(head, `${first}/print`),
    (await downloadWorkbookAsCsv(head, `${first}/export.xlsx`)).text,
  ])
    t.regex(text, /เลิกใช้แล้ว ให้ใช้ฉบับที่ 2/)
  t.regex((await governor.get(`${first}/print`)).text, /ใช้แทนฉบับนี้/)
})

test('a returned statement shows live figures again, and a colleague can continue it after its author has left', async (t) => {
  const {deps, head, colleague, save, propose, decide, misdateRetirement} = await office(t)
  const edition = await save(begin)
  await save(`${edition}/edit`, {conclusion: (await read(head, edition)).conclusion})
  t.is((await read(head, edition)).proposedConclusion, null, 'the unchanged proposal is not stored')
  const request = await propose(edition)
  await deps.db.deleteFrom('roleGrant').where('accountId', '=', head.accountId).execute()
  await misdateRetirement()
  const successor = await colleague('สืบ ต่องาน', ['control-secretary'])
  t.like(await totalOf(successor, `${edition}/export.xlsx`), {breached: 1})
  t.is(await decide(request, 'return'), 303)
  t.like(await read(successor, edition), {state: 'draft', notices: [{text: 'พิจารณาแล้ว'}]})
  t.like(await totalOf(successor, `${edition}/export.xlsx`), {breached: 2})
  const again = await propose(edition, successor)
  t.is((await successor.post(`${again}/recall`, {reason: 'ขอแก้ไข', version: '1'})).status, 303)
  t.is(await save(`${edition}/withdrawal`, {reason: 'เริ่มใหม่'}, successor), year)
  t.is((await successor.get(again)).status, 200)
  t.is((await read(successor, year)).officeStatement.next.href, begin)
})

test('a compliance statement signed on paper is dated by its signature rather than its entry, and a wrongly recorded signature can be withdrawn', async (t) => {
  const {deps, head, save, propose} = await office(t)
  const edition = await save(begin)
  const request = await propose(edition)
  const typist = (await serve(t, depsWithToday(deps, '2027-01-25'))).as(head.cookie)
  async function recordSignature(signedOn: string) {
    const signer = (await read(typist, `${request}/paper`)).form.fields.signer.options[0].value
    const answer = await submitWithScan(typist, `${request}/paper`, {outcome: 'approve', signer, signedOn}, [
      {...sampleScanUpload, field: 'scan'},
    ])
    t.is(answer.status, 303, extractErrorText(answer.text))
  }
  await recordSignature('18/1/2570')
  t.regex(await wordText(typist, `${edition}/print`), /เกรียง เมืองมั่น.*18 มกราคม/)
  await save((await read(typist, request)).steps[0].withdraw, {reason: 'วันที่ผิด'}, typist)
  t.is((await read(typist, edition)).state, 'proposed')
  await recordSignature('19/1/2570')
  t.regex(await printed(typist, `${edition}/print`), /19 มกราคม/)
})

test('the print and export buttons on a year’s page use the displayed version of the statement, even while an earlier version is in force', async (t) => {
  const {head, save, propose, decide} = await office(t)
  const buttons = async () => (await head.get(year)).text.match(/id="statement".*?download>/s)?.[0] ?? ''
  t.true((await buttons()).includes(`"${year}/statement/print"`))
  await decide(await propose(await save(begin)))
  const second = await save(begin, {reason: 'พบข้อบกพร่องเพิ่ม'})
  t.regex(await buttons(), new RegExp(`ฉบับที่ 2.*"${second}/print".*"${second}/export.xlsx"`, 's'))
})

test('signing a new edition closes the task to amend an edition that was signed on paper with outdated figures', async (t) => {
  const {deps, head, governor, save, propose, decide, colleague} = await office(t)
  const october = depsWithToday(deps, '2027-10-05')
  await runComplianceCheck(october)
  const client = await serve(t, october)
  const staff = client.as(head.cookie)
  const request = await propose(await save(begin, {}, staff), staff)
  const letter = {kind: 'see', from: 'public', applicant: 'ก', contact: 'ข', identifiedBy: 'บัตร', words: 'ขอดู'}
  const privacyOfficer = client.as((await colleague('คุ้มครอง ข้อมูล', ['privacy-officer'])).cookie)
  await save('/duties/privacy/requests/new', {...letter, receivedOn: '2/8/2570'}, privacyOfficer)
  await runComplianceCheck(october)
  const signer = (await read(staff, `${request}/paper`)).form.fields.signer.options[0].value
  await submitWithScan(staff, `${request}/paper`, {outcome: 'approve', signer, signedOn: '5/10/2570'}, [
    {...sampleScanUpload, field: 'scan'},
  ])
  const hasTask = async () => (await staff.get('/')).text.includes('แก้ไขเอกสารที่ลงนามแล้วแต่ไม่ตรงกับข้อมูล')
  const second = await propose(await save(begin, {reason: 'พบข้อบกพร่องเพิ่ม'}, staff), staff)
  t.true(await hasTask())
  t.is(await decide(second, 'approve', client.as(governor.cookie)), 303)
  t.false(await hasTask())
})

test('a closed year’s statement cannot be signed on screen if it omits a breach found since submission', async (t) => {
  const {deps, head, colleague, governor, save, propose, decide} = await office(t)
  const october = depsWithToday(deps, '2027-10-05')
  await runComplianceCheck(october)
  const client = await serve(t, october)
  const staff = client.as(head.cookie)
  const request = await propose(await save(begin, {}, staff), staff)
  const privacyOfficer = client.as((await colleague('คุ้มครอง ข้อมูล', ['privacy-officer'])).cookie)
  const letter = {kind: 'see', from: 'public', applicant: 'ก', contact: 'ข', identifiedBy: 'บัตร', words: 'ขอดู'}
  await save('/duties/privacy/requests/new', {...letter, receivedOn: '2/8/2570'}, privacyOfficer)
  await runComplianceCheck(october)
  t.is(await decide(request, 'approve', client.as(governor.cookie)), 409)
  const updated = (await staff.post(`${request}/update`, {version: '1'})).location?.replace(/\?.*/, '') ?? ''
  t.is(await decide(updated, 'approve', client.as(governor.cookie)), 303)
})

test('secret cases affect only the compliance statement’s annex, whose content is frozen and never shows a case to the accused', async (t) => {
  const {deps, head, chief, colleague, docket, bySystem, save, propose, decide} = await office(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  const edition = await save(begin)
  const annex = `${edition}/annex/print`
  const openPages = async () => [
    await read(head, edition),
    await read(head, `${edition}/print`),
    await printed(chief, annex),
  ]
  const secretCount = () => countPrintedChecks(head, annex)
  const before = await openPages()
  const countBefore = await secretCount()
  const {id, accusedIds} = await docket({}, [chief])
  await runJobs(deps)
  t.deepEqual(await openPages(), before)
  const count = await secretCount()
  t.true(count > countBefore)
  t.is(await decide(await propose(edition)), 303)
  t.is(await countPrintedChecks(chief, annex), countBefore)

  const signed = await openPages()
  await docket({}, [chief])
  await runJobs(deps)
  t.deepEqual(await openPages(), signed)
  t.is(await secretCount(), count)
  t.regex((await head.get(annex)).text, /ข้อมูลปัจจุบัน.*class="secrecy"/s)
  t.notRegex((await chief.get(annex)).text, /ข้อมูลปัจจุบัน/)
  t.regex(await wordText(head, annex), /ภาคผนวกลับ/)
  t.is((await auditor.get(annex)).status, 403)

  const frozen = deps.db.selectFrom('statementSecretResult').select('subject').where('subjectId', '=', id)
  const {subject} = await frozen.executeTakeFirstOrThrow()
  await bySystem(async (tx) => {
    await deleteResultsOfRecords(tx, subject, [id, ...accusedIds])
    tx.record({type: 'compliance.check.ran', subject: 'Check', subjectId: 'all'})
  })
  t.deepEqual(await frozen.execute(), [])
})

test('a long absence and its disciplinary case count only in the secret annex', async (t) => {
  const {deps, head, governor, accused, save, propose} = await office(t)
  const edition = await save(begin)
  const before = await read(head, `${edition}/print`)
  await changeOfficial(deps, accused.officialId, {absentSince: '2026-11-01', absenceExcused: 0, noDisciplinaryCase: 1})
  await runComplianceCheck(deps)
  t.deepEqual(await read(head, `${edition}/print`), before)
  const request = await propose(edition)
  t.true((await governor.get(request)).text.includes(`${edition}/annex/print`))
  for (const who of [head, governor])
    t.regex(await printed(who, `${edition}/annex/print`), /รวม 1 รายการ ได้แก่ ยังค้าง 1 รายการ/)
  await changeOfficial(deps, accused.officialId, {disciplinaryCaseOpenedOn: '2026-12-01'})
  await runComplianceCheck(deps)
  t.deepEqual((await read(head, edition)).differences, [])
})

test('the statement proposes the failing units as responsible for each breached rule, and an order to perform the duty only if it is still undone', async (t) => {
  const {deps} = await office(t)
  const figures = await loadOfficeWideStatementFigures(deps, deps.db, 2570)
  const tally = {ruleId: probation, isPractice: false, isExcepted: false, isPersonal: false, count: 1}
  figures.tallies = [
    {...tally, status: 'late', isOlder: false, unit: 'Treasury'},
    {...tally, status: 'open', isOlder: true, unit: 'Health'},
  ]
  const {law, older} = buildRuleReport(figures, {}, 'en')
  t.regex(`${law[0]?.owner} ${law[0]?.remedy}`, /\(Treasury\) Establish the cause/)
  t.regex(`${older[0]?.owner} ${older[0]?.remedy}`, /\(Health\) (?!Establish the cause)/)
})

test('the statement lists rules that the software enforces apart from other rules, but reports their breaches as breaches of law', async (t) => {
  const {deps, misdateRetirement} = await office(t)
  const modules = [...deps.modules]
  Object.assign(loadBuiltInRuleCatalogue({modules}).rules.get(retirement) as Rule, {
    enforced: {th: 'ระบบคำนวณ', en: 'Computed'},
  })
  async function partsWithRule() {
    const report = buildRuleReport(await loadOfficeWideStatementFigures({...deps, modules}, deps.db, 2570), {}, 'en')
    return Object.entries(report).flatMap(([part, lines]) => (lines.some(({id}) => id === retirement) ? part : []))
  }
  t.deepEqual(await partsWithRule(), ['enforced'])
  await misdateRetirement()
  t.deepEqual(await partsWithRule(), ['law', 'enforced'])
})

test('a personnel order’s compliance results are included in the statement only while the order is signed and not secret', async (t) => {
  const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
  const tallies = async () => (await loadOfficeWideStatementFigures(deps, deps.db, 2570)).tallies
  await runComplianceCheck(deps)
  const before = await tallies()
  const promotion = {
    kind: 'promote',
    subject: 'เลื่อนข้าราชการ',
    effectiveOn: '1/2/2570',
    cites: 'มาตรา 63',
    delegationCited: 'no',
  }
  const order = (await hr.post('/personnel/orders', promotion)).location?.split('?')[0]
  await hr.post(`${order}/lines`, {officialId: official.id, toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'})
  await runComplianceCheck(deps)
  t.deepEqual(await tallies(), before)
  await deps.db.updateTable('personnelOrder').set({state: 'approved'}).execute()
  t.notDeepEqual(await tallies(), before)
  await deps.db.updateTable('personnelOrder').set({secret: 1}).execute()
  t.deepEqual(await tallies(), before)
  const edition = (await hr.post(begin, {})).location?.split('?')[0]
  t.true((await countPrintedChecks(hr, `${edition}/annex/print`)) > 0)
})

/** The statement's figures after one meeting of a committee of this kind, which passed one resolution. */
async function figuresAfterMeeting(t: ExecutionContext, kind: string) {
  const {deps, secretary, meeting, items} = await setUpMeetingForToday(t, {kind, items: [agendaItemInput({kind: ''})]})
  for (const path of [meeting, items[0]]) await postAcceptedForm(t, secretary, `${path}/opening`)
  await postAcceptedForm(t, secretary, `${items[0]}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await runComplianceCheck(deps)
  return {deps, tallies: async () => (await loadOfficeWideStatementFigures(deps, deps.db, 2570)).tallies}
}

test('the figures of the statement do not reveal that a meeting had secret matters', async (t) => {
  const {deps, tallies} = await figuresAfterMeeting(t, 'ocsc-subcommittee')
  const before = await tallies()
  t.regex(JSON.stringify(before), /quorum/)
  await deps.db.updateTable('meeting').set({secret: 1}).execute()
  t.deepEqual(await tallies(), before)
})

test('a fact-finding committee, its meetings and its resolutions change no figure of the statement', async (t) => {
  const {deps, tallies} = await figuresAfterMeeting(t, 'fact-finding')
  const withInquiry = await tallies()
  const ofInquiry = deps.db.deleteFrom('ruleResult').where('subject', 'in', ['committee', 'meeting', 'resolution'])
  t.true((await ofInquiry.executeTakeFirstOrThrow()).numDeletedRows > 0)
  t.deepEqual(await tallies(), withInquiry)
})

test('the approval request warns the signer, on screen and in print, if the statement’s figures have changed since it was submitted', async (t) => {
  const {governor, save, propose, decide, misdateRetirement} = await office(t)
  const request = await propose(await save(begin))
  const warning = /ข้อมูลปัจจุบันต่างจากตัวเลขในรายงานฉบับนี้/
  t.notRegex((await governor.get(request)).text, warning)
  await misdateRetirement()
  for (const path of [request, `${request}/print`]) t.regex((await governor.get(path)).text, warning, path)
  t.is(await decide(request), 303)
})
