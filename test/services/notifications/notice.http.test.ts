import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Module, transact} from '#core'
import {runJobs, scheduleJob} from '#services/jobs'
import {defaultNoticePreferences} from '#services/notifications/notice.ts'
import {digestJob} from '#services/notifications/planning.ts'
import type {Task} from '#services/tasks'
import {serve, testDeps} from '../../support/app.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {agendaItemInput, postAcceptedForm, setUpCommitteeWithMembers} from '../../support/modules/committee/meetings.ts'
import {setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {createTestPerson} from '../../support/people.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../../support/services/notices.ts'
import {advanceClockMinutes, type ReceivedMail} from '../../support/services/smtp.ts'
import {taskSourceForAllUsers} from '../../support/services/tasks.ts'

const site = 'https://mukda.example.go.th'
const to = (mails: ReceivedMail[], {accountId}: {accountId: string}) =>
  mails.filter(({rcpt}) => rcpt === testEmailAddress(accountId))
const paths = (mail?: ReceivedMail) => mail?.links.map((link) => link.slice(site.length)).slice(0, -1)

const task = (href: string, more: Partial<Task> = {}): Task => ({
  label: {key: 'myWork.reply', values: {title: 'คำลับ'}},
  about: {key: 'myWork.within', values: {title: 'คำลับ'}},
  href,
  dueOn: null,
  ...more,
})

/** Sets up a user with three roles, and a test module that supplies tasks but has no notification code. */
async function desk(t: ExecutionContext) {
  const work = {tasks: [] as Task[], asked: [] as (string | null)[], fails: false}
  const module: Module = {
    name: 'plain',
    tasks: taskSourceForAllUsers(async (_, {actor}) => {
      work.asked.push(actor.accountId)
      if (work.fails) throw new Error('broken')
      return actor.accountId === me.accountId ? work.tasks : []
    }),
  }
  const deps = await testDeps(t, {
    modules: [...modules.filter((it) => !it.tasks || ['notice', 'settings'].includes(it.name)), module],
  })
  const me = await createTestPerson(deps, {roles: ['auditor', 'hr-officer', 'front-office']})
  const bystander = await createTestPerson(deps)
  const notices = await enableTestEmailNotifications(t, deps)
  const client = (await serve(t, deps)).as(me.cookie)
  const change = (then = () => {}) =>
    transact(deps, me.caller, async ({record, flush}) => {
      record({type: 'test.unit.changed', subject: 'Unit', subjectId: '01ARZ3NDEKTSV4RRFFQ69G5FAV'})
      await flush()
      then()
    })
  const changed = () => change().then(notices.soon)
  return {deps, me, bystander, work, client, change, changed, ...notices}
}

test('a backlog of tasks produces one short email, even for a user with three roles, and is not notified again', async (t) => {
  const {work, me, soon, changed, morning} = await desk(t)
  work.tasks = Array.from({length: 40}, (_, at) => task(`/t/${at}`, {dueOn: `2026-1${at % 3}-${10 + (at % 20)}`}))
  work.tasks.push(task('/later'))
  t.deepEqual(await soon(), [])
  const mails = await morning('2027-01-15')
  t.is(mails.length, 1)
  t.is(to(mails, me)[0]?.links.length, 14)
  t.false(mails[0]?.text?.includes('คำลับ'))
  t.deepEqual([await changed(), await morning('2027-01-18')], [[], []])
})

test('each notification type is sent on its chosen schedule: immediately, the next morning, on Monday, or never', async (t) => {
  const {work, client, changed, morning} = await desk(t)
  t.is(
    (await client.post('/account/notices', {...defaultNoticePreferences, returned: 'week', asked: 'never'})).status,
    303,
  )
  const of = (notice: Task['notice'], key: string) =>
    task(`/${notice ?? 'other'}`, {...(notice && {notice}), label: {key}})
  work.tasks = [of('meeting', 'notice.for.meeting')]
  t.deepEqual((await changed()).map(paths), [['/meeting']])
  work.tasks = [of('decide', 'notice.for.paper'), of('returned', 'auditee.task.returned')]
  work.tasks.push(of('asked', 'notice.for.request'), of(undefined, 'myWork.tort'))
  t.deepEqual((await changed()).map(paths), [['/decide']])
  t.deepEqual((await morning('2027-01-15')).map(paths), [['/other', '/decide']])
  // Mukda was not running on Monday, so the weekly digest goes out on Tuesday.
  t.deepEqual((await morning('2027-01-19')).map(paths), [['/returned', '/decide', '/other']])
  t.deepEqual([await morning('2027-01-20'), await morning('2027-01-25')], [[], []])
})

test('a deadline reminder is sent on the previous working day, and once more after the deadline has passed', async (t) => {
  const {work, morning} = await desk(t)
  work.tasks = [task('/t', {dueOn: '2027-01-25'})]
  const said = []
  for (const day of [20, 21, 22, 23, 25, 26, 27]) said.push((await morning(`2027-01-${day}`))[0]?.subject)
  const [plain, near, late] = ['วันที่', 'ใกล้ถึงกำหนด', 'เกินกำหนด'].map((it) => `มุกดา: ตอบหนังสือ · ${it} 25 ม.ค. 2570`)
  t.deepEqual(said, [plain, undefined, near, undefined, undefined, late, undefined])
})

test('a reminder waits for the morning of a working day, although records change at night and at the weekend', async (t) => {
  const {deps, work, changed, morning} = await desk(t)
  work.tasks = [task('/t', {dueOn: '2027-01-22'})]
  await morning('2027-01-20')
  deps.clock.today = () => '2027-01-21'
  t.deepEqual(await changed(), [])
  t.regex((await morning('2027-01-21'))[0]?.subject ?? '', /ใกล้ถึงกำหนด 22 ม.ค./)
  t.deepEqual([await morning('2027-01-23'), await changed(), await morning('2027-01-24')], [[], [], []])
  t.regex((await morning('2027-01-25'))[0]?.subject ?? '', /เกินกำหนด 22 ม.ค./)
})

test('the reminder for a task with several records names the date that has newly passed, and not the oldest', async (t) => {
  const {work, morning} = await desk(t)
  const items = ['2026-11-02', '2027-01-25'].map((dueOn) => ({
    about: {key: 'layout.today'},
    form: `/t/${dueOn}`,
    dueOn,
  }))
  work.tasks = [task('/t', {count: 2, dueOn: '2026-11-02', items})]
  await morning('2027-01-25')
  t.is((await morning('2027-01-26'))[0]?.subject, 'มุกดา: ตอบหนังสือ · เกินกำหนด 25 ม.ค. 2570')
})

test('after an upgrade, every open deadline is announced once more, in one email', async (t) => {
  const {deps, me, work, morning} = await desk(t)
  await morning('2027-01-19')
  const released = {known: JSON.stringify({'1f36c5dbff024f7d': [1, '']})}
  await deps.db.updateTable('noticeTold').set(released).where('accountId', '=', me.accountId).execute()
  const deadline = (dueOn: string) => task(`/${dueOn}`, {dueOn})
  work.tasks = ['2026-12-01', '2027-01-19', '2027-01-21', '2027-03-01'].map(deadline)
  const [mail, ...others] = await morning('2027-01-20')
  t.deepEqual(new Set(paths(mail)), new Set(work.tasks.map(({href}) => href)))
  t.deepEqual(others, [])
  t.deepEqual(await morning('2027-01-21'), [])
  work.tasks = [deadline('2027-04-01')]
  t.deepEqual((await morning('2027-01-22')).map(paths), [['/2027-04-01']])
})

test('the reminder for a deadline after an office holiday is sent on the last working day before it', async (t) => {
  const {deps, work, client, morning} = await desk(t)
  const head = client.as((await createTestPerson(deps, {roles: ['hr-head']})).cookie)
  await head.post('/settings/holidays', {day: '22/1/2570', name: 'งานมุกดาหาร', reason: 'ประกาศจังหวัด'})
  work.tasks = [task('/t', {dueOn: '2027-01-25'})]
  await morning('2027-01-20')
  t.regex((await morning('2027-01-21'))[0]?.subject ?? '', /ใกล้ถึงกำหนด 25 ม.ค./)
})

test('a task that groups several items sends a notification when their number grows or a new item replaces an old one, but not when the number falls', async (t) => {
  const {work, changed} = await desk(t)
  const sent = []
  for (const [count, latest] of [
    [2, 'b'],
    [1, 'a'],
    [1, 'c'],
    [2, 'c'],
    [0, ''],
    [1, 'a'],
  ] as const) {
    work.tasks = [{label: {key: 'notice.for.paper'}, count, latest, href: `/n/${count}`, tone: 'due', notice: 'decide'}]
    sent.push((await changed()).length)
  }
  t.deepEqual(sent, [1, 0, 1, 1, 0, 1])
})

test('a rolled-back change notifies no one, and a committed change rechecks only the tasks of users whom it may concern', async (t) => {
  const {deps, work, me, bystander, change, changed, soon, morning} = await desk(t)
  work.tasks = [task('/t', {notice: 'asked'})]
  await t.throwsAsync(change(() => t.is(JSON.parse('{'), 0)))
  t.deepEqual([await soon(), work.asked], [[], []])
  t.is((await changed()).length, 1)
  t.deepEqual(work.asked, [me.accountId])
  t.deepEqual(await deps.db.selectFrom('noticeChange').selectAll().execute(), [])
  await morning('2027-01-18')
  t.true(work.asked.includes(bystander.accountId))
})

test('a failing task source causes no duplicate notification, and a mail server outage loses none', async (t) => {
  const {deps, work, smtp, changed, soon} = await desk(t)
  work.tasks = [task('/t', {notice: 'asked'})]
  smtp.mode = 'down'
  t.deepEqual(await changed(), [])
  work.fails = true
  await changed()
  ;[work.fails, smtp.mode] = [false, 'up']
  advanceClockMinutes(deps, 24 * 60)
  t.deepEqual([(await changed()).length, await soon()], [1, []])
})

test('the digest job schedules its next run for 07:00, and nothing is queued when email is not configured', async (t) => {
  const {deps, change, morning} = await desk(t)
  const waiting = () => deps.db.selectFrom('job').select(['kind', 'runAt']).where('state', '=', 'waiting').execute()
  await morning('2027-01-18')
  t.deepEqual(
    (await waiting()).map(({kind, runAt}) => [kind, runAt.slice(11)]),
    [[digestJob, '00:00:00.000Z']],
  )
  deps.config.mail = null
  await scheduleJob(deps.db, {kind: digestJob, slot: digestJob})
  await runJobs(deps)
  await change()
  t.deepEqual(await waiting(), [])
})

test('notification preferences are saved, invalid values get field errors, and a stale form gets a conflict', async (t) => {
  const {client} = await desk(t)
  const wrong = await client.postJson('/account/notices', {...defaultNoticePreferences, meeting: 'soon', other: ''})
  t.deepEqual(Object.keys(wrong.json().error.fields), ['meeting', 'other'])
  const choose = async (other: string, version: string) =>
    (await client.post('/account/notices', {...defaultNoticePreferences, other, version})).status
  t.deepEqual([await choose('week', '0'), await choose('never', '0'), await choose('now', '1')], [303, 409, 303])
  t.regex((await client.get('/account/notices')).text, /name="other" type="radio" value="now" checked/)
})

test('only the audited agency is notified of a document request, with its due date and link', async (t) => {
  const {deps, auditor, contact, stranger, address: path} = await setUpAuditedAgency(t)
  const {soon} = await enableTestEmailNotifications(t, deps)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, {
    what: 'ใบสำคัญคำลับ',
    askedOn: '15/1/2570',
    dueOn: '29/1/2570',
  })
  const mails = await soon()
  const [{href}] = (await readPageJson(contact, '/audits')).requests
  const [mail] = to(mails, contact)
  t.true(mail?.text?.includes(`ส่งเอกสารให้ผู้ตรวจสอบภายใน · วันที่ 29 ม.ค. 2570\n${site}${href}`))
  t.deepEqual(to(mails, stranger), [])
  t.false(mails.some(({text}) => text?.includes('คำลับ')))
  t.true((await contact.client.get('/')).text.includes(href))
})

