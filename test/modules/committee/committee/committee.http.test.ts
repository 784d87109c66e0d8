import test, {type ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {insertTestCommittee, insertTestMember} from '../../../support/modules/committee/committees.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {createTestPerson} from '../../../support/people.ts'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  const client = await serve(t, deps)
  const someone = (more: Parameters<typeof createTestPerson>[1]) =>
    createTestPerson(deps, {unitId: id('จังหวัดมุกดาหาร'), ...more})
  const secretary = client.as((await someone({roles: ['committee-secretary']})).cookie)
  return {deps, id, unitId, client, someone, secretary}
}

const established = {kind: 'ocsc-subcommittee', name: 'อ.ก.พ.จังหวัดมุกดาหาร', establishedOn: '1 พ.ค. 2567', letter: ''}

type Shown = {
  members: {id: string; name: string; capacity: string; toDay: string | null; menu: {href: string}[]}[]
  former: {name: string; lastDay: string}[]
  groups: {capacity: string; badge: {label: string}}[]
  warnings: {text: string}[]
  panels: {model: {lines: {outcome: string; said: string}[]}}[]
}

const shown = async (client: Client, path: string): Promise<Shown> => (await client.getJson(path)).json()

test('a secretary establishes a committee and appoints an official, the governor and an external person as members', async (t) => {
  const {deps, unitId, client, secretary, someone} = await office(t)
  const governor = await someone({roles: ['governor'], name: 'นายผู้ว่า เมืองมุก'})
  const made = await secretary.post('/committees', {...established, unitId})
  t.is(made.status, 303)
  const path = made.location ?? ''
  const choose = await secretary.get(`${path}/members/new`)
  t.regex(choose.text, /ข้าราชการที่ได้รับเลือก/)
  const from = {fromDay: '1 พ.ค. 2567', toDay: '', letter: '', replacesId: ''}
  const name = (fields: Record<string, string | string[]>) => secretary.post(`${path}/members`, {...from, ...fields})
  t.is((await name({way: 'post', capacity: 'chair', positionId: 'governor'})).status, 303)
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'สมหญิง', positionTitle: 'หัวหน้ากลุ่มงาน'})
  const found = await secretary.get(`${path}/members/new?way=official&capacity=elected&q=สมหญิง`)
  t.regex(found.text, /นายสมหญิง ใจดี · หัวหน้ากลุ่มงาน/)
  const renamed = await insertTestOfficial(deps, unitId, {firstName: 'มาลัย'})
  await deps.db.updateTable('official').set({searchText: 'มาลัยใจดี นามเดิม'}).where('id', '=', renamed).execute()
  const former = await secretary.get(`${path}/members/new?way=official&capacity=elected&q=นามเดิม`)
  t.notRegex(former.text, /นายมาลัย/, 'whom he seats he knows by the name of today')
  const official = await createTestPerson(deps, {officialId})
  const own = client.as(official.cookie)
  t.is((await own.get(path)).status, 404)
  t.is((await name({way: 'official', capacity: 'elected', officialId, ministry: ''})).status, 303)
  t.is((await own.get(path)).status, 200, 'an official reaches his committee with his own account')
  const expert = {way: 'person', capacity: 'expert', name: 'ดร.ปัญญา รอบรู้', post: 'อาจารย์', accountName: ''}
  t.is((await name({...expert, fields: ['law', 'management'], otherCommittees: '0'})).status, 303)
  const page = await shown(secretary, path)
  t.deepEqual(
    page.members.map((member) => [member.capacity, member.name, member.toDay]),
    [
      ['ประธาน', 'นายผู้ว่า เมืองมุก', null],
      ['ผู้ทรงคุณวุฒิ', 'ดร.ปัญญา รอบรู้', '2027-04-30'],
      ['ข้าราชการที่ได้รับเลือก', 'นายสมหญิง ใจดี', '2027-04-30'],
    ],
  )
  await runJobs(deps)
  const said = (await shown(secretary, path)).panels.flatMap(({model}) => model.lines)
  t.true(said.some((line) => line.outcome === 'breached' && /องค์ประกอบไม่ครบ/.test(line.said)))
  const html = await secretary.get(path)
  t.regex(html.text, /มี 1 คน ยังขาดอีก 1 คน/)
  t.regex(html.text, /มาตรา 19/)
  t.regex((await secretary.get('/committees')).text, /อ\.ก\.พ\.จังหวัดมุกดาหาร/)
  // The governor, as chair, and the official both receive the committee member role.
  const grants = deps.db.selectFrom('roleGrant').selectAll().where('role', '=', 'committee-member')
  t.deepEqual(
    (await grants.orderBy('id').execute()).map(({accountId, scopeKind}) => [accountId, scopeKind]),
    [governor, official].map(({accountId}) => [accountId, 'committee']),
  )
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('all errors in a new member form are shown at once at their fields, and the input is kept', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const path = `/committees/${await insertTestCommittee(deps, unitId)}`
  const sent = await secretary.post(`${path}/members`, {
    way: 'person',
    capacity: 'expert',
    name: '',
    post: 'ทนายความ',
    accountName: '',
    otherCommittees: 'สอง',
    fromDay: '31/2/2569',
    toDay: '',
  })
  t.is(sent.status, 422)
  t.regex(sent.text, /value="31\/2\/2569"/)
  t.regex(sent.text, /value="ทนายความ"/)
  t.true((sent.text.match(/field-error/g) ?? []).length >= 4)
  const unknown = {way: 'official', capacity: 'elected', officialId: 'x', fromDay: '1/5/2567', toDay: '1/5/2566'}
  t.regex((await secretary.post(`${path}/members`, unknown)).text, /วันสิ้นสุดต้องเป็นวันเดียวกับหรือหลังวันเริ่มต้น/)
  t.is((await secretary.post(`${path}/members`, {...unknown, toDay: ''})).status, 422)
  t.is((await secretary.post(`${path}/members`, {way: 'magic'})).status, 422)
})

