import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import type {FormModel} from '#web'
import type {TestResponse} from '../../support/app.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  paperApprovalInput,
  readActionsSignedOnPaper,
  setUpAuditUnitWithDraftPlan,
  submitWithScan,
} from '../../support/modules/audit/audit-paper.ts'
import {planItemInput, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../support/modules/audit/auditables.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {signRequestOnScreen} from '../../support/services/paper-office.ts'
import {signatureScan, submitSignatureForm} from '../../support/services/signatures.ts'

type Typed = Record<string, string | string[]>
const correctionReason = 'พิมพ์ไม่ตรงกับกระดาษ'

/** Returns the URL of the first correction form on the record's page that matches `address`. */
async function partOf({client}: TestPersonWithClient, record: string, address: RegExp): Promise<string> {
  const parts = (await readActionsSignedOnPaper(client, record)).flatMap((mark) => mark.parts)
  return parts.find(({href}) => address.test(href))?.href ?? ''
}

const correct = async (who: TestPersonWithClient, record: string, address: RegExp, typed: Typed = {}) =>
  submit(who, await partOf(who, record, address), {correctionReason, ...typed})

async function submit(who: TestPersonWithClient, path: string, typed: Typed = {}) {
  const {form, hidden, action}: {action: string; form: FormModel; hidden: FormModel['list']} = await readPageJson(
    who,
    path,
  )
  const values = [...form.list, ...hidden].map(({name, kind, value, options}) => [
    name,
    kind === 'checkboxes' ? options.filter(({selected}) => selected).map((each) => each.value) : value,
  ])
  return who.client.post(action, {
    ...Object.fromEntries(values),
    version: String(form.version),
    ...typed,
  })
}

test('a correction to an item of a plan approved on paper applies once a second person verifies it, and leaves the plan’s dates unchanged', async (t) => {
  const {plan, chief, auditor, governor, staff, record, deps} = await setUpAuditUnitWithDraftPlan(t)
  const days = {riskAssessedOn: '20/8/2569', publishedOn: '28/9/2569', publishedLetter: 'ว 42'}
  await record(`${plan}/from-paper`, {...paperApprovalInput, ...days})
  const second = await staff('hr-head', 'ผู้ตรวจเทียบ')
  const before = await readPageJson(chief, plan)
  const what = 'เงินทดรองราชการ'
  const path = await partOf(chief, plan, /edit$/)
  t.deepEqual(await listHtmlValidationErrors((await chief.client.get(path)).text), [])
  t.is((await auditor.client.get(path)).status, 403)
  t.is((await correct(chief, plan, /edit$/, {what, correctionReason: ''})).status, 422)
  const answer = await correct(chief, plan, /edit$/, {what})
  t.deepEqual((await readPageJson(chief, plan)).items, before.items)
  t.regex((await governor.client.get(answer.location ?? '')).text, /ก่อนแก้ไข.*หลังแก้ไข.*เงินทดรองราชการ.*หนังสือ\.pdf/s)
  await confirmAsSecondPerson(second.client, answer)
  t.like(await readPageJson(chief, plan), {items: [{what}], facts: before.facts, foundation: before.foundation})
  for (const page of [`${plan}/print`, before.papers[0].href])
    t.true((await chief.client.get(page)).text.includes(what))
  t.false((await chief.client.get(`${plan}/print?edition=1`)).text.includes(what))
  t.regex((await governor.client.get('/alerts')).text, /โดยระบุว่าคัดลอกผิด/)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('every part of a plan approved on paper can be corrected, as long as the plan keeps one item and has its scan', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, agency, staff, record, mark, deps} = office
  const road = await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(agency, {year: '2570'}))
  await postAndAssertAccepted(t, chief, `${road}/risk`, riskScoreInput('3'))
  await record(`${plan}/from-paper`, paperApprovalInput)
  const {client} = await staff('hr-head', 'ผู้ตรวจเทียบ')
  t.regex((await correct(chief, plan, /removal$/)).text, /อย่างน้อยหนึ่งรายการ/)
  await confirmAsSecondPerson(client, await correct(chief, plan, /new$/, {...planItemInput(office), what: 'พัสดุ'}))
  await confirmAsSecondPerson(client, await correct(chief, plan, /removal$/))
  await confirmAsSecondPerson(client, await correct(chief, plan, /omissions/, {reason: 'ตรวจปีหน้า'}))
  const earlier = {earlierOn: '1/9/2569', earlierBy: 'governor', earlierLetter: 'มห 1'}
  await confirmAsSecondPerson(client, await correct(chief, plan, /foundation$/, {reserveDays: '7', ...earlier}))
  t.like(await readPageJson(chief, plan), {items: [{what: 'พัสดุ'}], leftOut: [{reason: 'ตรวจปีหน้า'}]})
  t.like(await deps.db.selectFrom('planEdition').selectAll().execute(), [{reserveDays: 7, earlierOn: null}])
  const approval = await mark(plan, 'อนุมัติ')
  const noScan = {...paperApprovalInput, wrongScans: approval.scans[0]?.id ?? '', reason: 'แนบผิด'}
  await confirmAsSecondPerson(client, await submitWithScan(chief.client, approval.correct, noScan, []))
  t.regex((await correct(chief, plan, /edit$/, {what: 'อื่น'})).text, /ไม่มีไฟล์สแกน/)
})

