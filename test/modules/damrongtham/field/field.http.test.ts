import test, {type ExecutionContext} from 'ava'
import {can} from '#core'
import {parseCoordinates} from '#modules/damrongtham/field/visit.ts'
import {docketPath} from '#modules/integrity/docket/docket.ts'
import type {Client} from '../../../support/app.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {insertTestCommittee, insertTestMember} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {buildNamedPdfUpload, isTextStoredUnencrypted} from '../../../support/services/stored-files.ts'

const visit = {visitedOn: '12/1/2570', place: 'สะพานห้วยบังอี่', visitors: 'นายก้อง\nนางแก้ว', found: 'คอสะพานทรุด <b>'}
const picture = {field: 'files', name: 'สะพาน.png', bytes: sampleFileBytes.png}

type Page = {
  sections: {main: {model: {visits?: {edit: string; print: string; pictures: {id: string; src: string}[]}[]}}[]}
}
const visitsIn = (page: Page) => page.sections.main.flatMap(({model}) => model.visits ?? [])

test('coordinates are parsed in the formats that phones use, and rejected if latitude and longitude are swapped', (t) => {
  for (const typed of ['16.5453,104.7235', '๑๖.๕๔๕๓ ๑๐๔.๗๒๓๕', '(16.5453° N, 104.7235° E)'])
    t.is(parseCoordinates(typed), '16.545300, 104.723500')
  for (const typed of ['104.7235, 16.5453', '16.5', '16.5, 181.0', 'ข้างวัด']) t.is(parseCoordinates(typed), null)
})

test('a site visit is recorded with pictures, corrected and printed, and a stale second tab cannot overwrite it', async (t) => {
  const {deps, officer, governor, contact, matter} = await setUpDamrongthamCentre(t)
  const {address: path, page, put} = await matter()
  const add = `${path}/visits/new`
  t.deepEqual(await listHtmlValidationErrors((await officer.get(add)).text), [])
  const wrong = await officer.postJson(add, {...visit, visitedOn: '3/1/2570', coordinates: '104.7, 16.5', found: ''})
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), ['coordinates', 'found', 'visitedOn'])
  t.is((await governor.post(add, visit)).status, 403)
  t.is((await officer.upload(add, {...visit, coordinates: '16.5, 104.7'}, picture)).status, 303)
  const [{edit = '', print = '', pictures: [shown] = []} = {}] = visitsIn(await page())
  t.deepEqual(await listHtmlValidationErrors((await officer.get(path)).text), [])
  t.deepEqual([(await governor.get(shown?.src ?? '')).status, (await contact.get(shown?.src ?? '')).status], [200, 404])
  const word = await fetch(`${officer.url}${print}?as=word`, {headers: {cookie: officer.cookie ?? ''}})
  t.regex(await readWordXml(new Uint8Array(await word.arrayBuffer())), /16\.500000[\s\S]*คอสะพานทรุด[\s\S]*png/)

  t.regex((await officer.get(edit)).text, /16\.500000, 104\.700000/)
  await postAcceptedForm(t, officer, edit, {...visit, found: 'ตอม่อร้าว', remove: shown?.id ?? '', version: '1'})
  const second = await officer.post(edit, {...visit, found: 'ราวสะพานหัก', version: '1'})
  t.is(second.status, 409)
  t.regex(second.text, /ตอม่อร้าว[\s\S]*ราวสะพานหัก/)
  t.like(visitsIn(await page())[0], {found: 'ตอม่อร้าว', pictures: {length: 0}})
  t.regex((await page()).notes[0].words, /คอสะพานทรุด/)
  t.notRegex(JSON.stringify(await deps.db.selectFrom('eventPayload').selectAll().execute()), /สะพาน|104\.7|นายก้อง/)
  await put({state: 'closed'})
  t.is((await officer.post(add, visit)).status, 409)
})

test('redacting a third party’s data also covers site visits', async (t) => {
  const {head, matter} = await setUpDamrongthamCentre(t)
  const {address: path} = await matter()
  await postAcceptedForm(t, head, `${path}/visits/new`, {...visit, found: 'นายสมปอง ทองดี ป่วยติดเตียง'})
  await postAcceptedForm(t, head, `${path}/hiding`, {phrases: 'สมปอง ทองดี', reason: 'เจ้าของข้อมูลขอ'})
  t.notRegex((await head.get(path)).text, /สมปอง/)
})