test('a mid-term replacement serves the rest of the term, and the predecessor is listed as a former member', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  const path = `/committees/${committee}`
  const before = await insertTestMember(deps, committee, {
    capacity: 'elected',
    name: 'นายเดิม ก่อนหน้า',
    ministry: 'กระทรวงมหาดไทย',
  })
  const end = await secretary.post(`${path}/members/${before}/end`, {
    lastDay: '20 ธ.ค. 2569',
    reason: 'ย้ายไปจังหวัดอื่น',
    version: '1',
  })
  t.is(end.status, 303)
  const vacant = await shown(secretary, path)
  t.like(vacant.former[0], {name: 'นายเดิม ก่อนหน้า', lastDay: '2026-12-20'})
  t.regex(vacant.warnings[0]?.text ?? '', /ใกล้ครบวาระแล้ว/, '131 days of the term are left')
  const again = (version: string, lastDay = '21 ธ.ค. 2569') =>
    secretary.post(`${path}/members/${before}/end`, {lastDay, reason: 'ย้ายไปจังหวัดอื่น', version})
  t.is((await again('1')).status, 409)
  t.is((await again('2')).status, 303, 'the day is put right')
  const next = {way: 'person', capacity: 'elected', name: 'นางใหม่ มาแทน', ministry: 'กระทรวงเกษตรและสหกรณ์'}
  const named = await secretary.post(`${path}/members`, {...next, fromDay: '10 ม.ค. 2570', replacesId: before})
  t.is(named.status, 303)
  const page = await shown(secretary, path)
  t.like(page.members[0], {name: 'นางใหม่ มาแทน', toDay: '2027-04-30'})
  t.deepEqual(
    page.warnings.filter(({text}) => /ว่าง/.test(text)),
    [],
  )
  t.is((await again('3')).status, 409, 'somebody has followed')
  const past = await shown(secretary, `${path}?on=2026-12-21`)
  t.deepEqual(
    past.members.map(({name}) => name),
    ['นายเดิม ก่อนหน้า'],
  )
})

