import test from 'ava'
import type {Deps} from '#core'
import {blindIndex, newId} from '#lib'
import {addMatterNote} from '#modules/damrongtham/matter/matter.actions.ts'
import {loadPetitioner, matters} from '#modules/damrongtham/matter/matter.store.ts'
import {runJobs} from '#services/jobs'
import {hashReceiptCode} from '#services/portal'
import {createPhraseRedactor} from '#thai'
import {up as indexOtherPhones} from '../../../../migrations/0108-other-phone.ts'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {toUpload} from '../../../support/services/uploads.ts'

const reason = 'โทรแจ้งความคืบหน้า'
const trailOf = async ({db}: Deps) => JSON.stringify(await db.selectFrom('eventPayload').selectAll().execute())

type Group = {name: string; items: {number: string; href: string | null; label: string}[]}
type Page = {sections: Record<string, {model: {groups?: Group[]}}[]>}
const related = ({sections}: Page, wanted: string) =>
  Object.values(sections)
    .flat()
    .flatMap(({model}) => model.groups ?? [])
    .find(({name}) => name === wanted)?.items ?? []

test('only the centre’s staff can view a secret petitioner’s identity, and each viewing requires a reason and is recorded in the audit trail', async (t) => {
  const {deps, officer, governor, contact, matter} = await setUpDamrongthamCentre(t)
  const {address: path, put} = await matter({petitionerKind: 'secret'})
  const sent = {reason, submission: newId()}
  const refused = [
    officer.post(`${path}/reveal`),
    ...[governor, contact].map((who) => who.post(`${path}/reveal`, sent)),
  ]
  t.deepEqual(
    (await Promise.all(refused)).map(({status}) => status),
    [422, 403, 404],
  )
  const shown = await officer.post(`${path}/reveal`, sent)
  t.regex(shown.text, /บัวลา[\s\S]*081-000-0012/)
  t.is(shown.headers.get('cache-control'), 'no-store')
  t.is((await officer.post(`${path}/reveal`, sent)).location, path)
  const {text} = await officer.get(path)
  t.true(text.includes(reason))
  t.notRegex(text + (await trailOf(deps)), /บัวลา/)
  await put({state: 'handed-over'})
  t.is((await officer.post(`${path}/reveal`, {reason})).status, 404)
})

test('a secret petitioner’s contact details can be corrected without being displayed, and only the head of the centre can lift the secrecy', async (t) => {
  const {deps, officer, head, matter} = await setUpDamrongthamCentre(t)
  const {address: path} = await matter({petitionerKind: 'secret'})
  t.notRegex((await officer.get(`${path}/contact`)).text, /บัวลา|0012/)
  const sent = {phone: '089-999-0000', erase: 'address', petitionerKind: 'person', reason, version: '1'}
  const {error} = (await officer.postJson(`${path}/contact`, {...sent, replyWay: 'letter'})).json()
  t.deepEqual(Object.keys(error.fields).sort(), ['address', 'petitionerKind'])
  t.is((await head.post(`${path}/contact`, sent)).status, 303)
  t.is((await head.post(`${path}/contact`, sent)).status, 409)
  const {facts} = (await officer.postJson(`${path}/reveal`, {reason})).json()
  t.deepEqual(
    facts.map(({value}: {value: string}) => value),
    [samplePetitioner.name, '089-999-0000', null, null],
  )
  const found = async (person: unknown) =>
    (await officer.postJson('/damrongtham/matters', {person})).json().items.length
  t.deepEqual([await found('+66 89 999 0000'), await found(samplePetitioner.phone)], [1, 0])
  t.notRegex(await trailOf(deps), /089-999/)
})

test('a petitioner is found by either of two phone numbers, even if stored before the upgrade, until they are erased', async (t) => {
  const {deps, officer, head, matter} = await setUpDamrongthamCentre(t)
  const {address: path} = await matter()
  const change = {petitionerKind: 'person', reason}
  await head.post(`${path}/contact`, {...change, phone: '089-999-0000, ๐๔๒ ๐๐๐ ๑๒๓', version: '1'})
  const count = async (person: string) => (await officer.postJson('/damrongtham/matters', {person})).json().items.length
  const found = () => Promise.all(['0899990000', '042-000-123', '042000124'].map(count))
  t.deepEqual(await found(), [1, 1, 0])

  const phoneIndex = blindIndex(deps.keys, 'petitioner phone', '0899990000042000123')
  await deps.db.updateTable('petitioner').set({phoneIndex, otherPhoneIndex: null}).execute()
  t.deepEqual(await found(), [0, 0, 0])
  await indexOtherPhones(deps.db as never)
  await runJobs(deps)
  t.deepEqual(await found(), [1, 1, 0])

  const {version} = await deps.db.selectFrom('matter').select('version').executeTakeFirstOrThrow()
  t.is((await head.post(`${path}/contact`, {...change, erase: 'phone', version: String(version)})).status, 303)
  t.deepEqual(await found(), [0, 0, 0])
})

test('a lost receipt code can be replaced, except for an anonymous petitioner', async (t) => {
  const {deps, officer, matter} = await setUpDamrongthamCentre(t)
  const known = await matter()
  const unnamed = await matter({petitionerKind: 'unnamed'}, null)
  const {code} = (await officer.postJson(`${known.address}/code`, {reason})).json()
  t.not(code, known.code)
  t.is((await loadPetitioner(deps.db, known.id)).receiptHash, hashReceiptCode(deps.keys, code))
  t.is((await officer.post(`${unnamed.address}/code`, {reason})).status, 409)
})

