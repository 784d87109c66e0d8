// Tests that a printed audit document shows the draft mark, the warnings and the correct signer's name.
import test from 'ava'
import {findingEditionApproval} from '#modules/audit/follow-up/finding/edition/edition.paper.ts'
import {disagreeingResponse, setUpFindingResponses} from '../../../support/modules/audit/answers.ts'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../support/modules/audit/engagement-walk.ts'
import {setUpOpenedEngagement} from '../../../support/modules/audit/engagements.ts'
import {editWordingAndAssertAccess} from '../../../support/modules/audit/rewording.ts'
import {auditorRelativeInput, setUpUnscheduledEngagement} from '../../../support/modules/audit/schedule.ts'
import {setUpWorkingPaperOffice} from '../../../support/modules/audit/working-papers.ts'
import {recordOrderAndPutInForce, setRetirementDate} from '../../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const today = '15/1/2570'
const draftMark = /\(ร่าง\)/
const scan = {field: 'scan', name: 'ต้นฉบับ.pdf', bytes: Buffer.from('%PDF-1.4\n%%EOF\n')}

for (const kind of ['declared', 'kin'])
  test(`an impairment disclosure is drafted, signed, and archived with its number and scan (${kind})`, async (t) => {
    const {chief, auditor, governor, engagement, agency} = await setUpOpenedEngagement(t)
    const team = `${engagement}/team`
    const officialId = chief.caller.actor.officialId ?? ''
    if (kind === 'kin')
      await postAndAssertAccepted(t, chief, `/audit/auditors/${officialId}/kin`, auditorRelativeInput(agency))
    else await postAndAssertAccepted(t, chief, `${team}/impairments`, {what: 'เคยเป็นที่ปรึกษาโครงการนี้', declaredOn: today})
    const links = async () =>
      (await readPageJson(chief, team)).independence.flatMap((each: {impairments: []}) => each.impairments)[0]
    const assign = () => chief.client.post(`${team}/members`, {officialId, role: 'member', fromDay: today})
    const {draft, disclose} = await links()
    const safeguard = 'ให้ผู้ตรวจสอบอื่นทำส่วนนั้น'
    const input = async () => ({safeguard, version: String((await readPageJson(chief, draft)).form.version)})
    t.is((await chief.client.post(draft, {...(await input()), safeguard: ''})).status, 422)
    await postAndAssertAccepted(t, chief, draft, await input())
    t.is((await chief.client.post(draft, await input())).status, 303, 'an unchanged draft can be saved again')
    const {print} = await links()
    t.regex(await fetchPrintedDocumentText(chief.client, print), /\(ร่าง\).*ให้ผู้ตรวจสอบอื่นทำส่วนนั้น/s)
    t.is((await governor.client.get(print)).status, 404)
    t.is((await assign()).status, 422, 'a draft lifts no bar')
    const assertArchived = await editWordingAndAssertAccess(t, chief, governor, {print, from: disclose})
    t.is((await readPageJson(chief, disclose)).form.fields.safeguard.value, safeguard)
    const signed = {...(await input()), disclosureLetter: 'มห 0017.6/40', disclosedOn: today}
    t.is((await chief.client.upload(disclose, signed, [scan])).status, 303)
    await assertArchived()
    t.regex(await fetchPrintedDocumentText(governor.client, print), /มห 0017\.6\/40/)
    t.notRegex(await fetchPrintedDocumentText(governor.client, print), draftMark)
    t.is((await governor.client.get(`${print}?as=scan`)).status, 200)
    t.is((await auditor.client.get(`${print}?as=scan`)).status, 404)
    t.is((await chief.client.post(draft, await input())).status, 409)
    t.is((await assign()).status, 303)
  })

test('a printed finding is marked as a draft until it is issued, and a report that was returned for revision keeps its draft mark', async (t) => {
  const office = await setUpFindingResponses(t)
  const {chief, governor, report} = office
  const finding = await office.add({title: 'ไม่มีทะเบียนคุม'})
  t.regex(await fetchPrintedDocumentText(chief.client, `${finding}/print`), draftMark)
  await office.issued()
  t.notRegex(await fetchPrintedDocumentText(chief.client, `${finding}/print`), draftMark)
  await office.bring({responseDueOn: '2027-01-14'})
  await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, returnForRevisionInput)
  t.regex(await fetchPrintedDocumentText(chief.client, `${report}/print?edition=1`), draftMark)
})

test('plan, programme and matrix are marked as drafts until they are approved', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const areMarked = () =>
    Array.fromAsync(['plan', 'programme', 'matrix'], async (name) =>
      draftMark.test(await fetchPrintedDocumentText(office.people.chief.client, `${office.engagement}/${name}/print`)),
    )
  t.deepEqual(await areMarked(), [true, true, true])
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    if (state === 'fieldwork') break
  }
  t.deepEqual(await areMarked(), [false, false, false])
})

