// Small offices that each make one document which the example province lacks.
import type {ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {setUpComplianceOffice} from '../../../modules/compliance/law-office.ts'
import {testDay} from '../../../support/app.ts'
import {setUpFindingResponses} from '../../../support/modules/audit/answers.ts'
import {acknowledgeDecisionInput, postAndAssertAccepted} from '../../../support/modules/audit/audit-plans.ts'
import {submitLinkedForm} from '../../../support/modules/audit/engagement-walk.ts'
import {setUpUnscheduledEngagement} from '../../../support/modules/audit/schedule.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {setUpSalaryAmendmentOffice} from '../../../support/modules/salary/late-papers.ts'
import {buildSingleUserSampleOffice, postFormOrThrow, type SampleOffice} from './office.ts'

async function ruleChangeRequest(t: ExecutionContext): Promise<SampleOffice> {
  const {deps, hr, save} = await setUpComplianceOffice(t)
  const office = await buildSingleUserSampleOffice(deps, hr)
  const draft = await save('/compliance/rules/civil-service/probation-evaluated/end', {
    fromDay: '1/1/2570',
    reason: 'มีหลักเกณฑ์ฉบับใหม่ใช้แทน',
  })
  await runJobs(deps)
  await save(`${draft}/proposal`, {route: 'governor'})
  return office
}

async function findingAmendmentRequest(t: ExecutionContext): Promise<SampleOffice> {
  const audit = await setUpFindingResponses(t)
  const {deps, chief, governor} = audit
  const office = await buildSingleUserSampleOffice(deps, chief.client)
  const id = await audit.issued()
  await audit.answers(id)
  await postAndAssertAccepted(t, governor, `${await audit.sendsUp()}/signature`, acknowledgeDecisionInput)
  await postAndAssertAccepted(t, chief, `${await audit.amends(id, {dueOn: '30/4/2570'})}/proposal`, {
    route: 'governor',
    note: '',
  })
  return office
}

async function newAuditDaysLetter(t: ExecutionContext): Promise<SampleOffice> {
  const {deps, chief, head, place, engagement, id: unitId} = await setUpUnscheduledEngagement(t)
  const office = await buildSingleUserSampleOffice(deps, chief.client)
  await insertTestOfficial(deps, unitId('สำนักงานคลังจังหวัดมุกดาหาร'), {firstName: 'สิทธิชัย', positionTitle: 'คลังจังหวัด'})
  await place(head, {fromDay: '1/11/2570', toDay: '5/11/2570', personDays: '5'})
  await submitLinkedForm(t, chief, `${engagement}/plan`, {scope: 'ปีงบประมาณ พ.ศ. 2570'})
  await submitLinkedForm(t, chief, `${engagement}/notice`, {onDay: testDay, letter: 'มห 0017.6/1'})
  const {id, version} = await deps.db.selectFrom('engagementSlot').selectAll().executeTakeFirstOrThrow()
  const moved = {officialId: head, fromDay: '8/11/2570', toDay: '12/11/2570', personDays: '5'}
  await postFormOrThrow(chief.client, `/audit/schedule/slots/${id}`, {...moved, version: String(version)})
  await postFormOrThrow(chief.client, `${engagement}/notice/new-days`, {onDay: testDay, letter: 'มห 0017.6/2'})
  return office
}

async function specialPayOrder(t: ExecutionContext): Promise<SampleOffice> {
  const {deps, hr, draft, save, signOnPaper} = await setUpSalaryAmendmentOffice(t)
  const office = await buildSingleUserSampleOffice(deps, hr)
  const {order, special} = await draft('04')
  await signOnPaper(await save(`${order}/proposal`))
  for (const path of [order, special]) await save(`${path}/issue`, {together: ''})
  return office
}

export const singleSampleOfficeBuilders = [
  ruleChangeRequest,
  findingAmendmentRequest,
  newAuditDaysLetter,
  specialPayOrder,
]
