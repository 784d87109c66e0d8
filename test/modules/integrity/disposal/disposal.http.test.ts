import test, {type ExecutionContext} from 'ava'
import {awaitPendingAccessLogWrites, type Deps, transact} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {destroyDockets} from '#modules/integrity/disposal/disposable.store.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {loadComplaintsOfYear} from '#modules/integrity/statistics/statistics.store.ts'
import {calculateComplaintFigures} from '#modules/integrity/statistics/statistics.ts'
import {buildStepContext, type NewStep, writeStep} from '#modules/integrity/step/step-write.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {changeSetting} from '#services/settings'
import {serve} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {onceOf} from '../../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {listTablesWithColumns} from '../../../support/formats/tables.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {namedPetitionerInput, setUpPetitionPortals} from '../../../support/modules/damrongtham/petitions.ts'
import {setUpComplaintCaseOffice, type TestOfficialClient} from '../../../support/modules/integrity/dockets.ts'
import {setCurrentDay} from '../../../support/modules/integrity/secrecy.ts'
import {createRecordDisposalActions, privacyRootPath} from '../../../support/modules/privacy/disposals.ts'
import {findRowsContaining, findTablesContaining} from '../../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {listBrokenPages} from '../../../support/pages/page-faults.ts'
import {signedInClient} from '../../../support/people.ts'
import {offenceInput} from '../../../support/services/disciplinary-decisions.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const word = 'ควายเผือก'
const runOut = '2037-01-16'
const file = (field: string) => ({
  field,
  name: `${word}.pdf`,
  bytes: Buffer.concat([sampleFileBytes.pdf, Buffer.from(field)]),
})
const bucketed = {kind: 'screened', details: {end: 'closed', proposedOn: '2027-01-15'}} as const

type Office = Awaited<ReturnType<typeof setUpComplaintCaseOffice>>

/**
 * Sets up an office whose office hours last until midnight, so that the tests pass at any time of day. A complaint sent
 * after office hours would get a later receipt date, and therefore a later closing date.
 */
async function openAllDay(t: ExecutionContext): Promise<Office> {
  const office = await setUpComplaintCaseOffice(t)
  const late = {value: '24:00', from: null, to: null, reason: 'เปิดทั้งวัน', version: 0}
  await office.bySystem((tx) => changeSetting(tx, 'office.closesAt', late))
  return office
}

function within(t: ExecutionContext, office: Office) {
  const {deps, bySystem} = office
  const write = (id: string, step: NewStep) =>
    bySystem(async (tx) => writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), step))
  async function closed(...args: Parameters<Office['docket']>) {
    const docket = await office.docket(...args)
    await write(docket.id, bucketed)
    return docket
  }
  const lists = createRecordDisposalActions(t, deps, office)
  async function destroyAll() {
    setCurrentDay(deps, runOut)
    const list = await lists.listed(office.head, 'docket')
    await list.approve()
    return list.destroy()
  }
  return {...lists, write, closed, destroyAll, offered: () => lists.offered(office.head, 'docket')}
}

async function night(t: ExecutionContext, deps: Deps): Promise<void> {
  for (const kind of ['integrity.guard', 'integrity.follow-members', 'compliance.check-all'])
    await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  t.deepEqual(await deps.db.selectFrom('job').select(['kind', 'error']).where('error', 'is not', null).execute(), [])
}

