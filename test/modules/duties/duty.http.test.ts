import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {resolveMonthDayInFiscalYear} from '#modules/duties/list/list.ts'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import type {GeneratedReportBlock} from '#services/live-pages'
import {addDays, fiscalYearOf} from '#thai'
import type {Client, TestResponse} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {countQueries} from '../../support/databases/queries.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {setUpDepartures} from '../../support/modules/personnel/departures.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {rowText} from '../../support/pages/list-rows.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

const first = {code: 'ก', title: 'แผน', demands: ['มีงบประมาณ', 'มีเป้าหมาย'], due: '11-30', page: 'hr-plan'}
const second = {code: 'ข', title: 'รายงาน', due: '+10-31'}
const link = {title: 'ประกาศ', url: 'https://www.example.org/a', onDay: '14/1/2570'}

const pageOf = async (who: Client, path: string) => (await who.getJson(path)).json()
const fieldsOf = (answer: TestResponse) => Object.keys(answer.json().error.fields)

/** Sets up a duty year with two items, and a generated page whose content the test controls. */
async function office(t: ExecutionContext) {
  const all = await setUpYearlyDutiesOffice(t)
  const live: {blocks: GeneratedReportBlock[] | null} = {blocks: [{text: 'ข้าราชการ 10 คน'}]}
  const module = {name: 'figures', livePages: {'hr-plan': async () => live.blocks}}
  all.deps.modules = [...all.deps.modules, module]
  all.list('development', 2570, [first, second])
  const duty = await all.year('development')
  async function answer(who: Client, code: string, more: object = {}) {
    const {address: path, version, demands} = await duty.item(code)
    const met = (JSON.parse(demands) as string[]).map((_, at) => String(at))
    return who.postJson(`${path}/answer`, {version, met, done: true, answer: 'ทำแล้ว', ...more})
  }
  async function finish(code: string) {
    await all.hr.postJson(`${(await duty.item(code)).address}/page`, {page: 'hr-plan', fiscalYear: '2570'})
    await answer(all.hr, code)
  }
  const move = async (name: string, more: object = {}) => {
    const {version} = await all.deps.db.selectFrom('duty').select('version').executeTakeFirstOrThrow()
    return all.hr.postJson(`${duty.address}/${name}`, {version, ...more})
  }
  return {...all, duty, live, answer, finish, move}
}

onceOf(test)(
  'a checklist due date written as MM-DD falls in the checklist’s fiscal year, and one written as +MM-DD falls in the next',
  async (t) => {
    const holds = fc.property(fc.integer({min: 2560, max: 2600}), fc.nat(364), (year, days) => {
      const due = addDays('2001-01-01', days).slice(5)
      t.deepEqual(
        [
          fiscalYearOf(resolveMonthDayInFiscalYear(year, due)),
          fiscalYearOf(resolveMonthDayInFiscalYear(year, `+${due}`)),
        ],
        [year, year + 1],
      )
    })
    await fc.assert(holds, {seed: 1, numRuns: 200})
    t.is(resolveMonthDayInFiscalYear(2569, '+10-31'), '2026-10-31')
  },
)

test('a new year’s checklist uses that year’s checklist definition and copies owners, answers and custom items from the previous year, whose checklist is unchanged', async (t) => {
  const {hr, head, list, duty, answer} = await office(t)
  await hr.postJson(`${duty.address}/owners`, {items: [(await duty.item('ก')).id], ownerId: head.accountId})
  await answer(head, 'ก', {done: false, answer: 'ร่างแรก'})
  await hr.postJson(`${duty.address}/item`, {title: 'ดูงาน', ownerId: hr.accountId, dueOn: '1/6/2570'})
  list('development', 2571, [first, {code: 'ค', title: 'ของใหม่', due: '03-31'}])
  const opened = await hr.post('/duties/years/new', {kind: 'development', fiscalYear: '2571', copy: 'yes'})
  const next = await pageOf(hr, opened.location ?? '')
  const said = ({code, owner, dueOn, state}: Record<string, string>) => [code, owner, dueOn, state]
  t.deepEqual(next.items.map(said), [
    ['ก', head.caller.actor.name, '2027-11-30', 'open'],
    ['ค', null, '2028-03-31', 'open'],
    ['+1', hr.caller.actor.name, '2028-06-01', 'open'],
  ])
  t.is((await pageOf(head, next.items[0].href)).answer, 'ร่างแรก')
  const old = await pageOf(hr, duty.address)
  t.deepEqual(
    [old.items.map(({code}: {code: string}) => code), old.next.map(({name}: {name: string}) => name)],
    [['ก', 'ข', '+1'], ['owners']],
  )
  t.deepEqual(fieldsOf(await hr.postJson('/duties/years/new', {kind: 'development', fiscalYear: '2571'})), [
    'fiscalYear',
  ])
})

