import {createECDH, hash} from 'node:crypto'
import test from 'ava'
import {newId} from '#lib'
import {calculateOfflineReceiptDate} from '#modules/damrongtham/entry/entry.ts'
import {newReceiptCode} from '#services/portal'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'

const entry = '/damrongtham/matters/new'
const least = {what: 'ไฟถนนดับทั้งสาย', channel: 'มาด้วยตนเอง', nature: 'complaint', petitionerKind: 'person'}
type Office = Awaited<ReturnType<typeof setUpDamrongthamCentre>>
const rowsOf = ({deps}: Office) => deps.db.selectFrom('matter').selectAll().orderBy('id').execute()

test('a petition entered with only its text is registered as anonymous, and the centre’s page flags its missing location', async (t) => {
  const office = await setUpDamrongthamCentre(t)
  const {officer} = office
  t.is((await officer.get(entry)).status, 200)
  const receipt = await officer.post(entry, {...least, what: `${'ไฟถนนดับ'.repeat(20)}\nมาสามเดือน`})
  t.regex(receipt.text, /1\/2570[\s\S]*(\w{4}-){4}\w{4}/)
  t.notRegex(receipt.text, /\/tell/, 'the public page is closed')
  t.is(receipt.headers.get('cache-control'), 'no-store')
  const [row] = await rowsOf(office)
  t.like(row, {petitionerKind: 'unnamed', replyWay: 'page', district: null, receivedOn: '2027-01-15', state: 'new'})
  t.is(row?.title, `${'ไฟถนนดับ'.repeat(10)}…`)
  const {unplaced} = (await officer.getJson('/damrongtham')).json()
  t.is((await officer.getJson(unplaced.href)).json().items.length, 1)
  for (const address of ['/damrongtham', unplaced.href]) t.regex((await officer.get(address)).text, /ไฟถนนดับ/)
})

test('all validation errors are shown at once, and nothing is registered', async (t) => {
  const office = await setUpDamrongthamCentre(t)
  const wrong = {what: '', petitionerKind: 'secret', mayShare: 'yes', replyWay: 'phone', place: 'ลอนดอน', email: 'x'}
  const sent = {...least, ...wrong, receivedOn: '16/1/2570', about: '9/2570', name: 'นายลับ เฉพาะ'}
  const {error} = (await office.officer.postJson(entry, sent)).json()
  t.deepEqual(Object.keys(error.fields).sort(), ['about', 'email', 'mayShare', 'phone', 'place', 'receivedOn', 'what'])
  const page = await office.officer.upload(entry, sent, {field: 'files', name: 'a.pdf', bytes: Buffer.from('no')})
  t.regex(page.text, /นายลับ เฉพาะ[\s\S]*f-files-error/)
  t.is((await office.officer.postJson(entry, {...least, code: '1234'})).status, 422)
  t.deepEqual(await rowsOf(office), [])
})

test('resubmitting the entry form registers the petition only once, even from another user or after the submission record has been deleted', async (t) => {
  const office = await setUpDamrongthamCentre(t)
  const {officer, head, deps} = office
  const sent = {...least, ...samplePetitioner, submission: newId(), code: newReceiptCode(), waited: 3 * 86_400}
  const answers = await Promise.all([officer.postJson(entry, sent), officer.postJson(entry, sent)])
  await deps.db.deleteFrom('submission').execute()
  answers.push(await head.postJson(entry, {...sent, topic: 'ไม่มีในรายการแล้ว'}))
  for (const answer of answers) t.like(answer.json(), {number: '1/2570', code: sent.code})
  t.like(await rowsOf(office), [{receivedOn: '2027-01-12', replyWay: 'phone'}])
  t.is((await rowsOf(office)).length, 1)
  t.is((await officer.postJson(entry, {...sent, submission: newId()})).status, 422, 'a code opens one matter')
  const {back} = answers[0]?.json() ?? {}
  t.is((await officer.post(`${back}/receipt`, {code: newReceiptCode()})).status, 404)
  t.true((await officer.post(`${back}/receipt`, {code: sent.code})).text.includes(sent.code))
})

test('a matter entered before midnight and submitted after midnight keeps its entry date', (t) => {
  const at = {now: '2027-01-14T17:10:00.000Z', today: '2027-01-15'}
  t.deepEqual(
    [calculateOfflineReceiptDate(at, 600), calculateOfflineReceiptDate(at, 601)],
    ['2027-01-15', '2027-01-14'],
  )
})