test('destroying a docket deletes its complainant, files, documents and merged dockets, but keeps its statistics', async (t) => {
  const office = await openAllDay(t)
  const {deps, bySystem, head, officer, chief, governor, accused, nobody} = office
  const {closed, destroyAll, offered} = within(t, office)
  const open = {value: 'on', from: null, to: null, reason: 'เปิด', version: 0}
  await bySystem((tx) => changeSetting(tx, 'report.open', open))
  const texts = {title: word, what: word, whenWhere: word, evidence: word, witnesses: word, category: 'corruption'}
  const writer = {signed: 'yes', name: 'นางสมศรี กล้าพูด', phone: '081-234-5678'}
  const letter = {...texts, ...writer, channel: 'nacc', letter: word, receivedOn: '1/12/2569', accused: accused.name}
  const path = (await officer.upload('/integrity/complaints/new', letter, [file('files'), file('sealedFiles')]))
    .location as string
  const {id, reference} = await deps.db.selectFrom('docket').selectAll().executeTakeFirstOrThrow()
  const {code} = (await nobody.postJson('/report', {...texts, ...writer, what: `${word} อีก`})).json()
  const second = await deps.db.selectFrom('docket').selectAll().where('id', '<>', id).executeTakeFirstOrThrow()
  const post = async (who: TestOfficialClient, path: string, fields: object) => {
    const {status, text} = await who.postJson(path, {onDay: deps.clock.today(), ...fields})
    t.true(status < 400, `${path}: ${text}`)
  }
  await post(head, `/integrity/dockets/${second.id}/steps/new/joined`, {reference, words: word})
  await post(head, `${path}/complainant/custodian`, {accountId: officer.accountId})
  await post(officer, `${path}/complainant/opening`, {reason: word})
  await post(officer, `${path}/steps/new/told`, {what: 'receipt', words: word})
  await runComplianceCheck(deps, {full: true})
  for (const outcome of ['return', 'approve']) {
    await post(officer, `${path}/steps/new/screened`, {end: 'closed', words: word})
    const waiting = deps.db.selectFrom('decision').selectAll().where('closedAt', 'is', null)
    for (const who of outcome === 'return' ? [chief] : [chief, governor]) {
      const paper = await waiting.orderBy('id', 'desc').executeTakeFirstOrThrow()
      const text = who === chief && outcome === 'approve' ? 'agree' : outcome
      await post(who, `/decisions/${paper.id}/signature`, {
        outcome: text,
        words: word,
        returnTo: '0',
        version: paper.version,
      })
    }
  }
  const neighbour = await closed()
  await neighbour.put('screened', {end: 'ours', proposedOn: '2027-01-15'})
  setCurrentDay(deps, '2037-01-15')
  t.deepEqual(await offered(), [])
  setCurrentDay(deps, runOut)
  await night(t, deps)
  await runComplianceCheck(deps, {asOf: '2027-09-30'})
  const figures = () =>
    Promise.all(['own', 'public'].map(async (is) => (await head.getJson(`${statistics}&edition=${is}`)).json().tables))
  const statistics = '/integrity/statistics?year=2570'
  await awaitPendingAccessLogWrites()
  const counted = await figures()
  const beside = await findRowsContaining(deps, neighbour.id)
  t.truthy(counted[0])
  t.deepEqual(await findTablesContaining(deps, word), [
    ...['decision', 'decision_step', 'docket', 'docket_step', 'event_payload', 'issued_paper', 'unsealing'],
  ])

  t.deepEqual(await destroyAll(), ['destroyed'])
  t.deepEqual(await findRowsContaining(deps, neighbour.id), beside)
  await night(t, deps)
  t.deepEqual([await findTablesContaining(deps, word), await figures(), await offered()], [[], counted, []])
  for (const table of ['file', 'fileChunk', 'issuedPaper', 'complainant', 'custodian'] as const)
    t.deepEqual(await deps.db.selectFrom(table).selectAll().execute(), [], table)
  for (const gone of [id, second.id]) {
    const left = (await findRowsContaining(deps, gone)).filter((row) => !row.startsWith('event '))
    t.notRegex(left.join(), new RegExp(`นาย|${accused.officialId}|${accused.accountId}|${officer.accountId}`))
    t.notRegex(left.join('\n'), /^(?!docket |docket_step |accused |disposal_line )/m)
  }
  t.true((await verifyTrail(deps)).ok)

  for (const who of [head, governor]) {
    const {text} = await who.get(path)
    t.regex(text, new RegExp(`${reference}[^]*ถูกทำลายตามบัญชีที่ได้รับอนุมัติเมื่อวันที่ 16 ม.ค. 2580`))
    t.deepEqual(await listHtmlValidationErrors(text), [])
    for (const page of ['/', '/integrity/complaints?state=all', '/integrity/clocks', '/trail?subject=Docket']) {
      const {status, text} = await who.get(page)
      t.deepEqual([status, text.includes(id), text.includes(reference)], [200, false, false], page)
    }
  }
  for (const who of [officer, chief, accused]) t.is((await who.get(path)).status, 404)
  for (const form of ['steps/new/note', 'steps/new/screened', 'accused/new'])
    t.is((await head.postJson(`${path}/${form}`, {words: word, end: 'ours'})).status, 404, form)
  await t.throwsAsync(bySystem((tx) => lockDocket(tx, id)))
  t.is((await nobody.postJson('/report/follow', {code})).status, 422)
})

