import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {fixedDateClock} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {setUpAuditOffice, type TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../../support/modules/audit/auditables.ts'

type Line = {outcome: string; said: string; rule: {title: string}; mend: {href: string} | null}
type Panels = {panels: {model: {lines: Line[]}}[]}

const linesOf = ({panels}: Panels): Line[] => panels.flatMap(({model}) => model.lines)

/** Returns the one compliance result on a page whose sentence or rule title matches `word`. */
async function told(who: TestPersonWithClient, page: string, word: RegExp): Promise<Line> {
  const shown = await readPageJson(who, page)
  const lines = linesOf(page.startsWith('/audit/auditors') && shown.units ? shown.units[0] : shown)
  const found = lines.filter(({said, rule}) => word.test(said) || word.test(rule.title))
  if (found.length !== 1 || !found[0]) throw new Error(`${found.length} of ${lines.map(({said}) => said).join(' | ')}`)
  return found[0]
}

/** Moves the clock to `day` and runs the full nightly compliance check. */
async function dawns(deps: Deps, day: string): Promise<void> {
  deps.clock = fixedDateClock(day)
  await runComplianceCheck(deps, {full: true})
}

/** Asserts that the page shows a breach with the expected sentence, and that the link to fix the breach opens. */
async function isBreached(
  t: ExecutionContext,
  who: TestPersonWithClient,
  page: string,
  word: RegExp,
  sentence: RegExp,
): Promise<void> {
  const line = await told(who, page, word)
  t.is(line.outcome, 'breached', line.said)
  t.regex(line.said, sentence)
  t.regex((await who.client.get(page)).text, sentence)
  const place = line.mend?.href ?? 'nowhere'
  t.true(place.startsWith('/'), line.said)
  const there = await who.client.get(place)
  t.is(there.status, 200, place)
  const [, anchor] = place.split('#')
  if (anchor) t.regex(there.text, new RegExp(`id="${anchor}"`))
}

const isMet = async (t: ExecutionContext, who: TestPersonWithClient, page: string, word: RegExp): Promise<void> => {
  const {outcome, said} = await told(who, page, word)
  t.is(outcome, 'met', said)
}

test('the rules require the charter to be approved, published, and reviewed in each fiscal year', async (t) => {
  const {deps, chief, governor} = await setUpAuditOffice(t)
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  await runJobs(deps)
  await isBreached(t, chief, charter, /อนุมัติ.*เผยแพร่|ยังไม่ได้รับอนุมัติ|ยังไม่ได้เผยแพร่/, /กฎบัตร/)
  t.like(await told(chief, charter, /ทบทวน/), {outcome: 'due'})
  const paper = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  await runJobs(deps)
  await isBreached(t, chief, charter, /เผยแพร่/, /ยังไม่ได้เผยแพร่/)
  await isMet(t, chief, charter, /ทบทวน/)
  const publication = {publishedOn: '15 ม.ค. 2570', publishedLetter: 'ว 12', version: '3'}
  await postAndAssertAccepted(t, chief, `${charter}/publication`, publication)
  await runJobs(deps)
  await isMet(t, chief, charter, /เผยแพร่/)
  await dawns(deps, '2028-09-30')
  t.like(await told(chief, charter, /30 กันยายน พ.ศ. 2571/), {outcome: 'due'})
  await dawns(deps, '2028-10-01')
  await isBreached(t, chief, charter, /30 กันยายน พ.ศ. 2571/, /ยังไม่ได้ทบทวน/)
  const {version} = await deps.db.selectFrom('auditCharter').select('version').executeTakeFirstOrThrow()
  const review = {reviewedOn: '16 ม.ค. 2571', result: 'fit', note: '', version: String(version)}
  await postAndAssertAccepted(t, chief, `${charter}/review`, review)
  await runJobs(deps)
  await isMet(t, chief, charter, /30 กันยายน พ.ศ. 2571/)
})

test('the compliance rules require the audit unit to report directly to the governor and to confirm its independence each year', async (t) => {
  const {deps, chief, unit, id} = await setUpAuditOffice(t)
  const page = '/audit/auditors'
  // The test changes the database directly, because the forms only let an audit unit report to the governor. Only older
  // data can contain an audit unit that reports to somebody else.
  const place = async (name: string) => {
    await deps.db
      .updateTable('unit')
      .set({reportsToId: id(name)})
      .where('id', '=', unit)
      .execute()
    await runComplianceCheck(deps, {full: true})
  }
  await place('สำนักงานจังหวัดมุกดาหาร')
  t.like(await told(chief, page, /ไม่ได้รายงานตรง/), {outcome: 'breached', mend: null}, 'only HR moves a unit')
  await place('จังหวัดมุกดาหาร')
  await isMet(t, chief, page, /รายงานตรง/)
  t.like(await told(chief, page, /ความเป็นอิสระ/), {outcome: 'due'})
  await postAndAssertAccepted(t, chief, `/audit/units/${unit}/confirmation`, {limits: ''})
  await runJobs(deps)
  await isMet(t, chief, page, /ความเป็นอิสระ/)
  await dawns(deps, '2028-01-15')
  t.like(await told(chief, page, /ยังไม่ได้ยืนยัน/), {outcome: 'due'})
  await dawns(deps, '2028-01-16')
  await isBreached(t, chief, page, /ยังไม่ได้ยืนยัน/, /15 มกราคม พ.ศ. 2571/)
})

test('the compliance rules require each auditor to complete forty training hours per fiscal year and to acknowledge the code of ethics', async (t) => {
  const {deps, auditor} = await setUpAuditOffice(t, {today: '2027-09-30'})
  const self = `/audit/auditors/${auditor.caller.actor.officialId}`
  await runJobs(deps)
  t.like(await told(auditor, self, /อบรม/), {outcome: 'due'})
  t.regex((await told(auditor, self, /อบรม/)).said, /0 ชั่วโมง จากเป้าหมายของหน่วยงาน 40 ชั่วโมง ยังมีเวลาถึง 30 กันยายน/)
  await postAndAssertAccepted(t, auditor, `${self}/trainings`, {topic: 'มาตรฐาน', heldOn: '29 ก.ย. 2570', hours: '40'})
  t.like(await told(auditor, self, /จรรยาบรรณ/), {outcome: 'due'})
  await postAndAssertAccepted(t, auditor, `${self}/acknowledgement`)
  await runJobs(deps)
  await isMet(t, auditor, self, /อบรม/)
  await isMet(t, auditor, self, /จรรยาบรรณ/)
})

test('an auditor’s committee seat or finance duty remains a breach after it has ended', async (t) => {
  const {deps, chief, auditor} = await setUpAuditOffice(t)
  const page = `/audit/auditors/${auditor.caller.actor.officialId}`
  for (const [kind, word, sentence] of [
    ['committee', /กรรมการ/, /เป็นกรรมการจำนวน 1 คณะ/],
    ['finance', /การเงิน/, /ควบคู่กับงานตรวจสอบภายใน/],
  ] as const) {
    await postAndAssertAccepted(t, chief, `${page}/duties`, {
      kind,
      what: 'หน้าที่',
      fromDay: '1 ต.ค. 2569',
      toDay: '14 ม.ค. 2570',
    })
    await runJobs(deps)
    await isBreached(t, chief, page, word, sentence)
    await dawns(deps, '2027-01-14')
    await isBreached(t, chief, page, word, sentence)
    await dawns(deps, '2027-01-15')
    await isBreached(t, chief, page, word, sentence)
  }
})

test('an annual plan’s approval is due on 30 September, and an approval one day later is a permanent breach', async (t) => {
  const office = await setUpAuditPlanning(t, {today: '2027-09-30'})
  const {deps, chief, governor, plan} = office
  await runJobs(deps)
  const due = await told(chief, plan, /ต้องเสนอเพื่ออนุมัติภายใน/)
  t.is(due.outcome, 'due')
  t.regex(due.said, /ต้องเสนอเพื่ออนุมัติภายใน 30 กันยายน พ\.ศ\. 2570/)
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  await dawns(deps, '2027-10-01')
  await isBreached(t, chief, plan, /พ้นกำหนด/, /พ้นกำหนด 30 กันยายน พ\.ศ\. 2570/)
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  await runJobs(deps)
  const late = await told(chief, plan, /ช้ากว่า/)
  t.like(late, {outcome: 'breached', mend: null}, 'no form changes the date of a signature on screen')
  t.regex(late.said, /ช้ากว่ากำหนด 30 กันยายน พ\.ศ\. 2570 อยู่ 1 วัน/)
})

test('the rules require a plan to be based on a risk assessment from the last twelve months, and to explain each uncovered high risk', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, auditor, plan, road, well} = office
  await runJobs(deps)
  t.like(await told(chief, plan, /ความเสี่ยงสูง/), {outcome: 'undecided'})
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {auditableId: idFromPath(road)}))
  await postAndAssertAccepted(t, auditor, `${plan}/omissions/${idFromPath(well)}`, {reason: 'สตง. ตรวจในปีนี้'})
  await runJobs(deps)
  await isMet(t, chief, plan, /ความเสี่ยงสูง/)
  await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2571')
  await runJobs(deps)
  const open = await told(chief, plan, /ประเมินความเสี่ยง/)
  t.is(open.outcome, 'due')
  t.is((await chief.client.get(open.mend?.href ?? 'nowhere')).status, 200)
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2571', summary: 'อีกครั้ง'})
  await runJobs(deps)
  t.not((await told(chief, plan, /ประเมินความเสี่ยง/)).outcome, 'breached')
})