test('a mid-year checklist change is previewed first, and applying it keeps answers and evidence', async (t) => {
  const {hr, list, duty, finish} = await office(t)
  await finish('ก')
  await finish('ข')
  list('development', 2570, [
    {...first, demands: ['มีเป้าหมาย', 'มีตัวชี้วัด']},
    {code: 'ค', title: 'ของใหม่', due: '03-31'},
  ])
  t.is((await pageOf(hr, duty.address)).items.length, 2)
  const form = await pageOf(hr, `${duty.address}/list`)
  t.is(form.refused.items.length, 3)
  t.is((await hr.postJson(`${duty.address}/list`, {seen: 'another'})).status, 409)
  await hr.postJson(`${duty.address}/list`, {seen: form.hidden[0].value})
  t.like(await duty.item('ก'), {state: 'open', met: '["มีเป้าหมาย"]', answer: 'ทำแล้ว'})
  const dropped = await pageOf(hr, (await duty.item('ข')).address)
  t.deepEqual([dropped.state, dropped.answer, dropped.evidence.length], ['dropped', 'ทำแล้ว', 1])
  t.is((await duty.item('ค')).state, 'open')
})

onceOf(test)(
  'an invalid checklist file is reported with the error’s location, and the open year still works',
  async (t) => {
    const {hr, list, duty} = await office(t)
    list('development', 2570, [{...first, due: '02-30'}])
    t.regex((await pageOf(hr, duty.address)).notice.text, /development\/2570\.json.*items\.0\.due/)
    list('development', 2571, '{')
    const refused = await hr.post('/duties/years/new', {kind: 'development', fiscalYear: '2571'})
    t.is(refused.status, 409)
    t.regex(refused.text, /2571\.json/)
  },
)

test('completing an item requires all its requirements and evidence, and withdrawing the evidence reopens it', async (t) => {
  const {hr, duty, answer} = await office(t)
  const {address: path} = await duty.item('ก')
  t.deepEqual(fieldsOf(await answer(hr, 'ก', {met: ['0']})), ['met', 'done'])
  const wrong = await hr.postJson(`${path}/link`, {title: '', url: 'javascript:alert(1)', onDay: '16/1/2570'})
  t.deepEqual(fieldsOf(wrong).sort(), ['onDay', 'title', 'url'])
  await hr.postJson(`${path}/link`, link)
  await answer(hr, 'ก')
  t.like(await duty.item('ก'), {state: 'done', doneOn: '2027-01-15', ownerId: hr.accountId})
  const [{withdraw, title}] = (await pageOf(hr, path)).evidence
  t.true((await pageOf(hr, withdraw)).form.fields.reason.help.includes(title))
  t.is((await hr.get(`${path}/withdrawal/x`)).status, 404)
  await hr.postJson(withdraw, {reason: 'หน้าถูกลบ'})
  const page = await pageOf(hr, path)
  t.deepEqual([page.state, page.evidence[0].reason], ['open', 'หน้าถูกลบ'])
})

test('an item cannot be completed with only withdrawn evidence', async (t) => {
  const {hr, duty, answer} = await office(t)
  const {address: path} = await duty.item('ก')
  await hr.postJson(`${path}/link`, link)
  await hr.postJson((await pageOf(hr, path)).evidence[0].withdraw, {reason: 'หน้าถูกลบ'})
  const refused = await answer(hr, 'ก')
  t.is((await duty.item('ก')).state, 'open')
  t.deepEqual(fieldsOf(refused), ['done'])
})

test('a waived item is neither counted nor coloured as done', async (t) => {
  const {hr, duty, finish} = await office(t)
  await finish('ก')
  const {address: path, version} = await duty.item('ข')
  await hr.postJson(`${path}/waiver`, {version, reason: 'ไม่มีงบประมาณ'})
  t.regex((await pageOf(hr, duty.address)).lead, /^แล้วเสร็จ 1 จาก 2 รายการ · ไม่ได้ดำเนินการ 1/)
  t.regex((await hr.get('/duties')).text, />1\/2</)
  const {months} = await pageOf(hr, '/duties/calendar?year=2571')
  const all = [...(await pageOf(hr, '/duties/calendar')).months, ...months].flatMap(({due}) => due)
  const line = all.find(({href}) => href === path)
  t.is(line.tone, 'neutral')
  t.regex(line.note, /ไม่ได้ดำเนินการ 1/)
})