test('destroying a case keeps its orders, personnel file entry and committee resolution, which stay hidden from the same people', async (t) => {
  const office = await setUpSubcommitteeOffice(t)
  const {deps, head, officer, accused, secretary, members, reported, meeting, colleague} = office
  const {id, address: path, take, put, page, accusedIds} = await reported({title: word, what: word})
  const member = members[1] as TestOfficialClient
  await take('sent-to-committee', {to: 'province', words: word})
  const held = await meeting()
  const item = await held.place()
  await held.invite()
  await held.open()
  await held.resolve(item)
  await held.end()
  t.is((await member.get(item)).status, 200)
  t.is((await head.postJson(`${path}/bars/new`, {official: member.name, why: 'kin', reason: word})).status, 200)
  await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  const [{paper}] = (await page()).steps
  await put('closed', {}, undefined, accusedIds[0])
  const tables = ['personnelOrder', 'officialEntry', 'registerNumber', 'agendaItem', 'resolution', 'itemParty'] as const
  const kept = async () => [
    (await head.getJson(paper)).text,
    ...(await Promise.all(tables.map((table) => deps.db.selectFrom(table).selectAll().execute()))),
  ]
  const before = await kept()

  t.deepEqual(await within(t, office).destroyAll(), ['destroyed'])
  const successor = await colleague('ใหม่ มาแทน', ['hr-head'])
  await night(t, deps)
  t.deepEqual([await findTablesContaining(deps, word), await kept()], [[], before])
  t.deepEqual(await deps.db.selectFrom('issuedPaper').select('kind').where('kind', '=', 'docket-paper').execute(), [
    {kind: 'docket-paper'},
  ])
  t.deepEqual([(await secretary.get(item)).status, (await member.get(item)).status], [200, 404])
  t.like((await successor.getJson(path)).json(), {items: {length: 1, 0: {href: paper, letter: '1/2570'}}})
  t.regex((await successor.get(paper)).text, new RegExp(accused.name))
  t.is((await officer.get(paper)).status, 404)

  const heir = await colleague('ญาติ สนิท', ['hr-head'])
  await deps.db.updateTable('docketBar').set({accountId: heir.accountId}).where('docketId', '=', id).execute()
  t.deepEqual([(await heir.getJson(path)).json().items, (await heir.get(paper)).status], [[], 404])
  t.true((await verifyTrail(deps)).ok)
})

test('a docket is not offered for disposal while anything is pending in it or in a docket merged into it', async (t) => {
  const office = await openAllDay(t)
  const {closed, offered, write, listed} = within(t, office)
  const plain = await closed()
  const waiting = await closed()
  const suspended = await closed()
  const first = await closed()
  const reopened = await closed()
  await write(waiting.id, {...bucketed, isProposed: true})
  await suspended.put('suspended', {orderId: null}, undefined, suspended.accusedIds[0])
  const later = await office.docket()
  setCurrentDay(office.deps, '2027-03-01')
  await later.put('joined', {docketId: first.id})
  await office.docket()
  setCurrentDay(office.deps, runOut)
  t.deepEqual(await offered(), [plain.id, reopened.id])
  setCurrentDay(office.deps, '2037-03-02')
  const list = await listed(office.head, 'docket')
  t.like((await list.page()).lines[2], {reference: `${first.reference}, ${later.reference}`, endedOn: '2027-03-01'})
  await list.approve()
  await reopened.put('screened', {end: 'ours', proposedOn: '2037-03-02'})
  t.deepEqual(await list.destroy(), ['destroyed', 'changed', 'destroyed'])
})

