import {randomBytes} from 'node:crypto'
import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import type {Client} from '../../../support/app.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {createTestPerson} from '../../../support/people.ts'
import {buildNamedPdfUpload, isTextStoredUnencrypted, readRecordTrail} from '../../../support/services/stored-files.ts'

type Paper = {id: string; href: string; name: string; sealed: string | null; by: string}

const papersOf = async (client: Client, item: string): Promise<Paper[]> => (await client.getJson(item)).json().papers
const namesOf = async (client: Client, item: string) => (await papersOf(client, item)).map(({name}) => name)

async function attach(t: ExecutionContext, client: Client, item: string, ...names: string[]) {
  const files = names.map((name) => buildNamedPdfUpload(name))
  t.is((await client.upload(`${item}/papers`, {}, files)).status, 303)
}

const plan = (committeeId: string, heldOn: string) => ({committeeId, heldOn, startsAt: '09:30', place: 'ห้องประชุม'})

/**
 * Cancels a meeting and plans the next one.
 * @returns the new meeting and the items that were carried over to it
 */
async function putOff(t: ExecutionContext, secretary: Client, meeting: string, next: Record<string, string>) {
  const {form} = (await secretary.getJson(`${meeting}/cancellation`)).json()
  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'น้ำท่วม', version: String(form.version)})
  const path = await postAcceptedForm(t, secretary, '/meetings', next)
  const {agenda} = (await secretary.getJson(path)).json()
  return {meeting: path, items: (agenda[3].items as {href: string}[]).map(({href}) => href)}
}

/** Returns the text of an item's history, including the details of every audit trail event. */
async function wholeHistory(client: Client, item: string): Promise<string> {
  const texts = [JSON.stringify((await client.getJson(item)).json().history)]
  for (const {href} of await readRecordTrail(client, 'AgendaItem', item)) texts.push((await client.getJson(href)).text)
  return texts.join('\n')
}

test('attachments are encrypted when their item becomes secret, and the history no longer shows their names', async (t) => {
  const {deps, secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput(), agendaItemInput()],
    there: 0,
  })
  const [item = '', other = ''] = items
  const member = members[2]?.client ?? secretary
  const large = buildNamedPdfUpload('สำนวนสอบสวน.pdf')
  large.bytes = Buffer.concat([large.bytes, Buffer.from(randomBytes(300_000).toString('hex'))])
  await secretary.upload(`${item}/papers`, {}, [large, buildNamedPdfUpload('สำนวนที่ถอน.pdf')])
  await attach(t, secretary, other, 'แนวทาง.pdf')
  const [paper, wrong] = await papersOf(secretary, item)
  await member.get(paper?.href ?? '')
  await postAcceptedForm(t, secretary, `${item}/papers/${wrong?.id}/removal`)
  t.regex(await wholeHistory(member, item), /สำนวนที่ถอน/)

  await postAcceptedForm(t, secretary, `${item}/edit`, agendaItemInput({secrecy: 'secret', version: '1'}))
  t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
  t.true(await isTextStoredUnencrypted(deps, 'แนวทาง'), 'the other item is open')
  t.like(await papersOf(member, item), [{href: paper?.href, name: 'สำนวนสอบสวน.pdf', sealed: 'เข้ารหัสไว้'}])
  t.true((await member.get(paper?.href ?? '')).text === large.bytes.toString())
  for (const reader of [member, secretary]) t.notRegex(await wholeHistory(reader, item), /สำนวน/)
  t.regex(await wholeHistory(member, other), /แนวทาง\.pdf/)
  t.notRegex((await member.get(meeting)).text, /สำนวนที่ถอน/)
  t.deepEqual((await verifyTrail(deps)).problems, [])
})

test('a withdrawn attachment’s name appears nowhere once its item is secret', async (t) => {
  const {deps, secretary, meeting, items} = await setUpMeetingForToday(t, {there: 0})
  const [item = ''] = items
  const withdrawn = async (name: string) => {
    await attach(t, secretary, item, name)
    await postAcceptedForm(t, secretary, `${item}/papers/${(await papersOf(secretary, item))[0]?.id}/removal`)
  }
  await withdrawn('สำนวนแรก.pdf')
  await postAcceptedForm(t, secretary, `${item}/edit`, agendaItemInput({secrecy: 'secret', version: '1'}))
  await withdrawn('สำนวนที่สอง.pdf')
  t.notRegex(await wholeHistory(secretary, item), /สำนวน/)
  t.notRegex(JSON.stringify(await deps.db.selectFrom('agendaChange').selectAll().execute()), /สำนวน/)
  t.regex((await secretary.get(meeting)).text, /ถอนเอกสารลับ 1 ฉบับ/)
})