test('members are notified of a meeting when its notice is sent, and again when it is postponed', async (t) => {
  const {deps, secretary, committeeId, members} = await setUpCommitteeWithMembers(t, {members: 3})
  const {soon} = await enableTestEmailNotifications(t, deps)
  const told = async () => {
    const mails = await soon()
    return members.flatMap((member) => to(mails, member).map(({subject}) => subject?.slice(-12)))
  }
  const when = {heldOn: '28/1/2570', startsAt: '09:30', place: 'ห้องแก้ว', letter: 'มห 0017/ว 12', sentOn: '15/1/2570'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...when})
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  t.deepEqual(await told(), [])
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {...when, version: '1'})
  t.deepEqual(await told(), Array(3).fill('28 ม.ค. 2570'))
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {
    ...when,
    heldOn: '29/1/2570',
    reason: 'ติดราชการ',
    version: '2',
  })
  t.deepEqual(await told(), Array(3).fill('29 ม.ค. 2570'))
  const later = {heldOn: '29/1/2570', startsAt: '13:30', reason: 'ห้องไม่ว่าง', version: '3'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {...when, ...later})
  t.deepEqual(await told(), Array(3).fill('29 ม.ค. 2570'), 'to another hour')
  const {href} = (await secretary.getJson(meeting)).json().menu.find(({label}: {label: string}) => /LINE/.test(label))
  t.is(
    (await secretary.getJson(href)).json().lines[0].text,
    `ขอเชิญประชุม โปรดตอบรับ · วันที่ 29 ม.ค. 2570\n${secretary.url}${meeting}`,
  )
})

