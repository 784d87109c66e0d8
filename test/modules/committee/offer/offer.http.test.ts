import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {insertTestAgreement, insertTestIndicator} from '../../../support/modules/performance/agreement-rows.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const meetingOf = (committeeId: string) => ({
  committeeId,
  heldOn: '15/1/2570',
  startsAt: '09:30',
  place: 'ห้องประชุมแก้วมุกดา',
})

/** Finds the panel on a record's page that shows its progress through committees. */
const panelIn = (page: {panels: {view: string; model: never}[]}) =>
  (page.panels.find(({view}) => view === 'committee/offer/_panel')?.model ?? null) as unknown as {
    make: string | null
    cite: string | null
    items: {meeting: string; text: string | null; badge: {label: string}}[]
    offers: {badge: {label: string}; reason: string | null; withdraw: {action: string} | null}[]
  } | null

/** An overdue finding and a committee of the province, whose secretary has no access to audits. */
async function overdue(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t, {today: '2027-04-15'})
  const finding = await office.issued()
  const committeeId = await insertTestCommittee(office.deps, office.id('จังหวัดมุกดาหาร'), {kind: 'good-governance'})
  const secretary = await office.staff('committee-secretary', 'เลขานุการ')
  return {...office, finding, committeeId, secretary}
}

test('an overdue finding can be proposed to a committee, which sees only what was issued to the agency', async (t) => {
  const {deps, auditor, finding, committeeId, secretary, contact} = await overdue(t)
  const page = `/audit/findings/${finding}`
  t.is((await secretary.client.get(page)).status, 404)
  const make = panelIn((await auditor.client.getJson(page)).json())?.make ?? ''
  const form = await auditor.client.get(make)
  t.regex(form.text, /value="[0-9A-Z]{26}" checked/, 'the finding he came from is ticked')
  t.deepEqual(await listHtmlValidationErrors(form.text), [])
  await postAcceptedForm(t, auditor.client, '/meetings/offers', {
    subject: 'Finding',
    ids: finding,
    committeeId,
    note: 'ค้างนาน',
  })
  const twice = await auditor.client.post('/meetings/offers', {subject: 'Finding', ids: finding, committeeId})
  t.is(twice.status, 422)
  t.regex(twice.text, /เสนอต่อคณะกรรมการนี้แล้วและอยู่ระหว่างรอพิจารณา/)
  t.is((await contact.client.get(make)).status, 403)

  const [offer] = (await secretary.client.getJson('/meetings/offers')).json().items
  t.regex(offer.background, /ให้เรียกใบสำคัญและเรียกเงินคืน/)
  t.notRegex(JSON.stringify(offer), /ผู้เบิกไม่ทราบระเบียบ|12 รายการ/, 'cause and evidence stay with the audit')
  t.regex((await secretary.client.get('/')).text, /บรรจุเรื่องเข้าวาระการประชุม/)
  t.is((await secretary.client.get(offer.actions[0].link.href)).status, 303, 'no meeting lies ahead')
  const meeting = await postAcceptedForm(t, secretary.client, '/meetings', {
    ...meetingOf(committeeId),
    heldOn: '20/4/2570',
  })
  t.regex((await secretary.client.get(meeting)).text, /มี 1 เรื่องรอบรรจุในระเบียบวาระ/)
  t.deepEqual(await listHtmlValidationErrors((await secretary.client.get('/meetings/offers')).text), [])
  const meetingId = meeting.split('/').at(-1) ?? ''
  const item = await postAcceptedForm(t, secretary.client, offer.actions[0].link.href, {
    meetingId,
    part: '4',
    version: '1',
  })
  t.regex((await secretary.client.get(item)).text, /ค้างนาน/)
  t.is((await secretary.client.post(offer.actions[0].link.href, {meetingId, part: '4', version: '1'})).status, 409)

  const read = panelIn((await auditor.client.getJson(page)).json())
  t.regex(read?.items[0]?.meeting ?? '', /ครั้งที่ 1\/2570/)
  t.regex((await auditor.client.get(page)).text, /เสนอเข้าที่ประชุม/)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('a rejected agenda proposal shows the secretary’s reason, and the proposer can withdraw a pending one', async (t) => {
  const {auditor, finding, committeeId, secretary} = await overdue(t)
  const offered = {subject: 'Finding', ids: finding, committeeId}
  const page = `/audit/findings/${finding}`
  await postAcceptedForm(t, auditor.client, '/meetings/offers', offered)
  const [first] = (await secretary.client.getJson('/meetings/offers')).json().items
  await postAcceptedForm(t, secretary.client, first.actions[1].link.href, {
    reason: 'อยู่นอกอำนาจของคณะกรรมการ',
    version: '1',
  })
  t.like(panelIn((await auditor.client.getJson(page)).json())?.offers[0], {
    reason: 'อยู่นอกอำนาจของคณะกรรมการ',
    withdraw: null,
  })
  await postAcceptedForm(t, auditor.client, '/meetings/offers', offered)
  const withdraw = panelIn((await auditor.client.getJson(page)).json())?.offers[0]?.withdraw?.action ?? ''
  t.is((await secretary.client.post(withdraw, {version: '1'})).status, 404)
  await postAcceptedForm(t, auditor.client, withdraw, {version: '1'})
  t.is((await secretary.client.getJson('/meetings/offers')).json().total, 0)
})

test('putting a draft order on an agenda recuses the members named in it, and the order’s page shows the resolution', async (t) => {
  const {deps, unitId, committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const officialId = await insertTestOfficial(deps, unitId, {title: 'นาย', firstName: 'ปิติ', surname: 'ยินดี'})
  const hr = secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const head = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '1/4/2570', cites: '', delegationCited: 'yes'}
  const order = await postAcceptedForm(t, hr, '/personnel/orders', head)
  await postAcceptedForm(t, hr, `${order}/lines`, {officialId, toSalary: '30,000', unusualConfirmed: 'yes'})
  const make = panelIn((await hr.getJson(order)).json())?.make ?? ''
  t.is((await hr.get(make)).status, 200)
  const ids = order.split('/').at(-1) ?? ''
  await postAcceptedForm(t, hr, '/meetings/offers', {subject: 'Order', ids, committeeId})

  const meeting = await postAcceptedForm(t, secretary, '/meetings', meetingOf(committeeId))
  const [offer] = (await secretary.getJson('/meetings/offers')).json().items
  t.regex(offer.background, /จำนวน 1 ราย/)
  const placed = {meetingId: meeting.split('/').at(-1) ?? '', part: '4', version: '1'}
  const item = await postAcceptedForm(t, secretary, offer.actions[0].link.href, placed)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'})
  const [chair, , , concerned] = members
  t.is((await chair?.client.get(item))?.status, 200)
  t.is((await concerned?.client.get(item))?.status, 404, 'the order is about him')

  for (const {id} of members) await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {
    way: 'show',
    for: '4',
    against: '0',
    text: 'เห็นชอบให้ออกคำสั่ง',
  })
  const read = panelIn((await hr.getJson(order)).json())
  t.like(read?.items[0], {text: 'เห็นชอบให้ออกคำสั่ง', badge: {label: 'ผ่าน'}})

  const citation = await hr.get(read?.cite ?? '')
  t.deepEqual(await listHtmlValidationErrors(citation.text), [])
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  const unknown = {resolutionId: committeeId, version: String(version)}
  t.is((await hr.post(read?.cite ?? '', unknown)).status, 422)
  const print = await hr.get(`${order}/print`)
  t.regex(print.text, /(ตาม|และ)มติ อ\.ก\.พ\.จังหวัดมุกดาหาร ในการประชุมครั้งที่ 1\/2570 เมื่อวันที่ 15 มกราคม พ\.ศ\. 2570 จึงให้/)

  const decided = await deps.db
    .selectFrom('agendaItem')
    .select('version')
    .where('id', '=', item.slice(-26))
    .executeTakeFirstOrThrow()
  const withdraw = () => secretary.post(`${item}/vote/withdrawal`, {reason: 'ผิดเรื่อง', version: String(decided.version)})
  await deps.db.updateTable('personnelOrder').set({state: 'proposed'}).execute()
  const refused = await withdraw()
  t.is(refused.status, 409, 'the vote that a submitted order cites is not withdrawn')
  t.regex(refused.text, /มีคำสั่งที่อ้างถึงมตินี้/)
  await deps.db.updateTable('personnelOrder').set({state: 'draft'}).execute()
  t.is((await withdraw()).status, 303)
  t.notRegex((await hr.get(`${order}/print`)).text, /ในการประชุมครั้งที่/)
})

test('HR can propose an office’s performance agreement to a committee, but never an individual’s', async (t) => {
  const {deps, unitId, committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const hr = secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const agreement = await insertTestAgreement(deps, unitId, {state: 'draft'})
  await insertTestIndicator(deps, agreement, {number: 1})
  const officialId = await insertTestOfficial(deps, unitId)
  const own = await insertTestAgreement(deps, unitId, {state: 'draft', level: 'person', officialId})
  const page = `/agreements/${agreement}`
  const make = panelIn((await hr.getJson(page)).json())?.make ?? ''
  const form = await hr.get(make)
  t.deepEqual(await listHtmlValidationErrors(form.text), [])
  t.true(form.text.includes(agreement))
  t.false(form.text.includes(own))
  t.is((await hr.post('/meetings/offers', {subject: 'Agreement', ids: own, committeeId})).status, 422)
  await postAcceptedForm(t, hr, '/meetings/offers', {subject: 'Agreement', ids: agreement, committeeId})
  const [offer] = (await secretary.getJson('/meetings/offers')).json().items
  t.regex(offer.background, /กำหนดตัวชี้วัดไว้ 1 ตัว/)
  t.is(panelIn((await hr.getJson(page)).json())?.offers.length, 1)
})
