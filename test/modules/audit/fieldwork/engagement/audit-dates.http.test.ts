import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {acceptScheduleInput, setUpUnscheduledEngagement} from '../../../../support/modules/audit/schedule.ts'
import {open} from '../../../../support/modules/audit/stage-forms.ts'

test('the auditors see the scheduled dates, and the agency sees the dates of the last letter that it was sent', async (t) => {
  const {deps, chief, people, engagement} = await setUpEngagementWithUsers(t)
  const prepared = {fromDay: '8/11/2570', toDay: '10/11/2570', letter: 'มห 1'}
  t.is((await (await open(chief, `${engagement}/preparation`)).post(prepared)).status, 303)
  const own = `/audits/${idFromPath(engagement)}`
  t.regex(await fetchPageText(chief, engagement), /วันเข้าตรวจ 8–10 พ.ย. 2570/)
  t.regex(await fetchPageText(people.contact, own), /วันเข้าตรวจ 8–10 พ.ย. 2570/)
  const {id} = await deps.db.selectFrom('engagementSlot').select('id').executeTakeFirstOrThrow()
  t.is((await (await open(chief, `/audit/schedule/slots/${id}/edit`)).post({fromDay: '15/11/2570'})).status, 303)
  t.regex(await fetchPageText(chief, engagement), /วันเข้าตรวจ 15–17 พ.ย. 2570/)
  t.regex(await fetchPageText(people.contact, own), /วันเข้าตรวจ ระหว่างวันที่ 8 พฤศจิกายน/)
  await submitLinkedForm(t, chief, `${engagement}/notice/new-days`, {onDay: today, letter: 'มห 2'})
  t.regex(await fetchPageText(people.contact, own), /วันเข้าตรวจ 15–17 พ.ย. 2570/)
  const [notice, moved] = (await readPageJson(people.contact, own)).letters
  t.regex(await fetchPageText(people.contact, notice.href), /มห 1.*8 พฤศจิกายน/)
  t.regex(await fetchPageText(people.contact, moved.href), /มห 2.*15 พฤศจิกายน/)
})

test('once fieldwork has ended, the audit dates are the real ones', async (t) => {
  const {deps, chief, people, engagement} = await setUpEngagementWithUsers(t)
  await (await open(chief, `${engagement}/preparation`)).post({
    fromDay: '8/11/2570',
    toDay: '12/11/2570',
    letter: 'มห 1',
  })
  const ended = {state: 'draft-report', startedOn: '2027-11-08', fieldworkEndedOn: '2027-11-09'} as const
  await writeFixtureInTransaction(deps, (db) => db.updateTable('engagement').set(ended).execute())
  t.regex(await fetchPageText(chief, engagement), /วันเข้าตรวจ 8–9 พ.ย. 2570/)
  t.regex(await fetchPageText(people.contact, `/audits/${idFromPath(engagement)}`), /วันเข้าตรวจ 8–9 พ.ย. 2570/)
})

test('an agency opens each letter once it has been sent, and no other agency opens it', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {people, engagement, staff, id} = office
  const own = `/audits/${idFromPath(engagement)}`
  const stranger = await staff('unit-head', 'หน่วยอื่น', {unitId: id('สำนักงานจังหวัดมุกดาหาร')})
  const counts = []
  for (const {state, come} of engagementLifecycleStages.slice(1)) {
    await come(t, office)
    counts.push((await readPageJson(people.contact, own)).letters.length)
    const report = await people.contact.client.get(`${own}/letters?name=report`)
    t.is(report.status, state === 'closed' ? 200 : 404, state)
  }
  t.deepEqual(counts, [1, 1, 1, 1, 2, 2, 2, 4])
  for (const {href} of (await readPageJson(people.contact, own)).letters) {
    t.is((await people.head.client.get(href)).status, 200, href)
    t.is((await stranger.client.get(href)).status, 404, href)
  }
})

test('an urgent audit’s main button offers to reschedule the other audits, until it has dates', async (t) => {
  const {deps, chief, head, place, special} = await setUpUnscheduledEngagement(t)
  deps.clock.today = () => '2027-11-01'
  const urgent = `/audit/engagements/${(await special('งานด่วน')).replace('engagement.', '')}`
  const main = async () => (await readPageJson(chief, urgent)).next.main.href
  t.is(await main(), `${urgent}/preparation`, 'no other audit is scheduled')
  await place(head, {fromDay: '1/11/2570', toDay: '5/11/2570', personDays: '5'})
  const proposal = await readPageJson(chief, await main())
  await postAndAssertAccepted(t, chief, proposal.action, acceptScheduleInput(proposal))
  t.is(await main(), `${urgent}/preparation`)
})

test('a plan that was due before the office’s records begin is not called overdue', async (t) => {
  const {deps, chief} = await setUpAuditOffice(t)
  const lead = async (year: number) => (await readPageJson(chief, `/audit?year=${year}`)).lead
  t.regex(await lead(2570), /ก่อนวันที่เริ่มบันทึก/)
  t.regex(await lead(2571), /เหลืออีก/)
  await runComplianceCheck(deps)
  deps.clock.today = () => '2027-10-05'
  t.regex(await lead(2571), /เกินกำหนดแล้ว 5 วัน/)
})
