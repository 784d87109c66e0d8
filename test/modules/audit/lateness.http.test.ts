import test from 'ava'
import type {Deps} from '#core'
import {addDays} from '#thai'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {
  buildChiefAuditorContext,
  evidenceUploads,
  importFindings,
  verificationInput,
} from '../../support/modules/audit/duties.ts'
import {setUpOpenedEngagement} from '../../support/modules/audit/engagements.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {setUpEngagementReadyForReport} from '../../support/modules/audit/reports.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const results = (deps: Deps, name: string) =>
  checkAndListRuleResults({deps}, `comptroller-general/${name}`, {full: true})
const states = async (deps: Deps, name: string) =>
  (await results(deps, name)).map(({state, dueOn}) => `${state} ${dueOn}`)
const followUp = 'finding-followed-up'
const reportRule = 'audit-report-within-two-months'

test('recording one late follow-up on each of 15 long-overdue findings marks 15 results as late and settles the other rounds as missed', async (t) => {
  const office = await setUpAuditOffice(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  await importFindings(
    t,
    office,
    Array.from({length: 15}, (_, index) => addDays('2027-01-15', -60 - 193 - index * 7)),
  )
  const overdue = (await results(deps, followUp)).filter(({state}) => state === 'open')
  for (const id of new Set(overdue.map(({subjectId}) => subjectId)))
    await form(`/audit/findings/${id}/follow-ups`).send({words: 'โทรศัพท์ติดตาม'})
  const after = await results(deps, followUp)
  t.deepEqual(
    ['met', 'late', 'past', 'open'].map((name) => after.filter(({state}) => state === name).length),
    [0, 15, overdue.length - 15, 0],
  )
})

test('after one follow-up has settled eight lapsed rounds, the next follow-up meets its own round', async (t) => {
  const office = await setUpAuditOffice(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  await importFindings(t, office, [addDays('2027-01-15', -8 * 60 - 1)])
  const [first] = await results(deps, followUp)
  for (const day of ['2027-01-15', '2027-02-15']) {
    setToday(deps, day)
    await form(`/audit/findings/${first?.subjectId}/follow-ups`).send({words: 'โทรศัพท์ติดตาม'})
  }
  t.deepEqual(
    (await results(deps, followUp)).map(({state}) => state),
    ['late', ...Array(7).fill('past'), 'met', 'due'],
  )
})

test('an imported finding’s follow-up deadline is counted from its last follow-up, and a breach for lateness links to the late follow-up', async (t) => {
  const office = await setUpAuditOffice(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  await importFindings(t, office, ['1/11/2569'])
  const unanswered = ['open 2026-12-31', 'due 2027-03-01']
  t.deepEqual(await states(deps, followUp), unanswered)
  const linked = async () =>
    form((await readPageJson(office.chief, `/compliance/results/${(await results(deps, followUp))[0]?.id}`)).mend.href)
  await (await linked()).send({words: 'โทรศัพท์ติดตาม'})
  t.deepEqual(await states(deps, followUp), ['late 2026-12-31', 'due 2027-03-16'])
  t.is((await submitWithScan(office.chief.client, (await linked()).href, {reason: 'ผิดเรื่อง'}, [])).status, 303)
  t.deepEqual(await states(deps, followUp), unanswered)
})

test('a finding with a last follow-up date but no follow-up records gets its next due date from that date', async (t) => {
  const {deps} = await setUpEngagementReadyForReport(t)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({issuedOn: '2026-01-05', lastFollowedUpOn: '2027-01-10'}).execute(),
  )
  t.deepEqual(await states(deps, followUp), ['due 2027-03-11'])
})

test('closing a finding keeps its missed follow-ups as breaches, and reopening it adds none for the time it was closed', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  const finding = `/audit/findings/${await office.issued({toReturn: ''})}`
  setToday(deps, '2027-05-20')
  await form(`${finding}/verification`).send(verificationInput('2027-05-20'), evidenceUploads)
  await form(`${finding}/closure`).send({words: 'แก้ไขแล้ว'})
  const missed = ['late 2027-03-11', 'past 2027-05-10']
  t.deepEqual(await states(deps, followUp), missed)
  t.deepEqual(await states(deps, 'finding-responded'), ['past 2027-02-10'])
  setToday(deps, '2027-12-01')
  await form(`${finding}/reopening`).send({words: 'เกิดซ้ำ'})
  t.deepEqual(await states(deps, followUp), [...missed, 'due 2028-01-30'])
})

for (const [amendedOn, expected] of [
  ['2027-02-10', ['due 2027-02-25']],
  ['2027-02-11', ['past 2027-02-10', 'due 2027-02-26']],
] as const)
  test(`amending a finding on ${amendedOn} restarts the response period, but neither clears a missed response deadline nor postpones the follow-up`, async (t) => {
    const office = await setUpAuditedAgency(t)
    const {deps, form} = buildChiefAuditorContext(t, office)
    const finding = `/audit/findings/${await office.issued()}`
    setToday(deps, amendedOn)
    const {location} = await form(`${finding}/editions/amendment`).send({cause: 'ขาดการสอบทาน', reason: 'พบข้อมูลใหม่'})
    await postAndAssertAccepted(t, office.auditor, `${location}/issue`, {letter: 'มห 1/5', version: '1'})
    t.deepEqual(await states(deps, 'finding-responded'), [...expected])
    t.deepEqual(await states(deps, followUp), ['due 2027-03-11'])
  })

test('cancelling an engagement keeps the compliance results for reporting its serious findings and obstructions of the audit', async (t) => {
  const office = await setUpAuditInFieldwork(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  const {address, add, chief} = office
  const finding = await add({severity: 'ร้ายแรง', seriousNotedOn: '5/1/2570'})
  await add({severity: 'ร้ายแรง', seriousNotedOn: '12/1/2570'})
  await form(`${finding}/urgent-report`).send({reportedOn: '8/1/2570', letter: 'มห 1/1'})
  for (const [arisesOn, settledOn] of [
    ['1/12/2569', '17/12/2569'],
    ['2/12/2569', ''],
    ['3/12/2569', '4/12/2569'],
  ] as const)
    await postAndAssertAccepted(t, chief, `${address}/referrals/new`, {
      kind: 'obstruction',
      particulars: 'ไม่ส่งเอกสาร',
      arisesOn,
      settledOn,
    })
  await form(`${address}/cancellation`).send({reason: 'ตรวจต่อไม่ได้'})
  t.deepEqual(await states(deps, 'serious-finding-reported-at-once'), ['late 2027-01-06', 'past 2027-01-13'])
  t.deepEqual(await states(deps, 'obstruction-reported'), ['late 2026-12-16', 'open 2026-12-17', 'met 2026-12-18'])
})

for (const [cancelledOn, state] of [
  ['2027-02-28', 'not-applicable'],
  ['2027-03-01', 'past'],
] as const)
  test(`the compliance result for an audit report due on 28 February is "${state}" if the audit is cancelled on ${cancelledOn}`, async (t) => {
    const office = await setUpEngagementReadyForReport(t)
    const {deps, form} = buildChiefAuditorContext(t, office)
    setToday(deps, cancelledOn)
    await form(`${office.address}/cancellation`).send({reason: 'ยุบหน่วยงาน'})
    setToday(deps, '2027-06-01')
    t.like(await results(deps, reportRule), [{state}])
  })

test('a report’s submission date must be between the draft report’s date and today, and can be corrected', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  setToday(office.deps, '2027-03-05')
  const {deps, form} = buildChiefAuditorContext(t, office)
  const {chief, report, address} = office
  await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'พบข้อบกพร่อง', version: '0'})
  for (const submittedOn of ['4/1/2570', '6/3/2570']) {
    const {error} = (await chief.client.postJson(`${report}/proposal`, {route: 'governor', submittedOn})).json()
    t.deepEqual(Object.keys(error.fields), ['submittedOn'])
  }
  await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor'})
  await form(`${address}/correction`).send({title: 'ตรวจการเงิน', reportSubmittedOn: '', reason: 'พิมพ์ผิด'})
  t.deepEqual(await states(deps, reportRule), ['late 2027-02-28'])
  await form(`${address}/correction`).send({reportSubmittedOn: '26/2/2570', reason: 'เสนอเป็นกระดาษไปก่อน'})
  t.deepEqual(await states(deps, reportRule), ['met 2027-02-28'])
})