test('a docket is excluded from disposal lists and legal holds while a person whom it concerns has a role that can see those lists or holds', async (t) => {
  const office = await openAllDay(t)
  const {deps, head, chief, governor, colleague} = office
  const {closed, offered} = within(t, office)
  const dpo = await colleague('ส่วน บุคคล', ['privacy-officer'])
  const deputy = await colleague('รอง มั่น', ['deputy-governor'])
  const dockets = []
  for (const who of [deputy, head, chief, governor, dpo]) dockets.push(await closed({}, [who]))
  setCurrentDay(deps, runOut)
  t.deepEqual(await offered(), [])
  const hold = (reference: string) =>
    head.postJson(`${privacyRootPath}/holds/new/record`, {kind: 'docket', reference, reason: 'คดี'})
  const unknown = (await hold('2570-AAAAAAA')).json().error.fields
  for (const {reference} of dockets) t.deepEqual((await hold(reference)).json().error.fields, unknown)
  t.notRegex((await dpo.get(`${privacyRootPath}/holds/new/record`)).text, /value="docket"/)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', deputy.accountId).execute()
  t.deepEqual(await offered(), [dockets[0]?.id])
})

test('a case is left off records disposal lists while its accused has, or is due to get, a role or mandate that can see those lists', async (t) => {
  const office = await openAllDay(t)
  const {deps, head, province: unitId, colleague} = office
  const {closed, offered, hold, listed} = within(t, office)
  const auditor = await colleague('ตรวจ สอบดี', ['auditor'])
  const acting = await colleague('รักษา การแทน')
  const recalled = await colleague('ถอน คืนแล้ว')
  const coming = await colleague('จะมา ภายหลัง', ['deputy-governor'])
  const grantOf = ({accountId}: TestOfficialClient) =>
    deps.db.updateTable('roleGrant').where('accountId', '=', accountId)
  await grantOf(auditor).set({toDay: runOut}).execute()
  await grantOf(coming).set({fromDay: '2038-01-01'}).execute()
  const order = {orderNumber: '1/2570', orderedOn: '2027-01-01', fromDay: '2027-01-01', awaitsSecond: 0, version: 1}
  const place = {kind: 'acting-for', office: 'governor', position: 'ปลัดจังหวัด', unitId, agencies: '[]'} as const
  for (const days of [
    {accountId: acting.accountId, toDay: runOut},
    {accountId: recalled.accountId, endedOn: '2037-01-17'},
  ])
    await deps.db
      .insertInto('mandate')
      .values({id: newId(), ...order, ...place, ...days, recordedByName: '', recordedAt: deps.clock.now()})
      .execute()
  const dockets = []
  for (const who of [auditor, acting, recalled, coming]) dockets.push(await closed({}, [who]))
  setCurrentDay(deps, runOut)
  t.deepEqual(await offered(), [])
  setCurrentDay(deps, '2037-01-17')
  const list = await listed(head, 'docket')
  await list.approve()
  await hold(head, 'record', {kind: 'docket', reference: dockets[0]?.reference ?? ''})
  t.deepEqual(await list.destroy(), ['held', 'destroyed', 'destroyed'])
})

