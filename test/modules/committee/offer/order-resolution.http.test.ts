import test, {type ExecutionContext} from 'ava'
import {extractErrorText} from '../../../support/modules/committee/meetings.ts'
import {citation, setUpDraft} from '../../../support/modules/committee/offered-order.ts'
import {extractIdFromPathEnd as idOf} from '../../../support/modules/committee/proceedings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'
import {parseHtmlForms} from '../../../tools/compare/html.ts'

const limited = 'เห็นชอบเฉพาะลำดับที่ 1 ส่วนลำดับที่ 2 ไม่ต่อสัญญาจ้าง'
const excepting = 'เห็นชอบตามที่เสนอ ยกเว้นนายสอง'
const corrected = /ข้อความของมติที่อ้างได้รับการแก้ไข/
const unchanged = /มติที่อ้างไม่ใช่การเห็นชอบตามที่เสนอ แต่คำสั่งยังมีครบทั้ง 2 ราย/
const task = /ตรวจสอบคำสั่งที่อ้างมติซึ่งมีการแก้ไข/

async function setUpResolved(t: ExecutionContext, text: string) {
  const draft = await setUpDraft(t)
  const {hr, governor, order, post} = draft
  await draft.place()
  await draft.send()
  await draft.record({text})
  const page = async () => (await hr.get(order)).text
  async function readForm(name: string) {
    const form = parseHtmlForms(await page(), order).find(({action}) => action.endsWith(`${order}/${name}`))
    t.truthy(form, name)
    return Object.fromEntries(form?.fields.map(({name, value}) => [name, value]) ?? [])
  }
  const propose = () => post(`${order}/proposal`, {route: 'governor'})
  return {
    ...{...draft, page, readForm, propose},
    press: async (name: string) => post(`${order}/${name}`, await readForm(name)),
    memorandum: async () => (await governor.get(`${await propose()}/print`)).text,
  }
}

test('only a plain approval is cited by itself', async (t) => {
  const {record, printed, warnings} = await setUpResolved(t, 'เห็นชอบ')
  for (const [plain, other] of [
    ['อนุมัติ', limited],
    ['ที่ประชุมมีมติเห็นชอบตามที่เสนอ', 'เห็นชอบในหลักการ'],
    ['ที่ประชุมพิจารณาแล้ว มีมติเห็นชอบตามที่เสนอ', 'เห็นชอบ\nเมื่อผลงานผ่านการประเมิน'],
  ]) {
    await record({text: other})
    t.notRegex(await printed(), citation, other)
    t.regex(await warnings(), /โปรดตรวจสอบมติ/)
    await record({text: plain})
    t.regex(await printed(), citation, plain)
    t.is(await warnings(), '')
  }
})

test('HR cites another wording with one click, and the memorandum quotes it without pay', async (t) => {
  const {page, press, printed, warnings, memorandum} = await setUpResolved(t, `${limited} ให้ได้รับ ๒๖๑๒๐ และ 31,000 บาท`)
  t.regex(await page(), /<blockquote>.*เห็นชอบเฉพาะลำดับที่ 1/s)
  t.deepEqual(await listHtmlValidationErrors(await page()), [])
  await press('acceptance')
  t.regex(await printed(), citation)
  t.regex(await warnings(), unchanged)
  const memo = await memorandum()
  t.regex(memo, unchanged)
  t.regex(memo, /มติที่อ้างมีข้อความว่า “เห็นชอบเฉพาะลำดับที่/)
  t.notRegex(memo, /๒๖๑๒๐|31,000/)
})

test('the warning of a limited approval ends when HR takes a person out, whom the memorandum then names', async (t) => {
  const {hr, order, post, press, warnings, memorandum} = await setUpResolved(t, limited)
  await press('acceptance')
  t.regex(await warnings(), unchanged)
  const removals = parseHtmlForms((await hr.get(order)).text, order).filter(({action}) =>
    /lines\/\w+\/removal$/.test(action),
  )
  await post(removals.at(-1)?.action ?? '', {})
  t.is(await warnings(), '')
  t.regex(await memorandum(), /นำออกจากคำสั่งแล้ว โปรดเทียบกับมติ: นายสอง/)
})

test('the form that records a signature from paper shows that the committee’s approval is in doubt', async (t) => {
  const {hr, press, propose} = await setUpResolved(t, limited)
  await press('acceptance')
  t.regex((await hr.get(`${await propose()}/paper`)).text, /มติคณะกรรมการยังไม่ครอบคลุมคำสั่งนี้.*name="signedOn"/s)
})