for (const [droppedOn, state] of [
  ['2028-09-30', 'met'],
  ['2028-10-01', 'late'],
] as const)
  test(`the compliance result for carrying out the annual plan is "${state}" if the plan’s last unfinished audit is dropped on ${droppedOn}`, async (t) => {
    const office = await setUpOpenedEngagement(t)
    const {deps, chief, governor, plan, engagement} = office
    await writeFixtureInTransaction(deps, (db) =>
      db
        .updateTable('engagement')
        .set({fieldworkEndedOn: '2027-12-01'})
        .where('id', '=', idFromPath(engagement))
        .execute(),
    )
    async function amend(change: () => Promise<unknown>) {
      await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'ปรับแผน'})
      await change()
      await postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
    }
    await amend(() => postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office, {what: 'ตรวจพัสดุ'})))
    setToday(deps, droppedOn)
    await amend(async () =>
      postAndAssertAccepted(t, chief, (await readPageJson(chief, plan)).items[1].edit.replace(/edit$/, 'removal')),
    )
    t.deepEqual(await states(deps, 'annual-plan-carried-out'), [`${state} 2028-09-30`])
  })

test('a backdated closure ends the duty to follow up on the closure date, not the date of entry', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {deps, form} = buildChiefAuditorContext(t, office)
  const finding = `/audit/findings/${await office.issued({toReturn: ''})}`
  setToday(deps, '2027-05-20')
  await form(`${finding}/verification`).send(verificationInput('2027-03-01'), evidenceUploads)
  t.deepEqual(await states(deps, followUp), ['met 2027-03-11', 'open 2027-04-30', 'due 2027-06-29'])
  for (const onDay of ['2027-02-28', '2027-05-21'])
    t.is((await submitWithScan(office.chief.client, `${finding}/closure`, {onDay, words: 'แก้ไขแล้ว'}, [])).status, 422)
  await form(`${finding}/closure`).send({onDay: '2027-03-01', words: 'แก้ไขแล้ว'})
  t.deepEqual(await states(deps, followUp), ['met 2027-03-11'])
})
