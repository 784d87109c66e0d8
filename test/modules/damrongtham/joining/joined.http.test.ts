import test, {type ExecutionContext} from 'ava'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../../support/modules/damrongtham/petitions.ts'

const kham = {petitionerKind: 'secret', name: 'นางคำมี ทองดี', address: '45/2 หมู่ 3 บ้านนาทดลอง', phone: '081-000-0045'}
const bun = {petitionerKind: 'person', name: 'นายบุญมา แสงใส', what: 'นาของผมก็แห้ง'}
const ours = {end: 'ours', nature: 'complaint', topic: 'ที่ทำกิน', named: ['nobody']}
const progress = (text: string) => ({what: 'progress', way: 'page', words: text})

/** Sets up two neighbours with one matter each. The first matter has been triaged, after any second copy of it. */
async function neighbours(t: ExecutionContext, isSentTwice = false) {
  const links = await setUpReferralOffice(t)
  const office = {...links, ...(await setUpPetitionPortals(t, links))}
  const a = await office.send(kham)
  const b = await office.send(bun)
  const again = isSentTwice ? await office.send(kham) : a
  await office.take(a, 'sorting', ours)
  const join = () => office.take(a, 'joining', {numbers: b.reference})
  const read = async ({code}: {code: string}): Promise<string[]> =>
    (await office.follow(code)).told.map(({words: text}: {words: string}) => text)
  return {...office, a, again, b, join, read}
}

test('the petitioner of a merged matter sees no earlier notifications, and no other petitioner’s name or house number', async (t) => {
  const {a, b, join, take, read, follow, head} = await neighbours(t)
  await take(a, 'telling', progress('จะไปพบนางคำมีวันจันทร์'))
  await join()
  t.deepEqual(await read(b), [])
  t.truthy((await follow(b.code)).dueOn)
  t.regex((await head.get('/')).text, /แจ้งความคืบหน้าแก่ผู้ร้อง/)
  await take(a, 'telling', progress('นางคำมี บ้านเลขที่ 45/2 และนายบุญมาจะได้น้ำ'))
  await take(a, 'telling', {...progress('สามีของท่านรับเงินแล้ว'), alone: 'yes'})
  await take(b, 'telling', progress('โปรดส่งโฉนด'))
  t.deepEqual(await read(a), ['จะไปพบนางคำมีวันจันทร์', 'นางคำมี บ้านเลขที่ 45/2 และนาย[ปกปิด]จะได้น้ำ', 'สามีของท่านรับเงินแล้ว'])
  const his = ['นาง[ปกปิด] บ้านเลขที่ [ปกปิด] และนายบุญมาจะได้น้ำ', 'โปรดส่งโฉนด']
  t.deepEqual(await read(b), his)
  await take(b, 'parting', {reason: 'คนละฝาย'})
  t.deepEqual(await read(b), his)
})

test('the result of merged petitions can be announced only from the main petition, and must go to all petitioners', async (t) => {
  const {a, b, join, post} = await neighbours(t)
  await join()
  const result = {...progress('ซ่อมแล้ว'), what: 'result'}
  t.deepEqual(
    [(await post(a, 'telling', {...result, alone: 'yes'})).status, (await post(b, 'telling', result)).status],
    [422, 409],
  )
})

test('the closing reason shown to each petitioner of merged petitions has the other petitioners’ names redacted', async (t) => {
  const {a, b, join, take, follow, head, deps} = await neighbours(t)
  await join()
  await deps.db.updateTable('matter').set({replyWay: 'phone'}).execute()
  await take(a, 'closing', {outcome: 'solved', words: 'ซ่อมให้นางคำมีและนายบุญมาแล้ว'}, head)
  t.is((await follow(a.code)).closing, 'ซ่อมให้นางคำมีและนาย[ปกปิด]แล้ว')
  t.notRegex((await follow(b.code)).closing, /คำมี/)
})

test('each petitioner gives their own feedback, and is asked again after a reopening', async (t) => {
  const {a, b, join, take, follow, head, deps} = await neighbours(t)
  await join()
  await take(a, 'closing', {outcome: 'solved', words: 'ซ่อมฝายแล้ว'}, head)
  const answer = ({visitor, reference}: typeof a, helped: string) =>
    visitor.postJson('/tell/follow/helped', {reference, helped})
  t.is((await answer(b, 'no')).status, 200)
  t.truthy((await follow(a.code)).helped)
  t.deepEqual([(await answer(a, 'yes')).status, (await answer(b, 'yes')).status], [200, 409])
  const rows = await deps.db.selectFrom('telling').select('helped').orderBy('matterId').execute()
  t.deepEqual(rows, [{helped: 'yes'}, {helped: 'no'}])
  await take(a, 'reopening', {words: 'ฝายรั่วอีก'}, head)
  await take(a, 'closing', {outcome: 'solved', words: 'อุดรอยรั่วแล้ว'}, head)
  t.is((await answer(b, 'yes')).status, 200)
})

