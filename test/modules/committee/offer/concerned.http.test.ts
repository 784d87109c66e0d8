import test, {type ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {getAgendaProposalKinds} from '#modules/committee/offer/offer.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {buildPdfUpload, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {
  postAcceptedForm,
  seatTestMember,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {attachItemEnclosures} from '../../../support/modules/committee/packs.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'

const idOf = (path: string) => path.split('/').at(-1) ?? ''
const status = async (client: Client, path: string) => (await client.get(path)).status

/** Puts the waiting offer on the agenda of a new meeting, and sends the notice unless `isSent` is false. */
async function placeOffer(t: ExecutionContext, secretary: Client, committeeId: string, isSent = true) {
  const plan = {committeeId, heldOn: '15/1/2570', startsAt: '09:30', place: 'ห้อง 1'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const [offer] = (await secretary.getJson('/meetings/offers')).json().items
  const version = /name="version" value="(\d+)"/.exec((await secretary.get(offer.actions[0].link.href)).text)?.[1] ?? ''
  const item = await postAcceptedForm(t, secretary, offer.actions[0].link.href, {
    meetingId: idOf(meeting),
    part: '4',
    version,
  })
  if (isSent)
    await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'})
  return {meeting, item}
}

/** A draft order about somebody else is offered to a committee. `member` is also an official in the register. */
async function offerOrder(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t)
  const {deps, unitId, committeeId, secretary, members} = office
  const official = (firstName: string, surname: string) => insertTestOfficial(deps, unitId, {firstName, surname})
  const officialId = await official('ปิติ', 'ยินดี')
  const otherId = await official('คนอื่น', 'ไกลห่าง')
  const hr = secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const head = {kind: 'salary', subject: 'เลื่อนพิเศษ', effectiveOn: '1/4/2570', cites: '', delegationCited: 'yes'}
  const order = await postAcceptedForm(t, hr, '/personnel/orders', head)
  const add = (id = officialId) =>
    postAcceptedForm(t, hr, `${order}/lines`, {officialId: id, toSalary: '30,000', unusualConfirmed: 'yes'})
  async function remove() {
    const lines = deps.db.selectFrom('personnelOrderLine').select('id').where('officialId', '=', officialId)
    await postAcceptedForm(t, hr, `${order}/lines/${(await lines.executeTakeFirstOrThrow()).id}/removal`)
  }
  await add(otherId)
  await postAcceptedForm(t, hr, '/meetings/offers', {subject: 'Order', ids: idOf(order), committeeId})
  async function decide({meeting, item}: {meeting: string; item: string}) {
    for (const {id} of members) await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: id})
    await postAcceptedForm(t, secretary, `${meeting}/opening`)
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบเลื่อนพิเศษ'})
    await postAcceptedForm(t, secretary, `${meeting}/ending`)
  }
  async function listPeople(item: string, parties: string) {
    const row = await deps.db
      .selectFrom('agendaItem')
      .selectAll()
      .where('id', '=', idOf(item))
      .executeTakeFirstOrThrow()
    const fields = {part: '4', title: row.title, secrecy: row.secrecy, version: String(row.version)}
    await postAcceptedForm(t, secretary, `${item}/edit`, {...fields, parties})
  }
  const place = (isSent = true) => placeOffer(t, secretary, committeeId, isSent)
  const [chair, member] = [members[0]!.client, members[3]!.client]
  return {...office, hr, order, chair, member, otherId, official, add, remove, place, decide, listPeople}
}

const countRecusals = async ({db}: Deps) =>
  (await db.selectFrom('recusal').select('id').where('liftedAt', 'is', null).execute()).length

