// Tests each document type whose source data can change while it awaits signature, signed both on screen and on paper.
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runJobs} from '#services/jobs'
import {setUpComplianceOffice} from '../modules/compliance/law-office.ts'
import {insertCompliantOfficial} from '../modules/compliance/support.ts'
import type {Client} from '../support/app.ts'
import {setUpFindingResponses} from '../support/modules/audit/answers.ts'
import {resubmitForm} from '../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  extractFormErrors,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../support/modules/audit/audit-plans.ts'
import {setUpEngagementReadyForReport, writeAndSubmitReport} from '../support/modules/audit/reports.ts'
import {setUpReferralOffice} from '../support/modules/damrongtham/links.ts'
import {setUpPmqaYear} from '../support/modules/duties/pmqa.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../support/modules/personnel/comparison.ts'
import {
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../support/modules/quality/assessments.ts'
import {
  reprimandInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../support/services/disciplinary-decisions.ts'
import {sampleScanUpload} from '../support/services/pen-office.ts'

/**
 * A test fixture for a document that awaits its last signature. `change` edits the document's source data while it
 * waits. `isNew` tells whether the version that was then archived or put into effect contains that edit.
 */
type Waiting = {
  deps: Deps
  office: Client
  signer: Client
  second?: Client
  opinion?(): Promise<unknown>
  change(): Promise<unknown>
  shows: RegExp
  isNew?(): Promise<boolean>
}

const up = {route: 'governor', note: ''}

async function penalty(t: ExecutionContext, terms: Record<string, string>) {
  const {deps, head, chief, governor, minor, file, accused} = await setUpDisciplinaryDecisionOffice(t)
  const docket = await minor()
  await docket.send('penalty-ordered', terms)
  return {deps, office: head, signer: governor, opinion: () => docket.sign([chief], {outcome: 'agree'}), file, accused}
}

const kinds: Record<string, (t: ExecutionContext) => Promise<Waiting>> = {
  async 'an audit plan after a new holiday'(t) {
    const office = await setUpAuditPlanning(t)
    const {deps, auditor, chief, governor} = office
    await postAndAssertAccepted(t, auditor, `${office.plan}/items`, planItemInput(office))
    const [, days] = /คนวันที่มี","value":"(\d+)/.exec((await chief.client.getJson(await office.propose())).text) ?? []
    const hr = await office.staff('hr-head', 'บุคคล')
    const change = () =>
      postAndAssertAccepted(t, hr, '/settings/holidays', {day: '10/11/2570', name: 'วันหยุดพิเศษ', reason: 'มติ'})
    return {
      deps,
      office: chief.client,
      signer: governor.client,
      change,
      shows: new RegExp(`คนวันที่มี\\D+(${days} → )?${Number(days) - 2}`),
    }
  },
  async 'an audit report after another conclusion'(t) {
    const office = await setUpEngagementReadyForReport(t)
    await writeAndSubmitReport(t, office)
    const change = () => office.bring({conclusion: 'บกพร่องร้ายแรง'})
    return {
      deps: office.deps,
      office: office.chief.client,
      signer: office.governor.client,
      change,
      shows: /บกพร่องร้ายแรง/,
    }
  },
  async 'the amendment of a finding after an extension'(t) {
    const office = await setUpFindingResponses(t)
    const {deps, chief, governor} = office
    const id = await office.issued()
    await office.answers(id)
    await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, acknowledgeDecisionInput)
    await postAndAssertAccepted(t, chief, `${await office.amends(id, {dueOn: '30/4/2570'})}/proposal`, up)
    const change = () => deps.db.updateTable('finding').set({dueOn: '2027-06-30'}).execute()
    const shows = /30 (มิถุนายน|มิ\.ย\.)/
    const isNew = async () => shows.test((await latest(deps)).content)
    return {deps, office: chief.client, signer: governor.client, change, shows, isNew}
  },
  async 'an annual report after a training that was recorded late'(t) {
    const {deps, auditor, chief, governor} = await setUpEngagementReadyForReport(t)
    const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
    const parts = ['significantRisks', 'fraudRisk', 'complaintSystem', 'financialControl', 'lawsuits']
    await resubmitForm(t, auditor, `${report}/edit`, Object.fromEntries(parts.map((part) => [part, 'ไม่มี'])))
    await postAndAssertAccepted(t, chief, `${report}/proposal`, up)
    const training = {topic: 'พัสดุ', heldOn: '12/1/2570', hours: '6.5'}
    const change = () =>
      postAndAssertAccepted(t, chief, `/audit/auditors/${auditor.caller.actor.officialId}/trainings`, training)
    return {deps, office: chief.client, signer: governor.client, change, shows: /6\.5/}
  },
  async 'a quality report after another remedy'(t) {
    const {deps, auditor, chief, governor} = await setUpAuditOffice(t)
    const page = await postAndAssertAccepted(t, auditor, '/audit/quality/assessments', {year: '2570'})
    await submitAllPracticeScores(t, auditor, page, '4')
    await submitPracticeForm(t, auditor, page, (await readPageJson(auditor, page)).groups[0].items[0].code, {
      gap: 'ขาด',
      remedy: 'เติม',
    })
    await submitAssessmentConclusion(t, chief, page, 'สรุป')
    await postAndAssertAccepted(t, chief, `${page}/proposal`, up)
    const change = () => deps.db.updateTable('improvementAction').set({remedy: 'จ้างที่ปรึกษา'}).execute()
    return {deps, office: chief.client, signer: governor.client, change, shows: /จ้างที่ปรึกษา/}
  },
  async 'PMQA after other evidence'(t) {
    const {deps, hr, governor, answer, step} = await setUpPmqaYear(t)
    const {address} = await answer('1.1', [0, 1])
    await step('review')
    const change = () =>
      hr.post(`${address}/link`, {title: 'ฉบับมาทีหลัง', url: 'https://example.org/1', onDay: deps.clock.today()})
    return {deps, office: hr, signer: governor, change, shows: /ฉบับมาทีหลัง/}
  },
  async 'the end of a rule after another breach'(t) {
    const {deps, treasury, hr, governor, as, save} = await setUpComplianceOffice(t)
    const draft = await save('/compliance/rules/civil-service/probation-evaluated/end', {
      fromDay: '1/1/2568',
      reason: 'ยกเลิก',
    })
    await runJobs(deps)
    await save(`${draft}/proposal`, up)
    const change = () =>
      insertCompliantOfficial(deps, treasury, {onProbationSince: '2026-06-01', probationEvaluations: 0})
    const isNew = async () => (await latest(deps)).content.includes('พ้นจากการนับ 1')
    const second = await as({roles: ['chief-auditor']})
    return {deps, office: hr, signer: governor, second, change, shows: /มีรายการเพิ่มขึ้น 1 รายการ/, isNew}
  },
  async 'a letter of the centre after a shorter period'(t) {
    const {deps, head, officer, chief, sorted, on} = await setUpReferralOffice(t)
    const link = await (await sorted()).proposed()
    function change() {
      on('2027-01-18')
      const path = '/compliance/rules/interior/agency-reports-in-15-days/parameters/days'
      return postAndAssertAccepted(t, {client: head}, path, {value: '10', reason: 'ข้อสั่งการของจังหวัด', version: '0'})
    }
    const isNew = async () => (await officer.getJson(`${link.address}/print`)).json().days !== 15
    return {deps, office: officer, signer: chief, change, shows: /15 วัน.*10 วัน/, isNew}
  },
  async 'a reduction of pay after another salary'(t) {
    const {file, accused, ...waiting} = await penalty(t, salaryReductionInput)
    const salaries = waiting.deps.db.updateTable('officialSalary').where('officialId', '=', accused.officialId)
    async function isNew() {
      const {salary} = await file()
      t.true(salary === 2_732_500 || salary === 2_880_000, 'one of the two that a paper names')
      return salary === 2_880_000
    }
    return {...waiting, change: () => salaries.set({salary: 3_000_000}).execute(), shows: /28,455.*30,000/, isNew}
  },
  async 'a reprimand after another post'(t) {
    const waiting = await penalty(t, reprimandInput)
    return {
      ...waiting,
      change: () => waiting.deps.db.updateTable('accused').set({post: 'นายช่างโยธา'}).execute(),
      shows: /นายช่างโยธา/,
    }
  },
}

const latest = ({db}: Deps) => db.selectFrom('decision').selectAll().orderBy('id', 'desc').executeTakeFirstOrThrow()

async function request({deps}: Waiting) {
  const {id, version, content} = await latest(deps)
  const outcome = content.includes('จึงเรียนมาเพื่อโปรดทราบ') ? 'note' : 'approve'
  return {paper: `/decisions/${id}`, answer: {outcome, version: String(version)}}
}

async function changed(t: ExecutionContext, waiting: Waiting) {
  await waiting.opinion?.()
  const {paper, answer} = await request(waiting)
  const differences = async () => (await waiting.office.getJson(paper)).json().differences
  t.is(await differences(), null)
  await waiting.change()
  t.regex(String((await differences())?.items), waiting.shows)
  return {paper, answer}
}

async function hasChange({deps, shows, isNew}: Waiting) {
  const archived = deps.db.selectFrom('issuedPaper').select('model').orderBy('id', 'desc')
  return isNew ? isNew() : shows.test((await archived.executeTakeFirstOrThrow()).model)
}

for (const [name, propose] of Object.entries(kinds)) {
  test(`if its data changes while approval is pending, ${name} can be signed on screen only after the request is updated`, async (t) => {
    const waiting = await propose(t)
    const {paper, answer} = await changed(t, waiting)
    t.is((await waiting.signer.post(`${paper}/signature`, answer)).status, 409)
    const again = await postAndAssertAccepted(t, {client: waiting.office}, `${paper}/update`)
    await waiting.opinion?.()
    await postAndAssertAccepted(t, {client: waiting.signer}, `${again}/signature`, (await request(waiting)).answer)
    t.true(await hasChange(waiting))
  })

  test(`if its data changes while approval is pending, ${name} takes effect as it was signed on paper, and creates a task to amend it`, async (t) => {
    const waiting = await propose(t)
    const {deps, office, second = waiting.signer} = waiting
    const {paper, answer} = await changed(t, waiting)
    const signer = (await office.getJson(`${paper}/paper`)).json().form.fields.signer.options[0].value
    const sent = await office.upload(
      `${paper}/paper`,
      {...answer, signer, signedOn: deps.clock.today()},
      sampleScanUpload,
    )
    t.is(sent.status, 303, extractFormErrors(sent.text))
    if (isAwaitingVerification(sent)) await confirmAsSecondPerson(second, sent)
    t.false(await hasChange(waiting))
    t.regex(String((await office.getJson(paper)).json().differences.items), waiting.shows)
    t.true((await office.get('/')).text.includes('แก้ไขเอกสารที่ลงนามแล้ว'))
  })
}