test('a disciplinary case’s officer is notified without any details, and the accused and the administrator are not notified', async (t) => {
  const {deps, docket, officer, accused, colleague} = await setUpComplaintCaseOffice(t)
  const admin = await colleague('แอด ระบบ', ['administrator'])
  const {soon, morning} = await enableTestEmailNotifications(t, deps)
  await morning('2027-01-15')
  const shown = () => deps.db.selectFrom('mail').select('id').where('secret', '=', 0).execute()
  const before = await shown()
  const {id, reference} = await docket({receivedOn: '2027-01-15'})
  const mails = [...(await soon()), ...(await morning('2027-01-18'))]
  t.regex(to(mails, officer)[0]?.subject ?? '', /^มุกดา: มีเรื่องรอท่านดำเนินการ/)
  for (const {text = ''} of mails) t.false([id, reference, 'integrity', 'ร้องเรียน'].some((it) => text.includes(it)))
  t.deepEqual([to(mails, accused), to(mails, admin), await shown()], [[], [], before])
})

test('messages to share on LINE work without email, and can link only to Mukda’s own pages', async (t) => {
  const {deps, work, client} = await desk(t)
  deps.config.mail = null
  work.tasks = [task('/t/1', {dueOn: '2027-02-01'}), task('/t/2', {secret: true})]
  work.tasks.push(...['2027-03-02', '2027-03-01'].map((dueOn) => task('/t/3', {secret: true, dueOn})))
  const {lines} = (await client.getJson('/line')).json()
  t.deepEqual(
    lines.map(({text}: {text: string}) => text),
    [`ตอบหนังสือ · วันที่ 1 ก.พ. 2570\n${client.url}/t/1`, `มีเรื่องรอท่านดำเนินการ · วันที่ 1 มี.ค. 2570\n${client.url}/`],
  )
  t.is((await client.get('/line')).text.match(/<img src="data:image\/gif/g)?.length, 2)
  for (const query of [
    'for=x&to=/',
    'for=paper',
    'for=paper&to=//a',
    'for=paper&to=@a',
    'for=paper&to=/&on=2027-02-30',
  ])
    t.is((await client.get(`/line?${query}`)).status, 404, query)
  t.false((await client.get('/account/notices')).text.includes('type="radio"'))
})