test('looking up a person’s matters is recorded in the audit trail and never returns secret or handed-over matters', async (t) => {
  const {officer, governor, matter, deps} = await setUpDamrongthamCentre(t)
  const open = await matter()
  await matter({petitionerKind: 'secret', what: 'มีบ่อนท้ายหมู่บ้าน', title: 'บ่อน', topic: 'บ่อนการพนัน'})
  await (await matter()).put({state: 'handed-over'})
  const alike = async (typed: object) => (await officer.postJson('/damrongtham/matters/alike', typed)).json()
  const ids = (found: {id: string}[]) => found.map(({id}) => id)
  for (const typed of [{name: 'บัวลา  ผาสุข'}, {phone: '๐๘๑๐๐๐๐๐๑๒'}])
    t.deepEqual(ids((await alike(typed)).same), [open.id])
  for (const typed of [{what: 'น้ำเซาะถนน'}, {place: 'ดอนตาล ป่าไร่', topic: 'ถนน น้ำ และไฟฟ้า'}])
    t.deepEqual(ids((await alike(typed)).similar), [open.id])
  t.deepEqual(await alike({name: 'บัวลา', what: 'ขอกู้เงินกองทุน'}), {same: [], similar: []})
  t.deepEqual(ids((await officer.postJson('/damrongtham/matters', {person: samplePetitioner.phone})).json().items), [
    open.id,
  ])
  t.is((await governor.postJson('/damrongtham/matters', {person: samplePetitioner.phone})).status, 404)
  const events = await deps.db.selectFrom('event').selectAll().where('type', 'like', '%found-by-person').execute()
  t.deepEqual(
    events.map(({subjectId}) => subjectId),
    [open.id, open.id, open.id],
  )
})

test('a correction keeps the former text, and a stale second tab gets a conflict', async (t) => {
  const {officer, head, matter} = await setUpDamrongthamCentre(t)
  const {address: path, page} = await matter({channel: 'ช่องทางที่เลิกใช้'})
  const sent = {...least, channel: 'ช่องทางที่เลิกใช้', place: 'หนองสูง ภูวง', receivedOn: '5/1/2570', version: '1'}
  const refused = await officer.postJson(`${path}/correction`, {...sent, receivedOn: '30/9/2569', about: '1/70'})
  t.deepEqual(Object.keys(refused.json().error.fields).sort(), ['about', 'reason'])
  t.is((await officer.post(`${path}/correction`, sent)).status, 303)
  const second = await head.post(`${path}/correction`, {...sent, what: 'ข้อความของแท็บที่สอง'})
  t.is(second.status, 409)
  t.regex(second.text, /ไฟถนนดับทั้งสาย[\s\S]*ข้อความของแท็บที่สอง/)
  t.regex((await page()).notes[0].words, /น้ำเซาะถนนขาด/)
  t.is((await officer.getJson('/damrongtham/matters?q=ถนนดับ&district=หนองสูง')).json().items.length, 1)
})

test('a matter that a colleague uploads names the officer who typed it, and a forged name is ignored', async (t) => {
  const {officer, head, deps} = await setUpDamrongthamCentre(t)
  const typedBy = (await officer.getJson(entry)).json().outbox.officer
  const notes = () => deps.db.selectFrom('matterNote').select(['words', 'recordedByName']).execute()
  t.is((await officer.postJson(entry, {...least, officer: typedBy})).status, 200)
  t.is((await head.postJson(entry, {...least, officer: 'นายปลอม'})).status, 200)
  t.deepEqual(await notes(), [])
  await head.postJson(entry, {...least, officer: typedBy})
  const received = deps.db.selectFrom('event').select('actor').where('type', '=', 'damrongtham.matter.received')
  const [first, second] = await received.orderBy('id').execute()
  const [note] = await notes()
  t.is(note?.words, `ผู้รับเรื่อง: ${first?.actor}\nผู้ส่งเรื่องเข้าระบบ: ${second?.actor}`)
})

test('only a signed-in officer gets the key of a matter that waits on a device', async (t) => {
  const {officer, nobody} = await setUpDamrongthamCentre(t)
  const {publicKey, keyAddress} = (await officer.getJson(entry)).json().outbox
  const device = createECDH('prime256v1')
  const request = {publicKey: device.generateKeys('base64')}
  const key = hash('sha256', device.computeSecret(publicKey, 'base64'), 'base64')
  t.deepEqual((await officer.postJson(keyAddress, request)).json(), {key})
  t.is((await nobody.postJson(keyAddress, request)).status, 401)
  t.is((await officer.postJson(keyAddress, {publicKey: 'AAAA'})).status, 422)
})