test('renewing a term creates a new seat, and a duplicate renewal gets a conflict', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  const seat = await insertTestMember(deps, committee, {capacity: 'expert', fields: '["law"]', otherCommittees: 0})
  const path = `/committees/${committee}`
  const renewal = {fromDay: '1 พ.ค. 2570', toDay: '', letter: 'คำสั่งที่ 7/2570', version: '1'}
  t.is((await secretary.post(`${path}/members/${seat}/renewal`, renewal)).status, 303)
  t.is((await secretary.post(`${path}/members/${seat}/renewal`, renewal)).status, 409)
  const then = await shown(secretary, `${path}?on=2027-05-01`)
  t.like(then.members[0], {name: 'นางสาวจันทร์ ดีงาม', toDay: '2030-04-30'})
})

test('a member can read only their own committee, and only until their seat ends', async (t) => {
  const {deps, unitId, secretary, client, someone} = await office(t)
  const own = await insertTestCommittee(deps, unitId)
  const other = await insertTestCommittee(deps, unitId, {name: 'คณะอื่น', kind: 'ethics'})
  const member = await someone({name: 'นายกรรมการ ภายนอก'})
  const reader = client.as(member.cookie)
  const named = await secretary.post(`/committees/${own}/members`, {
    way: 'person',
    capacity: 'elected',
    name: 'นายกรรมการ ภายนอก',
    ministry: 'กระทรวงการคลัง',
    accountName: member.accountId.toLowerCase(),
    fromDay: '1 ม.ค. 2570',
  })
  t.is(named.status, 303)
  t.is((await reader.get(`/committees/${own}`)).status, 200)
  t.is((await reader.get(`/committees/${other}`)).status, 404)
  t.is((await reader.getJson('/committees')).json().total, 1)
  t.is((await reader.post(`/committees/${own}/change`, {name: 'x', version: '1'})).status, 403)
  const [seat] = (await shown(secretary, `/committees/${own}`)).members
  const end = {lastDay: '14 ม.ค. 2570', reason: 'ลาออก', version: '1'}
  t.is((await secretary.post(`/committees/${own}/members/${seat?.id}/end`, end)).status, 303)
  t.is((await reader.get(`/committees/${own}`)).status, 404)
})

test('the nightly job gives a new governor access to the committee that the governor chairs', async (t) => {
  const {deps, unitId, someone, client} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  await insertTestMember(deps, committee, {capacity: 'chair', office: 'governor', toDay: null})
  const governor = await someone({roles: ['governor']})
  const {syncAllSeatAccess} = await import('#modules/committee/committee/member-access.actions.ts')
  const {consoleCaller} = await import('../../../support/console.ts')
  const job = {caller: await consoleCaller(deps), signal: new AbortController().signal}
  t.deepEqual(await syncAllSeatAccess(deps, job as never), {changed: 1})
  t.deepEqual(await syncAllSeatAccess(deps, job as never), {changed: 0})
  const grants = await deps.db.selectFrom('roleGrant').select('accountId').where('scopeId', '=', committee).execute()
  t.deepEqual(grants, [{accountId: governor.accountId}])
  t.is((await client.as(governor.cookie).get(`/committees/${committee}`)).status, 200)
})

test('a dissolved committee is listed apart from the active committees and accepts no new members', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  const path = `/committees/${committee}`
  const early = await secretary.post(`${path}/closure`, {closedOn: '1 ก.พ. 2570', reason: 'หมดภารกิจ', version: '1'})
  t.is(early.status, 422)
  t.is(
    (await secretary.post(`${path}/closure`, {closedOn: '15 ม.ค. 2570', reason: 'หมดภารกิจ', version: '1'})).status,
    303,
  )
  t.is((await secretary.getJson('/committees')).json().total, 0)
  t.is((await secretary.getJson('/committees?closed=yes')).json().total, 1)
  const late = {way: 'person', capacity: 'chair', name: 'นายสาย ไปแล้ว', fromDay: '16 ม.ค. 2570'}
  t.is((await secretary.post(`${path}/members`, late)).status, 409)
  t.is((await secretary.get(path)).status, 200)
})