/** Sets up a matter that was proposed to a fact-finding committee, which meets today. */
async function offered(t: ExecutionContext) {
  const office = await setUpDamrongthamCentre(t)
  const {deps, province, officer} = office
  const one = await office.matter({title: 'นางบัวลาร้องเรื่องถนน', what: 'นางบัวลา ผาสุข แจ้งว่าถนนขาด'})
  const committeeId = await insertTestCommittee(deps, province, {kind: 'fact-finding'})
  const seats = []
  for (const [at, capacity] of ['chair', 'member', 'member'].entries())
    seats.push(await insertTestMember(deps, committeeId, {capacity, name: `นายกรรมการ ที่${at}`}))
  const secretary = await office.as('committee-secretary')
  const offer = {subject: 'Matter', ids: one.id, committeeId}
  t.regex((await officer.post('/meetings/offers', {...offer, note: 'นางบัวลาแจ้ง'})).text, /ใช้คำว่า “ผู้ร้อง”/)
  await postAcceptedForm(t, officer, '/meetings/offers', {...offer, note: 'สองหน่วยงานเกี่ยงกันซ่อม'})
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '15/1/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  async function place() {
    const at = (await secretary.getJson('/meetings/offers')).json().items[0].actions[0].link.href
    const version = String((await secretary.getJson(at)).json().form.version)
    return postAcceptedForm(t, secretary, at, {meetingId: meeting.split('/').at(-1) ?? '', part: '4', version})
  }
  return {...office, ...one, secretary, seats, meeting, place}
}

const traces = async (who: Client, addresses: string[]) =>
  (
    await Promise.all(addresses.map(async (at) => (/เกี่ยงกัน|ป่าไร่|ร่วมกันซ่อม/.test((await who.get(at)).text) ? at : [])))
  ).flat()

test('a committee decides a matter without seeing its petitioner, and can read nothing of it after a handover to HR', async (t) => {
  const {officer, secretary, seats, meeting, place, address: path, put} = await offered(t)
  const item = await place()
  t.notRegex((await secretary.get(item)).text, /บัวลา/)
  t.is((await secretary.get(path)).status, 404)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '5/1/2570', version: '1'})
  for (const memberId of seats) await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'ให้ร่วมกันซ่อม', version: '1'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const discussion = `${item}/discussion`
  const {version} = (await secretary.getJson(discussion)).json().form
  await postAcceptedForm(t, secretary, discussion, {discussion: 'แขวงรับว่าเป็นถนนของตน', version: String(version)})
  t.notRegex((await officer.get(path)).text, /แขวงรับว่า/, 'a draft stays with the secretary')
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  t.regex((await officer.get(path)).text, /ร่วมกันซ่อม[\s\S]*ยังไม่รับรอง[\s\S]*แขวงรับว่า/)
  const pages = [item, meeting, `${meeting}/print`, `${meeting}/minutes`, `${meeting}/minutes/print`, '/resolutions']
  t.true((await traces(secretary, pages)).length >= 4)
  await put({state: 'handed-over'})
  t.deepEqual(await traces(secretary, pages), [])
})

test('a secretary whom a matter concerns loses access to its agenda proposal or agenda item', async (t) => {
  const nameOf = async (who: Client) => /ผู้ทดสอบ \w{6}/.exec((await who.get('/')).text)?.[0] ?? ''
  for (const isPlaced of [false, true]) {
    const {deps, officer, secretary, meeting, place, address: path, province} = await offered(t)
    const pages = ['/meetings/offers', meeting, `${meeting}/print`, ...(isPlaced ? [await place()] : [])]
    const officialId = await insertTestOfficial(deps, province, {firstName: 'เลขา', surname: 'ถูกร้อง'})
    await deps.db
      .updateTable('account')
      .set({officialId})
      .where('name', '=', await nameOf(secretary))
      .execute()
    t.notDeepEqual(await traces(secretary, pages), [])
    await postAcceptedForm(t, officer, `${path}/concern`, {accused: 'เลขา ถูกร้อง', version: '1'})
    t.deepEqual(await traces(secretary, pages), [])
  }
})

