import test, {type ExecutionContext} from 'ava'
import {pino} from 'pino'
import {modules} from '#app/modules.ts'
import type {Module} from '#core'
import {findMeetingCalendarEntry} from '#modules/committee'
import {flushTrafficLog} from '#modules/privacy/traffic/recorder.ts'
import {buildIcsInvitation, defaultDeadlineLabel} from '#services/calendar'
import type {Task} from '#services/tasks'
import {serve, testDeps} from '../../support/app.ts'
import {listTablesWithColumns} from '../../support/formats/tables.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {setUpEngagementWithUsers, submitLinkedForm} from '../../support/modules/audit/engagement-walk.ts'
import {scheduleSlotInput} from '../../support/modules/audit/schedule.ts'
import {agendaItemInput, postAcceptedForm, setUpCommitteeWithMembers} from '../../support/modules/committee/meetings.ts'
import {takeOverAccount} from '../../support/modules/integrity/secrecy.ts'
import {createTestPerson} from '../../support/people.ts'
import {createCalendarLink, fetchCalendarFeed, parseCalendarEntries} from '../../support/services/calendars.ts'
import {taskSourceForAllUsers} from '../../support/services/tasks.ts'

const page = '/account/calendar'

async function somebody(t: ExecutionContext, options: Parameters<typeof testDeps>[1] = {}) {
  const deps = await testDeps(t, options)
  const nobody = await serve(t, deps)
  const {cookie, accountId} = await createTestPerson(deps)
  return {deps, nobody, accountId, own: nobody.as(cookie)}
}

test('a calendar link is shown only once, reports its last use, and stops working when it is renewed or revoked', async (t) => {
  const {own, nobody} = await somebody(t)
  const lastUse = async () => (await own.getJson(page)).json().facts[1].value
  const first = await createCalendarLink(own)
  t.false((await own.get(page)).text.includes(first))
  t.is(await lastUse(), 'ยังไม่เคยดึงข้อมูล')
  t.deepEqual((await fetchCalendarFeed(t, own, first)).entries, [])
  t.regex(await lastUse(), /น\.$/)

  const otherTab = await own.post(page, {version: '0'})
  t.deepEqual([otherTab.status, otherTab.text.includes('อีกหน้าต่างหนึ่ง')], [409, true])
  await fetchCalendarFeed(t, own, first)

  const second = await createCalendarLink(own)
  await fetchCalendarFeed(t, own, second)
  await postAcceptedForm(t, own, `${page}/removal`)
  for (const path of [first, second, '/calendar/x.ics', '/calendar/%E0%00.ics'])
    t.is((await nobody.get(path)).status, 404, path)
})

test('closing an account revokes its calendar feed, and reopening the account does not restore the feed', async (t) => {
  const {deps, own, nobody, accountId} = await somebody(t)
  const admin = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const path = await createCalendarLink(own)
  await postAcceptedForm(t, admin, `/accounts/${accountId}/closure`, {
    reason: 'ย้าย',
    orderNumber: '1/2570',
    version: '1',
  })
  t.is((await nobody.get(path)).status, 404)
  await postAcceptedForm(t, admin, `/accounts/${accountId}/reopening`, {version: '2'})
  t.is((await nobody.get(path)).status, 404)
})

test('a calendar feed is revoked when the account’s password is set through a setup link', async (t) => {
  const {deps, own, nobody, accountId} = await somebody(t)
  const admin = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const path = await createCalendarLink(own)
  await takeOverAccount(admin, {accountId})
  t.is((await nobody.get(path)).status, 404)
})

test('the feed token is written to no table or log, even when the feed fails', async (t) => {
  const lines: string[] = []
  const failing: Module = {name: 'failing', calendar: {entries: () => Promise.reject(new Error('away'))}}
  const log = pino({level: 'debug'}, {write: (line) => void lines.push(line)})
  const {deps, own} = await somebody(t, {log, modules: [...modules, failing]})
  const made = await own.postJson(page, {submission: '0'.repeat(26)})
  const token = /([\w-]{43})\.ics$/.exec(made.json().link)?.[1] ?? ''
  // The whole request must fail, because a partial feed would remove the missing entries from the user's calendar.
  for (const word of ['calendar', 'Calendar']) t.is((await own.get(`/${word}/${token}.ics`)).status, 500)
  await flushTrafficLog(deps)
  for (const {name} of await listTablesWithColumns(deps.db))
    lines.push(
      JSON.stringify(
        await deps.db
          .selectFrom(name as 'event')
          .selectAll()
          .execute(),
      ),
    )
  t.true(lines.join().includes('/calendar/...'))
  t.false(lines.join().includes(token))
})

test('a rescheduled deadline keeps its calendar entry with a higher sequence number, and contains no user-entered text', async (t) => {
  const label = {key: 'myWork.reply', values: {title: 'นายสมชาย'}}
  const task: Task = {label, about: label, href: '/one', dueOn: '2027-02-01'}
  const leftOut = [{secret: true}, {unlisted: true}, {hasCalendarEntry: true}, {dueOn: null}]
  const tasks = taskSourceForAllUsers(async () => [
    task,
    ...leftOut.map((more) => ({...task, href: '/other', ...more})),
  ])
  const more: Module[] = [
    {name: 'open', tasks, calendar: {deadline: defaultDeadlineLabel}},
    {name: 'silent', tasks},
  ]
  const {own} = await somebody(t, {modules: [...modules, ...more]})
  const path = await createCalendarLink(own)
  const {entries: before} = await fetchCalendarFeed(t, own, path)
  t.like(before, [{summary: 'ครบกำหนด: ตอบหนังสือ', start: '2027-02-01', sequence: 1}])
  t.deepEqual((await fetchCalendarFeed(t, own, path)).entries, before)
  task.dueOn = '2027-02-08'
  const {entries: after} = await fetchCalendarFeed(t, own, path)
  t.deepEqual(after, [{...before[0], start: '2027-02-08', end: '2027-02-09', sequence: 2}])
})