test('every committee page and form is valid HTML in both languages, for every type of member', async (t) => {
  const {deps, id, unitId, secretary} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  const officialId = await insertTestOfficial(deps, unitId)
  const seats = [
    await insertTestMember(deps, committee, {capacity: 'chair', office: 'governor', toDay: null}),
    await insertTestMember(deps, committee, {capacity: 'expert', fields: '["law"]', otherCommittees: 1}),
    await insertTestMember(deps, committee, {capacity: 'elected', officialId, ministry: 'กระทรวงการคลัง'}),
    await insertTestMember(deps, committee, {
      capacity: 'elected',
      name: 'นายเก่า',
      endedOn: '2026-12-01',
      endedReason: 'ลาออก',
    }),
    await insertTestMember(deps, committee, {capacity: 'elected', name: 'นายใหม่', fromDay: '2027-02-01'}),
  ]
  const council = await insertTestCommittee(deps, id('จังหวัดมุกดาหาร'), {kind: 'good-governance'})
  const path = `/committees/${committee}`
  const pages = [
    '/committees',
    '/committees?kind=ethics&q=x',
    '/committees/new',
    path,
    `${path}?on=31/2/2569`,
    `${path}?on=2026-10-01`,
    `${path}/change`,
    `${path}/closure`,
    `${path}/members/new`,
    ...['official', 'post', 'person'].flatMap((way) =>
      ['chair', 'expert', 'elected'].map((each) => `${path}/members/new?way=${way}&capacity=${each}&q=ก`),
    ),
    `/committees/${council}/members/new?way=person&capacity=local-council`,
    ...seats
      .slice(0, 3)
      .flatMap((seat) => ['change', 'renewal', 'end'].map((form) => `${path}/members/${seat}/${form}`)),
  ]
  for (const page of pages)
    for (const lang of ['th', 'en']) {
      const {status, text} = await secretary.get(`${page}${page.includes('?') ? '&' : '?'}lang=${lang}`)
      t.is(status, 200, page)
      t.deepEqual(await listHtmlValidationErrors(text), [], `${page} ${lang}`)
    }
})

test('the form that corrects a member is prefilled with the current values and saves the changes', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const committee = await insertTestCommittee(deps, unitId)
  const expert = await insertTestMember(deps, committee, {capacity: 'expert', fields: '["law"]', otherCommittees: 1})
  const form = `/committees/${committee}/members/${expert}/change`
  t.regex((await secretary.get(form)).text, /value="1\/5\/2567"/)
  const input = {name: 'นางสาวจันทร์ ดีงาม', post: 'ทนายความ', accountName: '', letter: '', version: '1'}
  const days = {fromDay: '1/6/2567', toDay: ''}
  const sent = await secretary.post(form, {...input, ...days, fields: ['law', 'management'], otherCommittees: '0'})
  t.is(sent.status, 303)
  const row = await deps.db.selectFrom('committeeMember').selectAll().where('id', '=', expert).executeTakeFirst()
  t.like(row, {post: 'ทนายความ', fields: '["law","management"]', otherCommittees: 0, toDay: '2027-05-31', version: 2})
  t.is((await secretary.post(form, {...input, ...days, fields: ['law'], otherCommittees: '0'})).status, 409)
})

test('the committee list runs as many queries for many committees as for few', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const add = async (count: number) => {
    for (let at = 0; at < count; at++) {
      const committee = await insertTestCommittee(deps, unitId, {name: `คณะที่ ${at}`})
      await insertTestMember(deps, committee, {officialId: await insertTestOfficial(deps, unitId)})
      await insertTestMember(deps, committee, {capacity: 'chair', office: 'governor', toDay: null})
    }
  }
  const queries = countQueries(deps)
  const asked = async () => {
    await secretary.get('/committees')
    queries.reset()
    await secretary.get('/committees')
    return queries.count()
  }
  await add(2)
  const few = await asked()
  await add(10)
  t.is(await asked(), few)
})

test('the secretary renames a committee', async (t) => {
  const {deps, unitId, secretary} = await office(t)
  const path = `/committees/${await insertTestCommittee(deps, unitId)}`
  t.is(await submitWithReason(secretary, `${path}/change`, {name: 'คณะทำงานชุดใหม่'}), 303)
  t.is((await secretary.getJson(path)).json().title, 'คณะทำงานชุดใหม่')
})
