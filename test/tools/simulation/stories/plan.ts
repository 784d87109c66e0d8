// Simulates the annual audit plan and report. The first plan is entered by hand. Later plans are drafted by Mukda, with
// unfinished audits carried over or dropped.

import assert from 'node:assert/strict'
import {idFromPath, planItemInput} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../../support/modules/audit/auditables.ts'
import {acceptScheduleInput} from '../../../support/modules/audit/schedule.ts'
import type {StoryRandom} from '../dice.ts'
import {dayInFiscalYear, formatPrintedDay} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import {districts, isServingOn, simulatedStaffPositions} from '../model/records.ts'
import {type Fields, firstYear, type SimulatedOffice, type Story} from '../office.ts'

export const plannedAuditTopics = [
  {title: 'โครงการโซลาร์เซลล์', agency: 'energy', months: ['12', '1']},
  {title: 'การเบิกค่าเดินทาง', agency: 'treasury', months: ['8', '9']},
  {title: 'การควบคุมพัสดุ', agency: 'treasury', months: ['5', '6']},
] as const

export const districtRoundTitle = 'การรับเงินของอำเภอ'

const conclude = (office: SimulatedOffice, year: string) =>
  office.post('chiefAuditor', '/audit/risk/conclusion', {year, assessedOn: office.typedToday, summary: 'เสี่ยงสูงทุกเรื่อง'})

type Draft = {path: string; droppedItems: string[]}

async function typePlan(office: SimulatedOffice, year: string): Promise<Draft> {
  const auditors = (await office.items<{id: string}>('chiefAuditor', '/audit/auditors')).map(({id}) => id)
  const items = []
  const [firstDistrict, ...otherDistricts] = districts
  const round = {title: districtRoundTitle, agency: firstDistrict, months: ['2', '3']}
  const ofRound = {isRound: 'yes', otherAgencyIds: otherDistricts.map((district) => office.unitIds[district])}
  for (const {title, agency, months} of [...plannedAuditTopics, round]) {
    const agencyId = office.unitIds[agency]
    const auditable = await office.post('auditor', '/audit/universe', auditableInput(agencyId, {year, name: title}))
    for (const who of ['chiefAuditor', 'auditor'] as const)
      await office.post(who, `${auditable}/risk`, riskScoreInput('3'))
    items.push(
      planItemInput(
        {agency: agencyId, auditors},
        {what: title, auditableId: idFromPath(auditable), months: [...months], ...(title === round.title && ofRound)},
      ),
    )
  }
  await conclude(office, year)
  const plan = await office.post('auditor', '/audit/plans', {year})
  for (const fields of items) await office.post('auditor', `${plan}/items`, fields)
  return {path: plan, droppedItems: []}
}

/** Lists the audit engagements that were created by scheduling, and that no simulation scenario has started yet. */
export async function listUnstartedAudits({db, model}: SimulatedOffice) {
  const rows = await db
    .selectFrom('engagement')
    .innerJoin('planItem', 'planItem.id', 'planItemId')
    .select(['engagement.id', 'title', 'lineageId'])
    .where('state', '=', 'planned')
    .orderBy('engagement.id')
    .execute()
  return rows.filter(({id}) => !model.auditsBegun.has(id))
}

async function draftPlan(office: SimulatedOffice, dice: StoryRandom, year: string): Promise<Draft> {
  const droppedItems = []
  const carryOver = `/audit/plans/carry-over?year=${year}`
  const fields: Fields = {reason: 'ผู้ตรวจสอบไม่พอ'}
  const {form} = await office.read('chiefAuditor', carryOver)
  for (const {id, lineageId} of await listUnstartedAudits(office)) {
    const field = [id, lineageId].map((key) => `outcome-${key}`).find((name) => name in form.fields)
    assert(field, `the unfinished audit ${id} is not offered`)
    fields[field] = dice.pick(['carried', 'dropped'])
    if (fields[field] === 'dropped') {
      office.model.matters.delete(`/audit/engagements/${id}`)
      droppedItems.push(lineageId)
    }
    office.note(`audit ${fields[field]}`)
  }
  await office.fill('chiefAuditor', carryOver, fields)
  const plan = await office.fill('chiefAuditor', `/audit/plans/draft?year=${year}`, {
    scoresReason: 'ความเสี่ยงไม่เปลี่ยน',
    omissionReason: 'ผู้ตรวจสอบไม่พอ',
  })
  await conclude(office, year)
  // A plan cannot be submitted while it names an agency that no longer exists.
  const items = office.db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'editionId')
    .select('planItem.id')
  if (office.model.isMerged)
    for (const {id} of await items
      .where('planId', '=', idFromPath(plan))
      .where('agencyId', '=', office.unitIds.energy)
      .execute())
      await office.fill('chiefAuditor', `${plan}/items/${id}/edit`, {agencyId: office.unitIds.treasury})
  return {path: plan, droppedItems}
}

/**
 * Handles an unfinished audit that was carried into next year's draft plan, but whose report was then completed in the
 * original year. Removes the audit from the draft and resubmits the plan. Returns the path of the plan's current
 * approval request.
 */