test('an item’s history lists its requirements as readable text, and omits them if there are none', async (t) => {
  const {hr, duty, finish} = await office(t)
  await finish('ก')
  const notes = async (code: string) =>
    (await pageOf(hr, (await duty.item(code)).address)).history.map(({note}: never) => note).join(' · ')
  t.regex(await notes('ก'), /มีงบประมาณ, มีเป้าหมาย/)
  t.false((await notes('ก')).includes('['))
  t.notRegex(await notes('ข'), /ข้อกำหนด/)
})

test('a withdrawn evidence file is hidden from users with read-only access to the checklist item, but HR can still open it', async (t) => {
  const {hr, head, duty} = await office(t)
  const {address: path} = await duty.item('ก')
  await hr.upload(
    `${path}/file`,
    {title: 'แนบผิด', onDay: '14/1/2570'},
    {field: 'files', name: 'a.pdf', bytes: sampleFileBytes.pdf},
  )
  const [{withdraw, files}] = (await pageOf(hr, path)).evidence
  const seenBy = async (who: Client) => [
    (await pageOf(who, path)).evidence[0].files.length,
    (await who.get(files[0].href)).status,
  ]
  t.deepEqual(await seenBy(head), [1, 200])
  await hr.postJson(withdraw, {reason: 'มีข้อมูลส่วนบุคคล'})
  t.deepEqual(await seenBy(head), [0, 404])
  t.deepEqual(await seenBy(hr), [1, 200])
})

test('when two users write one answer, the second gets a conflict that shows both texts', async (t) => {
  const {hr, duty, answer} = await office(t)
  const {address: path, version} = await duty.item('ข')
  await answer(hr, 'ข', {done: false, answer: 'ของคนแรก'})
  const refused = await hr.post(`${path}/answer`, {version: String(version), answer: 'ของคนที่สอง'})
  t.is(refused.status, 409)
  t.regex(refused.text, /ของคนแรก[\s\S]*ของคนที่สอง/)
})

test('an evidence page that Mukda generates shows current data until the checklist’s year is closed', async (t) => {
  const {hr, duty, live, finish, move} = await office(t)
  await finish('ก')
  const {address: path} = await duty.item('ก')
  const read = async (more = '') => (await hr.get((await pageOf(hr, path)).evidence[0].href + more)).text
  live.blocks = null
  t.regex((await move('closing')).json().error.fields[''], /รายการ ข ยังไม่แล้วเสร็จ .*รายการ ก: หน้า/)
  live.blocks = [{text: 'ข้าราชการ 11 คน'}]
  const other = await duty.item('ข')
  await hr.postJson(`${other.address}/waiver`, {version: other.version, reason: 'ไม่มีงบประมาณ'})
  await move('closing')
  live.blocks = [{text: 'ข้าราชการ 12 คน'}]
  t.regex(await read(), /11 คน/)
  t.regex((await hr.get(`${duty.address}/print`)).text, /ไม่มีงบประมาณ/)
  t.is((await hr.postJson(`${path}/link`, link)).status, 409)
  await move('reopening', {reason: 'ตัวเลขผิด'})
  await move('closing')
  t.regex(await read(), /12 คน/)
  t.regex(await read('?edition=1'), /11 คน/)
})

test('a generated page without content cannot be used as evidence', async (t) => {
  const {deps, duty, live, bySystem} = await office(t)
  live.blocks = null
  const {id} = await duty.item('ก')
  await t.throwsAsync(
    bySystem((tx) => addDutyEvidence(tx, deps, id, {form: 'page', page: 'hr-plan', fiscalYear: 2570})),
  )
})

