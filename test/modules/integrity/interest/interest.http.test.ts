import test, {type ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {isNaccDesignatedPosition} from '#modules/integrity/interest/interest.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {setUpOpenedEngagement} from '../../../support/modules/audit/engagements.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {orderHeadingInput, orderLineInput} from '../../../support/modules/personnel/orders.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {listStoredFileIds, samplePngUpload} from '../../../support/services/attachments.ts'
import {findTodayTaskLinkingTo, listTodayRows} from '../../../support/services/tasks.ts'

const director = {toPositionTitle: 'ผู้อำนวยการกอง', toPositionType: 'อำนวยการ', toPositionLevel: 'ต้น'} as const
const shares = {nature: 'shares', heldBy: 'spouse', party: 'บริษัท โขงทองก่อสร้าง จำกัด'}
const gift = {what1: 'ผ้าไหม', value1: '500', giverIs: 'other', receivedOn: '1/1/2570', occasion: 'ปีใหม่'}

const declare = (who: Client, officialId: string | null, more: object = {}) =>
  who.postJson(`/integrity/interests/officials/${officialId}/new`, {...shares, ...more})

async function orderOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, province, bySystem} = office
  const order = (head: Parameters<typeof orderHeadingInput>[0], ...lines: ReturnType<typeof orderLineInput>[]) =>
    bySystem(async (tx) => {
      const id = await draftOrderFromExternalOriginal(tx, deps, province, orderHeadingInput(head))
      for (const line of lines) await addOrderLine(tx, id, line)
      await putRecordedOrderInForce(tx, deps, id, {version: 1})
      await applyOrder(tx, id)
      return id
    })
  const listed = async () => (await office.officer.getJson('/integrity/interests')).json().items
  const outcomes = async () => {
    await runJobs(deps)
    const rules = ['anti-corruption/interests-given-up', 'anti-corruption/post-change-notified']
    const rows = await deps.db
      .selectFrom('ruleResult')
      .selectAll()
      .where('ruleId', 'in', rules)
      .orderBy('ruleId')
      .execute()
    return rows.map(({outcome, dueOn}) => (outcome === 'due' ? dueOn : outcome))
  }
  return {...office, order, listed, outcomes}
}

test('each line of the setting that lists positions with disclosure duties can match a position type, a type and level, or a job title', (t) => {
  const held = {post: 'รองผู้ว่าราชการจังหวัด บริหารต้น', positionType: 'บริหาร', positionLevel: 'ต้น'}
  const lines = ['บริหาร', 'บริหาร ต้น', 'บริหารระดับต้น', 'รองผู้ว่า', 'บริหาร สูง', 'ผู้ว่าราชการจังหวัด']
  t.deepEqual(
    lines.filter((line) => isNaccDesignatedPosition(held, [line])),
    lines.slice(0, 4),
  )
})