test('a draft annual plan is undecided until it cites the existing long-term plan', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, governor, plan, agency} = office
  const longTerm = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2571',
    toYear: '2574',
    strategy: 'ตรวจให้ครบทุกหน่วย',
  })
  const part = {what: 'ถนน', agencyId: agency, kind: 'compliance', years: ['2571'], why: ''}
  await postAndAssertAccepted(t, chief, `${longTerm}/items`, part)
  const paper = await postAndAssertAccepted(t, chief, `${longTerm}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  await runJobs(deps)
  t.like(await told(chief, plan, /ระยะยาว/), {outcome: 'undecided', mend: {href: `${plan}/foundation`}})
  const longTermPlanId = idFromPath(longTerm)
  await postAndAssertAccepted(t, chief, `${plan}/foundation`, {...foundation, longTermPlanId})
  await runJobs(deps)
  await isMet(t, chief, plan, /ระยะยาว/)
  const stranger = await chief.client.post(`${plan}/foundation`, {...foundation, longTermPlanId: 'x', version: '2'})
  t.is(stranger.status, 422)
  t.regex(stranger.text, /href="#f-longTermPlanId"/)
})

/** The default input for the form that records what an annual audit plan is based on. */
const foundation = {
  ...{longTermPlanId: '', foundation: '', auditors: '2', leaveDays: '10', trainingDays: '6', otherDays: '20'},
  ...{reserveDays: '0', reserveBudget: '0', earlierOn: '', earlierBy: '', earlierLetter: '', version: '1'},
}

test('a plan approved before Mukda by someone without authority is in breach until the governor approves a new version', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, governor, plan} = office
  const half = await chief.client.post(`${plan}/foundation`, {...foundation, earlierOn: '20 ก.ย. 2569'})
  t.is(half.status, 422)
  for (const field of ['earlierBy', 'earlierLetter']) t.regex(half.text, new RegExp(`href="#f-${field}"`))
  const ahead = {...foundation, earlierOn: '16 ม.ค. 2570', earlierBy: 'other', earlierLetter: 'ท 1'}
  t.regex(extractFormErrors((await chief.client.post(`${plan}/foundation`, ahead)).text), /ยังไม่ถึงวันที่ที่ระบุ/)
  await postAndAssertAccepted(t, chief, `${plan}/foundation`, {...ahead, earlierOn: '14 ม.ค. 2570'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const decide = async () => {
    const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
    await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
    await runJobs(deps)
  }
  await decide()
  t.regex((await chief.client.get(plan)).text, /14 มกราคม พ\.ศ\. 2570/)
  await isBreached(t, chief, plan, /ผู้มีอำนาจ|ไม่ได้อนุมัติโดย/, /ไม่ได้อนุมัติโดยผู้ว่าราชการจังหวัดหรือคณะกรรมการตรวจสอบ/)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เสนอผู้มีอำนาจ'})
  await postAndAssertAccepted(t, chief, `${plan}/foundation`, {...ahead, earlierOn: '1 ม.ค. 2569', version: '1'})
  await decide()
  await isMet(t, chief, plan, /ผู้มีอำนาจ/)
  t.is(
    (await readPageJson(chief, plan)).facts[0].value,
    '15 มกราคม พ.ศ. 2570',
    'a later edition has no earlier approval',
  )
})

test('entering a plan approval from long ago requires the user to confirm the date, and is listed among the backdated entries', async (t) => {
  const {chief, plan} = await setUpAuditPlanning(t)
  const earlier = {...foundation, earlierBy: 'other', earlierLetter: 'ท 1', confirmed: 'none'}
  t.is((await chief.client.post(`${plan}/foundation`, {...earlier, earlierOn: '4 ม.ค. 2569'})).status, 409)
  await postAndAssertAccepted(t, chief, `${plan}/foundation`, {...earlier, earlierOn: '4 ม.ค. 2570'})
  t.like((await readPageJson(chief, '/recorded-later')).items, [{href: plan, days: 11}])
})

test('a plan item whose agency was merged is flagged, and must be changed before the plan is submitted', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, auditor, plan, id, merge} = office
  const address = await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  t.is(address, plan)
  await merge('สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร')
  t.regex((await chief.client.get(plan)).text, /หน่วยงานนี้ยุบเลิกหรือยุบรวมแล้ว/)
  const refused = await chief.client.post(`${plan}/proposal`, {route: 'governor', note: 'โปรดพิจารณา'})
  t.is(refused.status, 409)
  t.regex(refused.text, /เปลี่ยนหน่วยรับตรวจก่อนเสนอ/)
  t.regex(refused.text, /โปรดพิจารณา/)
  t.is((await readPageJson(chief, plan)).badge.label, 'ฉบับร่าง')
  const [{edit}] = (await readPageJson(chief, plan)).items
  const again = await auditor.client.post(edit, planItemInput(office, {version: '1'}))
  t.is(again.status, 422)
  t.regex(extractFormErrors(again.text), /โปรดเลือกหน่วยงานที่รับโอนงาน/)
  const elsewhere = {...office, agency: id('สำนักงานจังหวัดมุกดาหาร')}
  await postAndAssertAccepted(t, auditor, edit, planItemInput(elsewhere, {version: '1'}))
  await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
})

test('an auditable area whose agency was merged is flagged and can still be scored', async (t) => {
  const {auditor, merge, id} = await setUpAuditOffice(t)
  const road = await postAndAssertAccepted(t, auditor, '/audit/universe', auditableInput(id('สำนักงานคลังจังหวัดมุกดาหาร')))
  await merge('สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร')
  t.regex((await auditor.client.get('/audit/universe?year=2571')).text, /หน่วยงานนี้ยุบเลิกหรือยุบรวมแล้ว/)
  await postAndAssertAccepted(t, auditor, `${road}/risk`, riskScoreInput('3'))
})