test('everyone in the province can read an item, but only its owner and the roles responsible for the duty can edit it', async (t) => {
  const {deps, nobody, as, hr, head, duty} = await office(t)
  const own = await duty.item('ก')
  const other = await duty.item('ข')
  await hr.postJson(`${duty.address}/owners`, {items: [own.id], ownerId: head.accountId})
  const outsider = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const statuses = async (who: Client) => [
    (await who.get(duty.address)).status,
    (await who.post(`${own.address}/link`, link)).status,
    (await who.post(`${other.address}/link`, link)).status,
    (await who.get(`${own.address}/waiver`)).status,
  ]
  t.deepEqual(await statuses(hr), [200, 303, 303, 200])
  t.deepEqual(await statuses(head), [200, 303, 403, 403])
  t.deepEqual(await statuses(await as('privacy-officer')), [200, 403, 403, 403])
  t.deepEqual(await statuses(outsider), [404, 404, 404, 404])
})

test('an item is a task for its owner, and is listed for the responsible role if it is late, unowned, or its owner has left', async (t) => {
  const {deps, hr, head, duty} = await office(t)
  const {id} = await duty.item('ข')
  const late = async () => (await pageOf(hr, '/duties/late')).items.map(rowText)
  t.is((await late()).length, 2)
  await hr.postJson(`${duty.address}/owners`, {items: [id], ownerId: head.accountId})
  t.regex((await head.get('/')).text, /ดำเนินการตามรายการ ข.*รายงาน.*href="\/duties\/calendar"/s)
  t.is((await late()).length, 1)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', head.accountId).execute()
  t.regex((await late())[1], /พ้นหน้าที่/)
  t.deepEqual(fieldsOf(await hr.postJson(`${duty.address}/owners`, {items: [id], ownerId: head.accountId})), [
    'ownerId',
  ])
  const {months} = await pageOf(hr, '/duties/calendar')
  t.deepEqual([months.length, months[1].due[0].label], [12, 'ก แผน'])
})

test('an owner who has left the service can no longer read or answer an item, and has no task for it', async (t) => {
  const {deps, hr, nobody, agency, duty} = await office(t)
  const officialId = await insertTestOfficial(deps, agency)
  const {id, address} = await duty.item('ข')
  const {accountId} = await createTestPerson(deps, {officialId})
  await hr.postJson(`${duty.address}/owners`, {items: [id], ownerId: accountId})
  async function signInAndWork(url: string) {
    const session = {accountId, now: deps.clock.now(), address: '127.0.0.1', agent: 'test'}
    const owner = nobody.as(`${sessionCookie}=${await openSession(deps.db, session)}`)
    return {
      hasTask: (await owner.get('/')).text.includes(address),
      read: (await owner.get(address)).status,
      answer: (await owner.postJson(`${address}/link`, {...link, url})).status,
    }
  }
  t.deepEqual(await signInAndWork('https://www.example.org/before'), {hasTask: true, read: 200, answer: 200})
  const {leave} = await setUpDepartures(t, {deps}, nobody)
  await leave(officialId, '10/1/2570')
  t.deepEqual(await signInAndWork('https://www.example.org/after'), {hasTask: false, read: 404, answer: 404})
})

test('a year’s page runs as many queries for 500 items as for two, and pages the items', async (t) => {
  const {deps, hr, list, year, duty} = await office(t)
  list(
    'development',
    2571,
    Array.from({length: 500}, (_, at) => ({...first, code: `ข้อ${at}`})),
  )
  const large = await year('development', 2571)
  await hr.postJson(`${(await large.item('ข้อ7')).address}/page`, {page: 'hr-plan', fiscalYear: '2570'})
  const queries = countQueries(deps)
  async function cost(path: string) {
    await hr.get(path)
    queries.reset()
    t.is((await hr.get(path)).status, 200)
    return queries.count()
  }
  t.is(await cost(large.address), await cost(duty.address))

  const codesOn = async (query: string) => (await hr.get(large.address + query)).text.match(/(?<=">ข้อ)\d+(?= [^–])/g)
  const from = (start: number) => Array.from({length: 50}, (_, at) => String(start + at))
  t.deepEqual([await codesOn(''), await codesOn('?part=10'), await codesOn('?part=x')], [from(0), from(450), from(0)])
})

test('a waived item can be reopened and given another due date', async (t) => {
  const {hr, duty} = await office(t)
  const {address} = await duty.item('ก')
  t.is(await submitWithReason(hr, `${address}/waiver`), 303)
  t.is(await submitWithReason(hr, `${address}/reopening`), 303)
  t.is(await submitWithReason(hr, `${address}/edit`, {ownerId: hr.accountId, dueOn: '31/3/2570'}), 303)
  t.like(await duty.item('ก'), {state: 'open', dueOn: '2027-03-31'})
})
