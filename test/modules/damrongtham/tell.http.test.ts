import test from 'ava'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {
  anonymousPetitionInput,
  namedPetitionerInput,
  setUpCentreWithPortal,
  setUpPetitionPortals,
} from '../../support/modules/damrongtham/petitions.ts'
import {dumpDatabaseJson} from '../../support/modules/integrity/complaints.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'

test('the public page returns 404 until it is enabled', async (t) => {
  const {nobody} = await setUpDamrongthamCentre(t)
  const answers = [
    await nobody.get('/tell'),
    await nobody.post('/tell', anonymousPetitionInput),
    await nobody.get('/tell/follow'),
  ]
  t.deepEqual(
    answers.map(({status}) => status),
    [404, 404, 404],
  )
})

test('a matter from the public page gets a tracking code, and neither the code nor the name is stored in plain text', async (t) => {
  const {deps, send, follow, rowOf, officer, nobody} = await setUpCentreWithPortal(t)
  const {id, code, reference, visitor, address} = await send({
    ...namedPetitionerInput,
    replyWay: 'phone',
    mayShare: true,
  })
  t.like(await rowOf(id), {district: 'ดอนตาล', subdistrict: 'ป่าไร่', replyWay: 'phone', mayShare: 1, channel: 'เว็บไซต์'})
  t.notRegex(await dumpDatabaseJson(deps), new RegExp(`คำพัน|${namedPetitionerInput.phone}|${code}`))
  t.like(await follow(code.toLowerCase()), {reference, progress: 'new', code: null})
  t.deepEqual(listInvalidFields(await nobody.postJson('/tell/follow', {code: 'AAAA'})), ['code'])
  await visitor.postJson('/tell/follow/words', {reference, words: 'ตอนนี้ข้าวเริ่มตาย'})
  await visitor.upload('/tell/follow/files', {reference}, {field: 'files', name: 'คำพัน.txt', bytes: Buffer.from('ภาพ')})
  const {notes} = (await officer.getJson(address)).json()
  t.like(notes, [
    {kind: 'added', files: [{name: 'ไฟล์-1.txt'}]},
    {words: 'ตอนนี้ข้าวเริ่มตาย', by: 'ผู้ร้อง'},
  ])
})

test('inconsistent fields are all rejected at once, each with its own error', async (t) => {
  const {nobody} = await setUpCentreWithPortal(t)
  const refused = async (fields: object) =>
    listInvalidFields(await nobody.postJson('/tell', {...anonymousPetitionInput, ...fields})).sort()
  const unnamed = {title: '', place: 'ดอนตาล กกตูม', name: 'ก', replyWay: 'phone', mayShare: true}
  t.deepEqual(await refused(unnamed), ['mayShare', 'name', 'place', 'replyWay', 'title'])
  t.deepEqual(await refused({petitionerKind: 'secret', replyWay: 'letter', mayShare: true}), [
    'address',
    'mayShare',
    'name',
  ])
})

test('a matter submitted on Saturday 9 January 2570 at 20:00 is received on Monday and due on 26 January', async (t) => {
  const office = await setUpDamrongthamCentre(t)
  const {deps} = office
  Object.assign(deps.clock, {now: () => '2027-01-09T13:00:00.000Z', today: () => '2027-01-09'})
  const {send} = await setUpPetitionPortals(t, office)
  t.like(await send(), {receivedOn: '2027-01-11', dueOn: '2027-01-26'})
})

test('a petition submitted twice by one person is merged and notified once, but the same text from another person is not merged', async (t) => {
  const {send, follow, take, post, rowOf} = await setUpCentreWithPortal(t)
  const first = await send(namedPetitionerInput)
  const again = await send(namedPetitionerInput)
  const other = await send({...namedPetitionerInput, name: 'นางอื่น ไกล'})
  t.deepEqual([(await rowOf(again.id)).joinedToId, (await rowOf(other.id)).joinedToId], [first.id, null])
  const told = {what: 'progress', way: 'page', words: 'ช่างจะไปดูวันจันทร์'}
  await take(first, 'telling', told)
  t.is((await post(again, 'telling', told)).status, 409)
  t.like(await follow(again.code), {reference: again.reference, isJoined: true, told: [{words: told.words}]})
  t.not((await rowOf(again.id)).toldOn, null)
  t.deepEqual((await follow(other.code)).told, [])
})

test('the words and name of a triaged petition give no code for its progress', async (t) => {
  const {send, follow, take} = await setUpCentreWithPortal(t)
  const first = await send(namedPetitionerInput)
  await take(first, 'sorting', {
    end: 'ours',
    named: ['nobody'],
    nature: 'complaint',
    topic: 'ที่ทำกิน',
    words: 'บันทึกภายใน',
  })
  const copy = await send(namedPetitionerInput)
  await take(first, 'telling', {what: 'progress', way: 'page', words: 'ช่างจะไปดูวันจันทร์'})
  t.is((await follow(first.code)).told.length, 1)
  t.deepEqual((await follow(copy.code)).told, [])
})

test('a flood of submissions is rate-limited, but a visitor who spent time on the form can still submit', async (t) => {
  const {deps, nobody} = await setUpCentreWithPortal(t)
  const {ticket} = (await nobody.getJson('/tell')).json()
  const statuses = []
  for (let at = 0; at < 8; at += 1)
    statuses.push((await nobody.postJson('/tell', {...anonymousPetitionInput, what: `${at}`})).status)
  t.deepEqual(statuses, [200, 200, 200, 200, 200, 429, 429, 429])
  const later = new Date(Date.parse(deps.clock.now()) + 60_000).toISOString()
  deps.clock.now = () => later
  t.is((await nobody.postJson('/tell', {...anonymousPetitionInput, ticket})).json().reference, '6/2570')
})

test('a petitioner sees why a matter was not solved and where to go, and can give feedback once, which notifies the centre', async (t) => {
  const {send, follow, take, head} = await setUpCentreWithPortal(t)
  const matter = await send()
  const {visitor, reference} = matter
  const answer = () => visitor.postJson('/tell/follow/helped', {reference, helped: 'no', comment: 'น้ำยังไม่มา'})
  await take(matter, 'sorting', {
    end: 'ours',
    named: ['nobody'],
    nature: 'complaint',
    topic: 'ที่ทำกิน',
    words: 'บันทึกภายใน',
  })
  t.is((await answer()).status, 409)
  await take(matter, 'closing', {outcome: 'not-solved', words: 'ฝายอยู่ในที่เอกชน', elsewhere: 'ศาลจังหวัด'}, head)
  const page = await follow(matter.code)
  t.like(page, {progress: 'not-solved', closing: null, words: null})
  t.regex(page.told[0].words, /ที่เอกชน\n.*ศาลจังหวัด/)
  t.notRegex(JSON.stringify(page), /บันทึกภายใน/)
  t.deepEqual([(await answer()).status, (await answer()).status], [200, 409])
  t.is((await visitor.postJson('/tell/follow/words', {reference, words: 'อีก'})).status, 409)
  t.regex((await head.get('/')).text, /อ่านและตอบข้อความของผู้ร้อง/)
  await take(matter, 'noting', {words: 'โทรอธิบายแล้ว'})
  t.notRegex((await head.get('/')).text, /อ่านและตอบข้อความของผู้ร้อง/)
})