test('information that a petitioner adds to a merged petition appears on the main petition, and moves back if the petitions are split', async (t) => {
  const {a, b, join, take, officer} = await neighbours(t)
  await join()
  await b.visitor.postJson('/tell/follow/words', {reference: b.reference, words: 'ข้าวตายสามไร่'})
  await b.visitor.upload(
    '/tell/follow/files',
    {reference: b.reference},
    {field: 'files', name: 'ก.txt', bytes: Buffer.from('ก')},
  )
  const shown = async ({address}: typeof a) =>
    (await officer.get(address)).text.match(/ข้าวตาย|ไฟล์-1\.txt/g)?.length ?? 0
  t.true((await shown(a)) >= 2)
  await take(b, 'parting', {reason: 'คนละฝาย'})
  t.deepEqual([await shown(a), (await shown(b)) >= 2], [0, true])
})

test('a withdrawal by a merged petitioner closes only their own matter', async (t) => {
  const {a, b, join, take, post, follow, head} = await neighbours(t)
  await join()
  t.is((await post(b, 'closing', {outcome: 'solved', words: 'แล้ว'}, head)).status, 409)
  await take(b, 'closing', {outcome: 'withdrawn'}, head)
  t.like(await follow(b.code), {progress: 'withdrawn', isJoined: false})
  t.like(await follow(a.code), {progress: 'ours'})
})

test('when the main petition of a merged group is withdrawn, the next petition replaces it and the referral to the agency continues', async (t) => {
  const {a, again, b, join, send, take, follow, rowOf, head, officer, district, linkAt} = await neighbours(t, true)
  const c = await send({...bun, name: 'นายสาม ที่สาม'})
  await join()
  await take(a, 'joining', {numbers: c.reference})
  const letter = {title: 'ฝายแตก', what: 'โปรดซ่อม', soFar: 'not-yet', agencyId: district}
  const link = linkAt((await officer.post(`${a.address}/links/new`, letter)).location ?? '')
  await link.sign()
  await take(a, 'closing', {outcome: 'withdrawn'}, head)
  const states = []
  for (const {code} of [a, again, b, c]) states.push((await follow(code)).progress)
  t.deepEqual(states, ['withdrawn', 'withdrawn', 'sent', 'sent'])
  t.like(await link.row(), {state: 'sent', matterId: b.id, informant: 'blank'})
  t.is((await officer.get(link.address)).status, 200)
  t.like(await rowOf(b.id), {topic: ours.topic})
  t.is((await rowOf(c.id)).joinedToId, b.id)
})

test('nothing can be merged into a matter that is closed or whose result has been notified', async (t) => {
  const {a, b, send, take, post, head, rowOf} = await neighbours(t)
  await take(a, 'telling', {...progress('ซ่อมแล้ว'), what: 'result'})
  t.is((await post(a, 'joining', {numbers: b.reference})).status, 409)
  t.is((await rowOf((await send(kham)).id)).state, 'new')
  await take(a, 'closing', {outcome: 'solved'}, head)
  t.is((await post(a, 'joining', {numbers: b.reference})).status, 409)
  t.notRegex((await head.get(a.address)).text, /\/joining/)
})

test('merging an urgent petition into another petition makes that petition urgent too', async (t) => {
  const {a, take, matter, rowOf} = await neighbours(t)
  await take(a, 'joining', {ids: [(await matter({urgent: 1})).id]})
  t.is((await rowOf(a.id)).urgent, 1)
})

test('a merged petitioner counts as notified only by a channel that reaches that petitioner', async (t) => {
  const {deps, matter, take, head} = await neighbours(t)
  const person = (name: string) => ({name, address: null, phone: '089-000-0001', email: null})
  async function group() {
    const lead = await matter({}, person('นางบัวลา ผาสุข'))
    await lead.put({state: 'ours'})
    const others = [
      await matter({}, person('นายบุญมา แสงใส')),
      await matter({replyWay: 'page'}, person('นายสม ใจงาม')),
      await matter({}, person('นางบัวลา ผาสุข')),
    ] as const
    await take(lead, 'joining', {ids: others.map(({id}) => id)})
    const notified = async () => {
      const rows = await deps.db
        .selectFrom('matter')
        .select('toldOn')
        .where('joinedToId', '=', lead.id)
        .orderBy('id')
        .execute()
      return rows.map(({toldOn}) => toldOn !== null)
    }
    return {lead, byPhone: others[0], notified}
  }
  const call = {what: 'progress', way: 'phone', words: 'ประสานหน่วยงานแล้ว'}
  const one = await group()
  await take(one.lead, 'telling', call)
  t.deepEqual(await one.notified(), [false, true, true])
  t.true((await head.get('/')).text.includes(one.byPhone.address))
  await take(one.byPhone, 'telling', call)
  t.deepEqual(await one.notified(), [true, true, true])
  const two = await group()
  await take(two.lead, 'telling', {...call, way: 'in-person', toAll: 'yes'})
  t.deepEqual(await two.notified(), [true, true, true])
})
