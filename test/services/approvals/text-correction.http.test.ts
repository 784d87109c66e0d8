import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import type {FormModel} from '#web'
import type {Staff} from '../../support/audit/audit-office.ts'
import {approvedOnPaper, fill, marksOf, unitWithPast} from '../../support/audit/audit-paper.ts'
import {item, read, send} from '../../support/audit/audit-plans.ts'
import {scores, thing} from '../../support/audit/auditables.ts'
import {htmlProblems} from '../../support/html.ts'
import {agreementOffice, indicators, pageOf, sent} from '../../support/performance/agreements.ts'
import {awaitsComparison, compared} from '../../support/personnel/comparison.ts'
import {sign} from '../../support/services/paper-office.ts'

type Typed = Record<string, string | string[]>
const correctionReason = 'พิมพ์ไม่ตรงกับกระดาษ'

/** The form of the first part that the record's page offers under such an address. */
async function partOf({client}: Staff, record: string, address: RegExp): Promise<string> {
  const parts = (await marksOf(client, record)).flatMap((mark) => mark.parts)
  return parts.find(({href}) => address.test(href))?.href ?? ''
}

async function correct(who: Staff, record: string, address: RegExp, typed: Typed = {}) {
  const path = await partOf(who, record, address)
  const {form, hidden}: {form: FormModel; hidden: FormModel['list']} = await read(who, path)
  const values = [...form.list, ...hidden].map(({name, kind, value, options}) => [
    name,
    kind === 'checkboxes' ? options.filter(({selected}) => selected).map((each) => each.value) : value,
  ])
  return who.client.post(path, {
    ...Object.fromEntries(values),
    version: String(form.version),
    correctionReason,
    ...typed,
  })
}

