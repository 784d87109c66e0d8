import test, {type ExecutionContext} from 'ava'
import {awaitPendingAccessLogWrites} from '#core'
import {addDocketAccessBar} from '#modules/integrity/docket/guard.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildStepContext, type NewStep, writeStep} from '#modules/integrity/step/step-write.ts'
import type {Client} from '../../../support/app.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import type {TestOfficialClient} from '../../../support/modules/integrity/dockets.ts'
import {takeOverAccount} from '../../../support/modules/integrity/secrecy.ts'
import {unescapeTemplateHtml} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'
import {toUpload} from '../../../support/services/uploads.ts'

const covering = {to: 'province', words: 'เห็นควรไล่ออก'}
const fileOf = (item: string) => `/integrity/items/${item.split('/').at(-1)}`
const statuses = (people: Client[], path: string) =>
  Promise.all(people.map(async (who) => (await who.get(path)).status))

async function office(t: ExecutionContext) {
  const made = await setUpSubcommitteeOffice(t)
  const bar = (id: string, who: TestOfficialClient) =>
    made.bySystem(async (tx) => addDocketAccessBar(tx, (await lockDocket(tx, id)).docket, who, 'named'))
  return {...made, bar, members: made.members as [Seated, Seated, Seated, Seated, Seated]}
}
type Seated = TestOfficialClient & {memberId: string}

test('members can read the case bundle from the invitation until the end of each meeting that has the item', async (t) => {
  const {reported, meeting, members, secretary, colleague, accused, head, bySystem, deps} = await office(t)
  const docket = await reported({what: 'ผู้ร้องเป็นผู้รับเหมา'}, [accused, await colleague('ร่วม กระทำ')])
  const [own = '', other = ''] = docket.accusedIds
  const write = (accusedId: string | null, step: Partial<NewStep>) =>
    bySystem(async (tx) => {
      const uploads = [{field: 'files', name: `${step.words}.pdf`, bytes: Buffer.from('%PDF-1.4\n%%EOF')}].map(toUpload)
      const at = buildStepContext(tx, deps, await lockDocket(tx, docket.id), accusedId)
      await writeStep(tx, at, {details: {}, uploads, ...step} as never)
    })
  await write(null, {kind: 'evidence', words: 'ใบโอนเงิน'})
  await write(own, {kind: 'statement', words: 'ถ้อยคำของเขา'})
  await write(other, {kind: 'statement', words: 'ถ้อยคำของอีกคน'})
  await write(null, {kind: 'added', words: 'ผู้ร้องส่งเพิ่ม'})
  await write(null, {kind: 'note', words: 'โทรหาผู้ร้อง'})
  await docket.take('sent-to-committee', covering, undefined, own)
  const [, member] = members
  const first = await meeting()
  const item = await first.place()
  const file = fileOf(item)
  t.deepEqual(await statuses([member, secretary], file), [404, 404])
  await first.invite()
  t.deepEqual(await statuses([member, secretary, head, accused], file), [200, 200, 404, 404])
  t.true((await member.get(item)).text.includes(file))
  const {text} = await member.get(file)
  t.regex(text, /ถ้อยคำของเขา[\s\S]*ใบโอนเงิน/)
  t.notRegex(text, /อีกคน|ผู้ร้อง/)
  const {steps} = (await member.getJson(file)).json()
  const links: string[] = [steps[0].paper, `${steps[0].paper}?as=word`, steps[1].files[0].href]
  for (const link of links) t.is((await member.get(link)).status, 200, link)
  t.true((await member.get(steps[0].paper)).text.includes(`href="${file}"`), 'the way back')
  for (const step of (await docket.page()).steps.filter(({words: text}: {words: string}) => /อีกคน|ผู้ร้อง/.test(text)))
    for (const link of [`${file}/files/${step.files[0].id}`, step.files[0].href, `${file}/steps/${step.id}/paper`])
      t.is((await member.get(link)).status, 404, link)
  t.is((await member.get(docket.address)).status, 404)
  await awaitPendingAccessLogWrites()
  const views = await deps.db
    .selectFrom('event')
    .select('id')
    .where('type', '=', 'integrity.docket.viewed')
    .where('subjectId', '=', docket.id)
    .where('accountId', '=', member.accountId)
    .execute()
  t.is(views.length, 7)

  await first.open()
  await first.end()
  for (const link of [file, ...links]) t.deepEqual(await statuses([member, secretary], link), [404, 404], link)
  const second = await meeting()
  const carried = await deps.db
    .selectFrom('agendaItem')
    .select('id')
    .where('carriedFrom', 'is not', null)
    .executeTakeFirstOrThrow()
  t.is((await member.get(fileOf(carried.id))).status, 404)
  await second.invite()
  t.deepEqual([(await member.get(fileOf(carried.id))).status, (await member.get(file)).status], [200, 404])
})

/**
 * Crawls the committee, audit trail and compliance pages as the user `who`. Returns the paths of the pages that leak
 * the case, which means that their text matches the pattern `telling`.
 */