async function renewIfOvertaken(office: SimulatedOffice, path: string, request: string, year: number): Promise<string> {
  const reported = await office.db
    .selectFrom('planItem')
    .innerJoin('engagement', 'engagement.planItemId', 'planItem.lineageId')
    .select('planItem.lineageId')
    .where('planItem.carriedFromYear', '=', year - 1)
    .where('engagement.reportSubmittedOn', '<', dayInFiscalYear(year, '10-01'))
    .execute()
  if (reported.length === 0) return request
  await office.post('chiefAuditor', `${request}/recall`, {
    reason: 'ตรวจเสร็จแล้ว',
    version: await office.versionOf(request),
  })
  office.model.matters.delete(request)
  const outcomes = reported.map(({lineageId}) => [`outcome-${lineageId}`, 'open'])
  await office.fill('chiefAuditor', `/audit/plans/carry-over?year=${year}`, Object.fromEntries(outcomes))
  office.note('plan overtaken')
  return office.propose('chiefAuditor', path)
}

async function readItemKeys({db}: SimulatedOffice, path: string): Promise<string[]> {
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'editionId')
    .select('lineageId')
    .where('planId', '=', idFromPath(path))
    .execute()
  return rows.map(({lineageId}) => lineageId)
}

export const auditPlanStory: Story = async function* (office, dice, year) {
  const {model} = office
  const duty = model.owe(modelDutyBuilders.plan(year))
  yield dayInFiscalYear(year - 1, '09-10')
  const {path, droppedItems} = await (year === firstYear
    ? typePlan(office, String(year))
    : draftPlan(office, dice, String(year)))
  const authors = [model.holder('chiefAuditor'), model.holder('auditor')]
  let request = await office.propose('chiefAuditor', path)
  model.pagesOfPost.push({post: 'chiefAuditor', href: path}, {post: 'auditor', href: path})
  yield dice.chance(0.3) ? dayInFiscalYear(year, '10-10') : dayInFiscalYear(year - 1, '09-20')
  request = await renewIfOvertaken(office, path, request, year)
  await office.sign('governor', request)
  duty.doneOn = office.today
  model.owe(model.plans.approve(year, office.today, await readItemKeys(office, path), droppedItems))
  await office.file(
    'chiefAuditor',
    `${path}/print`,
    [String(year), ...authors.slice(0, 1).map(({name}) => name)],
    authors,
  )
  await office.file('chiefAuditor', `${request}/print`, [model.holder('governor').name], authors)
  office.expectText(`approval of the plan of ${year}`, 'chiefAuditor', `${request}/print`, [
    formatPrintedDay(office.today),
  ])
  office.note('plan')
  yield dayInFiscalYear(year, '10-20')
  const proposal = `/audit/schedule/proposal?year=${year}`
  const proposed = await office.read('chiefAuditor', proposal)
  if (proposed.items.length > 0) await office.post('chiefAuditor', proposal, acceptScheduleInput(proposed))
  else
    assert.deepEqual(
      [...proposed.unfit, ...(await listUnstartedAudits(office))],
      [],
      'audits wait, but no days are proposed',
    )
  for (const {id, title} of await listUnstartedAudits(office))
    model.matters.set(`/audit/engagements/${id}`, {
      title,
      list: '/audit/engagements',
      owners: () => ['chiefAuditor', 'auditor'],
    })
}

/** Simulates the annual audit report on the previous fiscal year. */
export const annualReportStory: Story = async function* (office, dice, year) {
  const {model} = office
  const duty = model.owe(modelDutyBuilders.annualReport(year - 1))
  yield dayInFiscalYear(year, dice.chance(0.25) ? '01-10' : '11-20')
  const begun = (await office.items('chiefAuditor', '/audit/annual-reports')).find(({name}) =>
    name.includes(String(year - 1)),
  )
  const report = begun?.href ?? (await office.post('chiefAuditor', '/audit/annual-reports', {year: String(year - 1)}))
  const parts = ['overview', 'significantRisks', 'fraudRisk', 'complaintSystem', 'financialControl', 'lawsuits']
  await office.fill(
    'chiefAuditor',
    `${report}/edit`,
    Object.fromEntries(parts.map((part) => [part, 'ไม่พบข้อบกพร่องสำคัญ'])),
  )
  const request = await office.propose('chiefAuditor', report)
  await office.sign('governor', request, 'note')
  duty.doneOn = office.today
  // The report lists the training of that year's auditors, so it may name auditors who have left.
  const auditors = model.people.filter(
    (person) =>
      simulatedStaffPositions[person.post].unit === 'audit' && isServingOn(person, dayInFiscalYear(year - 1, '09-30')),
  )
  await office.file('chiefAuditor', `${report}/print`, [String(year - 1), model.holder('chiefAuditor').name], auditors)
  office.expectText(`dates of the annual report on ${year - 1}`, 'chiefAuditor', `${request}/print`, [
    formatPrintedDay(office.today),
    `ข้อมูล ณ วันที่ ${formatPrintedDay(dayInFiscalYear(year - 1, '09-30'))}`,
  ])
  office.expectText(
    `cycle in the annual report on ${year - 1}`,
    'chiefAuditor',
    `${report}/print`,
    model.quality.describeCycle(dayInFiscalYear(year - 1, '09-30')),
  )
  office.note('annual report')
}