test('appointment to a position with disclosure duties requires declaring interests, giving up shares and notifying the anti-corruption commission', async (t) => {
  const {deps, colleague, officer, chief, order, listed, outcomes} = await orderOffice(t)
  const who = await colleague('ก้าว หน้าดี')
  const other = await colleague('อยู่ ที่เดิม')
  await order(
    {kind: 'promote'},
    orderLineInput(who.officialId, director),
    orderLineInput(other.officialId, {toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'}),
  )
  const [{href, name, postLeft}, ...more] = await listed()
  t.deepEqual([name, postLeft, more], [who.name, null, []])
  t.deepEqual(await outcomes(), ['undecided', '2027-02-04'])
  t.regex((await who.get('/')).text, /แจ้งผลประโยชน์เมื่อเข้ารับตำแหน่ง/)
  t.regex((await officer.get('/')).text, /แจ้ง ป\.ป\.ช\./)

  t.is((await declare(who, who.officialId)).status, 201)
  t.truthy(await findTodayTaskLinkingTo(who, `${href}/declaration`))
  t.deepEqual(listInvalidFields(await who.postJson(`${href}/declaration`, {version: 1})), ['affirmed'])
  await who.postJson(`${href}/declaration`, {affirmed: 'yes', version: 1})
  t.deepEqual(await outcomes(), ['2027-02-09', '2027-02-04'])
  t.regex((await who.get('/')).text, /สละหุ้น/)
  t.regex((await who.get(href)).text, /รายการที่ยืนยัน/)

  const {id} = await deps.db.selectFrom('interest').select('id').executeTakeFirstOrThrow()
  await who.postJson(`/integrity/interests/${id}/end`, {givenUpOn: '14/1/2570', reason: 'ขายหุ้น', version: 1})
  const notice = {naccLetter: 'มห 0017/5', naccToldOn: '15/1/2570', version: 2}
  t.is((await who.postJson(`${href}/notice`, notice)).status, 403)
  await officer.postJson(`${href}/notice`, notice)
  t.deepEqual(await outcomes(), ['met', 'met'])

  const his = `/integrity/interests/officials/${who.officialId}`
  t.regex((await who.get(his)).text, /ขายหุ้น/)
  const auditor = await colleague('หลาย หน้าที่', ['administrator', 'chief-auditor', 'agency-hr-clerk', 'unit-head'])
  for (const outsider of [other, chief, auditor]) {
    for (const path of [href, his, `${his}/new`]) t.is((await outsider.get(path)).status, 404, path)
    t.is((await declare(outsider, who.officialId)).status, 404)
    t.notRegex((await outsider.get('/trail')).text, /โขงทอง/)
  }
})

test('leaving a position with disclosure duties requires only notifying the anti-corruption commission, and a cancelled order requires nothing', async (t) => {
  const {colleague, officer, order, listed, outcomes} = await orderOffice(t)
  const who = await colleague('ลา ออกไป', [], {positionType: 'อำนวยการ', positionLevel: 'สูง'})
  const correctsOrderId = await order({kind: 'resign'}, orderLineInput(who.officialId))
  t.deepEqual(await outcomes(), ['not-applicable', '2027-02-04'])
  t.regex((await officer.get((await listed())[0].href)).text, /อีก 2 ปี จนถึงวันที่ 9 ม\.ค\. 2572/)
  await order({kind: 'cancel', correctsOrderId})
  t.deepEqual(await outcomes(), [])
  t.is((await listed())[0].state, 'คำสั่งถูกยกเลิกหรือแก้ไข')
})

test('after an official leaves, the Today page stops asking for their declaration of interests, but still asks HR to notify the anti-corruption commission', async (t) => {
  const {colleague, officer, order} = await orderOffice(t)
  const who = await colleague('ก้าว หน้าดี')
  const declarations = async () => (await listTodayRows(officer)).filter(({href}) => /post-changes\/\w+$/.test(href))
  await order({kind: 'promote'}, orderLineInput(who.officialId, director))
  t.is((await declarations()).length, 1)
  await order({kind: 'resign', effectiveOn: '2027-01-12'}, orderLineInput(who.officialId))
  t.deepEqual(await declarations(), [])
  t.regex((await officer.get('/')).text, /แจ้ง ป\.ป\.ช\. เรื่องการพ้นจากตำแหน่ง/)
})

test('the deadline to notify the anti-corruption commission runs from the order’s signature, even if the order takes effect months later', async (t) => {
  const {deps, bySystem, colleague, officer, order, listed, outcomes} = await orderOffice(t)
  const leaver = await colleague('ลา ออกไป', [], {positionType: 'อำนวยการ', positionLevel: 'สูง'})
  const taker = await colleague('ก้าว หน้าดี')
  const effectiveOn = '2027-10-01'
  const ids = [
    await order({kind: 'resign', effectiveOn}, orderLineInput(leaver.officialId)),
    await order({kind: 'promote', effectiveOn}, orderLineInput(taker.officialId, director)),
  ]
  t.deepEqual(await outcomes(), ['not-applicable', 'not-applicable', '2027-02-04', '2027-02-04'])
  t.regex((await officer.get('/')).text, /แจ้ง ป\.ป\.ช\./)
  t.notRegex((await taker.get('/')).text, /แจ้งผลประโยชน์เมื่อเข้ารับตำแหน่ง/)
  for (const {href} of await listed())
    await officer.postJson(`${href}/notice`, {naccLetter: 'มห 0017/5', naccToldOn: '15/1/2570', version: 1})
  Object.assign(deps.clock, fixedDateClock(effectiveOn))
  for (const id of ids) await bySystem((tx) => applyOrder(tx, id))
  t.deepEqual((await outcomes()).slice(2), ['met', 'met'])
  t.regex((await taker.get('/')).text, /แจ้งผลประโยชน์เมื่อเข้ารับตำแหน่ง/)
})

test('the person running a meeting is warned of members with a possible conflict of interest, without details', async (t) => {
  const {secretary, members, meeting} = await setUpSubcommitteeOffice(t)
  const [, holder, input, longAgo, free] = members
  if (!holder || !input || !longAgo || !free) throw new Error('five members')
  await declare(holder, holder.officialId)
  await declare(free, free.officialId, {party: 'ร้านอื่น'})
  await input.postJson('/integrity/gifts/new', {...gift, giver: 'ดร.สมปอง ขอย้าย'})
  await longAgo.postJson('/integrity/gifts/new', {...gift, giver: 'สมปอง ขอย้าย', receivedOn: '14/1/2569'})
  const {address: path, invite, open} = await meeting()
  await postAcceptedForm(t, secretary, `${path}/items`, {
    part: '4',
    title: 'จ้าง บจก.โขงทองก่อสร้าง',
    parties: 'นายสมปอง ขอย้าย',
    secrecy: 'open',
  })
  await invite()
  await open()
  const item = (await secretary.getJson(`${path}/room`)).json().items.at(-1).href
  const warned = async (who: Client, path = item) =>
    (await who.getJson(path))
      .json()
      .tied?.items.map(({text}: {text: string}) => text)
      .sort()
  const both = [holder.name, input.name].sort()
  t.deepEqual([await warned(secretary), await warned(input), await warned(free)], [both, [input.name], undefined])
  await postAcceptedForm(t, secretary, `${item}/opening`)
  t.notRegex((await secretary.get(`${path}/room`)).text, /ผ้าไหม|คู่สมรส|หุ้น/)
  await postAcceptedForm(t, secretary, `${item}/recusals`, {memberId: input.memberId, way: 'declared', ground: 'party'})
  t.deepEqual(await warned(secretary, `${path}/room`), [holder.name])
})

test('the chief auditor is warned of an auditor’s possible conflict of interest with the agency, but a colleague is not', async (t) => {
  const {chief, auditor, engagement, agency} = await setUpOpenedEngagement(t)
  const warning = /อาจมีส่วนได้เสียกับหน่วยรับตรวจ/
  const team = `${engagement}/team`
  await declare(chief.client, chief.caller.actor.officialId, {agencyId: agency})
  t.regex((await chief.client.get(team)).text, warning)
  t.notRegex((await auditor.client.get(team)).text, warning)
  await auditor.client.postJson('/integrity/gifts/new', {...gift, giver: 'นางผู้ ให้ของ', agencyId: agency})
  t.regex((await auditor.client.get(team)).text, warning)
  const {text} = await chief.client.get(`${team}/members/new`)
  t.is(text.split(warning).length, 3)
  t.notRegex(text + (await chief.client.get(team)).text, /ผ้าไหม|ให้ของ/)
})

test('the page says that a position’s disclosure duties come from the office’s setting, and exempting the position suspends them until this is undone', async (t) => {
  const {colleague, officer, order, listed} = await orderOffice(t)
  const who = await colleague('ก้าว หน้าดี')
  await order({kind: 'promote'}, orderLineInput(who.officialId, director))
  const [{href}] = await listed()
  t.regex((await who.get(href)).text, /สำนักงานเป็นผู้ตั้งค่ารายการตำแหน่ง/)
  await officer.postJson(`${href}/waiver`, {reason: 'ไม่อยู่ในประกาศ', version: 1})
  t.notRegex((await who.getJson(href)).json().lead, /ต้องสละ/)
  await officer.postJson(`${href}/revival`, {reason: 'อ่านประกาศผิด', version: 2})
  t.regex((await who.get('/')).text, /แจ้งผลประโยชน์เมื่อเข้ารับตำแหน่ง/)
})

test('an official’s personnel file links to their private interests for HR, but not for an agency clerk', async (t) => {
  const {colleague, officer} = await setUpComplaintCaseOffice(t)
  const {officialId} = await colleague('ก้าว หน้าดี')
  const clerk = await colleague('ธุร การดี', ['agency-hr-clerk'])
  const leads = async (who: Client) =>
    (await who.get(`/personnel/officials/${officialId}`)).text.includes(`/integrity/interests/officials/${officialId}`)
  t.deepEqual([await leads(officer), await leads(clerk)], [true, false])
})

test("the governor reads an official's interests, but cannot open the form that declares them", async (t) => {
  const {governor, officer} = await setUpComplaintCaseOffice(t)
  const path = `/integrity/interests/officials/${officer.officialId}`
  t.deepEqual([(await governor.get(path)).status, (await governor.get(`${path}/new`)).status], [200, 403])
})

test('an HR officer cannot exempt their own new position from disclosure duties', async (t) => {
  const {head, officer, order, listed} = await orderOffice(t)
  await order({kind: 'promote'}, orderLineInput(officer.officialId, director))
  const [{href}] = await listed()
  const waive = async (who: Client) =>
    (await who.postJson(`${href}/waiver`, {reason: 'ไม่อยู่ในประกาศ', version: 1})).status
  t.deepEqual([await waive(officer), await waive(head)], [403, 200])
})

test('HR staff can backdate and correct declarations of interest, except their own', async (t) => {
  const {deps, colleague, officer, order, listed} = await orderOffice(t)
  const who = await colleague('ก้าว หน้าดี')
  await order({kind: 'promote'}, orderLineInput(who.officialId, director))
  const [{href}] = await listed()
  await declare(officer, who.officialId, {declaredOn: '11/1/2570'})
  const {id, declaredOn} = await deps.db.selectFrom('interest').selectAll().executeTakeFirstOrThrow()
  t.is(declaredOn, '2027-01-11')
  t.is(await submitWithReason(officer, `${href}/declaration`, {affirmed: 'yes', declaredOn: '11/1/2570'}), 303)
  await sendWithScan(officer, `${href}/notice`, {naccLetter: 'มห 1', naccToldOn: '15/1/2570'}, [samplePngUpload])
  const [wrongScans = 'none'] = await listStoredFileIds(deps)
  t.is(await submitWithReason(who, `${href}/correction`), 403)
  t.is(await submitWithReason(officer, `${href}/correction`, {naccToldOn: '', wrongScans}), 303)
  t.deepEqual(await listStoredFileIds(deps), [])
  t.like(await deps.db.selectFrom('postChange').selectAll().executeTakeFirstOrThrow(), {
    declaredOn,
    naccToldOn: null,
    naccLetter: null,
  })
  t.is(await submitWithReason(officer, `/integrity/interests/${id}/correction`, {party: 'ร้านใหม่'}), 303)
  t.like(await deps.db.selectFrom('interest').selectAll().executeTakeFirstOrThrow(), {party: 'ร้านใหม่'})
  t.is(await submitWithReason(officer, `/integrity/interests/${id}/correction`, {remove: 'yes'}), 303)
  await declare(officer, officer.officialId, {declaredOn: '11/1/2570'})
  const own = await deps.db.selectFrom('interest').selectAll().where('id', '!=', id).executeTakeFirstOrThrow()
  t.is(own.declaredOn, '2027-01-15')
  t.is(await submitWithReason(officer, `/integrity/interests/${own.id}/correction`), 403)
})

test('correcting an order’s date to after the notice to the anti-corruption commission gives HR a task', async (t) => {
  const {colleague, head, officer, order, listed} = await orderOffice(t)
  const id = await order({kind: 'promote'}, orderLineInput((await colleague('ก้าว หน้าดี')).officialId, director))
  const [{href}] = await listed()
  const notify = (naccToldOn: string) =>
    officer.postJson(`${href}/notice`, {naccLetter: 'มห 1', naccToldOn, version: 1})
  t.deepEqual(listInvalidFields(await notify('4/1/2570')), ['naccToldOn'])
  t.is((await notify('6/1/2570')).status, 200)
  t.is(await submitWithReason(head, `/personnel/orders/${id}/correction`, {orderedOn: '8/1/2570'}), 303)
  const hasTask = async () => /ต้องไม่อยู่ก่อน/.test((await officer.get('/')).text)
  t.true(await hasTask())
  t.is(await submitWithReason(officer, `${href}/correction`, {naccToldOn: '8/1/2570'}), 303)
  t.false(await hasTask())
})