test('the record of who downloaded an attachment is visible to that member and the secretary, but not to other members', async (t) => {
  const {secretary, members, items} = await setUpMeetingForToday(t, {there: 0})
  const [item = ''] = items
  const [chair, , reader] = members
  if (!chair || !reader) return t.fail()
  await attach(t, secretary, item, 'แนวทาง.pdf')
  await reader.client.get((await papersOf(secretary, item))[0]?.href ?? '')
  const [download] = await readRecordTrail(secretary, 'AgendaItem', item)
  t.like(download, {who: reader.name, what: 'ดาวน์โหลดไฟล์แนบ'})
  t.like((await reader.client.getJson(item)).json().history[0], {who: reader.name})
  const byType = '/trail?type=files.file.downloaded'
  for (const path of [item, '/trail', byType, `/trail?account=${reader.accountId}`])
    for (const answer of [await chair.client.get(path), await chair.client.getJson(path)])
      t.false(answer.text.includes(reader.name), path)
  t.is((await chair.client.get(download?.href ?? '')).status, 404)
})

test('a deferred item carries its attachments to the next meeting, and secret ones stay encrypted', async (t) => {
  const {deps, committeeId, secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput(), agendaItemInput({secrecy: 'secret', parties: 'ปิติ ยินดี'})],
  })
  const [open = '', secret = ''] = items
  await attach(t, secretary, open, 'แนวทาง 1.pdf', 'แนวทาง 2.pdf')
  await attach(t, secretary, secret, 'สำนวน.pdf')
  const next = await postAcceptedForm(t, secretary, '/meetings', plan(committeeId, '15/2/2570'))
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${open}/opening`)
  await postAcceptedForm(t, secretary, `${open}/closing`, {as: 'deferred'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 2', sentOn: '15/1/2570', version: '1'})
  const member = members[2]?.client ?? secretary
  const [first, second] = (await member.getJson(next)).json().agenda[2].items
  t.deepEqual(await namesOf(member, first.href), ['แนวทาง 1.pdf', 'แนวทาง 2.pdf'])
  t.like(second.papers, [{name: 'สำนวน.pdf', sealed: 'เข้ารหัสไว้'}])
  t.regex((await member.get(second.papers[0].href)).text, /% สำนวน\.pdf/)
  t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
  t.is((await members[3]?.client.get(second.papers[0].href))?.status, 404, 'it concerns him')
  t.deepEqual(await namesOf(member, open), ['แนวทาง 1.pdf', 'แนวทาง 2.pdf'], 'the earlier meeting keeps its own')
})

test('a file attached after its item was deferred is also copied to the next meeting', async (t) => {
  const {deps, committeeId, secretary, meeting, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  const next = await postAcceptedForm(t, secretary, '/meetings', plan(committeeId, '15/2/2570'))
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/closing`, {as: 'deferred'})
  const [{href: carried}] = (await secretary.getJson(next)).json().agenda[2].items
  await attach(t, secretary, item, 'แนวทาง.pdf')
  t.deepEqual(await namesOf(secretary, carried), ['แนวทาง.pdf'])
  await postAcceptedForm(t, secretary, `${carried}/edit`, agendaItemInput({part: '3', secrecy: 'secret', version: '1'}))
  await attach(t, secretary, item, 'สำนวน.pdf')
  for (const each of [item, carried]) t.deepEqual(await namesOf(secretary, each), ['แนวทาง.pdf', 'สำนวน.pdf'])
  t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
})

