import test from 'ava'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildStepContext, writeStep} from '#modules/integrity/step/step-write.ts'
import {
  dumpDatabaseJson,
  namedComplainantInput,
  setUpComplaintPortal,
} from '../../../support/modules/integrity/complaints.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'

const telling = 'คนเดียวที่นั่งหน้าห้องการเงิน'

test('identifying phrases in an anonymous complaint can be redacted, and the original text is sealed', async (t) => {
  const {deps, report, head, accused} = await setUpComplaintPortal(t)
  const {address, visitor, reference} = await report({what: `ฉันเป็น${telling} จึงเห็นซอง`, witnesses: telling})
  await visitor.post('/report/follow/words', {reference, words: `อย่าบอกว่า${telling}`})
  const form = `${address}/complainant/masking`
  t.true((await head.get(address)).text.includes(form))
  t.is((await accused.postJson(form, {phrases: telling, reason: 'ก'})).status, 404)
  t.deepEqual(listInvalidFields(await head.postJson(form, {phrases: 'ไม่มีคำนี้'})).sort(), ['phrases', 'reason'])
  t.deepEqual(listInvalidFields(await head.postJson(form, {phrases: 'ซอ', reason: 'ก'})), ['phrases'])
  t.is((await head.post(form, {phrases: telling, reason: `${telling} บอกตัวผู้ร้อง`})).status, 303)
  t.regex((await head.get(address)).text, /ฉันเป็น\[ปกปิด\] จึงเห็นซอง/)
  t.false((await dumpDatabaseJson(deps)).includes(telling))
  t.like(await deps.db.selectFrom('file').selectAll().execute(), [{subject: 'Complainant', sealed: 1}])
})

test('the cover sheet contains no text from the complaint', async (t) => {
  const {report, head} = await setUpComplaintPortal(t)
  const {address} = await report({against: 'หัวหน้าฝ่าย', witnesses: telling})
  const {status, text} = await head.get(`${address}/cover`)
  t.is(status, 200)
  t.notRegex(text, new RegExp(`เรียกรับเงิน|ขอเงินก่อน|หัวหน้าฝ่าย|${telling}`))
})

test('a complainant’s first name is redacted from the complaint’s text, but the accused with the same first name is not', async (t) => {
  const {report, deps} = await setUpComplaintPortal(t)
  await report({
    ...namedComplainantInput,
    against: 'นางสมศรี ใจร้าย',
    address: '7 หมู่ 2 บ้านนาทดลอง',
    what: 'ดิฉันนางสมศรี อยู่บ้านนาทดลอง ถูกนางสมศรี ใจร้าย ขอเงิน',
  })
  const {what} = await deps.db.selectFrom('docket').select('what').executeTakeFirstOrThrow()
  t.is(what, 'ดิฉันนาง[ผู้ร้อง] อยู่บ้าน[ผู้ร้อง] ถูกนางสมศรี ใจร้าย ขอเงิน')
})

test('a complainant with a duplicate or merged complaint sees no earlier notifications and no other complainant’s name', async (t) => {
  const {deps, head, report, bySystem} = await setUpComplaintPortal(t)
  const write = (id: string, step: object) =>
    bySystem(async (tx) => writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), step as never))
  const first = await report(namedComplainantInput)
  await write(first.id, {kind: 'told', details: {what: 'result'}, words: 'ก่อนหน้า'})
  const same = await report()
  const joined = await report({what: 'เรื่องเดียวกัน'})
  await write(joined.id, {kind: 'joined', details: {docketId: first.id}})
  await write(first.id, {kind: 'told', details: {what: 'result'}, words: 'คืนเงินนางสมศรีแล้ว'})
  const read = async ({visitor}: typeof first) =>
    (await visitor.getJson('/report/follow')).json().told.map(({words: text}: {words: string}) => text)
  t.deepEqual(await read(first), ['ก่อนหน้า', 'คืนเงินนางสมศรีแล้ว'])
  for (const other of [same, joined]) t.deepEqual(await read(other), ['คืนเงินนาง[ปกปิด]แล้ว'])

  await joined.visitor.post('/report/follow/words', {reference: joined.reference, words: 'มีใบโอนเงิน'})
  for (const {address} of [first, joined]) t.regex((await head.get(address)).text, /มีใบโอนเงิน/)
})

test('a complainant cannot read a result that was notified in another docket before the merge', async (t) => {
  const {deps, report, bySystem} = await setUpComplaintPortal(t)
  const write = (id: string, step: object) =>
    bySystem(async (tx) => writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), step as never))
  const first = await report(namedComplainantInput)
  const joined = await report({what: 'เรื่องเดียวกัน'})
  await write(first.id, {kind: 'told', details: {what: 'result'}, words: 'ก่อนรวม'})
  await write(joined.id, {kind: 'joined', details: {docketId: first.id}})
  t.deepEqual((await joined.visitor.getJson('/report/follow')).json().told, [])
})

test('an English complaint loses the complainant’s first name and surname, also if the form has the name in Thai', async (t) => {
  const {report, head} = await setUpComplaintPortal(t)
  for (const name of ['Mrs Malee Srisuk', 'นางมาลี ศรีสุข']) {
    const what = `My name is Malee${name.startsWith('Mrs') ? '' : ' Srisuk'}. Mr Somchai told Mrs Srisuk to pay.`
    const {address, visitor, reference} = await report({signed: 'yes', name, phone: '081-234-5678', what})
    await visitor.post('/report/follow/words', {reference, words: 'My name is Malee, and I have the receipt.'})
    const {text} = await head.get(address)
    t.notRegex(text, /Malee|Srisuk/)
    t.regex(text, /Mr Somchai told Mrs \[ผู้ร้อง\] to pay/)
    t.regex(text, /I have the receipt/)
  }
})

test('a complaint hides its writer’s name whatever follows it, and in either script', async (t) => {
  const {report, deps} = await setUpComplaintPortal(t)
  for (const [name, marked] of [
    ['นางคำมี แสงจันทร์', 'ยาย<คำมี> กลับไปเลย แล้ว นาง<คำมี> มาติดต่ออีกครั้ง ป้า<คำมี> ถูกด่า'],
    ['นางคำมี แสงจันทร์', 'พูดหยาบต่อ<คำมี>ที่ร้าน<คำมี>การค้า ว่าทองคำมีราคา ในคืนที่ไม่มีแสงจันทร์'],
    ['Mrs Malee Srisuk', 'I own <Malee> Noodle Shop. Auntie <Srisuk> paid.'],
    ['มาลี ศรีสุข', 'Mr Somchai told Mrs <Srisuk> to mail it. <Malee> paid. Male staff saw it.'],
    ['Mrs Malee Srisuk', 'นายสมชายด่า<มาลี> <ศรีสุข> ที่มาลงชื่อ'],
  ] as const) {
    const {id} = await report({...namedComplainantInput, name, what: marked.replace(/[<>]/g, '')})
    const {what} = await deps.db.selectFrom('docket').select('what').where('id', '=', id).executeTakeFirstOrThrow()
    t.is(what, marked.replace(/<.*?>/g, '[ผู้ร้อง]'))
  }
})