test('a legal hold protects a docket by its reference, a merged docket’s reference, or a name in it', async (t) => {
  const office = await openAllDay(t)
  const {deps, head, officer, accused, colleague} = office
  const {closed, offered, hold, write} = within(t, office)
  const dpo = await colleague('ส่วน บุคคล', ['privacy-officer'])
  const first = await closed()
  const free = await closed({}, [])
  const letter = {
    title: word,
    what: word,
    category: 'duty',
    signed: 'yes',
    name: 'นางสมศรี กล้าพูด',
    phone: '081-234-5678',
  }
  await officer.postJson('/integrity/complaints/new', {...letter, channel: 'letter', receivedOn: '1/12/2569'})
  const later = await deps.db.selectFrom('docket').selectAll().where('title', '=', word).executeTakeFirstOrThrow()
  await write(later.id, {kind: 'joined', details: {docketId: first.id}})
  await first.put('statement', {of: 'witness', witness: {name: 'นายเห็น กับตา', post: null, address: null}})
  setCurrentDay(deps, runOut)
  for (const place of [
    ...[first, later].map(
      ({reference}) =>
        () =>
          hold(head, 'record', {kind: 'docket', reference: reference.toLowerCase()}),
    ),
    ...[accused.name, 'สมศรี กล้าพูด', 'เห็น กับตา'].map((person) => () => hold(dpo, 'person', {person})),
  ]) {
    const {release} = await place()
    t.deepEqual(await offered(), [free.id])
    await release()
  }
  t.deepEqual(await offered(), [first.id, free.id])
  await hold(dpo, 'kind', {kind: 'docket'})
  t.deepEqual(await offered(), [])
})

test('a petition handed over to HR is destroyed with HR’s case unless it was returned to the centre, and a legal hold on the petition protects both', async (t) => {
  const office = await openAllDay(t)
  const {deps, colleague} = office
  const {write, destroyAll, hold} = within(t, office)
  const clerk = await colleague('ศูนย์ ใจดี', ['centre-officer', 'centre-head'])
  const {send, take, rowOf} = await setUpPetitionPortals(t, {...office, officer: clerk})
  const [matters, holds] = [[], []] as [Awaited<ReturnType<typeof send>>[], Awaited<ReturnType<typeof hold>>[]]
  for (const title of [word, 'กลับมาที่ศูนย์', 'มีคดี']) {
    const matter = await send({...namedPetitionerInput, title, what: title})
    await take(matter, 'noting', {words: title})
    if (title === 'มีคดี') holds.push(await hold(clerk, 'record', {kind: 'matter', reference: matter.reference}))
    await take(matter, 'handover', {category: 'duty', against: 'ปลัดอำเภอ'})
    const {id} = await deps.db.selectFrom('docket').select('id').where('title', '=', title).executeTakeFirstOrThrow()
    await write(id, matters.length === 1 ? {kind: 'sent-on', details: {to: 'ศูนย์', route: 'service'}} : bucketed)
    matters.push(matter)
  }
  t.deepEqual(await destroyAll(), ['destroyed', 'destroyed'])
  t.deepEqual(await findTablesContaining(deps, word), [])
  const rows = await Promise.all(matters.map(({id}) => rowOf(id)))
  t.like(rows, [{destroyedOn: runOut}, {destroyedOn: null, title: 'กลับมาที่ศูนย์'}, {destroyedOn: null}])
  for (const {address} of matters) t.is((await clerk.get(address)).status, 200)
  t.is((await office.nobody.postJson('/tell/follow', {code: matters[0]?.code})).status, 422)
  await holds[0]?.release()
  t.deepEqual(await destroyAll(), ['destroyed'])
  t.like(await rowOf(matters[2]?.id ?? ''), {destroyedOn: runOut})
  t.true((await verifyTrail(deps)).ok)
})