test('a matter that concerns someone is proposed to a committee as secret, with that person’s name', async (t) => {
  const {deps, province, officer, matter} = await setUpDamrongthamCentre(t)
  const {id, address: path} = await matter()
  await postAcceptedForm(t, officer, `${path}/concern`, {named: 'governor', version: '1'})
  const committeeId = await insertTestCommittee(deps, province, {kind: 'fact-finding'})
  await postAcceptedForm(t, officer, '/meetings/offers', {subject: 'Matter', ids: id, committeeId, note: 'ตรวจสอบ'})
  const {secrecy, concerned} = await deps.db.selectFrom('agendaOffer').selectAll().executeTakeFirstOrThrow()
  t.is(secrecy, 'secret')
  t.regex(concerned ?? '', /ผู้ทดสอบ/)
})

for (const form of ['concern', 'handover'])
  test(`an agenda item and its attachments become secret when its matter’s ${form} form is submitted`, async (t) => {
    const {deps, officer, secretary, place, address: path} = await offered(t)
    await secretary.upload(`${await place()}/papers`, {}, buildNamedPdfUpload('สำนวน.pdf'))
    t.true(await isTextStoredUnencrypted(deps, 'สำนวน'))
    const fields = {named: 'governor', category: 'corruption', against: 'ผู้ว่าฯ', version: '1'}
    await postAcceptedForm(t, officer, `${path}/${form}`, fields)
    t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
    t.deepEqual(await deps.db.selectFrom('agendaItem').select('secrecy').execute(), [{secrecy: 'secret'}])
  })

test('a committee member is recused if a petition already proposed to the committee turns out to be about that member', async (t) => {
  for (const isPlaced of [false, true]) {
    const {deps, officer, place, address: path, province, seats} = await offered(t)
    const officialId = await insertTestOfficial(deps, province, {firstName: 'กรรมการ', surname: 'ที่ถูกร้อง'})
    await deps.db
      .updateTable('committeeMember')
      .set({officialId})
      .where('id', '=', seats[1] ?? '')
      .execute()
    if (isPlaced) await place()
    await postAcceptedForm(t, officer, `${path}/concern`, {accused: 'กรรมการ ที่ถูกร้อง', version: '1'})
    if (!isPlaced) await place()
    t.deepEqual(await deps.db.selectFrom('recusal').select('personId').execute(), [{personId: officialId}])
    t.deepEqual(await deps.db.selectFrom('agendaItem').select('secrecy').execute(), [{secrecy: 'secret'}])
  }
})

test('handing a matter over to HR withdraws its agenda proposal or agenda item', async (t) => {
  const waiting = await offered(t)
  await waiting.put({state: 'handed-over'})
  t.is((await waiting.secretary.getJson('/meetings/offers')).json().total, 0)
  const {deps, secretary, meeting, place, put} = await offered(t)
  const item = await place()
  await put({state: 'handed-over'})
  t.deepEqual(await traces(secretary, [item, meeting, `${meeting}/print`]), [])
  t.deepEqual(await deps.db.selectFrom('agendaItem').select('state').execute(), [{state: 'withdrawn'}])
})

test('a consumer dispute’s agenda item is also hidden from the committee after a handover to HR', async (t) => {
  const {deps, secretary, place, put} = await offered(t)
  const item = await place()
  await deps.db.updateTable('agendaOffer').set({subject: 'ConsumerDispute'}).execute()
  await deps.db.updateTable('agendaItem').set({sourceSubject: 'ConsumerDispute'}).execute()
  t.deepEqual(await traces(secretary, [item]), [item])
  await put({state: 'handed-over'})
  t.deepEqual(await traces(secretary, [item]), [])
  t.deepEqual(await deps.db.selectFrom('agendaItem').select('state').execute(), [{state: 'withdrawn'}])
})

