// Small offices that each make one document which the example province lacks.
import type {ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {lawOffice} from '../../modules/compliance/law-office.ts'
import {hearing} from '../../support/answers.ts'
import {testDay} from '../../support/app.ts'
import {send, takenNote} from '../../support/audit/audit-plans.ts'
import {fill} from '../../support/audit/engagement-walk.ts'
import {toPlace} from '../../support/audit/schedule.ts'
import {lateOffice} from '../../support/late-papers.ts'
import {officialIn} from '../../support/personnel/officials.ts'
import {type Office, post, smallOffice} from './office.ts'

async function ruleChangeRequest(t: ExecutionContext): Promise<Office> {
  const {deps, hr, save} = await lawOffice(t)
  const office = await smallOffice(deps, hr)
  const draft = await save('/compliance/rules/civil-service/probation-evaluated/end', {
    fromDay: '1/1/2570',
    reason: 'มีหลักเกณฑ์ฉบับใหม่ใช้แทน',
  })
  await runJobs(deps)
  await save(`${draft}/proposal`, {route: 'governor'})
  return office
}

async function findingAmendmentRequest(t: ExecutionContext): Promise<Office> {
  const audit = await hearing(t)
  const {deps, chief, governor} = audit
  const office = await smallOffice(deps, chief.client)
  const id = await audit.issued()
  await audit.answers(id)
  await send(t, governor, `${await audit.sendsUp()}/signature`, takenNote)
  await send(t, chief, `${await audit.amends(id, {dueOn: '30/4/2570'})}/proposal`, {route: 'governor', note: ''})
  return office
}

async function newAuditDaysLetter(t: ExecutionContext): Promise<Office> {
  const {deps, chief, head, place, engagement, id: unitId} = await toPlace(t)
  const office = await smallOffice(deps, chief.client)
  await officialIn(deps, unitId('สำนักงานคลังจังหวัดมุกดาหาร'), {firstName: 'สิทธิชัย', positionTitle: 'คลังจังหวัด'})
  await place(head, {fromDay: '1/11/2570', toDay: '5/11/2570', personDays: '5'})
  await fill(t, chief, `${engagement}/plan`, {scope: 'ปีงบประมาณ พ.ศ. 2570'})
  await fill(t, chief, `${engagement}/notice`, {onDay: testDay, letter: 'มห 0017.6/1'})
  const {id, version} = await deps.db.selectFrom('engagementSlot').selectAll().executeTakeFirstOrThrow()
  const moved = {officialId: head, fromDay: '8/11/2570', toDay: '12/11/2570', personDays: '5'}
  await post(chief.client, `/audit/schedule/slots/${id}`, {...moved, version: String(version)})
  await post(chief.client, `${engagement}/notice/new-days`, {onDay: testDay, letter: 'มห 0017.6/2'})
  return office
}

async function specialPayOrder(t: ExecutionContext): Promise<Office> {
  const {deps, hr, draft, save, signOnPaper} = await lateOffice(t)
  const office = await smallOffice(deps, hr)
  const {order, special} = await draft('04')
  await signOnPaper(await save(`${order}/proposal`))
  for (const path of [order, special]) await save(`${path}/issue`, {together: ''})
  return office
}

export const otherOffices = [ruleChangeRequest, findingAmendmentRequest, newAuditDaysLetter, specialPayOrder]
