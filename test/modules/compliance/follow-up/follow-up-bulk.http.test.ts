import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {openBulkAction} from '../../../support/pages/bulk-action.ts'
import {changeOfficial, insertCompliantOfficial} from '../support.ts'

const list = '/compliance/results'
const assign = `${list}/selection/assignment`
const remind = `${list}/selection/reminder`
const assignedOn = '2027-01-15'

async function setUp(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, accused, treasury} = office
  const officialIds = [accused.officialId, await insertCompliantOfficial(deps, treasury)]
  for (const id of officialIds) await changeOfficial(deps, id, {retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  const results = await deps.db
    .selectFrom('ruleResult')
    .select(['id', 'subjectId'])
    .where('ruleId', '=', 'civil-service/retirement-date')
    .execute()
  return {...office, ids: officialIds.map((id) => results.find(({subjectId}) => subjectId === id)?.id ?? '')}
}

test('ticked results are assigned to a person who may read them, and an open assignment keeps its due date', async (t) => {
  const {deps, head, officer, accused, colleague, ids} = await setUp(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  await head.post(`${list}/${ids[0]}/assignment`, {assigneeName: 'นางเดิม', assignedOn, dueOn: '2027-02-01'})
  t.true((await head.get(list)).text.includes(`formaction="${assign}"`))
  t.is((await openBulkAction(accused, assign, ids)).status, 404)
  for (const form of [`${assign}?ids=${ids}`, `${list}/${ids[1]}/assignment`]) {
    const {text} = await head.get(form)
    t.deepEqual([text.includes(`value="${officer.accountId}"`), text.includes(auditor.accountId)], [true, false])
  }
  const opened = await openBulkAction(head, assign, ids)
  t.is((await opened.preview()).status, 422)
  t.false((await opened.preview({assigneeId: auditor.accountId})).canConfirm)
  const ownOnly = await opened.preview({assigneeId: accused.accountId})
  t.deepEqual(
    ownOnly.rows.map((row) => row.includes('ไม่ดำเนินการ:')),
    [false, true],
  )

  const previewed = await opened.preview({assigneeId: officer.accountId})
  t.true(previewed.rows[0]?.includes(`นางเดิม → ${officer.name}`))
  t.is((await previewed.confirm()).status, 303)
  t.deepEqual(await deps.db.selectFrom('resultFollowUp').select(['assigneeId', 'dueOn']).orderBy('id').execute(), [
    {assigneeId: officer.accountId, dueOn: '2027-02-01'},
    {assigneeId: officer.accountId, dueOn: null},
  ])
  t.like((await head.getJson(`${list}/${ids[1]}`)).json().followUp.history, {length: 1})
})

test('only an assigned result is reminded, and the reminder ends with the assignment', async (t) => {
  const {head, officer, ids} = await setUp(t)
  const path = `${list}/${ids[0]}`
  await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn})
  const previewed = await openBulkAction(head, remind, ids)
  t.true(previewed.rows[0]?.includes(`เตือน ${officer.name}`))
  t.regex(previewed.rows[1] ?? '', /ยังไม่มีผู้รับมอบหมาย/)
  t.is((await previewed.confirm()).status, 303)
  t.like((await officer.getJson('/reminders')).json().items, {length: 1, 0: {href: path}})
  t.like((await head.getJson(path)).json().followUp.history[0], {note: `ผู้ได้รับการเตือน: ${officer.name}`})
  await officer.post(`${path}/explanation`, {actionTaken: 'แจ้งแก้แล้ว', correctedOn: assignedOn, version: '2'})
  t.deepEqual((await officer.getJson('/reminders')).json().items, [])
  t.regex((await openBulkAction(head, remind, ids)).rows[0] ?? '', /ไม่มีงานที่รอ/)
})
