import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {systemActor, transact, translator} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {countMatters} from '#modules/damrongtham/report/report.store.ts'
import {parseReportPeriod} from '#modules/damrongtham/report/report.ts'
import {placeHold} from '#modules/privacy/retention/hold.actions.ts'
import {
  calculateRetentionEndDate,
  listDisposableRecordTypes,
  retentionCutoffDate,
} from '#modules/privacy/retention/retention.ts'
import {storeFile} from '#services/files'
import {runJobs, scheduleJob} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {addDays} from '#thai'
import shipped from '../../../rules/parameters/retention.json' with {type: 'json'}
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {createRecordDisposalActions, privacyRootPath} from '../../support/modules/privacy/disposals.ts'
import {findTablesContaining} from '../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {listBrokenPages} from '../../support/pages/page-faults.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {createPaperSignatureActions} from '../../support/services/pen.ts'

const closed = {state: 'closed', outcome: 'solved', closedOn: '2027-01-15'} as const
const runOut = '2037-01-16'

async function office(t: ExecutionContext, closedMatters = 0) {
  const made = await setUpReferralOffice(t)
  const matters = []
  for (let count = 0; count < closedMatters; count += 1) {
    const matter = await made.matter({}, {name: `นางบัว ที่${'กขคง'[count]}`, address: null, phone: null, email: null})
    await matter.put(closed)
    matters.push(matter)
  }
  if (closedMatters > 0) made.on(runOut)
  const dpo = await made.as('privacy-officer')
  return {...made, ...createRecordDisposalActions(t, made.deps, made), dpo, matters, ids: matters.map(({id}) => id)}
}

test('a record expires on the day after its retention period ends, including around 29 February', async (t) => {
  const holds = fc.property(
    fc.nat(1500),
    fc.integer({min: 10, max: 13}),
    fc.integer({min: -2, max: 2}),
    (days, years, off) => {
      const endedOn = addDays('2024-02-26', days % 2 ? days : days % 7)
      const today = addDays(calculateRetentionEndDate(endedOn, years), off)
      t.is(endedOn <= retentionCutoffDate(today, years), off > 0, `${endedOn} ${years} ${today}`)
    },
  )
  await fc.assert(holds, {seed: 78, numRuns: 400})
})