async function tracesFor(who: Client, telling: RegExp): Promise<string[]> {
  const ahead = new Set([
    '/',
    '/meetings',
    '/meetings/offers',
    '/committees',
    '/resolutions',
    '/resolutions?q=วินัย',
    '/trail',
    '/compliance',
  ])
  const found: string[] = []
  for (const path of ahead) {
    const {text} = await who.get(path)
    if (telling.test(text)) found.push(path)
    for (const [, href = ''] of text.matchAll(/<a [^>]*href="(\/(?:meetings|committees|resolutions)[^"#]*)/g))
      if (!/\.xlsx|\?/.test(href)) ahead.add(unescapeTemplateHtml(href))
  }
  return found
}

test('a person who is barred from a case, before or after the meeting, sees no trace of its agenda item', async (t) => {
  const {reported, meeting, members, secretary, colleague, bar, accused, seat, deps} = await office(t)
  disablePermissionReplay(deps)
  const [chair, member, named, during] = members
  const other = await colleague('รอง เลขาดี', ['committee-secretary', 'hr-head'])
  const docket = await reported({what: `${named.name} รู้เห็นด้วย`})
  await docket.take('sent-to-committee', covering)
  await bar(docket.id, other)
  const held = await meeting()
  const telling = /วินัย \(ลับ\)|ไล่ออก|ผิดวินัยอย่างร้ายแรง(?!<\/a)|\/items\/\w{26}|\/offers\/\w{26}/
  t.deepEqual(await tracesFor(other, telling), [])
  const item = await held.place()
  await held.invite()
  await bar(docket.id, during)
  await held.open()
  await held.resolve(item)
  t.like(await deps.db.selectFrom('resolution').selectAll().executeTakeFirst(), {members: 5, entitled: 3, present: 3})
  await held.end()
  await postAcceptedForm(t, secretary, `${held.address}/minutes`, {takenBy: secretary.name})
  await postAcceptedForm(t, secretary, `${held.address}/minutes/sending`, {sentOn: '15/1/2570', version: '1'})
  await bar(docket.id, chair)
  const seated = await seat(accused)
  for (const who of [named, during, chair, other, seated]) {
    t.deepEqual(await tracesFor(who, telling), [], who.name)
    t.is((await who.get(item)).status, 404)
  }
  t.regex((await chair.get(held.address)).text, /4\.1/)
  t.true((await tracesFor(member, telling)).length > 3, 'those who stayed find it')
})

test('a recused member loses access to the docket, and regains it when the recusal is lifted', async (t) => {
  const {reported, meeting, members, secretary, deps} = await office(t)
  const [governor] = members
  const docket = await reported()
  await docket.take('sent-to-committee', covering)
  const held = await meeting()
  const item = await held.place()
  await held.invite()
  const reads = async () =>
    (await Promise.all([docket.address, item, fileOf(item)].map((each) => governor.get(each)))).map(
      ({status}) => status,
    )
  t.deepEqual(await reads(), [200, 200, 200])
  await postAcceptedForm(t, secretary, `${item}/recusals`, {
    memberId: governor.memberId,
    way: 'declared',
    ground: 'other',
    note: 'เป็นเพื่อน',
  })
  t.deepEqual(await reads(), [404, 404, 404])
  const {id} = await deps.db.selectFrom('recusal').select('id').executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${item}/recusals/${id}/lifting`)
  t.deepEqual(await reads(), [200, 200, 200])
})

test('a case against the committee’s secretary is put on the agenda from the case page, and the chair manages the agenda item', async (t) => {
  const {deps, reported, meeting, members, secretary, officer} = await office(t)
  const [chair] = members
  const docket = await reported({}, [secretary])
  await docket.take('sent-to-committee', covering)
  t.like((await secretary.getJson('/meetings/offers')).json(), {total: 0})
  const place = /href="([^"]*\/placing)"/.exec((await officer.get(docket.address)).text)?.[1] ?? ''
  t.is((await officer.get(place)).status, 409, 'no meeting yet')
  const held = await meeting()
  t.is((await officer.get(place)).status, 200)
  await postAcceptedForm(t, officer, place, {meetingId: held.id})
  t.is((await officer.post(place, {meetingId: held.id})).status, 409)
  disablePermissionReplay(deps)
  await held.invite()
  await held.open()
  const item = /href="([^"]*\/items\/\w{26})"/.exec((await chair.get(docket.address)).text)?.[1] ?? ''
  t.deepEqual(await statuses([chair, secretary], fileOf(item)), [200, 404])
  await held.resolve(item, {}, chair)
  await docket.take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  t.is((await docket.page()).state, 'resolved')
})

test('after a member’s password is set through a link, the account cannot read the case bundle until the case manager confirms it', async (t) => {
  const {reported, meeting, members, head, officer, nobody, deps} = await office(t)
  const admin = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const docket = await reported({title: 'นางสมศรี ถูกเรียกเงิน'})
  await docket.take('sent-to-committee', covering)
  const called = await meeting()
  const item = await called.place()
  await called.invite()
  const [, member, other] = members
  const taker = await takeOverAccount(admin, member)
  t.deepEqual(await statuses([taker, other], fileOf(item)), [404, 200])
  t.regex((await taker.get(item)).text, /ยืนยันบัญชี/)
  const [admission = ''] = /[^"]+members[^"]+admission/.exec((await head.get(docket.address)).text) ?? []
  t.is((await officer.postJson(admission, {reason: 'โทรถามแล้ว'})).status, 403)
  t.is((await head.postJson(admission, {reason: 'โทรถามแล้ว'})).status, 200)
  t.deepEqual(await statuses([taker], fileOf(item)), [200])
  t.notRegex((await taker.get((await taker.getJson(fileOf(item))).json().steps[0].paper)).text, /สมศรี/)
  t.is((await head.postJson(admission, {reason: 'อีกครั้ง'})).status, 404)
  t.deepEqual(await statuses([await takeOverAccount(admin, member)], fileOf(item)), [404])
})