test('a printed working paper is marked as a draft until it is reviewed, but can also be printed without the mark', async (t) => {
  const {chief, auditor, paper, sign, review} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await sign(auditor, path)
  t.regex(await fetchPrintedDocumentText(chief.client, `${path}/print`), draftMark)
  t.notRegex(await fetchPrintedDocumentText(chief.client, `${path}/print?copy=clean`), draftMark)
  await review(chief, path)
  t.notRegex(await fetchPrintedDocumentText(chief.client, `${path}/print`), draftMark)
})

for (const departure of ['retirement', 'transfer'])
  test(`after the chief auditor's ${departure} the successor is named as signer, even if the former role assignment has not ended`, async (t) => {
    const {deps, id, unit, staff, chief, auditor} = await setUpAuditOffice(t)
    const signerName = async () => (await readPageJson(auditor, '/audit/schedule/print')).signerName
    t.is(await signerName(), 'หัวหน้าตรวจสอบ')
    const move = {officialId: chief.caller.actor.officialId ?? '', toUnitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}
    if (departure === 'retirement') await setRetirementDate(deps, chief, '2026-10-01')
    else
      await recordOrderAndPutInForce(
        t,
        deps,
        (await staff('hr-head', 'ฝ่ายบุคคล')).client,
        {kind: 'relocate', effectiveOn: today},
        move,
      )
    t.is(await signerName(), null)
    await staff('chief-auditor', 'หัวหน้าคนใหม่', {officialId: await insertTestOfficial(deps, unit, {firstName: 'สาม'})})
    t.is(await signerName(), 'หัวหน้าคนใหม่')
  })

test('the warnings about a plan are printed on its draft and its approval slip, but not on the archived plan', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, auditor, governor, plan, agency} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const objections: {text: string}[] = (await readPageJson(chief, `${plan}/proposal`)).against.items
  const arePrinted = async (path: string) => {
    const printed = await fetchPrintedDocumentText(chief.client, `${path}/print?lang=en`)
    return objections.every(({text}) => printed.includes(text))
  }
  t.true(await arePrinted(plan))
  const request = await office.propose()
  t.true(await arePrinted(request))
  await postAndAssertAccepted(
    t,
    chief,
    `/audit/auditors/${auditor.caller.actor.officialId}/kin`,
    auditorRelativeInput(agency),
  )
  const [barred] = (await readPageJson(chief, plan)).capacity.warnings
  t.true((await fetchPrintedDocumentText(governor.client, `${request}/print`)).includes(barred))
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  t.false(await arePrinted(plan))
})

test('an auditee’s response that arrives after the report was submitted for approval is shown on the printed approval request', async (t) => {
  const office = await setUpFindingResponses(t)
  const id = await office.issued()
  await office.bring({responseDueOn: '2027-01-14'})
  const print = `${await office.sendsUp()}/print`
  t.notRegex(await fetchPrintedDocumentText(office.governor.client, print), /ไม่อยู่ในรายงานนี้/)
  await office.answers(id, disagreeingResponse)
  t.regex(await fetchPrintedDocumentText(office.governor.client, print), /ไม่อยู่ในรายงานนี้: ไม่เห็นด้วย.*ใบสำคัญมีครบ/)
})

test('the printed notice warns if it has no audit dates, and the printed schedule warns of days after an auditor’s retirement', async (t) => {
  const {deps, chief, auditor, other, engagement, place} = await setUpUnscheduledEngagement(t)
  const notice = () => fetchPrintedDocumentText(chief.client, `${engagement}/notice/print`)
  const schedule = () => fetchPrintedDocumentText(chief.client, '/audit/schedule/print?year=2571')
  t.regex(await notice(), /ยังไม่ได้กำหนดวันเข้าตรวจ/)
  await place(other)
  t.notRegex(await notice(), /ยังไม่ได้กำหนดวันเข้าตรวจ/)
  t.notRegex(await schedule(), /พ้นจากหน่วย/)
  await setRetirementDate(deps, auditor, '2027-10-01')
  t.regex(await schedule(), /พ้นจากหน่วย/)
})

test('a report’s title does not repeat the word "audit" if the engagement’s title begins with it', async (t) => {
  const office = await setUpFindingResponses(t)
  const {chief} = office
  const id = await office.issued()
  await office.answers(id)
  const request = await office.sendsUp()
  t.regex(
    await fetchPrintedDocumentText(chief.client, `${request}/print`),
    /รายงานผลการตรวจสอบการเบิกจ่าย.*ได้ตรวจสอบการเบิกจ่าย/s,
  )
})

test('a request to amend a finding does not repeat the word "audit" before the audit’s title', async (t) => {
  const office = await setUpFindingResponses(t)
  const id = idFromPath(await office.amends(await office.issued()))
  const fresh = await findingEditionApproval.draw(office.deps.db, id)
  t.regex(fresh?.document.opening ?? '', /จากการตรวจสอบการเบิกจ่าย/)
})