test('the memorandum of an open order does not quote a secret resolution', async (t) => {
  const {deps, press, memorandum} = await setUpResolved(t, limited)
  await deps.db.updateTable('agendaItem').set({secrecy: 'secret'}).execute()
  await press('acceptance')
  const memo = await memorandum()
  t.regex(memo, /มติที่อ้างมีชั้นความลับ/)
  t.notRegex(memo, /ไม่ต่อสัญญาจ้าง/)
})

test('HR’s acceptance covers only the words that HR saw', async (t) => {
  const {hr, order, record, readForm, press, warnings} = await setUpResolved(t, limited)
  const stale = await readForm('acceptance')
  await press('acceptance')
  await record({text: excepting})
  t.regex(await warnings(), corrected)
  await hr.post(`${order}/acceptance`, stale)
  t.regex(await warnings(), corrected)
  await press('acceptance')
  t.notRegex(await warnings(), corrected)
})

test('a correction after submission warns the signer and outdates the order, which returns to HR', async (t) => {
  const {hr, governor, order, record, propose, press, printed, warnings} = await setUpResolved(t, 'เห็นชอบตามที่เสนอ')
  const request = await propose()
  t.is((await hr.getJson(order)).json().differences, null)
  await record({text: excepting})
  t.regex(await warnings(), corrected)
  t.regex(JSON.stringify((await hr.getJson(order)).json().differences), corrected)
  t.regex(await findTodayTaskLinkingTo(hr, order), task)
  t.regex((await governor.get(request)).text, corrected)
  t.is(await press('update'), order)
  t.notRegex(await printed(), citation)
  await press('acceptance')
  await propose()
  t.is((await hr.getJson(order)).json().differences, null)
})

test('a corrected text or vote after the issue gives HR a task until HR has checked the order', async (t) => {
  const {deps, hr, record, page, press} = await setUpResolved(t, 'เห็นชอบ')
  await deps.db.updateTable('personnelOrder').set({state: 'in-force', issued: 1}).execute()
  for (const [typed, notice] of [
    [{text: excepting}, corrected],
    [{outcome: 'voted', way: 'show', for: '1', against: '4', abstained: '0', text: 'เห็นชอบ'}, /มติที่คำสั่งนี้อ้างไม่มีผลแล้ว/],
  ] as const) {
    t.notRegex((await hr.get('/')).text, task)
    await record(typed)
    t.regex((await hr.get('/')).text, task)
    t.regex(await page(), notice)
    await press('acceptance')
    t.notRegex(await page(), notice)
  }
})

test('an offer’s note cannot state the pay of anybody in any offered order', async (t) => {
  const {hr, post, offer} = await setUpDraft(t)
  const other = await post('/personnel/orders', {kind: 'promote', subject: 'เลื่อน', effectiveOn: '1/2/2570'})
  const both = {...offer, ids: [idOf(other), offer.ids]}
  for (const note of ['เงินเดือนใหม่ 26,120 บาท', 'เดิม ๒๕๔๗๐']) {
    const answer = await hr.post('/meetings/offers', {...both, note})
    t.is(answer.status, 422)
    t.regex(extractErrorText(answer.text), /โปรดลบจำนวนเงินออก/)
  }
  await post('/meetings/offers', {...both, note: 'ปีงบประมาณ 2570'})
})

test('a member finds a resolution by a name in its table', async (t) => {
  const {members} = await setUpResolved(t, 'เห็นชอบ')
  const search = async (name: string) =>
    (await members[0]!.client.get(`/resolutions?q=${encodeURIComponent(name)}`)).text
  t.regex(await search('ก้าวหน้า'), /ร่างคำสั่ง เรื่อง/)
  t.notRegex(await search('ถอยหลัง'), /ร่างคำสั่ง เรื่อง/)
})

test('a deferred order returns among the matters for decision', async (t) => {
  const {deps, committeeId, post, place, send, record} = await setUpDraft(t)
  await place()
  await send()
  await record({outcome: 'deferred'})
  await post('/meetings', {committeeId, heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้อง 1'})
  const carried = deps.db.selectFrom('agendaItem').select('part').where('carriedFrom', 'is not', null)
  t.deepEqual(await carried.execute(), [{part: 4}])
})