test('a member who is added to an order after the meeting decided it loses every way of reading the item', async (t) => {
  const {deps, secretary, chair, member, add, place, decide} = await offerOrder(t)
  const {meeting, item} = await place()
  await attachItemEnclosures(t, secretary, item, await buildPdfUpload('บัญชี.pdf', 'บัญชีเลื่อนพิเศษ'))
  await decide({meeting, item})
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`, {sentOn: '15/1/2570', version: '1'})
  await runJobs(deps)
  const {id: fileId} = await deps.db
    .selectFrom('file')
    .select('id')
    .where('subjectId', '=', idOf(item))
    .executeTakeFirstOrThrow()
  const {id: resolutionId} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  async function listOpenWays(client: Client) {
    const pages = [
      item,
      meeting,
      `${meeting}/minutes`,
      '/resolutions',
      `/resolutions/${resolutionId}`,
      '/search?q=พิเศษ',
    ]
    const ways = await Array.fromAsync(pages, async (path) => /เลื่อนพิเศษ/.test((await client.getJson(path)).text))
    const trail = await client.getJson(`/trail?subject=AgendaItem&id=${idOf(item)}`)
    const pack = await downloadPdfPages(client, `${meeting}/pack.pdf`)
    return [
      ...ways,
      /เลื่อนพิเศษ/.test(trail.text),
      (await status(client, `/files/${fileId}`)) === 200,
      /พิเศษ/.test(pack.join()),
    ]
  }
  t.deepEqual(await listOpenWays(member), Array(9).fill(true))
  await add()
  t.deepEqual(await listOpenWays(member), Array(9).fill(false))
  t.deepEqual(await listOpenWays(chair), Array(9).fill(true))
  t.is(await countRecusals(deps), 0, 'the record of who took part is unchanged')
})

test('a member is recused while an order on the agenda names him, also for a second time', async (t) => {
  const {deps, chair, member, add, remove, place} = await offerOrder(t)
  const {item} = await place()
  const state = async () => [await status(member, item), await status(chair, item), await countRecusals(deps)]
  t.deepEqual(await state(), [200, 200, 0])
  await add()
  t.deepEqual(await state(), [404, 200, 1])
  await remove()
  t.deepEqual(await state(), [200, 200, 0])
  await add()
  t.deepEqual(await state(), [404, 200, 1])
})

test('people who are added to an order while its offer waits are kept from the offer and the item', async (t) => {
  const {deps, unitId, secretary, member, official, add, place} = await offerOrder(t)
  const officialId = await official('รอง', 'เลขานุการ')
  const second = secretary.as(
    (await createTestPerson(deps, {roles: ['committee-secretary'], unitId, officialId})).cookie,
  )
  const countOffers = async () => (await second.getJson('/meetings/offers')).json().total
  t.is(await countOffers(), 1)
  await add(officialId)
  await add()
  t.is(await countOffers(), 0)
  const {meeting, item} = await place()
  for (const client of [member, second])
    t.deepEqual([await status(client, meeting), await status(client, item)], [200, 404])
})

test('the secretary cannot take a person in the order off the item’s list, nor the order one whom she listed', async (t) => {
  const {member, add, remove, place, listPeople} = await offerOrder(t)
  const {item} = await place()
  await add()
  await listPeople(item, '')
  t.is(await status(member, item), 404)
  await remove()
  t.is(await status(member, item), 200)
  await listPeople(item, 'นายปิติ ยินดี')
  await add()
  await remove()
  t.is(await status(member, item), 404)
})

for (const isDecided of [false, true]) {
  const state = isDecided ? 'a decided' : 'a waiting'

  test(`a person whom ${state} item concerns is kept out after taking a seat, or after an account is linked`, async (t) => {
    const {deps, nobody, secretary, committeeId, member, members, official, add, place, decide} = await offerOrder(t)
    const officialId = await official('ชื่อใหม่', 'สกุลใหม่')
    await add(officialId)
    const placed = await place()
    if (isDecided) await decide(placed)
    const {accountId, cookie} = await createTestPerson(deps)
    const seat = {way: 'person', capacity: 'expert', fields: 'law', name: 'นายคนอื่น ไกลห่าง', fromDay: '15/1/2570'}
    await postAcceptedForm(t, secretary, `/committees/${committeeId}/members`, {
      ...seat,
      accountName: accountId.toLowerCase(),
    })
    t.deepEqual(
      [await status(nobody.as(cookie), placed.meeting), await status(nobody.as(cookie), placed.item)],
      [200, 404],
    )
    t.is(await status(member, placed.item), 200)
    const administrator = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    await postAcceptedForm(t, administrator, `/accounts/${members[3]?.accountId}/person`, {officialId})
    t.deepEqual([await status(member, placed.meeting), await status(member, placed.item)], [200, 404])
  })

  test(`a member is kept out of ${state} item once recorded as the relative of a person concerned`, async (t) => {
    const {deps, hr, member, otherId, place, decide} = await offerOrder(t)
    const placed = await place()
    if (isDecided) await decide(placed)
    t.is(await status(member, placed.item), 200)
    const entry = {kinship: 'sibling', relative: 'นายปิติ ยินดี', neededFor: 'investigator', basis: 'แจ้งเอง'}
    await postAcceptedForm(t, hr, `/personnel/officials/${otherId}/entries/family`, entry)
    t.deepEqual([await status(member, placed.item), await countRecusals(deps)], [404, isDecided ? 0 : 1])
  })
}

test('the upgrade job keeps out a member who was added to an order before the upgrade', async (t) => {
  const {deps, member, official, place} = await offerOrder(t)
  const {item} = await place()
  const officialId = await official('ปิติ', 'ยินดี')
  await deps.db.updateTable('personnelOrderLine').set({officialId}).execute()
  t.is(await status(member, item), 200)
  await scheduleJob(deps.db, {kind: 'committee.follow-parties'})
  await runJobs(deps)
  t.deepEqual([await status(member, item), await countRecusals(deps)], [404, 1])
})

/** Offers a record to a new committee, puts it on an agenda, and returns a check of one member's access to the item. */
async function offerToCommittee(
  t: ExecutionContext,
  deps: Deps,
  unitId: string,
  by: Client,
  offer: object,
  isSent = true,
) {
  const committeeId = await insertTestCommittee(deps, unitId, {kind: 'working-group'})
  const nobody = await serve(t, deps)
  const {client} = await seatTestMember(deps, nobody, {committeeId, unitId, name: 'นายปิติ ยินดี', capacity: 'chair'})
  const secretary = nobody.as((await createTestPerson(deps, {roles: ['committee-secretary'], unitId})).cookie)
  await postAcceptedForm(t, by, '/meetings/offers', {...offer, committeeId})
  const {item} = await placeOffer(t, secretary, committeeId, isSent)
  return () => status(client, item)
}

test('a member is kept out of a finding’s item once the finding names him as responsible', async (t) => {
  const office = await setUpAuditedAgency(t, {today: '2027-01-15'})
  const {deps, auditor} = office
  const id = await office.issued()
  const read = await offerToCommittee(t, deps, office.id('จังหวัดมุกดาหาร'), auditor.client, {subject: 'Finding', ids: id})
  t.is(await read(), 200)
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db.updateTable('finding').set({owner: 'ปิติ ยินดี'}).where('id', '=', id).execute()
    tx.record({type: 'audit.finding.corrected', subject: 'Finding', subjectId: id})
  })
  t.is(await read(), 404)
})

test('a finding’s item follows the finding’s recommendation and withdrawal', async (t) => {
  const office = await setUpAuditedAgency(t, {today: '2027-01-15'})
  const {deps, auditor} = office
  const id = await office.issued()
  await offerToCommittee(t, deps, office.id('จังหวัดมุกดาหาร'), auditor.client, {subject: 'Finding', ids: id}, false)
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db.updateTable('finding').set({recommendation: 'ให้คืนเงิน'}).where('id', '=', id).execute()
    tx.record({type: 'audit.finding.corrected', subject: 'Finding', subjectId: id})
  })
  const item = deps.db.selectFrom('agendaItem').select('background').where('sourceId', '=', id)
  t.regex((await item.executeTakeFirstOrThrow()).background ?? '', /ข้อเสนอแนะ: ให้คืนเงิน$/)
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db.updateTable('finding').set({state: 'withdrawn'}).where('id', '=', id).execute()
    tx.record({type: 'audit.finding.corrected', subject: 'Finding', subjectId: id})
  })
  t.like(await item.select('state').execute(), [{state: 'withdrawn'}])
})

for (const isJoined of [false, true])
  test(`a member is kept out of a matter’s item once ${isJoined ? 'a joined' : 'the'} matter concerns him`, async (t) => {
    const {deps, province, officer, matter} = await setUpDamrongthamCentre(t)
    await insertTestOfficial(deps, province, {firstName: 'ปิติ', surname: 'ยินดี'})
    const lead = await matter()
    const named = isJoined ? await matter() : lead
    const read = await offerToCommittee(t, deps, province, officer, {subject: 'Matter', ids: lead.id, note: 'ตรวจสอบ'})
    t.is(await read(), 200)
    await postAcceptedForm(t, officer, `${named.address}/concern`, {accused: 'ปิติ ยินดี', version: '1'})
    if (isJoined) await postAcceptedForm(t, officer, `${lead.address}/joining`, {ids: named.id})
    t.is(await read(), 404)
  })

test('every kind of record that can be offered is known to these tests', async (t) => {
  // An agreement concerns nobody, and `consumer.http.test.ts` covers the dispute.
  const kinds = [...getAgendaProposalKinds((await testDeps(t)).modules).keys()]
  t.deepEqual(kinds.sort(), ['Agreement', 'ConsumerDispute', 'Finding', 'Matter', 'Order'])
})

test('a draft order that is discarded leaves the secretary’s queue or the agenda', async (t) => {
  for (const isPlaced of [false, true]) {
    const {deps, hr, order, place} = await offerOrder(t)
    if (isPlaced) await place()
    const query = isPlaced
      ? deps.db.selectFrom('agendaItem').select('state').where('sourceId', 'is not', null)
      : deps.db.selectFrom('agendaOffer').select('state')
    t.deepEqual(await query.execute(), [{state: 'waiting'}])
    const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
    await postAcceptedForm(t, hr, `${order}/discard`, {reason: 'ไม่ออกคำสั่ง', version: String(version)})
    t.deepEqual(await query.execute(), [{state: 'withdrawn'}])
  }
})