async function planned(t: ExecutionContext, kind = 'ocsc-subcommittee') {
  const office = await setUpCommitteeWithMembers(t, {members: 1, kind})
  const {secretary, committeeId, members} = office
  const when = {heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องแก้วมุกดา, ชั้น 5'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...when})
  const member = members[0]?.client ?? secretary
  const path = await createCalendarLink(member)
  const call = () =>
    postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'ว 12', sentOn: '5/1/2570', version: '1'})
  return {...office, meeting, call, his: () => fetchCalendarFeed(t, member, path)}
}

test('a meeting has the same calendar entry in the feed and in emails, from its notice to its cancellation', async (t) => {
  const {deps, secretary, meeting, call, his} = await planned(t)
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: 'เรื่องของนายสมปอง'}))
  t.like((await fetchCalendarFeed(t, secretary, await createCalendarLink(secretary))).entries, [{status: 'TENTATIVE'}])
  t.deepEqual((await his()).entries, [])
  const uid = `meeting-${idFromPath(meeting)}@mukda`
  const both = async (method: string, wanted: object) => {
    const {entries, text} = await his()
    t.like(entries, [{uid, ...wanted}])
    t.notRegex(text, /สมปอง|ติดราชการ/)
    const entry = await findMeetingCalendarEntry(deps.db, idFromPath(meeting))
    const mail =
      entry && (await buildIcsInvitation(deps, entry, {from: 'มุกดา <mukda@example.org>', to: 'a@example.org'}))
    t.regex(mail?.content ?? '', new RegExp(`METHOD:${method}.*ORGANIZER.*ATTENDEE`, 's'))
    t.deepEqual(parseCalendarEntries(t, mail?.content ?? ''), [{...entries[0], url: ''}])
  }
  await call()
  await both('REQUEST', {sequence: 2, start: '2027-01-25T02:30:00.000Z', location: 'ห้องแก้วมุกดา, ชั้น 5'})
  const moved = {heldOn: '1/2/2570', startsAt: '06:00', place: 'ห้องเล็ก', letter: 'ว 13', sentOn: '15/1/2570'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {...moved, reason: 'ติดราชการ', version: '2'})
  await both('REQUEST', {sequence: 3, start: '2027-01-31T23:00:00.000Z', status: 'CONFIRMED'})
  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'ติดราชการ', version: '3'})
  await both('CANCEL', {sequence: 4, status: 'CANCELLED'})
})

test('the feed hides the name and location of an inquiry’s meeting, and shows no meetings to a former member', async (t) => {
  const {deps, call, his} = await planned(t, 'fact-finding')
  await call()
  t.like((await his()).entries, [{summary: 'การประชุม', location: ''}])
  await deps.db.updateTable('roleGrant').set({toDay: '2027-01-14'}).where('role', '=', 'committee-member').execute()
  t.deepEqual((await his()).entries, [])
})

test('an audit’s calendar entry omits the agency until the audit is announced, and the agency’s feed has the due dates of document requests', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {chief, auditor, contact} = office.people
  const id = idFromPath(office.engagement)
  await postAndAssertAccepted(
    t,
    chief,
    '/audit/schedule/slots',
    scheduleSlotInput(`engagement.${id}`, auditor.caller.actor.officialId ?? ''),
  )
  const his = await createCalendarLink(auditor.client)
  const theirs = await createCalendarLink(contact.client)
  const before = await fetchCalendarFeed(t, auditor.client, his)
  t.like(before.entries, [{summary: 'ปฏิบัติงานตามตาราง', start: '2027-11-02', end: '2027-12-01'}])
  t.false(before.text.includes(id))
  t.deepEqual((await fetchCalendarFeed(t, contact.client, theirs)).entries, [])

  const {editPlan, addObjective} = await readPageJson(auditor, office.engagement)
  await submitLinkedForm(t, auditor, editPlan, {scope: 'ปีงบประมาณ 2570', criteria: 'ระเบียบพัสดุ', risks: 'ซื้อซ้ำ'})
  await submitLinkedForm(t, auditor, addObjective, {objective: 'ให้มั่นใจว่าตรวจรับครบถ้วน'})
  await submitLinkedForm(t, chief, (await readPageJson(chief, office.engagement)).gate.go.href, {
    onDay: '15/1/2570',
    letter: 'มห 0017.6/1',
  })
  const [after] = (await fetchCalendarFeed(t, auditor.client, his)).entries
  t.is(after?.uid, before.entries[0]?.uid)
  t.regex(after?.summary ?? '', /^ตรวจสอบ.+: .+/)
  t.true(Number(after?.sequence) > Number(before.entries[0]?.sequence))
  await submitLinkedForm(t, auditor, `${office.engagement}/requests/new`, {
    what: 'ใบเบิกของนายสมปอง',
    askedOn: '15/1/2570',
    dueOn: '1/2/2570',
  })
  const params = await fetchCalendarFeed(t, contact.client, theirs)
  t.like(params.entries, [{summary: 'ครบกำหนด: ส่งเอกสารให้ผู้ตรวจสอบภายใน', start: '2027-02-01'}])
  t.false(params.text.includes('สมปอง'))

  await submitLinkedForm(t, chief, `${office.engagement}/cancellation`, {reason: 'ยุบหน่วยงาน', onDay: '15/1/2570'})
  t.like((await fetchCalendarFeed(t, auditor.client, his)).entries, [{uid: after?.uid, status: 'CANCELLED'}])
})
