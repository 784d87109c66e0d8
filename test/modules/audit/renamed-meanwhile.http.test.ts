import test from 'ava'
import {newId} from '#lib'
import {paperApprovalInput, setUpAuditUnitWithDraftPlan} from '../../support/modules/audit/audit-paper.ts'
import {
  approveInput,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../support/modules/audit/audit-plans.ts'

type Office = Awaited<ReturnType<typeof setUpAuditPlanning>>

/** Renames the agency, the audit unit and an auditor. */
async function renameAll(
  t: Parameters<typeof postAndAssertAccepted>[0],
  {staff, agency, unit, auditors, deps}: Office,
) {
  const registrar = await staff('hr-head', 'ฝ่ายบุคคล')
  const naming = {manner: 'change', since: '15/1/2570', version: '1'}
  const names = {[agency]: 'สำนักงานคลังมุกดาหาร', [unit]: 'หน่วยตรวจสอบภายในจังหวัด'}
  for (const [id, name] of Object.entries(names))
    await postAndAssertAccepted(t, registrar, `/personnel/units/${id}/naming`, {
      ...naming,
      name,
      ministry: 'กระทรวงการคลัง',
    })
  for (const id of auditors) await deps.db.updateTable('official').set({surname: 'มั่นคง'}).where('id', '=', id).execute()
}

test('renaming units and auditors while a plan awaits approval does not block it, and the request keeps the old names', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, governor, plan, propose} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const paper = await propose()
  await renameAll(t, office)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  t.is((await readPageJson(auditor, plan)).badge.label, 'อนุมัติแล้ว')
  const text = JSON.stringify((await readPageJson(governor, paper)).document)
  t.regex(text, /สำนักงานคลังจังหวัดมุกดาหาร/)
  t.regex(text, /ใจดี/)
  t.notRegex(text, /มั่นคง/)
})

test('renaming units does not block the approval of a long-term plan or a charter', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, chief, governor, agency} = office
  const years = {fromYear: '2571', toYear: '2573', strategy: 'ตรวจเรื่องเสี่ยงสูงก่อน', version: '0'}
  const longTerm = await postAndAssertAccepted(t, auditor, '/audit/long-term-plans', years)
  const road = {what: 'ถนน', agencyId: agency, kind: 'compliance', years: ['2571'], why: '', version: '0'}
  await postAndAssertAccepted(t, auditor, `${longTerm}/items`, road)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'วัตถุประสงค์', version: '0'})
  const route = {route: 'governor', note: ''}
  const papers = [
    await postAndAssertAccepted(t, chief, `${longTerm}/proposal`, route),
    await postAndAssertAccepted(t, chief, `${charter}/proposal`, route),
  ]
  await renameAll(t, office)
  for (const paper of papers) await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
})

test('replacing a plan item’s agency or auditor after submission blocks the approval', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, auditor, governor, plan, propose, id, auditors} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {auditors: [auditors[0] ?? '']}))
  const paper = await propose()
  const planItem = deps.db.updateTable('planItem')
  const refused = async () => {
    const {status, text} = await governor.client.post(`${paper}/signature`, {...approveInput, submission: newId()})
    t.is(status, 409)
    t.regex(text, /ข้อมูลต้นเรื่องเปลี่ยนไปจากที่เสนอ/)
  }
  await planItem.set({auditors: JSON.stringify([auditors[1]])}).execute()
  await refused()
  await planItem.set({auditors: JSON.stringify([auditors[0]]), agencyId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')}).execute()
  await refused()
  await planItem.set({agencyId: office.agency}).execute()
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
})

test('a plan approved before a renaming shows the names as of its approval date, even if it is recorded later', async (t) => {
  const {chief, staff, agency, auditors, plan, record} = await setUpAuditUnitWithDraftPlan(t)
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  const naming = {manner: 'change', since: '15/1/2570', version: '1', ministry: 'กระทรวงการคลัง'}
  await postAndAssertAccepted(t, hr, `/personnel/units/${agency}/naming`, {...naming, name: 'สำนักงานชื่อใหม่'})
  await postAndAssertAccepted(t, hr, `/personnel/officials/${auditors[0]}/entries/name`, {
    ...{formerTitle: 'นาย', formerFirstName: 'สอง', formerSurname: 'ใจดี', nameCause: 'choice'},
    ...{newTitle: 'นาย', newFirstName: 'สอง', newSurname: 'สกุลใหม่', validFrom: '10/1/2570'},
  })
  t.regex((await chief.client.get(`${plan}/print`)).text, /สำนักงานชื่อใหม่[\s\S]*สกุลใหม่/, 'a draft follows')
  await record(`${plan}/from-paper`, paperApprovalInput)
  for (const shown of [(await readPageJson(chief, plan)).items, await readPageJson(chief, `${plan}/print`)]) {
    t.regex(JSON.stringify(shown), /สำนักงานคลังจังหวัดมุกดาหาร/)
    t.notRegex(JSON.stringify(shown), /ชื่อใหม่|สกุลใหม่/)
  }
})