test('redaction covers a matter’s pending agenda item, and withdrawing the matter withdraws the item', async (t) => {
  const {deps, head, secretary, place, address: path} = await offered(t)
  const item = await place()
  await postAcceptedForm(t, head, `${path}/hiding`, {phrases: 'เกี่ยงกัน', reason: 'เจ้าตัวขอ'})
  t.regex((await secretary.getJson(item)).text, /สองหน่วยงาน\[ปกปิด\]ซ่อม/)
  await postAcceptedForm(t, head, `${path}/closing`, {outcome: 'withdrawn', version: '2'})
  t.deepEqual(await deps.db.selectFrom('agendaItem').select('state').execute(), [{state: 'withdrawn'}])
})

test('a matter’s site visits move to the HR docket on handover', async (t) => {
  const {deps, officer, as, matter} = await setUpDamrongthamCentre(t)
  const hr = await as('hr-head')
  const {address: path} = await matter()
  await officer.upload(`${path}/visits/new`, visit, picture)
  await postAcceptedForm(t, officer, `${path}/handover`, {category: 'corruption', against: 'ปลัดอำเภอ', version: '1'})
  t.deepEqual(await deps.db.selectFrom('siteVisit').select('id').execute(), [])
  const files = await deps.db.selectFrom('file').select('subject').execute()
  t.deepEqual(
    files.map(({subject}) => subject === 'SiteVisit'),
    [false],
  )
  const {docketId} = await deps.db.selectFrom('handover').select('docketId').executeTakeFirstOrThrow()
  t.regex((await hr.get(docketPath(docketId))).text, /คอสะพานทรุด/)
})

test('a secretary cannot add a matter to the agenda if it concerns another position that they hold', async (t) => {
  const {deps, officer, address: path, province} = await offered(t)
  const offer = await deps.db.selectFrom('agendaOffer').selectAll().executeTakeFirstOrThrow()
  const mayPlace = async () => {
    const {caller} = await createTestPerson(deps, {roles: ['committee-secretary', 'head-of-office'], unitId: province})
    return can(caller.ability, 'place', 'AgendaOffer', offer)
  }
  t.true(await mayPlace())
  await postAcceptedForm(t, officer, `${path}/concern`, {named: 'head-of-office', version: '1'})
  t.false(await mayPlace())
})

test('a secretary who later takes up a position that is barred from a petition can read neither its agenda item nor the resolution', async (t) => {
  const {deps, officer, secretary, seats, meeting, place, address: path, province} = await offered(t)
  const item = await place()
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '5/1/2570', version: '1'})
  for (const memberId of seats) await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'ให้ร่วมกันซ่อม', version: '1'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, officer, `${path}/concern`, {named: 'head-of-office', version: '1'})
  const pages = [item, '/resolutions']
  t.deepEqual(await traces(secretary, pages), pages)
  const {cookie} = await createTestPerson(deps, {roles: ['committee-secretary', 'head-of-office'], unitId: province})
  t.deepEqual(await traces(secretary.as(cookie), pages), [])
})

test('a note that proposes a petition to a committee is rejected if it names the petitioner of a merged petition', async (t) => {
  const {deps, province, officer, matter} = await setUpDamrongthamCentre(t)
  const lead = await matter()
  const joined = await matter({}, {name: 'นายสมปอง ทองดี', address: null, phone: null, email: null})
  await joined.put({state: 'joined', joinedToId: lead.id})
  const committeeId = await insertTestCommittee(deps, province, {kind: 'fact-finding'})
  const offer = {subject: 'Matter', ids: lead.id, committeeId, note: 'นายสมปองแจ้ง'}
  t.regex((await officer.post('/meetings/offers', offer)).text, /ใช้คำว่า “ผู้ร้อง”/)
})

test('joining a matter to another withdraws its agenda item after a question', async (t) => {
  const {deps, officer, id, matter, place} = await offered(t)
  await place()
  const lead = await matter()
  const join = async (confirmed: string) =>
    (await officer.postJson(`${lead.address}/joining`, {ids: [id], confirmed})).json().error
  const error = await join('none')
  t.regex(String(error?.questions), /เสนอต่อคณะกรรมการไว้แล้ว/)
  t.is(await join(error?.confirmed), undefined)
  t.deepEqual(await deps.db.selectFrom('agendaItem').select('state').execute(), [{state: 'withdrawn'}])
})
