import test, {type ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {newId} from '#lib'
import {scheduleAuditor} from '#modules/audit/planning/schedule/slot.actions.ts'
import {runComplianceCheck} from '#modules/compliance'
import {buildTaskQueue, collectTasks, summariseOverdueDeadlines} from '#services/tasks'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {buildChiefAuditorContext, evidenceUploads, verificationInput} from '../../../support/modules/audit/duties.ts'
import {setUpApprovedPlan} from '../../../support/modules/audit/engagements.ts'
import {externalFindingInput} from '../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {setUpEngagementReadyForReport} from '../../../support/modules/audit/reports.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {rowText} from '../../../support/pages/list-rows.ts'
import {loadCallerOfClient} from '../../../support/services/tasks.ts'
import {setToday} from '../../../sweeps/duties/scenarios.ts'

/** Lists the user's rows on Today that link to a record, and all the tasks about it, which mail and calendars read. */
async function readTasks(deps: Deps, {client}: TestPersonWithClient, id: string) {
  const tasks = await collectTasks(deps, await loadCallerOfClient(deps, client))
  const isAbout = ({href, form = href}: {href: string; form?: string}) => form.includes(id)
  return {
    rows: buildTaskQueue(tasks, deps.clock.today())
      .filter(isAbout)
      .map(({heading, label, dueOn}) => `${heading} ${label.key} ${dueOn}`),
    all: tasks.filter(isAbout).map(({label}) => label.key),
  }
}

async function moveTo(deps: Deps, day: string) {
  setToday(deps, day)
  await runComplianceCheck(deps, {full: true})
}

async function setUpExternalFinding(t: ExecutionContext, fields: Record<string, string>) {
  const office = await setUpAuditedAgency(t)
  const input = externalFindingInput(office.agency, fields)
  const finding = await postAndAssertAccepted(t, office.chief, '/audit/findings/others', input)
  return {...office, ...buildChiefAuditorContext(t, office), finding, findingId: idFromPath(finding)}
}

test('the audit report is on Today with its date from the end of fieldwork', async (t) => {
  const {deps, chief, governor, engagementId} = await setUpEngagementReadyForReport(t)
  await runComplianceCheck(deps, {full: true})
  t.deepEqual((await readTasks(deps, chief, engagementId)).rows, ['later myWork.report 2027-02-28'])
  await moveTo(deps, '2027-03-01')
  t.deepEqual((await readTasks(deps, governor, engagementId)).rows, [])
  t.regex((await governor.client.get('/monday')).text, /รายงานผลการตรวจสอบ: /)
})

test('the agency owes a response, and the team chases it once it is overdue, in one row for the finding', async (t) => {
  const {deps, unit, staff, auditor, contact, stranger, issued} = await setUpAuditedAgency(t)
  const outsider = await staff('auditor', 'นอกคณะ', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'สาม'}),
  })
  const id = await issued()
  const rowsOf = (...people: TestPersonWithClient[]) =>
    Promise.all(people.map(async (who) => (await readTasks(deps, who, id)).rows))
  t.deepEqual(await rowsOf(contact, auditor), [['later auditee.task.to-answer 2027-02-10'], []])
  await moveTo(deps, '2027-08-01')
  t.deepEqual(await rowsOf(contact, auditor, outsider, stranger), [
    ['overdue auditee.task.to-answer 2027-02-10'],
    ['overdue myWork.step.response 2027-02-10'],
    [],
    [],
  ])
  t.deepEqual((await readTasks(deps, auditor, id)).all, [
    'myWork.step.response',
    'myWork.chaseAction',
    'myWork.followUp',
  ])
})

test('chasing an agency does not hide a reply that the auditors must send this week', async (t) => {
  const {deps, auditor, findingId, finding, form} = await setUpExternalFinding(t, {
    dueOn: '1/12/2569',
    replyDueOn: '18/1/2570',
    damage: '',
  })
  await form(`${finding}/follow-ups`).send({words: 'โทรศัพท์ติดตาม'})
  t.deepEqual((await readTasks(deps, auditor, findingId)).rows, ['soon myWork.reply 2027-01-18'])
})

test('a closed demand of the Auditor General is owed no report, and reopening it starts the 60 days again', async (t) => {
  const {deps, chief, finding, findingId, form} = await setUpExternalFinding(t, {source: 'auditor-general', damage: ''})
  await form(`${finding}/verification`).send(verificationInput('15/1/2570'), evidenceUploads)
  await form(`${finding}/closure`).send({words: 'ยุติ'})
  await moveTo(deps, '2027-06-01')
  t.deepEqual(await readTasks(deps, chief, findingId), {rows: [], all: []})
  t.deepEqual((await readPageJson(chief, '/audit/findings?what=reply')).items, [])
  t.notRegex((await chief.client.get(finding)).text, /เกินกำหนดตอบ/)
  await form(`${finding}/reopening`).send({words: 'เกิดซ้ำ'})
  const [row] = (await readPageJson(chief, '/audit/findings?what=reply')).items
  t.regex(rowText(row), /ตอบ.*31 ก.ค. 2570/)
  t.notRegex(rowText(row), /เกินกำหนดตอบ/)
})