test('a plan version signed in Mukda cannot be corrected, even if the previous version was approved on paper', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, governor, record} = office
  const add = (path: string) => chief.client.post(`${plan}/${path}`, {...planItemInput(office), correctionReason})
  await record(`${plan}/from-paper`, paperApprovalInput)
  t.is((await add('items')).status, 409, 'the form of the draft stays shut')
  const waiting = await add('correction/items/new')
  t.true(isAwaitingVerification(waiting))
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  const request = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  t.is((await signRequestOnScreen(office, governor, request, {outcome: 'approve'})).status, 303)
  t.regex((await add('correction/items/new')).text, /ไม่ใช่ฉบับที่คัดลอกจากเอกสาร/)
  await t.throwsAsync(confirmAsSecondPerson(governor.client, waiting), {message: /409/})
  t.is(await partOf(chief, plan, /./), '')
})

test('a long-term plan approved on paper can be corrected until an annual plan cites it', async (t) => {
  const {chief, agency, staff, record} = await setUpAuditUnitWithDraftPlan(t)
  const plan = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2569',
    toYear: '2573',
    strategy: 'เดิม',
  })
  const audit = {what: 'การเงิน', agencyId: agency, kind: 'financial', years: '2570'}
  await postAndAssertAccepted(t, chief, `${plan}/items`, audit)
  await record(`${plan}/from-paper`, paperApprovalInput)
  const {client} = await staff('hr-head', 'ผู้ตรวจเทียบ')
  await confirmAsSecondPerson(client, await correct(chief, plan, /correction\/edit$/, {strategy: 'ตามความเสี่ยง'}))
  await confirmAsSecondPerson(client, await correct(chief, plan, /new$/, audit))
  await confirmAsSecondPerson(client, await correct(chief, plan, /removal$/))
  await confirmAsSecondPerson(client, await correct(chief, plan, /items.*edit$/, {what: 'พัสดุ'}))
  t.regex((await chief.client.get(`${plan}/print`)).text, /ตามความเสี่ยง.*พัสดุ/s)
  await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2571'})
  t.regex((await chief.client.post(`${plan}/correction/items/new`, {...audit, correctionReason})).text, /อ้างอิงแผน/)
})

const signature = {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'}

/** Sets up an agreement that was signed on paper. Its first indicator has a result of 85, which scores 4. */
async function agreementFromPaper(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t, {today: '2027-04-25'})
  const {hr} = office
  const path = await office.drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const record = () => submitWithScan(hr.client, `${path}/from-paper`, signature)
  await record()
  await postExpectingRedirect(t, hr.client, `${(await readAgreementPage(hr, path)).indicators[0].href}/results/6`, {
    value: '85',
    version: '0',
  })
  return {...office, path, record, score: async () => (await readAgreementPage(hr, `${path}/reports/6`)).items[0].score}
}

test('correcting an agreement that was signed on paper recalculates its score', async (t) => {
  const {hr, head, path, score} = await agreementFromPaper(t)
  const before = await readAgreementPage(hr, path)
  const [first, second] = before.indicators
  const accepted = async (address: RegExp, typed: Typed) =>
    t.is((await correct(hr, path, address, typed)).location, path)
  t.is((await correct(hr, path, /indicators/, {weight: '30'})).status, 422)
  await accepted(/indicators/, {name: 'งบประจำ', target4: '82', target5: '85'})
  t.is(await score(), '5.00')
  await accepted(/weights$/, {[`weight-${first.id}`]: '35.5', [`weight-${second.id}`]: '40'})
  await accepted(/measurement$/, {prorated: 'yes'})
  await accepted(/terms$/, {periods: ['6', '12'], makerName: 'นายอื่น ไกล'})
  const after = await readAgreementPage(hr, path)
  t.deepEqual([after.reports.length, after.facts.slice(0, 2)], [2, before.facts.slice(0, 2)])
  t.regex((await hr.client.get(`${path}/print`)).text, /งบประจำ/)
  t.true(isAwaitingVerification(await correct(head, path, /indicators/, {target1: '60'})), 'it is his own')
})

