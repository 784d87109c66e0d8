import test from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {listCalendarEntries} from '#services/calendar/feed.routes.ts'
import {collectPendingNoticeItems} from '#services/notifications/pending-items.ts'
import {buildTaskQueue, collectTasks} from '#services/tasks'
import type {Client} from '../../support/app.ts'
import {
  setUpPermitApplication,
  setUpSentReferralLetter,
  setUpTriagedPetition,
} from '../../support/modules/damrongtham/duties.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'

/** Lists the user's rows whose label's key matches, each as that key, its heading and its due date. */
async function listRows(deps: Deps, client: Client, labels: RegExp) {
  const tasks = await collectTasks(deps, await loadCallerOfClient(deps, client))
  return buildTaskQueue(tasks, deps.clock.today())
    .filter(({label}) => labels.test(label.key))
    .map(({label, heading, dueOn}) => `${label.key} ${heading} ${dueOn}`)
}

test('every case that awaits triage is on Today once, however many there are', async (t) => {
  const {deps, officer, matter} = await setUpReferralOffice(t)
  for (let count = 0; count < 42; count++) await matter()
  await runComplianceCheck(deps)
  t.deepEqual(
    await listRows(deps, officer, /^(telling|compliance\.deadline)/),
    Array(42).fill('telling.task.sort waiting 2027-01-19'),
  )
})

test('the deadline for answering a petitioner is in the officer’s calendar, and is not named in email', async (t) => {
  const {deps, officer, matter} = await setUpTriagedPetition(t)
  const caller = await loadCallerOfClient(deps, officer)
  const day = '2027-01-19'
  t.like(await listCalendarEntries(deps, caller, {from: day, to: day}), [
    {label: {key: 'telling.task.tell'}, href: matter.address},
  ])
  const notices = (await collectPendingNoticeItems(deps, caller)).filter((item) => item.day === day)
  t.like(notices, [{label: null, href: '/', unlisted: true}])
})

test('a destroyed case whose petitioner was never answered is not on Today', async (t) => {
  const {deps, officer, matter} = await setUpTriagedPetition(t)
  await matter.put({state: 'closed', outcome: 'solved', closedOn: '2027-01-15'})
  await runComplianceCheck(deps, {full: true})
  t.deepEqual(await listRows(deps, officer, /^telling/), ['telling.task.result soon 2027-01-19'])
  Object.assign(deps.clock, {today: () => '2027-02-01'})
  await matter.put({destroyedOn: '2027-02-01'})
  await runComplianceCheck(deps, {full: true})
  t.deepEqual(await listRows(deps, officer, /^telling/), [])
})

test('an overdue referral is one row for the agency and one for the centre, and counts once on the card and in the briefing', async (t) => {
  const {deps, officer, contact, governor, on} = await setUpSentReferralLetter(t)
  t.deepEqual(await listRows(deps, contact, /^link/), ['link.task.receipt waiting 2027-02-06'])
  t.deepEqual(await listRows(deps, officer, /^link/), [])
  on('2027-02-07')
  await runComplianceCheck(deps)
  t.deepEqual(await listRows(deps, contact, /^link/), ['link.task.receipt overdue 2027-02-06'])
  t.deepEqual(await listRows(deps, officer, /^(link|compliance\.deadline)/), ['link.tile.chase overdue 2027-02-06'])
  t.regex((await governor.get('/overview')).text, /เกินกำหนดตอบ 1 เรื่อง/)
  t.is((await governor.get('/monday/print')).text.match(/เรื่องของศูนย์ดำรงธรรม: /g)?.length, 1)
})

test('after a late decision on a permit, notifying the applicant is on Today before it is due', async (t) => {
  const {deps, owner, on, take} = await setUpPermitApplication(t)
  on('2027-02-02')
  await take('decision', {decidedOn: '2027-02-02', decision: 'granted'})
  const rows = () => listRows(deps, owner, /^permission\.due\.(telling|decision)/)
  t.deepEqual(await rows(), ['permission.due.telling soon 2027-02-09'])
  await runComplianceCheck(deps)
  t.deepEqual(await rows(), ['permission.due.telling soon 2027-02-09'])
  await take('telling', {toldOn: '2027-02-02'})
  t.deepEqual(await listRows(deps, owner, /^(permission|compliance\.deadline)/), [])
})
