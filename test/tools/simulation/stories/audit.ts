// Simulates an audit from its notice until all money is repaid. Each step is taken by the current post holder.

import assert from 'node:assert/strict'
import {buildTextUpload} from '../../../support/modules/audit/answers.ts'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {findingInput} from '../../../support/modules/audit/findings.ts'
import {findingResponseInput} from '../../../support/modules/audit/follow-up.ts'
import {replyRow} from '../../../support/modules/audit/follow-up-round.ts'
import {auditMeetingInput, procedureInput} from '../../../support/modules/audit/programmes.ts'
import {workingPaperInput} from '../../../support/modules/audit/working-papers.ts'
import type {StoryRandom} from '../dice.ts'
import {addDays, addMonths, type Day, dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import {type Agency, isServingSince, type Person} from '../model/records.ts'
import {
  type Fields,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {districtRoundTitle, listUnstartedAudits, plannedAuditTopics} from './plan.ts'

/** A running audit. `people` lists everyone who has taken part, and may therefore be named in its report. */
type StaffedAudit = {path: string; people: Set<Person>}
type Audit = StaffedAudit & {title: string; agency: Agency}
export type Finding = {id: string; baht: number; dueOn: Day}

/** Moves the audit engagement to its next status, using the action that the engagement's page offers. */
export async function advance(office: SimulatedOffice, {path}: StaffedAudit, fields: Fields = {}) {
  const {gate} = await office.read('chiefAuditor', path)
  assert(gate.go && gate.blocks.length === 0, `${gate.title}: ${JSON.stringify(gate.blocks)}`)
  await office.fill('chiefAuditor', gate.go.href, {onDay: office.typedToday, ...fields})
}

/**
 * Adds the current auditors to the team, unless a handover has already done so. Auditors who have left are not removed.
 */
export async function staff(office: SimulatedOffice, {path, people}: StaffedAudit) {
  for (const post of ['chiefAuditor', 'auditor'] as const) {
    const person = office.model.holder(post)
    people.add(person)
    const {officialId} = person
    const members = office.db
      .selectFrom('engagementMember')
      .select(['officialId', 'role', 'fromDay'])
      .where('engagementId', '=', idFromPath(path))
    const rows = await members.where('toDay', 'is', null).execute()
    const present = rows.filter((row) =>
      office.model.people.some((each) => each.officialId === row.officialId && isServingSince(each, row.fromDay)),
    )
    if (present.some((member) => member.officialId === officialId)) continue
    const role = present.some((member) => member.role === 'lead') ? 'member' : 'lead'
    await office.fill('chiefAuditor', `${path}/team/members/new`, {officialId, role, fromDay: office.typedToday})
  }
}

export async function* wait(office: SimulatedOffice, audit: StaffedAudit, workDays: number): StorySteps {
  yield workDayAfter(office.today, workDays)
  await staff(office, audit)
}

async function prepare(office: SimulatedOffice, audit: Audit) {
  const {path, title} = audit
  const {officialId, name} = office.model.holder('auditor')
  await office.fill('auditor', `${path}/plan`, {scope: 'ทุกรายการ', criteria: 'ระเบียบพัสดุ', risks: 'ซื้อซ้ำ'})
  await office.fill('auditor', `${path}/objectives/new`, {objective: 'ให้มั่นใจว่าตรวจรับครบถ้วน'})
  const letter = office.nextLetter()
  if (office.worksOnPaper) {
    const day = office.typedToday
    await office.recordPaper('chiefAuditor', `${path}/from-paper`, 'chiefAuditor', {
      leadId: officialId,
      noticeLetter: letter,
      procedures: 'สุ่มตรวจใบตรวจรับ',
      notifiedOn: day,
      programmeApprovedOn: day,
      startedOn: day,
    })
    return
  }
  await advance(office, audit, {letter})
  await office.file('chiefAuditor', `${path}/notice/print`, [title, letter, name])
  await office.fill('auditor', `${path}/programme/procedures/new`, procedureInput({officialId}))
  await office.press('auditor', (await office.read('auditor', `${path}/programme`)).submit)
  await office.fill('chiefAuditor', `${path}/programme/review`, {note: 'เห็นชอบ'})
  await advance(office, audit)
}

async function examine(office: SimulatedOffice, dice: StoryRandom, audit: Audit): Promise<Finding> {
  const {path} = audit
  const {items} = await office.read('auditor', `${path}/programme`)
  const paper = await office.fill('auditor', `${path}/papers/new`, {
    ...workingPaperInput,
    reference: 'A-1',
    procedureId: items[0].id,
  })
  const version = async () => ({version: String((await office.read('auditor', paper)).version)})
  await office.post('auditor', `${paper}/signature`, await version())
  await office.post('chiefAuditor', `${paper}/review`, await version())
  const baht = dice.between(4000, 90_000) + 0.25
  const dueOn = addDays(addMonths(office.today, 6), 3)
  const fields = findingInput(office.unitIds[office.model.successorOf(audit.agency)], {
    ...{title: `เบิกเกินสิทธิใน${audit.title}`, papers: [idFromPath(paper)], dueOn: formatDateForInput(dueOn)},
    ...{wronglyPaid: String(baht), toReturn: String(baht)},
  })
  const id = idFromPath(await office.fill('auditor', `${path}/findings/new`, fields))
  await office.fill('auditor', `${path}/meetings/new`, auditMeetingInput({kind: 'closing', heldOn: office.typedToday}))
  await advance(office, audit)
  return {id, baht, dueOn}
}

async function* hear(office: SimulatedOffice, dice: StoryRandom, audit: Audit, {id, baht, dueOn}: Finding): StorySteps {
  const {model} = office
  const {path, title, agency} = audit
  const duty = model.owe(modelDutyBuilders.response(office.today))
  const letter = office.nextLetter()
  await advance(office, audit, {letter, responseDueOn: formatDateForInput(duty.dueOn)})
  await office.file('chiefAuditor', `${path}/report/draft-letter`, [title, letter], audit.people)
  model.debts.set(`/audit/findings/${id}`, baht)
  model.matters.set(`/audit/findings/${id}`, {title, list: '/audit/findings', owners: () => ['chiefAuditor']})
  model.matters.set(`/audits/findings/${id}`, {title, list: '/audits', owners: () => [model.headOf(agency)]})
  model.pagesOfPost.push({post: model.headOf(agency), href: `/audits/findings/${id}`})
  yield* wait(office, audit, dice.chance(0.25) ? 4 : 2)
  const {version: _, ...response} = findingResponseInput({actionDueOn: formatDateForInput(dueOn), confirm: 'yes'})
  if (office.worksOnPaper)
    await office.recordPaper('auditor', `/audit/findings/${id}/answer-letter`, model.headOf(agency), response)
  else await office.fill(model.headOf(agency), `/audits/findings/${id}/response`, response)
  audit.people.add(model.holder(model.headOf(agency)))
  duty.doneOn = office.today
}

async function submitReport(office: SimulatedOffice, {path}: Audit): Promise<string> {
  const page = await office.read('auditor', path)
  for (const {conclude} of page.objectives) await office.fill('auditor', conclude, {conclusion: 'ส่วนใหญ่ถูกต้อง'})
  await office.fill('auditor', page.conclude, {conclusion: 'ควรปรับปรุงการควบคุมภายใน'})
  await office.fill('auditor', `${path}/report/edit`, {summary: 'พบการเบิกเกินสิทธิ', rating: 'ควรปรับปรุง'})
  await office.fill('auditor', `${path}/report/orders/new`, {what: 'ให้เรียกเงินคืน'})
  return office.propose('chiefAuditor', `${path}/report`)
}

async function distribute(office: SimulatedOffice, {path, title, people}: Audit, {baht}: Finding) {
  await office.file('chiefAuditor', `${path}/report/print`, [title, baht.toLocaleString('en')], people)
  const form = `${path}/distribution/report/new`
  const recipients = listOptionValues((await office.read('auditor', form)).form.fields.recipients)
  const letter = office.nextLetter()
  await office.fill('auditor', form, {recipients, letter, sentOn: office.typedToday, way: 'letter'})
  await office.file('chiefAuditor', `${path}/report/letter`, [title, letter])
}

/** Records and verifies a repayment. `returned` is the total repaid so far. */
export async function repay(office: SimulatedOffice, head: Person, {id, baht}: Finding, returned: number) {
  const progress = {words: 'นำเงินส่งคลังแล้ว', percent: '100'}
  if (office.worksOnPaper)
    await office.recordPaper('auditor', `/audit/findings/${id}/progress-letter`, head, replyRow(id, progress))
  else await office.fill(head, (await office.read(head, `/audits/findings/${id}`)).progress, progress)
  const outcome = returned === baht ? 'verified' : 'not-verified'
  const earlier = baht - (office.model.debts.get(`/audit/findings/${id}`) ?? baht)
  const fields = {outcome, onDay: office.typedToday, words: 'ตรวจใบนำส่งแล้ว', returned: String(returned - earlier)}
  await office.fill('auditor', `/audit/findings/${id}/verification`, fields, buildTextUpload(`ใบนำส่ง ${returned}.txt`))
  office.model.debts.set(`/audit/findings/${id}`, baht - returned)
}

/** Creates a story that carries out the plan's next audit of one agency, starting on a date picked at random from `dates`. */
export const auditStory = (...dates: string[]): Story =>
  async function* (office, dice, year) {
    const {model} = office
    yield dayInFiscalYear(year, dice.pick(dates))
    const next = (await listUnstartedAudits(office)).find(({title}) => !title.includes(districtRoundTitle))
    if (!next) return
    const topic = plannedAuditTopics.find(({title}) => next.title.includes(title))
    assert(topic, 'the plan has an item that nobody asked for')
    const path = `/audit/engagements/${next.id}`
    const audit: Audit = {...topic, path, people: new Set()}
    model.auditsBegun.add(next.id)
    model.pagesOfPost.push({post: 'auditor', href: path}, {post: 'chiefAuditor', href: path})
    await staff(office, audit)
    yield* wait(office, audit, dice.between(1, 4))
    await prepare(office, audit)
    await office.fill('auditor', `${path}/meetings/new`, auditMeetingInput({heldOn: office.typedToday}))
    yield* wait(office, audit, dice.between(1, 3))
    const finding = await examine(office, dice, audit)
    model.plans.finish([next.lineageId], office.today)
    const report = model.owe(modelDutyBuilders.report(office.today))
    const action = model.owe(modelDutyBuilders.action(finding.dueOn))
    const firstFollowUp = model.owe(modelDutyBuilders.followUp(office.today))
    yield* hear(office, dice, audit, finding)
    yield* wait(office, audit, dice.pick([1, 2, 4, 5]))
    const request = await submitReport(office, audit)
    report.doneOn = office.today
    yield* wait(office, audit, dice.between(1, 2))
    await office.sign('governor', request, 'order')
    await distribute(office, audit, finding)
    office.expectText(
      `submission of the report on ${audit.title} of ${report.doneOn}`,
      'chiefAuditor',
      `${request}/print`,
      [formatPrintedDay(report.doneOn), formatPrintedDay(office.today), finding.baht.toLocaleString('en')],
    )
    yield workDayAfter(office.today, 2)
    await repay(office, model.holder(model.headOf(audit.agency)), finding, dice.between(500, 3000))
    firstFollowUp.doneOn = office.today
    const nextFollowUp = model.owe(modelDutyBuilders.followUp(office.today))
    yield workDayAfter(office.today, dice.pick([3, 4, 16]))
    await repay(office, model.holder(model.headOf(audit.agency)), finding, finding.baht)
    nextFollowUp.doneOn = office.today
    action.doneOn = office.today
    await office.fill('chiefAuditor', `/audit/findings/${finding.id}/closure`, {
      onDay: office.typedToday,
      words: 'แก้ไขครบถ้วน',
    })
    await advance(office, audit)
    for (const href of [path, `/audit/findings/${finding.id}`, `/audits/findings/${finding.id}`])
      model.matters.delete(href)
    office.note('closed audit')
  }