const factsOf = async (who: TestPersonWithClient, {location}: TestResponse): Promise<string> =>
  (await readPageJson(who, location ?? '')).claims[0].facts
    .map(({label, value}: Typed) => `${label} ${value}`)
    .join('\n')

test('the person who verifies a correction also sees changed fields that the document does not print', async (t) => {
  const {head, governor, path} = await agreementFromPaper(t)
  const terms = await correct(head, path, /terms$/, {periods: ['6', '12']})
  t.regex(await factsOf(governor, terms), /6, 9, 12 → 6, 12/)
  await confirmAsSecondPerson(governor.client, terms)
  const indicator = await correct(head, path, /indicators/, {evidence: 'ฎีกา', dataSource: 'GFMIS'})
  t.regex(await factsOf(governor, indicator), /→ GFMIS.*→ ฎีกา/s)
})

test('the verification page for an item’s removal names that item, and not the renumbered items after it', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, governor, record} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, {...planItemInput(office), what: 'ยานพาหนะ'})
  await record(`${plan}/from-paper`, paperApprovalInput)
  const answer = await correct(chief, plan, /removal$/)
  t.regex((await readPageJson(governor, answer.location ?? '')).title, /แก้ข้อความที่คัดลอกผิด/)
  t.regex(await factsOf(governor, answer), /ลบรายการที่ 1/)
  t.notRegex(await factsOf(governor, answer), /ยานพาหนะ/)
})

test('a second correction is rejected while the first awaits verification', async (t) => {
  const {hr, head, governor, path} = await agreementFromPaper(t)
  const form = await partOf(head, path, /indicators/)
  const waiting = await correct(head, path, /indicators/, {target1: '60'})
  const typed = {...agreementIndicatorInputs[0], target1: '50', version: '1', correctionReason}
  for (const {text} of [await head.client.get(form), await head.client.post(form, typed)])
    t.regex(text, new RegExp(`รอตรวจเทียบอยู่.*${waiting.location}`, 's'))
  t.is((await hr.client.post(form, typed)).status, 409)
  await confirmAsSecondPerson(governor.client, waiting)
  await postExpectingRedirect(t, hr.client, form, {...typed, version: '2'})
})

test('a correction to an agreement signed on paper is rejected if it changes nothing or removes a reporting period that has results', async (t) => {
  const {hr, path} = await agreementFromPaper(t)
  for (const part of [/indicators/, /weights$/, /terms$/])
    t.regex((await correct(hr, path, part)).text, /ยังไม่มีการเปลี่ยนแปลง/)
  t.regex((await correct(hr, path, /terms$/, {periods: ['12']})).text, /ตัดรอบ 6 เดือนออกไม่ได้/)
})

test('the official responsible for a performance agreement needs a second person’s confirmation to replace the scan that HR attached', async (t) => {
  const {hr, head, governor, path} = await agreementFromPaper(t)
  const scan = async () => (await readActionsSignedOnPaper(hr.client, path))[0]?.scans[0]?.id ?? ''
  const [mark] = await readActionsSignedOnPaper(hr.client, path)
  const replace = async ({client}: TestPersonWithClient) =>
    submitWithScan(client, mark?.correct ?? '', {...signature, wrongScans: await scan(), reason: 'แนบผิด'})
  t.is((await replace(hr)).location, path)
  const before = await scan()
  const answer = await replace(head)
  t.is(await scan(), before)
  await confirmAsSecondPerson(governor.client, answer)
  t.not(await scan(), before)
})

test('an agreement’s responsible party cannot remove a scan from its approval request', async (t) => {
  const {hr, head, drafted, proposed} = await setUpAgreementOffice(t)
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const request = await proposed(path)
  const form = (await readPageJson(hr, request)).addScan
  await submitSignatureForm(hr.client, form, {}, signatureScan)
  const wrong = {wrongScans: (await readPageJson(hr, request)).files[0].id, reason: 'แนบผิด'}
  t.regex((await submitSignatureForm(head.client, form, wrong, signatureScan)).text, /ต้องให้ผู้อื่นเป็นผู้ลบ/)
  t.is((await submitSignatureForm(hr.client, form, wrong, signatureScan)).status, 303)
})

