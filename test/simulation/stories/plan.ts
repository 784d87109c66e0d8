// The audit unit's year. The first plan is typed; later ones are drafted, with what was left carried over or dropped.
import {scan} from '../../support/audit/audit-paper.ts'
import {idIn, item} from '../../support/audit/audit-plans.ts'
import {scores, thing} from '../../support/audit/auditables.ts'
import {accepting} from '../../support/audit/schedule.ts'
import type {Dice} from '../dice.ts'
import {dayIn} from '../model/days.ts'
import {duties} from '../model/law.ts'
import {type Fields, firstYear, type Office, optionsOf, type Story} from '../office.ts'

export const topics = [
  {title: 'โครงการโซลาร์เซลล์', agency: 'energy', months: ['12', '1']},
  {title: 'การเบิกค่าเดินทาง', agency: 'treasury', months: ['8', '9']},
  {title: 'การควบคุมพัสดุ', agency: 'treasury', months: ['5', '6']},
] as const

const conclude = (office: Office, year: string) => office.post('chiefAuditor', '/audit/risk/conclusion', {year, summary: 'เสี่ยงสูงทุกเรื่อง'})

async function typePlan(office: Office, year: string): Promise<string> {
  const auditors = (await office.items<{id: string}>('chiefAuditor', '/audit/auditors')).map(({id}) => id)
  const items = []
  for (const {title, agency, months} of topics) {
    const agencyId = office.unitIds[agency]
    const auditable = await office.post('auditor', '/audit/universe', thing(agencyId, {year, name: title}))
    for (const who of ['chiefAuditor', 'auditor'] as const) await office.post(who, `${auditable}/risk`, scores('3'))
    items.push(item({agency: agencyId, auditors}, {what: title, auditableId: idIn(auditable), months: [...months]}))
  }
  await conclude(office, year)
  const plan = await office.post('auditor', '/audit/plans', {year})
  for (const fields of items) await office.post('auditor', `${plan}/items`, fields)
  return plan
}

async function draftPlan(office: Office, dice: Dice, year: string): Promise<string> {
  const carryOver = `/audit/plans/carry-over?year=${year}`
  const fields: Fields = {reason: 'ผู้ตรวจสอบไม่พอ'}
  for (const {open} of (await office.read('chiefAuditor', '/audit/engagements')).unopened) {
    const outcome = dice.pick(['carried', 'dropped'])
    fields[`outcome-${idIn(open.action)}`] = outcome
    office.note(`unopened audit ${outcome}`)
  }
  await office.fill('chiefAuditor', carryOver, fields)
  const plan = await office.fill('chiefAuditor', `/audit/plans/draft?year=${year}`, {reason: 'ความเสี่ยงไม่เปลี่ยน'})
  await conclude(office, year)
  return plan
}

export const plan: Story = async function* (office, dice, year) {
  const {model} = office
  const duty = model.owe(duties.plan(year))
  yield dayIn(year - 1, '09-10')
  const path = await (year === firstYear ? typePlan(office, String(year)) : draftPlan(office, dice, String(year)))
  const authors = [model.holder('chiefAuditor'), model.holder('auditor')]
  const request = await office.propose('chiefAuditor', path)
  model.pagesOfPost.push({post: 'chiefAuditor', href: path}, {post: 'auditor', href: path})
  yield dice.chance(0.3) ? dayIn(year, '10-10') : dayIn(year - 1, '09-20')
  await office.sign('governor', request)
  duty.doneOn = office.today
  await office.file('chiefAuditor', `${path}/print`, [String(year), model.holder('governor').name], authors)
  office.note('plan')
  yield dayIn(year, '10-20')
  const proposal = `/audit/schedule/proposal?year=${year}`
  await office.post('chiefAuditor', proposal, accepting(await office.read('chiefAuditor', proposal)))
}

/** On the year before. */
export const annualReport: Story = async function* (office, dice, year) {
  const {model} = office
  const duty = model.owe(duties.annualReport(year - 1))
  yield dayIn(year, dice.chance(0.25) ? '01-10' : '11-20')
  const begun = (await office.items('chiefAuditor', '/audit/annual-reports')).find(({name}) => name.includes(String(year - 1)))
  const report = begun?.href ?? (await office.post('chiefAuditor', '/audit/annual-reports', {year: String(year - 1)}))
  await office.fill('chiefAuditor', `${report}/edit`, {summary: 'ตรวจสอบได้ตามแผนเป็นส่วนใหญ่'})
  await office.sign('governor', await office.propose('chiefAuditor', report), 'note')
  duty.doneOn = office.today
  await office.file('chiefAuditor', `${report}/print`, [String(year - 1), model.holder('chiefAuditor').name])
  office.note('annual report')
}