test('forty similar petitions from one person are preselected and merged in one step, and a merged petition can be split off again', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  const main = await matter()
  const second = await matter()
  for (let nth = 3; nth <= 40; nth++) await matter()
  await matter({title: 'ขอกู้เงิน', what: 'ขอกู้เงินกองทุนหมู่บ้าน', topic: 'หนี้สิน'})
  await matter({petitionerKind: 'secret'})
  const {options} = (await officer.getJson(`${main.address}/joining`)).json().form.fields.ids
  const ids = options.flatMap(({selected, value}: {selected: boolean; value: string}) => (selected ? [value] : []))
  t.deepEqual([options.length, ids.length], [41, 39])
  t.is((await officer.post(`${main.address}/joining`, {ids})).status, 303)
  t.is(related(await main.page(), 'joined').length, 39)
  t.like(related(await second.page(), 'joinedTo'), [{href: main.address}])
  t.is((await officer.getJson('/damrongtham')).json().tiles[0].value, '3')
  t.is((await officer.post(`${second.address}/parting`, {reason})).status, 303)
  t.is((await second.page()).state, 'new')
  t.is((await officer.post(`${second.address}/parting`, {reason})).status, 409)
})

test('merging is atomic and creates no chains or cycles', async (t) => {
  const {officer, head, matter} = await setUpDamrongthamCentre(t)
  const a = await matter()
  const b = await matter()
  const c = await matter()
  const sent = await matter()
  await sent.put({state: 'sent'})
  const join = async ({address: path}: typeof a, numbers: string, who = officer) =>
    (await who.post(`${path}/joining`, {numbers})).status
  for (const numbers of ['', '1/2570', '2/2570 4/2570', '2/2570, 99/2570', '2/2570 x'])
    t.is(await join(a, numbers), 422)
  t.is((await b.page()).state, 'new')
  t.deepEqual((await Promise.all([join(a, '2/2570'), join(b, '1/2570', head)])).sort(), [303, 409])
  t.is(await join(c, (await a.page()).state === 'new' ? '๑ / ๗๐' : '2/2570'), 303)
  t.is(related(await c.page(), 'joined').length, 2)
})

test('a reference between two matters is shown on both, and a handed-over matter shows only its number', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  const first = await matter()
  const sent = {
    what: 'เรื่องเดิมเงียบไป',
    channel: 'จดหมาย',
    nature: 'complaint',
    petitionerKind: 'person',
    about: '1/2570',
  }
  const {back} = (await officer.postJson('/damrongtham/matters/new', sent)).json()
  t.like(related(await first.page(), 'later'), [{href: back}])
  await first.put({state: 'handed-over'})
  t.like(related((await officer.getJson(back)).json(), 'about'), [{href: first.address, label: '1/2570'}])
  t.notRegex((await officer.get(back)).text, /ถนนเข้าหมู่บ้าน|ป่าไร่/)
})

test('the head redacts a third party’s data in text, notes, merged matters and search, and removes a file', async (t) => {
  const {deps, officer, head, matter, bySystem} = await setUpDamrongthamCentre(t)
  const what = 'นายคำมี ใจเย็น โทร ๐๘๖-๑๑๑-๒๒๒๒ ป่วยติดเตียง'
  const main = await matter({title: 'คำมี ใจเย็น', what})
  const joined = await matter({what})
  await joined.put({state: 'joined', joinedToId: main.id})
  const uploads = [{field: 'files', name: 'ใบรับรองแพทย์.pdf', bytes: Buffer.from('%PDF-1.4\n%%EOF')}].map(toUpload)
  await bySystem(async (tx) =>
    addMatterNote(tx, deps, await matters.locked(tx, main.id, null), {kind: 'note', words: 'พบคำมีใจเย็นแล้ว', uploads}),
  )
  const [file] = (await head.getJson(`${main.address}/hiding`)).json().form.fields.fileIds.options
  const sent = {phrases: 'คำมี ใจเย็น\n0861112222', fileIds: file.value, reason: 'คำมี ใจเย็น ขอให้ปกปิด'}
  t.is((await officer.post(`${main.address}/hiding`, sent)).status, 403)
  for (const phrases of ['คำ', 'สมหญิง', '---'])
    t.is((await head.post(`${main.address}/hiding`, {...sent, phrases})).status, 422)
  t.is((await head.post(`${main.address}/hiding`, sent)).status, 303)
  t.is((await joined.page()).what, 'นาย[ปกปิด] โทร [ปกปิด] ป่วยติดเตียง')
  t.notRegex((await head.get(main.address)).text + (await trailOf(deps)), /คำมี|๒๒๒๒|ใบรับรองแพทย์/)
  t.deepEqual((await head.getJson('/damrongtham/matters?q=คำมี')).json().items, [])
  t.is((await head.get(`/files/${file.value}`)).status, 404)
})

test('redaction matches phrases literally, including special characters, and the longest phrase first', (t) => {
  t.is(createPhraseRedactor(['a.b(', 'คำมี', 'คำมี ใจเย็น'])('A.B( axb( คำมี ใจเย็น'), '[ปกปิด] axb( [ปกปิด]')
})

test('redacted text also disappears from the agency’s page', async (t) => {
  const {head, contact, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const link = await matter.sent({what: 'น้ำเซาะถนนหน้าบ้านนายคำมี ใจเย็น'})
  t.regex((await contact.get(link.address)).text, /คำมี/)
  t.is((await head.post(`${matter.address}/hiding`, {phrases: 'คำมี ใจเย็น', reason})).status, 303)
  t.notRegex((await contact.get(link.address)).text, /คำมี/)
})