for (const why of ['person', 'kind', 'period'] as const)
  test(`a docket on an approved disposal list is not destroyed while its source matter must be retained: ${why}`, async (t) => {
    const office = await openAllDay(t)
    const {deps, head, colleague} = office
    const {write, closed, listed, offered, hold} = within(t, office)
    const clerk = await colleague('ศูนย์ ใจดี', ['centre-officer', 'centre-head'])
    const dpo = await colleague('ส่วน บุคคล', ['privacy-officer'])
    const {send, take, rowOf} = await setUpPetitionPortals(t, {...office, officer: clerk})
    const matter = await send(namedPetitionerInput)
    await take(matter, 'handover', {category: 'duty', against: 'ปลัดอำเภอ'})
    // Adds a name that appears only in the centre's records.
    await deps.db.updateTable('matter').set({spot: 'บ้านนายเห็น กับตา'}).execute()
    const {id} = await deps.db.selectFrom('docket').select('id').executeTakeFirstOrThrow()
    const first = await closed()
    await write(id, {kind: 'joined', details: {docketId: first.id}})
    await closed()
    setCurrentDay(deps, runOut)
    const list = await listed(head, 'docket')
    await list.approve()
    const held = why !== 'period' && (await hold(dpo, why, {person: 'เห็น กับตา', kind: 'matter'}))
    if (!held)
      await dpo.postJson(`${privacyRootPath}/retention/matter`, {years: 11, reason: 'ตามตารางของกระทรวง', version: 0})
    t.deepEqual(await list.destroy(), [held ? 'held' : 'changed', 'destroyed'])
    t.deepEqual([await offered(), (await rowOf(matter.id)).destroyedOn], [[], null])
    if (held) await held.release()
    else setCurrentDay(deps, '2038-01-16')
    t.deepEqual(await offered(), [first.id])
  })

test('destroying the example province’s dockets keeps their statistics and none of their text', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {db} = deps
  const figures = () =>
    Promise.all(
      [2568, 2569, 2570].map(async (year) =>
        calculateComplaintFigures(await loadComplaintsOfYear(db, db.selectFrom('docket'), year, runOut), year, runOut),
      ),
    )
  const before = await figures()
  const dockets = await db.selectFrom('docket').selectAll().execute()
  const ofPeople = ['statement', 'heard', 'meeting', 'screened', 'inquiry-reported', 'appealed'] as const
  const said = await db.selectFrom('docketStep').select('words').where('kind', 'in', ofPeople).execute()
  const matters = await db.selectFrom('matter').select('what').execute()
  const ids = dockets.map(({id}) => id)
  const allBefore = (await findRowsContaining(deps, '')).join()
  await db.updateTable('docket').set({state: 'final'}).execute()
  await transact(deps, await consoleCaller(deps), (tx) => destroyDockets(tx, ids))
  await night(t, deps)
  t.deepEqual(await figures(), before)
  const all = (await findRowsContaining(deps, '')).join()
  // Ignore a docket if one of the Damrongtham centre's example matters has the same text. The example data reuses each
  // text many times, so finding it would not prove that the docket survived.
  const own = dockets.filter(({what}) => !matters.some((matter) => matter.what === what))
  const words = [...own.flatMap(({what, witnesses}) => [what, witnesses]), ...said.map(({words: text}) => text)]
  const foundIn = (rows: string) => words.filter((text) => text && text.length > 30 && rows.includes(text.slice(0, 60)))
  t.true(foundIn(allBefore).length > 5)
  t.deepEqual(foundIn(all), [])
  const nobody = await serve(t, deps)
  const readers = []
  for (const account of ['hr-head', 'hr-officer', 'governor', 'official'])
    readers.push(await signedInClient(deps, nobody, account))
  const pages = ['/', '/integrity/own', '/integrity/cases', '/decisions', '/trail', '/compliance', '/meetings']
  t.deepEqual(await listBrokenPages(readers, pages), [])
  t.true((await verifyTrail(deps)).ok)
})

onceOf(test)('destruction accounts for every table and column that holds docket data', async (t) => {
  const {db} = (await setUpComplaintCaseOffice(t)).deps
  const tables = await listTablesWithColumns(db)
  const pointing = tables.filter(({columns}) =>
    columns.some(({name}) => /(docket|accused|complainant|docket_step)_id$/.test(name)),
  )
  const deleted = ['complainant', 'custodian', 'docket_duty', 'unsealing']
  const emptied = ['accused', 'docket_bar', 'docket_step']
  // Destroying a docket leaves its rows in the `handover` table, because they contain only dates and IDs.
  t.deepEqual(pointing.map(({name}) => name).sort(), [...deleted, ...emptied, 'handover'].sort())
  const widths = ['docket', ...emptied].map((name) => tables.find((table) => table.name === name)?.columns.length)
  t.deepEqual(widths, [25, 17, 9, 18], 'a new column has to be emptied in destroy.store.ts, or to name nobody')
})