const yesOrNo = {direction: 'yes-no', target1: '', target2: '', target3: '', target4: '', target5: ''}

test('neither a correction nor an amendment can turn an indicator with a numeric result into a yes/no indicator', async (t) => {
  const {hr, path} = await agreementFromPaper(t)
  const [first, second] = (await readAgreementPage(hr, path)).indicators
  t.regex((await correct(hr, path, /indicators/, yesOrNo)).text, /บันทึกผลไว้แล้ว/)
  await submit(hr, `${path}/change`, {reason: 'ปรับ'})
  t.regex((await submit(hr, `${path}/indicators/${first.id}`, yesOrNo)).text, /บันทึกผลไว้แล้ว/)
  t.is((await submit(hr, `${path}/indicators/${second.id}`, yesOrNo)).status, 303)
  await postExpectingRedirect(t, hr.client, `${second.href}/results/6`, {value: '5', version: '0'})
  t.regex((await submit(hr, `${path}/proposal`)).text, /บันทึกผลไว้แล้ว/)
})

test('a withdrawn amendment and a returned progress report do not prevent correcting or withdrawing an agreement that was signed on paper', async (t) => {
  const office = await agreementFromPaper(t)
  const {hr, head, path, record} = office
  const accepted = async (form: string, typed?: Typed) =>
    t.is((await submit(hr, `${path}/${form}`, typed)).status, 303, form)
  const refused = async () => t.regex((await hr.client.get(`${path}/correction/terms`)).text, /ส่งรายงานแล้ว/)
  const rows = (await readAgreementPage(hr, path)).indicators
  await accepted('change', {reason: 'ปรับ'})
  await refused()
  await accepted(`indicators/${rows[0].id}`, {target1: '50'})
  const request = (await submit(hr, `${path}/proposal`)).location ?? ''
  t.is(
    (await signRequestOnScreen(office, head, request, {outcome: 'return', returnTo: '0', words: 'ทบทวน'})).status,
    303,
  )
  const {version} = (await readPageJson(hr, `${path}/terms`)).form
  await postExpectingRedirect(t, hr.client, `${path}/change/withdrawal`, {version: String(version)})
  for (const {href} of rows.slice(1))
    await postExpectingRedirect(t, hr.client, `${href}/results/6`, {note: 'ไม่มีข้อมูล', version: '0'})
  await accepted('reports/6/edit', {achievements: 'เบิกจ่ายตามแผน'})
  await postExpectingRedirect(t, hr.client, `${path}/reports/6/sending`, {version: '2'})
  await refused()
  await accepted('reports/6/reopening', {reason: 'ทบทวน'})
  t.is((await correct(hr, path, /indicators/, {target1: '60'})).location, path)
  const [mark] = await readActionsSignedOnPaper(hr.client, path)
  t.is((await submitWithScan(hr.client, mark?.withdraw ?? '', {reason: correctionReason}, [])).location, path)
  t.is((await hr.client.get(path)).status, 200)
  t.is((await record()).location, path)
  t.regex((await hr.client.get(`${path}/reports/6`)).text, /เบิกจ่ายตามแผน/)
})

test('withdrawing an agreement and recording it again with other targets recalculates its score', async (t) => {
  const {hr, path, record, score} = await agreementFromPaper(t)
  const [mark] = await readActionsSignedOnPaper(hr.client, path)
  await submitWithScan(hr.client, mark?.withdraw ?? '', {reason: correctionReason}, [])
  const typed = {...agreementIndicatorInputs[0], target4: '82', target5: '85', version: '1'}
  await postExpectingRedirect(t, hr.client, (await readAgreementPage(hr, path)).indicators[0].href, typed)
  await record()
  t.is(await score(), '5.00')
})

test('the text of an agreement that was signed in Mukda cannot be corrected', async (t) => {
  const {hr, signed} = await setUpAgreementOffice(t)
  const path = await signed()
  const [{id}] = (await readAgreementPage(hr, path)).indicators
  const typed = {...agreementIndicatorInputs[0], target1: '60', version: '1', correctionReason}
  t.regex((await hr.client.post(`${path}/correction/indicators/${id}`, typed)).text, /ไม่ใช่ฉบับที่คัดลอกจากเอกสาร/)
})