test('an item of a plan from paper is corrected once a second person has compared it, and its days stay', async (t) => {
  const {plan, chief, auditor, governor, staff, record, deps} = await unitWithPast(t)
  const days = {riskAssessedOn: '20/8/2569', publishedOn: '28/9/2569', publishedLetter: 'ว 42'}
  await record(`${plan}/from-paper`, {...approvedOnPaper, ...days})
  const second = await staff('hr-head', 'ผู้ตรวจเทียบ')
  const before = await read(chief, plan)
  const what = 'เงินทดรองราชการ'
  const path = await partOf(chief, plan, /edit$/)
  t.deepEqual(await htmlProblems((await chief.client.get(path)).text), [])
  t.is((await auditor.client.get(path)).status, 403)
  t.is((await correct(chief, plan, /edit$/, {what, correctionReason: ''})).status, 422)
  const answer = await correct(chief, plan, /edit$/, {what})
  t.deepEqual((await read(chief, plan)).items, before.items)
  t.regex((await governor.client.get(answer.location ?? '')).text, /ก่อนแก้ไข.*หลังแก้ไข.*เงินทดรองราชการ.*หนังสือ\.pdf/s)
  await compared(second.client, answer)
  t.like(await read(chief, plan), {items: [{what}], facts: before.facts, foundation: before.foundation})
  for (const page of [`${plan}/print`, before.papers[0].href])
    t.true((await chief.client.get(page)).text.includes(what))
  t.false((await chief.client.get(`${plan}/print?edition=1`)).text.includes(what))
  t.regex((await governor.client.get('/alerts')).text, /โดยระบุว่าคัดลอกผิด/)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('every part of a plan is corrected, while it keeps an item and has its scan', async (t) => {
  const office = await unitWithPast(t)
  const {plan, chief, agency, staff, record, mark, deps} = office
  const road = await send(t, chief, '/audit/universe', thing(agency, {year: '2570'}))
  await send(t, chief, `${road}/risk`, scores('3'))
  await record(`${plan}/from-paper`, approvedOnPaper)
  const {client} = await staff('hr-head', 'ผู้ตรวจเทียบ')
  t.regex((await correct(chief, plan, /removal$/)).text, /อย่างน้อยหนึ่งรายการ/)
  await compared(client, await correct(chief, plan, /new$/, {...item(office), what: 'พัสดุ'}))
  await compared(client, await correct(chief, plan, /removal$/))
  await compared(client, await correct(chief, plan, /omissions/, {reason: 'ตรวจปีหน้า'}))
  const earlier = {earlierOn: '1/9/2569', earlierBy: 'governor', earlierLetter: 'มห 1'}
  await compared(client, await correct(chief, plan, /foundation$/, {reserveDays: '7', ...earlier}))
  t.like(await read(chief, plan), {items: [{what: 'พัสดุ'}], leftOut: [{reason: 'ตรวจปีหน้า'}]})
  t.like(await deps.db.selectFrom('planEdition').selectAll().execute(), [{reserveDays: 7, earlierOn: null}])
  const approval = await mark(plan, 'อนุมัติ')
  const noScan = {...approvedOnPaper, wrongScans: approval.scans[0]?.id ?? '', reason: 'แนบผิด'}
  await compared(client, await fill(chief.client, approval.correct, noScan, []))
  t.regex((await correct(chief, plan, /edit$/, {what: 'อื่น'})).text, /ไม่มีไฟล์สแกน/)
})

test('an edition that was signed in Mukda is not corrected, although the one before came from paper', async (t) => {
  const office = await unitWithPast(t)
  const {plan, chief, governor, record} = office
  const add = (path: string) => chief.client.post(`${plan}/${path}`, {...item(office), correctionReason})
  await record(`${plan}/from-paper`, approvedOnPaper)
  t.is((await add('items')).status, 409, 'the form of the draft stays shut')
  const waiting = await add('correction/items/new')
  t.true(awaitsComparison(waiting))
  await send(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  const request = await send(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  t.is((await sign(office, governor, request, {outcome: 'approve'})).status, 303)
  t.regex((await add('correction/items/new')).text, /ไม่ได้คัดลอกจากเอกสาร/)
  await t.throwsAsync(compared(governor.client, waiting), {message: /409/})
  t.is(await partOf(chief, plan, /./), '')
})

test('a long-term plan from paper is corrected until an annual plan cites it', async (t) => {
  const {chief, agency, staff, record} = await unitWithPast(t)
  const plan = await send(t, chief, '/audit/long-term-plans', {fromYear: '2569', toYear: '2573', strategy: 'เดิม'})
  const audit = {what: 'การเงิน', agencyId: agency, kind: 'financial', years: '2570'}
  await send(t, chief, `${plan}/items`, audit)
  await record(`${plan}/from-paper`, approvedOnPaper)
  const {client} = await staff('hr-head', 'ผู้ตรวจเทียบ')
  await compared(client, await correct(chief, plan, /correction\/edit$/, {strategy: 'ตามความเสี่ยง'}))
  await compared(client, await correct(chief, plan, /new$/, audit))
  await compared(client, await correct(chief, plan, /removal$/))
  await compared(client, await correct(chief, plan, /items.*edit$/, {what: 'พัสดุ'}))
  t.regex((await chief.client.get(`${plan}/print`)).text, /ตามความเสี่ยง.*พัสดุ/s)
  await send(t, chief, '/audit/plans', {year: '2571'})
  t.regex((await chief.client.post(`${plan}/correction/items/new`, {...audit, correctionReason})).text, /อ้างอิงฉบับนี้/)
})

/** With a result of 85 for its first indicator, which scores 4. */
async function agreementFromPaper(t: ExecutionContext) {
  const office = await agreementOffice(t, {today: '2027-01-25'})
  const {hr} = office
  const path = await office.drafted()
  for (const each of indicators) await sent(t, hr.client, `${path}/indicators`, each)
  const record = () => fill(hr.client, `${path}/from-paper`, {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'})
  await record()
  await sent(t, hr.client, `${(await pageOf(hr, path)).indicators[0].href}/results/6`, {value: '85', version: '0'})
  return {...office, path, record, score: async () => (await pageOf(hr, `${path}/reports/6`)).items[0].score}
}

test('an agreement from paper is corrected and scored again, until it is reported on', async (t) => {
  const {hr, head, path, score} = await agreementFromPaper(t)
  const before = await pageOf(hr, path)
  const [first, second] = before.indicators
  const accepted = async (address: RegExp, typed: Typed) =>
    t.is((await correct(hr, path, address, typed)).location, path)
  t.is((await correct(hr, path, /indicators/, {weight: '30'})).status, 422)
  await accepted(/indicators/, {name: 'งบประจำ', target4: '82', target5: '85'})
  t.is(await score(), '5.00')
  await accepted(/weights$/, {[`weight-${first.id}`]: '35.5', [`weight-${second.id}`]: '40'})
  await accepted(/measurement$/, {prorated: 'yes'})
  await accepted(/terms$/, {periods: ['6', '12'], makerName: 'นายอื่น ไกล'})
  const after = await pageOf(hr, path)
  t.deepEqual([after.reports.length, after.facts.slice(0, 2)], [2, before.facts.slice(0, 2)])
  t.regex((await hr.client.get(`${path}/print`)).text, /งบประจำ/)
  t.true(awaitsComparison(await correct(head, path, /indicators/, {target1: '60'})), 'it is his own')
  await sent(t, hr.client, `${path}/reports/6/edit`, {achievements: 'ตามแผน', version: '1'})
  t.regex((await hr.client.post(`${path}/correction/terms`, {correctionReason})).text, /ส่งรายงานแล้ว/)
})

test('an agreement that is withdrawn and recorded with other targets is scored again too', async (t) => {
  const {hr, path, record, score} = await agreementFromPaper(t)
  const [mark] = await marksOf(hr.client, path)
  await fill(hr.client, mark?.withdraw ?? '', {reason: correctionReason}, [])
  const typed = {...indicators[0], target4: '82', target5: '85', version: '1'}
  await sent(t, hr.client, (await pageOf(hr, path)).indicators[0].href, typed)
  await record()
  t.is(await score(), '5.00')
})

test('an agreement that was signed in Mukda is not corrected', async (t) => {
  const {hr, signed} = await agreementOffice(t)
  const path = await signed()
  const [{id}] = (await pageOf(hr, path)).indicators
  const typed = {...indicators[0], target1: '60', version: '1', correctionReason}
  t.regex((await hr.client.post(`${path}/correction/indicators/${id}`, typed)).text, /ไม่ได้คัดลอกจากเอกสาร/)
})
