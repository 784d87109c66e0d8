import {read, utils} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {flushTrafficLog} from '#modules/privacy/traffic/recorder.ts'
import {insertTrafficEntries} from '#modules/privacy/traffic/traffic.store.ts'
import {wallClockDate} from '#modules/privacy/traffic/traffic.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {addDays, bangkokInstant} from '#thai'
import {setUpCentreWithPortal} from '../../support/modules/damrongtham/petitions.ts'
import {createRecordDisposalActions} from '../../support/modules/privacy/disposals.ts'
import {createTestPerson} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'

async function office(t: ExecutionContext) {
  const made = await setUpCentreWithPortal(t)
  const {deps, nobody} = made
  const today = wallClockDate(deps.clock)
  const admin = nobody.as((await createTestPerson(deps, {roles: ['administrator'], name: 'ผู้ดูแล ระบบ'})).cookie)
  const kept = () => deps.db.selectFrom('trafficLine').selectAll().orderBy('at').orderBy('id').execute()
  const line = {accountId: null, address: '10.0.0.1', method: 'GET', page: '/', status: 200}
  const lineAt = (at: string, actor: string) => insertTrafficEntries(deps.db, [{...line, at, actor}])
  const ago = (days: number) => bangkokInstant(addDays(today, -days))
  async function night() {
    await scheduleJob(deps.db, {kind: 'traffic.forget'})
    await runJobs(deps)
    return (await kept()).filter(({at}) => at < ago(0)).map(({actor}) => actor)
  }
  async function outcome() {
    await runComplianceCheck(deps, {full: true})
    const results = deps.db.selectFrom('ruleResult').select('outcome').where('subject', '=', 'traffic-log')
    return (await results.executeTakeFirstOrThrow()).outcome
  }
  return {...made, admin, today, kept, lineAt, ago, night, outcome}
}

test('the traffic log records who opened which page, but no user input and nothing that reveals a complaint', async (t) => {
  const {deps, admin, nobody, officer, as, matter, send, kept} = await office(t)
  disablePermissionReplay(deps)
  const {address: path} = await matter()
  const hr = await as('hr-head')
  await admin.get('/accounts?q=secret')
  await admin.get('/no/such/secret')
  await admin.get(`/files/${newId()}`)
  await admin.post('/links/secret')
  await nobody.post('/sign-in', {accountName: 'secret', password: 'secret'})
  await officer.get(`${path}/handover`)
  for (const path of ['/report', '/tell', '/integrity', '/Integrity/dockets/x']) await hr.get(path)
  for (const path of ['/', '/sign-in', '/report']) await nobody.get(path)
  await send()
  t.deepEqual(await kept(), [], 'no page waits for the log')
  await Promise.all([flushTrafficLog(deps), flushTrafficLog(deps)])
  const lines = await kept()
  t.deepEqual(
    lines.map(({method, page}) => `${method} ${page}`),
    ['GET /accounts', 'GET -', 'GET /files/:id', 'POST /links/:token', 'POST /sign-in', 'GET /damrongtham'],
  )
  t.like(lines, [{actor: 'ผู้ดูแล ระบบ', address: '127.0.0.1', status: 200}, {status: 404}, {status: 404}])
  t.notRegex(JSON.stringify(lines), /secret/)
})

test('traffic log entries are deleted after 90 full days, unless they are under legal hold', async (t) => {
  const made = await office(t)
  const {deps, as, lineAt, ago, night, outcome} = made
  const {hold} = createRecordDisposalActions(t, deps, made)
  const dpo = await as('privacy-officer')
  await lineAt(ago(200), 'นายดำ แดง')
  await lineAt(new Date(Date.parse(ago(90)) - 1).toISOString(), 'too old')
  await lineAt(ago(90), 'kept')
  const kind = await hold(dpo, 'kind', {kind: 'traffic-log'})
  const named = await hold(dpo, 'person', {person: 'ดำ แดง'})
  t.deepEqual(await night(), ['นายดำ แดง', 'too old', 'kept'])
  await kind.release()
  t.deepEqual(await night(), ['นายดำ แดง', 'kept'])
  await named.release()
  t.deepEqual([await night(), await outcome()], [['kept'], 'met'])
})

test('a traffic log begun less than 90 days ago meets the retention rule until entries go missing, and the nightly job does not clear the violation', async (t) => {
  const {deps, lineAt, ago, night, outcome} = await office(t)
  await lineAt(ago(30), 'first')
  await lineAt(ago(10), 'second')
  await night()
  t.is(await outcome(), 'met')
  await deps.db.deleteFrom('trafficLine').where('actor', '=', 'first').execute()
  t.is(await outcome(), 'breached')
  await night()
  t.is(await outcome(), 'breached')
})

test('only the administrator can export the traffic log for a period, and the trail records the reason', async (t) => {
  const {admin, governor, today, lineAt, ago} = await office(t)
  await lineAt(ago(3), 'before')
  await lineAt(ago(2), '=1+1')
  await lineAt(ago(1), 'after')
  const day = addDays(today, -2)
  const params = {fromDay: day, toDay: day, reason: 'พนักงานเจ้าหน้าที่ขอ'}
  t.is((await governor.post('/traffic', params)).status, 404)
  const wrong = await admin.postJson('/traffic', {fromDay: today, toDay: day})
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), ['reason', 'toDay'])
  t.is((await admin.post('/traffic', {...params, fromDay: '2020-01-01', toDay: '2020-01-02'})).status, 422)
  const headers = {cookie: admin.cookie ?? '', origin: admin.url}
  const answer = await fetch(`${admin.url}/traffic`, {method: 'POST', headers, body: new URLSearchParams(params)})
  const [sheet = {}] = Object.values(read(await answer.bytes()).Sheets)
  t.regex(utils.sheet_to_csv(sheet), /^[^\n]+\n[\d/]+,00:00:00,=1\+1,,10\.0\.0\.1,GET,\/,200$/)
  const [, event = ''] = /href="(\/trail\/\w{26})"/.exec((await governor.get('/trail?subject=TrafficLog')).text) ?? []
  t.regex((await governor.get(event)).text, /ส่งออกข้อมูลจราจรทางคอมพิวเตอร์[\s\S]*พนักงานเจ้าหน้าที่ขอ/)
})

test('the audit trail event for a traffic log export shows the governor the reason for the export', async (t) => {
  const {governor, admin, today, lineAt, ago} = await office(t)
  await lineAt(ago(1), 'นายดำ แดง')
  const reason = 'พนักงานเจ้าหน้าที่ขอ'
  t.is((await admin.post('/traffic', {fromDay: addDays(today, -1), toDay: today, reason})).status, 200)
  const [, event = ''] = /href="(\/trail\/\w{26})"/.exec((await governor.get('/trail?subject=TrafficLog')).text) ?? []
  t.true((await governor.get(event)).text.includes(reason))
})