test('an overdue reply and an overdue tort case reach the governor’s briefing and overview, and not the deputy’s', async (t) => {
  const {deps, governor, staff, finding} = await setUpExternalFinding(t, {})
  await moveTo(deps, '2027-06-30')
  const {items} = (await readPageJson(governor, '/monday')).parts[1]
  const lineOf = (href: string) => items.find((item: {href: string}) => item.href === href)
  t.like(lineOf(finding), {label: 'หนังสือตอบหน่วยตรวจสอบอื่น: ตรวจรับงานไม่ครบตามสัญญา', note: 'กำหนด 4 ม.ค. 2570'})
  t.like(lineOf('/audit/torts'), {label: 'ความรับผิดทางละเมิด', note: '1 เรื่อง'})
  const {cards} = await readPageJson(governor, '/overview')
  t.like(cards.find(({id}: {id: string}) => id === 'findings').rows, [
    {href: '/audit/findings?what=reply', note: 'เกินกำหนด 1'},
    {href: '/audit/torts', note: 'เกินกำหนด 1'},
  ])
  const deputy = await staff('deputy-governor', 'รองผู้ว่าฯ')
  const summaries = await summariseOverdueDeadlines(deps, await loadCallerOfClient(deps, deputy.client))
  t.false(summaries.some(({href}) => href.startsWith('/audit')))
})