test('a matter is destroyed with its letters, files and merged matters, and the trail records this and still verifies', async (t) => {
  const made = await office(t)
  const {deps, head, officer, contact, nobody, sorted, matter, on, offered, listed} = made
  const {take} = await setUpPetitionPortals(t, made)
  const word = 'ควายเผือก'
  const one = await sorted({title: word, what: word, spot: word, replyWay: 'letter'})
  const joined = await matter({what: word})
  const other = await matter()
  await joined.put({state: 'joined', joinedToId: one.id})
  const link = await one.sent({title: word, what: word})
  await link.act(contact, 'progress', {words: word, onDay: '15/1/2570'})
  const visit = {visitedOn: '15/1/2570', place: word, visitors: word, found: word}
  t.is(
    (
      await officer.upload(`${one.address}/visits/new`, visit, {
        field: 'files',
        name: 'a.png',
        bytes: sampleFileBytes.png,
      })
    ).status,
    303,
  )
  await take(one, 'telling', {what: 'progress', way: 'letter', letter: 'มห 0017/1', words: word})
  await one.put(closed)
  const paper = await link.paper()
  t.true((await findTablesContaining(deps, word)).includes('issued_paper'))
  const entries = deps.db.selectFrom('searchEntry').select('id').where('id', 'in', [one.id, link.id])
  t.is((await entries.execute()).length, 2)
  await t.throwsAsync(deps.db.deleteFrom('issuedPaper').execute(), {message: /append-only/})

  on('2037-01-15')
  t.deepEqual(await offered(head), [])
  on(runOut)
  const list = await listed(head)
  t.deepEqual(await offered(head), [])
  t.deepEqual([await list.order(), (await head.get(`${list.address}/destroy`)).status], [409, 409])
  const {id: memo} = await deps.db
    .selectFrom('decision')
    .select('id')
    .where('matter', '=', 'disposal-list')
    .executeTakeFirstOrThrow()
  t.regex((await head.get(`/decisions/${memo}`)).text, /ไม่น้อยกว่า 10 ปี ตามระเบียบ/)
  await list.approve()
  t.deepEqual(await list.destroy(), ['destroyed'])

  t.deepEqual([await findTablesContaining(deps, word), await entries.execute()], [[], []])
  for (const table of ['file', 'fileChunk', 'issuedPaper', 'link'] as const)
    t.deepEqual(await deps.db.selectFrom(table).selectAll().execute(), [], table)
  const named = await deps.db
    .selectFrom('petitioner')
    .select('matterId')
    .where('identitySealed', 'is not', null)
    .execute()
  t.deepEqual(named, [{matterId: other.id}])
  const payloads = deps.db.selectFrom('event').innerJoin('eventPayload', 'eventId', 'event.id').select('type')
  t.deepEqual(await payloads.where('subjectId', 'in', [one.id, joined.id, link.id, paper.id]).execute(), [])
  const verified = await verifyTrail(deps)
  t.true(verified.ok && verified.disposed > 5)

  for (const path of [one.address, joined.address]) {
    const {text} = await head.get(path)
    t.regex(text, /ถูกทำลายตามบัญชีที่ได้รับอนุมัติเมื่อวันที่ 16 ม.ค. 2580[\s\S]*ทำลายข้อมูลตามบัญชีขอทำลายที่ได้รับอนุมัติ/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.regex((await head.get('/damrongtham/matters')).text, /\(ทำลายแล้ว\)/)
  t.is((await head.postJson(`${one.address}/reopening`, {words: 'อีกครั้ง', version: 9})).status, 403)
  t.is((await nobody.postJson('/tell/follow', {code: one.code})).status, 422)
  t.regex(
    (await head.get(`${list.address}/print`)).text,
    /บัญชีหนังสือขอทำลาย ที่ 1\/2580[\s\S]*1\/2570, 2\/2570[\s\S]*ทำลายแล้ว/,
  )
  for (const page of ['retention', 'disposals', 'holds']
    .map((name) => `${privacyRootPath}/${name}`)
    .concat(list.address))
    t.deepEqual(await listHtmlValidationErrors((await head.get(page)).text), [], page)
})

test('records under legal hold cannot be listed for disposal, and a hold or reopening after approval prevents destruction', async (t) => {
  const {head, dpo, matters, ids, offered, listed, hold} = await office(t, 4)
  const kind = await hold(dpo, 'kind', {kind: 'matter'})
  t.deepEqual(await offered(head), [])
  t.is((await head.post(`${privacyRootPath}/retention/matter/list`, {records: ids})).status, 422)
  t.deepEqual([await kind.release(head), await kind.release(), await kind.release()], [403, 200, 409])
  t.is((await dpo.get(`${kind.address}/release`)).status, 409)
  const list = await listed(head)
  await list.approve()

  const record = await hold(head, 'record', {kind: 'matter', reference: '๑/2570'})
  const person = await hold(dpo, 'person', {person: 'น.ส.บัว  ที่ข'})
  await matters[2]?.put({state: 'ours', closedOn: null})
  t.deepEqual(await list.destroy(), ['held', 'held', 'changed', 'destroyed'])
  t.is((await matters[0]?.page())?.destroyedOn, undefined)
  t.deepEqual(await offered(head), [])
  await record.release()
  await person.release()
  t.deepEqual(await offered(head), ids.slice(0, 2))
})

test('a legal hold on a person matches the name with any honorific, and the honorific is not mistaken for a first name', async (t) => {
  const {head, dpo, ids, offered, hold} = await office(t, 2)
  for (const title of [
    'นางสาว ',
    'น.ส. ',
    'นาย ',
    'ดร.',
    'ผศ.ดร. ',
    'ว่าที่ ร.ต.หญิง ',
    'พ.ต.อ. ',
    'นายแพทย์',
    'ศาสตราจารย์ ',
  ]) {
    const {release} = await hold(dpo, 'person', {person: `${title}บัว ที่ก`})
    t.deepEqual(await offered(head), ids.slice(1), title)
    await release()
  }
  for (const person of ['นาย ก', 'นางสาว บัว'])
    t.is((await dpo.postJson(`${privacyRootPath}/holds/new/person`, {person, reason: 'คดี'})).status, 422, person)
})

test('no user can see both a legal hold on a person and the disposal list that the hold affects', async (t) => {
  const {head, officer, dpo, governor, listed, hold} = await office(t, 2)
  const person = await hold(dpo, 'person', {person: 'บัว ที่ก'})
  const list = await listed(head)
  for (const who of [head, governor]) {
    t.is((await who.get(person.address)).status, 404)
    for (const page of [`${privacyRootPath}/holds`, '/trail']) t.notRegex((await who.get(page)).text, /ที่ก</)
  }
  for (const who of [dpo, officer])
    for (const page of [list.address, `${list.address}/print`, `${privacyRootPath}/retention/matter/list`])
      t.is((await who.get(page)).status, 404)
  t.is((await governor.post(`${list.address}/destroy`, {archives: 'x', version: '1'})).status, 403)
  const wrong = async (who: typeof dpo, scope: string, fields: object) =>
    Object.keys((await who.postJson(`${privacyRootPath}/holds/new/${scope}`, fields)).json().error.fields).sort()
  t.deepEqual(await wrong(dpo, 'person', {person: 'นางบัว'}), ['person', 'reason'])
  t.deepEqual(await wrong(head, 'record', {kind: 'matter', reference: '9/2570'}), ['reason', 'reference'])
  t.deepEqual(await wrong(head, 'kind', {kind: 'traffic-log', reason: 'x'}), ['kind'])
})

test('a rejected or abandoned disposal list destroys nothing, and its records can be listed again', async (t) => {
  const {deps, head, chief, governor, ids, offered, listed} = await office(t, 1)
  const rejected = await listed(head)
  await rejected.sign(chief, {outcome: 'agree'})
  await rejected.sign(governor, {outcome: 'reject', words: 'ให้เก็บไว้ก่อน'})
  t.is(await rejected.order(), 409)
  await scheduleJob(deps.db, {kind: 'retention.destroy', payload: {id: (await rejected.page()).id}})
  await runJobs(deps)
  const returned = await listed(head)
  await returned.sign(chief, {outcome: 'return', returnTo: '0', words: 'ทบทวน'})
  t.deepEqual([(await returned.page()).state, await returned.step('give-up', {reason: 'จะทำใหม่'})], ['returned', 200])
  const ordered = await listed(head)
  await ordered.approve()
  await ordered.order()
  await ordered.step('give-up', {reason: 'สั่งผิด'})
  await runJobs(deps)
  t.deepEqual([await ordered.fates(), await offered(head)], [['stays'], ids])
})

test('a retention period cannot be below the legal minimum, and extending it also protects records on an approved list', async (t) => {
  const {deps, head, dpo, listed} = await office(t, 1)
  const list = await listed(head)
  await list.approve()
  const set = (years: number, who = dpo, kind = 'matter') =>
    who.postJson(`${privacyRootPath}/retention/${kind}`, {years, reason: 'ตามตารางของกระทรวง', version: 0})
  const tried = [await set(9), await set(15, head), await set(15, dpo, 'order'), await set(15), await set(20)]
  t.deepEqual(
    tried.map(({status}) => status),
    [422, 404, 404, 200, 409],
  )
  t.deepEqual(await list.destroy(), ['changed'])
  for (const [who, page] of [
    [head, list.address],
    [head, `${privacyRootPath}/retention`],
    [dpo, `${privacyRootPath}/retention/matter`],
  ] as const)
    t.regex((await who.get(page)).text, /งานสารบรรณ.{0,40}ยังไม่ได้ตรวจสอบกับตัวบท/, page)
  const {items: kinds} = (await head.getJson(`${privacyRootPath}/retention`)).json()
  const of = Object.fromEntries(kinds.map((row: Record<string, string>) => [row.id, [row.period, row.way]]))
  const [byList, never] = ['list', 'never'].map((way) => translator('th')(`retention.way.${way}`))
  t.like(of, {matter: ['15 ปี', byList], docket: ['10 ปี', byList], order: ['ตลอดไป', never]})
  const ending = shipped.kinds.filter(({years, lister}) => years && lister).map(({kind}) => kind)
  t.deepEqual(
    [listDisposableRecordTypes(deps), kinds.filter(({way}: never) => way === byList).map(({id}: never) => id)],
    [ending, ending],
  )
})

test('after a failure during disposal, each record is either intact or destroyed, and a retry completes the list', async (t) => {
  const {deps, head, matters, listed} = await office(t, 2)
  const list = await listed(head)
  await list.approve()
  deps.listeners.push({
    listen(_work, events) {
      if (events.some(({subjectId}) => subjectId === matters[1]?.id)) throw new Error('the power is gone')
    },
  })
  await list.order()
  await runJobs(deps)
  t.deepEqual(await list.fates(), ['destroyed', 'listed'])
  t.regex((await head.get(matters[1]?.address ?? '')).text, /น้ำเซาะถนนขาด/)
  t.deepEqual((await verifyTrail(deps)).problems, [])
  deps.listeners.pop()
  await deps.db.updateTable('job').set({runAt: deps.clock.now()}).execute()
  await runJobs(deps)
  t.deepEqual([await list.fates(), (await list.page()).state], [['destroyed', 'destroyed'], 'destroyed'])
})

test('a data subject request can be put under legal hold by its reference code, and is destroyed with its letter and attachment', async (t) => {
  const {deps, dpo, on, offered, listed, hold} = await office(t)
  const word = 'ควายเผือก'
  const params = {kind: 'see', from: 'public', applicant: word, contact: word, identifiedBy: word, words: word}
  const scan = {field: 'files', name: `${word}.png`, bytes: sampleFileBytes.png}
  const path =
    (await dpo.upload(`${privacyRootPath}/requests/new`, {...params, receivedOn: '15/1/2570'}, scan)).location ?? ''
  t.is((await dpo.post(`${path}/answer`, {state: 'granted', answer: word, answeredOn: '15/1/2570'})).status, 303)
  on(runOut)
  t.regex((await dpo.get(path)).text, new RegExp(`>${path.slice(-8)}<`))
  const held = await hold(dpo, 'record', {kind: 'data-request', reference: path.slice(-8).toLowerCase()})
  t.deepEqual(await offered(dpo, 'data-request'), [])
  await held.release()
  const list = await listed(dpo, 'data-request')
  await list.approve()
  t.deepEqual(await list.destroy(), ['destroyed'])
  t.deepEqual(await findTablesContaining(deps, word), [])
  t.deepEqual(await deps.db.selectFrom('file').selectAll().execute(), [])
  t.is((await dpo.getJson(path)).json().destroyedOn, runOut)
  t.deepEqual(
    [(await dpo.get(`${path}/letter`)).status, (await dpo.get(`${privacyRootPath}/requests`)).status],
    [404, 200],
  )
})

test('expired uploaded tables are not deleted while their record type is under legal hold', async (t) => {
  const {deps, dpo, bySystem, hold} = await office(t)
  const file = {name: 'a.csv', bytes: Buffer.from('a'), mediaType: 'text/csv', subject: 'SentTable', subjectId: 'a'}
  await bySystem((tx) => storeFile(tx, {...file, unitId: null, expiresAt: '2020-01-01T00:00:00.000Z'}))
  async function leftAfterNight() {
    await scheduleJob(deps.db, {kind: 'files.forget'})
    await runJobs(deps)
    return (await deps.db.selectFrom('file').select('id').execute()).length
  }
  const held = await hold(dpo, 'kind', {kind: 'working-copy'})
  t.is(await leftAfterNight(), 1)
  await held.release()
  t.is(await leftAfterNight(), 0)
})

onceOf(test)(
  'after the example’s closed records are destroyed, its pages still open, its statistics are unchanged and its trail verifies',
  async (t) => {
    t.timeout(120_000)
    const deps = await createSeededTestDeps(t, exampleProvince)
    const nobody = await serve(t, deps)
    const as = (account: string) => signedInClient(deps, nobody, account)
    const head = await as('centre-head')
    const chief = await as('head-of-office')
    const governor = await as('governor')
    const {listed} = createRecordDisposalActions(t, deps, {chief, governor})
    Object.assign(deps.clock, {today: () => runOut})
    const figures = async () =>
      countMatters(deps.db, await deps.abilityOf(systemActor), parseReportPeriod({year: '2569'}, '2027-01-15'))
    const before = await figures()
    t.true(before.length > 5)
    for (const kind of ['matter', 'permission-request']) {
      const list = await listed(head, kind)
      await list.approve()
      t.deepEqual(new Set(await list.destroy()), new Set(['destroyed']))
      for (const {href} of (await list.page()).lines) t.is((await head.getJson(href)).json().destroyedOn, runOut)
    }
    t.deepEqual(await figures(), before)
    t.deepEqual((await verifyTrail(deps, {modules: deps.modules})).problems, [])
    const secretary = await as('secretary')
    const meetings = await deps.db.selectFrom('meeting').select('id').execute()
    const pages = ['/', '/trail', '/decisions', '/compliance', '/damrongtham', '/damrongtham/matters']
    pages.push(...meetings.map(({id}) => `/meetings/${id}`))
    t.deepEqual(await listBrokenPages([head, chief, secretary, await as('district-contact')], pages), [])
  },
)

test('a caller cannot place a legal hold on a record of a type that the caller may not read', async (t) => {
  const {deps} = await office(t, 1)
  const {caller} = await createTestPerson(deps, {roles: ['privacy-officer'], unitId: await findRootUnitId(deps.db)})
  const hold = {kind: 'matter', reference: '1/2570', reason: 'คดี'}
  t.like(await t.throwsAsync(transact(deps, caller, (tx) => placeHold(tx, deps, 'record', hold))), {kind: 'forbidden'})
})

test('a paper approval of a disposal list that was entered by mistake can be withdrawn until destruction is ordered', async (t) => {
  const {deps, head, chief, province, listed} = await office(t, 1)
  const governor = await createTestPerson(deps, {roles: ['governor'], unitId: province})
  const list = await listed(head)
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  await list.sign(chief, {outcome: 'agree'})
  const pen = createPaperSignatureActions(t, head, `/decisions/${id}`, governor.accountId)
  await pen.record('approve', '16/1/2580', chief)
  t.is(await pen.takeBack(), 303)
  t.is(await list.order(), 409)
  await pen.record('approve', '16/1/2580', chief)
  await list.order()
  t.is(await pen.takeBack(), 409)
})