test('an attachment withdrawn from a carried-over item does not return, and making the item secret encrypts the earlier copies', async (t) => {
  const {deps, unitId, committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan(committeeId, '20/1/2570'))
  await attach(
    t,
    secretary,
    await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput()),
    'สำนวนเก่า.pdf',
    'สำนวนใหม่.pdf',
  )
  const other = secretary.as((await createTestPerson(deps, {roles: ['committee-secretary'], unitId})).cookie)
  const second = await putOff(t, other, meeting, plan(committeeId, '20/2/2570'))
  const [carried = ''] = second.items
  await postAcceptedForm(t, other, `${carried}/papers/${(await papersOf(other, carried))[0]?.id}/removal`)
  const [last = ''] = (await putOff(t, other, second.meeting, plan(committeeId, '20/3/2570'))).items
  t.deepEqual(
    (await papersOf(other, last)).map(({name, by}) => [name, by]),
    [['สำนวนใหม่.pdf', 'นางเลขา ถนัดจด']],
  )
  await postAcceptedForm(t, other, `${last}/edit`, agendaItemInput({part: '3', secrecy: 'secret', version: '1'}))
  t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
})

test('a corrupt attachment blocks neither carry-over nor encryption, and is reported as not copied', async (t) => {
  const {deps, committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan(committeeId, '20/1/2570'))
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  await attach(t, secretary, item, 'เสีย.pdf', 'ดี.pdf')
  const [damaged] = await papersOf(secretary, item)
  const bytes = Buffer.from('%PDF')
  await deps.db
    .updateTable('fileChunk')
    .set({bytes})
    .where('fileId', '=', damaged?.id ?? '')
    .execute()
  await postAcceptedForm(t, secretary, `${item}/edit`, agendaItemInput({secrecy: 'secret', version: '1'}))
  const [carried = ''] = (await putOff(t, secretary, meeting, plan(committeeId, '20/2/2570'))).items
  t.deepEqual(await namesOf(secretary, carried), ['ดี.pdf'])
  t.regex(await wholeHistory(secretary, carried), /ไม่ได้คัดลอกไฟล์แนบจากเรื่องเดิม/)
})

async function offeredOrder(t: ExecutionContext, fields: Record<string, string>) {
  const {deps, unitId, committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const hr = secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const head = {kind: 'relocate', subject: 'ย้ายข้าราชการ', effectiveOn: '1/4/2570'}
  const order = await postAcceptedForm(t, hr, '/personnel/orders', head)
  await hr.upload(`${order}/scans`, {}, buildNamedPdfUpload('บัญชีย้าย.pdf', 'file'))
  const offer = await hr.getJson(`/meetings/offers/new?subject=Order&id=${order.split('/').at(-1)}`)
  t.false(offer.json().form.fields.withFiles.checked)
  await postAcceptedForm(t, hr, '/meetings/offers', {
    subject: 'Order',
    ids: order.split('/').at(-1) ?? '',
    committeeId,
    ...fields,
  })
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan(committeeId, '20/1/2570'))
  const place = async () => {
    const [offer] = (await secretary.getJson('/meetings/offers')).json().items
    const {form} = (await secretary.getJson(offer.actions[0].link.href)).json()
    const placed = {meetingId: meeting.split('/').at(-1) ?? '', part: '4', version: String(form.version)}
    return postAcceptedForm(t, secretary, offer.actions[0].link.href, placed)
  }
  const makeSecret = () => postAcceptedForm(t, hr, `${order}/heading`, {...head, secret: 'yes', version: '1'})
  return {deps, secretary, place, makeSecret}
}

test('a record proposed for an agenda includes its attachments only if the proposer chooses so', async (t) => {
  const chosen = await offeredOrder(t, {withFiles: 'yes'})
  t.deepEqual(await namesOf(chosen.secretary, await chosen.place()), ['บัญชีย้าย.pdf'])
  const without = await offeredOrder(t, {})
  t.deepEqual(await namesOf(without.secretary, await without.place()), [])
})

for (const when of ['before', 'after'])
  test(`if a personnel order is classified as secret ${when} it is put on an agenda, the agenda item is secret and its attachment is encrypted`, async (t) => {
    const {deps, secretary, place, makeSecret} = await offeredOrder(t, {withFiles: 'yes'})
    if (when === 'before') await makeSecret()
    const item = await place()
    if (when === 'after') await makeSecret()
    t.regex((await secretary.getJson(item)).json().lead, /ชั้นความลับ ลับ/)
    t.deepEqual(await namesOf(secretary, item), ['บัญชีย้าย.pdf'])
    t.false(await isTextStoredUnencrypted(deps, 'บัญชีย้าย'))
  })