test('an undelivered document request is overdue while its audit is open, and nowhere once the audit is closed', async (t) => {
  const {deps, auditor, contact, address, engagementId, bring} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${address}/requests`, {
    what: 'ใบสำคัญ\nทะเบียนคุม',
    askedOn: '15/1/2570',
    dueOn: '29/1/2570',
  })
  await moveTo(deps, '2027-02-01')
  const [{href}] = (await readPageJson(contact, '/audits')).requests
  const overdueIn = async () => [
    (await readTasks(deps, auditor, `${engagementId}/requests`)).rows.length,
    (await readTasks(deps, contact, '/audits/requests/')).rows.length,
    /เกินกำหนด/.test(
      JSON.stringify(await readPageJson(auditor, address))
        .match(/requests"[^}]*}|{[^{]*requests"/g)
        ?.join() ?? '',
    ),
    (await readPageJson(auditor, `${address}/requests`)).items[0].badge.label,
    (await readPageJson(contact, href)).badge.label,
    (await readPageJson(contact, `/audits/${engagementId}`)).requests[0].badge.label,
  ]
  t.deepEqual(await overdueIn(), [2, 2, true, ...Array(3).fill('เกินกำหนด 3 วัน')])
  await bring({state: 'closed', closedOn: '2027-02-01'})
  t.deepEqual(await overdueIn(), [0, 0, false, ...Array(3).fill('ไม่ได้ส่งก่อนงานตรวจสอบสิ้นสุด')])
})

test('a missed start or end of fieldwork is the lead’s task and reaches the briefing, unnamed before the notice', async (t) => {
  const {deps, chief, auditor, governor, engagementId, bring} = await setUpAuditedAgency(t)
  const slot = {
    officialId: chief.caller.actor.officialId ?? '',
    fromDay: '2027-02-01',
    toDay: '2027-02-05',
    personDays: 5,
  }
  await transact(deps, chief.caller, (tx) =>
    scheduleAuditor(tx, {...slot, what: `engagement.${engagementId}`, accept: [], reason: null}),
  )
  setToday(deps, '2027-02-08')
  const briefed = async () =>
    (await summariseOverdueDeadlines(deps, await loadCallerOfClient(deps, governor.client)))
      .filter(({list}) => String(list).startsWith('myWork.late'))
      .flatMap(({list, lines}) => lines.map(({href}) => `${list} ${href}`))
  t.deepEqual((await readTasks(deps, chief, engagementId)).rows, ['overdue myWork.leads 2027-02-05'])
  t.deepEqual((await readTasks(deps, auditor, engagementId)).rows, [])
  t.deepEqual(await briefed(), [`myWork.late.fieldwork /audit/engagements/${engagementId}`])
  await bring({state: 'notified', startedOn: null})
  t.deepEqual(await briefed(), [`myWork.late.start /audit/engagements/${engagementId}`])
  await bring({state: 'planned', notifiedOn: null})
  t.deepEqual(await briefed(), ['myWork.late.start /audit/engagements'])
})

test('a procedure falls to the lead if it has no auditor, or if its auditor has lost the role', async (t) => {
  const {deps, chief, auditor, engagementId} = await setUpAuditedAgency(t)
  const row = {engagementId, position: 1, subject: 'ก', purpose: 'ก', what: 'ก', version: 1}
  const procedures = [
    {...row, id: newId(), dueOn: '2027-01-11', officialId: null},
    {...row, id: newId(), dueOn: '2027-01-12', officialId: auditor.caller.actor.officialId},
  ]
  await writeFixtureInTransaction(deps, (db) => db.insertInto('auditProcedure').values(procedures).execute())
  const rows = async () => (await readTasks(deps, chief, engagementId)).rows.filter((it) => it.includes('procedure'))
  t.deepEqual(await rows(), ['overdue myWork.procedure 2027-01-11'])
  await writeFixtureInTransaction(deps, (db) =>
    db.deleteFrom('roleGrant').where('accountId', '=', auditor.accountId).execute(),
  )
  t.deepEqual(await rows(), ['overdue myWork.procedure 2027-01-11', 'overdue myWork.procedure 2027-01-12'])
})

test('the chief audit executive sees a missed end of fieldwork in an audit that somebody else leads', async (t) => {
  const {deps, chief, auditor, engagementId} = await setUpAuditedAgency(t)
  const slot = {officialId: auditor.caller.actor.officialId ?? '', fromDay: '2027-02-01', toDay: '2027-02-05'}
  await transact(deps, chief.caller, (tx) =>
    scheduleAuditor(tx, {...slot, personDays: 5, what: `engagement.${engagementId}`, accept: [], reason: null}),
  )
  await writeFixtureInTransaction(deps, (db) => db.updateTable('engagementMember').set({role: 'member'}).execute())
  t.deepEqual((await readTasks(deps, chief, engagementId)).rows, [])
  setToday(deps, '2027-02-08')
  t.deepEqual((await readTasks(deps, chief, engagementId)).rows, ['overdue myWork.step.fieldwork 2027-02-05'])
})

test('chasing an overdue response rests the auditors’ row for two weeks, and leaves the agency’s row overdue', async (t) => {
  const {deps, auditor, contact, issued} = await setUpAuditedAgency(t)
  const id = await issued()
  await moveTo(deps, '2027-08-02')
  const {action, form} = await readPageJson(auditor, `/audit/findings/${id}/follow-ups`)
  await postAndAssertAccepted(t, auditor, action, {
    onDay: '2/8/2570',
    words: 'โทรศัพท์ทวงถาม',
    version: String(form.version),
  })
  t.deepEqual((await readTasks(deps, auditor, id)).rows, ['later myWork.step.response 2027-08-16'])
  t.deepEqual((await readTasks(deps, contact, id)).rows, ['overdue auditee.task.to-answer 2027-02-10'])
})

test('the engagement page and Today show the response date of the letter', async (t) => {
  const {deps, chief, contact, issued, engagement} = await setUpAuditedAgency(t)
  const id = await issued()
  await runComplianceCheck(deps, {full: true})
  t.deepEqual((await readTasks(deps, contact, id)).rows, ['later auditee.task.to-answer 2027-02-10'])
  const {facts} = await readPageJson(chief, `/audit/engagements/${(await engagement()).id}`)
  t.like(
    facts.find(({label}: {label: string}) => label === 'ครบกำหนดชี้แจง'),
    {
      value: '10 กุมภาพันธ์ พ.ศ. 2570',
      note: null,
    },
  )
})

test('a planned audit is on the chief’s Today once, from its first month until it is opened', async (t) => {
  const {deps, chief, auditor, governor} = await setUpApprovedPlan(t)
  const {unopened} = await readPageJson(chief, '/audit/engagements?year=2571')
  const {prepare, open} = unopened[0]
  const rowsOf = async (who: TestPersonWithClient) => (await readTasks(deps, who, prepare)).rows
  await moveTo(deps, '2027-10-31')
  t.deepEqual(await rowsOf(chief), [])
  await moveTo(deps, '2027-11-01')
  t.deepEqual(await rowsOf(chief), ['later myWork.openPlanned 2027-11-30'])
  await moveTo(deps, '2027-12-01')
  t.deepEqual(await Promise.all([chief, auditor, governor].map(rowsOf)), [
    ['overdue myWork.openPlanned 2027-11-30'],
    [],
    [],
  ])
  t.true((await chief.client.get('/')).text.includes(prepare))
  await postAndAssertAccepted(t, chief, open.action)
  t.false((await chief.client.get('/')).text.includes(prepare))
})
