import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {orderById} from '#modules/personnel/order/order.store.ts'
import {annexColumnsMark} from '#modules/personnel/order/paper/paper.annex.ts'
import {loadOrderAnnexTable} from '#modules/personnel/order/paper/paper.load.ts'
import {parseDecisionContent} from '#services/approvals'
import {wordMediaType} from '#services/documents'
import {serve, testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'
import {storeAsEarlierRelease} from '../../../../support/services/earlier-request.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'
import {findStepWithdrawalPath} from '../../../../support/services/signatures.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const home = {unitId: units[0]?.provinceId ?? ''}
  const served = await serve(t, deps)
  const hr = served.as((await createTestPerson(deps, {roles: ['hr-head'], ...home})).cookie)
  const governor = served.as((await createTestPerson(deps, {roles: ['governor'], ...home})).cookie)
  const drafted = async (more: object = {}) => {
    const {location} = await hr.post('/personnel/orders', {
      kind: 'relocate',
      subject: 'ย้ายข้าราชการ',
      effectiveOn: '1/2/2570',
      cites: 'มาตรา 53 แห่งพระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551',
      ...more,
    })
    return location?.split('?')[0] ?? ''
  }
  const moved = (at: string, officialId: string) =>
    hr.post(`${at}/lines`, {officialId, toUnitId: id('สำนักงานจังหวัดมุกดาหาร'), toPositionTitle: 'นักจัดการงานทั่วไป'})
  const official = (number: number) => insertOfficialFromForm(deps, number, id(treasuryOfficeName))
  const as = async (role: Role) => served.as((await createTestPerson(deps, {roles: [role], ...home})).cookie)
  return {deps, as, hr, governor, drafted, moved, official}
}

test('a printed order names one official in a sentence, and several officials in an annex', async (t) => {
  const {hr, drafted, moved, official} = await house(t)
  const at = await drafted()
  await moved(at, (await official(1)).id)
  const alone = (await hr.get(`${at}/print`)).text
  t.regex(alone, /<div class="garuda-room"><\/div>\s*<h2/, 'room for the garuda on the paper')
  t.regex(alone, /อาศัยอำนาจตามความในมาตรา 53/)
  t.regex(alone, /ย้าย นายสมชาย ใจดี ตำแหน่งนักวิชาการเงินและบัญชีชำนาญการ/)
  t.regex(alone, /ตั้งแต่วันที่ 1 กุมภาพันธ์ พ\.ศ\. 2570/)
  t.notRegex(alone, /บัญชีรายละเอียดแนบท้าย/)
  await moved(at, (await official(2)).id)
  const several = (await hr.get(`${at}/print`)).text
  t.regex(several, /จำนวน 2 ราย/)
  t.regex(several, /บัญชีรายละเอียดแนบท้ายคำสั่งจังหวัดมุกดาหาร/)
  t.regex(several, /นักจัดการงานทั่วไป/)
  const word = await hr.get(`${at}/print?as=word`)
  t.is(word.headers.get('content-type'), wordMediaType)
})

test('an order is submitted with a covering memorandum, followed by the final text for the governor to sign', async (t) => {
  const {hr, drafted, moved, official} = await house(t)
  const at = await drafted()
  await moved(at, (await official(1)).id)
  const {location} = await hr.post(`${at}/proposal`, {route: 'governor', note: 'เพื่อทดแทนอัตราว่าง'})
  const {text} = await hr.get(`${location}/print`)
  const parts = ['ข้อเท็จจริง', 'จำนวน 1 ราย', 'ข้อกฎหมาย', 'มาตรา 53', 'ข้อพิจารณา', 'ทดแทนอัตราว่าง', 'ข้อเสนอ', 'ใบสั่งการ']
  t.regex(text, new RegExp([...parts, 'page-break', 'คำสั่งจังหวัดมุกดาหาร', 'สั่ง ณ วันที่', '<p>\\(\\S'].join('.*'), 's'))
  t.notRegex(text, /ร่าง/)
  t.is((await hr.get(`${location}/print?as=word`)).headers.get('content-type'), wordMediaType)
})

test('an order submitted in the older format, without a memorandum, can still be signed', async (t) => {
  const {deps, hr, governor, drafted, moved, official} = await house(t)
  const at = await drafted()
  await moved(at, (await official(1)).id)
  const {location} = await hr.post(`${at}/proposal`, {route: 'governor', note: ''})
  const {title, ...request} = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const {blocks} = parseDecisionContent(request)
  const effective = /มีผลตั้งแต่วันที่ .*? \d{4}/.exec(JSON.stringify(blocks))?.[0]
  await storeAsEarlierRelease(deps, {
    opening: `${title} ${effective}`,
    blocks: blocks.filter((block) => block.kind === 'table' || JSON.stringify(block).includes('อาศัยอำนาจ')),
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ',
  })
  t.is((await governor.post(`${location}/signature`, {outcome: 'approve', version: '1'})).status, 303)
})

test('an approval wrongly recorded from paper can be withdrawn until the order is numbered', async (t) => {
  const {deps, hr, drafted, moved, official} = await house(t)
  const at = await drafted()
  await moved(at, (await official(1)).id)
  const {location} = await hr.post(`${at}/proposal`, {route: 'governor', note: ''})
  const version = async (table: 'decision' | 'personnelOrder' = 'decision') =>
    String((await deps.db.selectFrom(table).select('version').executeTakeFirstOrThrow()).version)
  const pen = {signer: 'นายวิชัย มั่นคง', signedOn: '15/1/2570', words: 'ตามนี้'}
  const record = async (outcome: string) =>
    hr.upload(
      `${location}/paper`,
      {...pen, outcome, version: await version()},
      {field: 'scan', name: 'ก.pdf', bytes: sampleFileBytes.pdf},
    )
  const takeBack = async () =>
    hr.post(await findStepWithdrawalPath(deps, location ?? ''), {reason: 'เลือกผิด', version: await version()})
  await record('reject')
  t.is((await takeBack()).location?.split('?')[0], `${location}/paper`)
  t.is((await record('approve')).status, 303)
  const issue = {manner: 'next', orderedOn: '15/1/2570', signedByName: pen.signer, signedByPost: 'ผู้ว่าราชการจังหวัด'}
  t.is((await hr.post(`${at}/issue`, {...issue, version: await version('personnelOrder')})).status, 303)
  t.regex((await takeBack()).text, /คำสั่งนี้ออกเลข/)
  t.is((await hr.getJson(location ?? '')).json().badge.label, 'อนุมัติแล้ว')
})

test('only HR can print a draft order, and an order recorded from another office has no print page', async (t) => {
  const {hr, governor, drafted, moved, official} = await house(t)
  const at = await drafted()
  await moved(at, (await official(1)).id)
  t.is((await governor.get(`${at}/print`)).status, 404)
  const {location} = await hr.post('/personnel/orders/recorded', {
    kind: 'salary',
    subject: 'เลื่อนเงินเดือน',
    effectiveOn: '10/1/2570',
    issuer: 'กรมบัญชีกลาง',
    number: '9',
    numberYear: '2570',
    orderedOn: '5/1/2570',
    signedByName: 'นายลงนาม ด้วยปากกา',
    signedByPost: 'อธิบดี',
  })
  t.is((await hr.get(`${location?.split('?')[0]}/print`)).status, 404)
})

async function submitAnnex(t: ExecutionContext, route = 'governor') {
  const office = await house(t)
  const at = await office.drafted()
  for (const number of [1, 2]) await office.moved(at, (await office.official(number)).id)
  const request = (await office.hr.post(`${at}/proposal`, {route})).location ?? ''
  return {...office, at, request}
}

/** Reads the first row of the annex by its column headings. */
const readAnnexRow = (html: string) =>
  Object.fromEntries(
    [...html.matchAll(/<td[^>]*data-label="([^"]*)"[^>]*>(.*?)<\/td>/gs)]
      .map(([, label, text = '']) => [label, text.replace(/<[^>]*>/g, '')])
      .reverse(),
  )

test('the annex has columns for the former and new values, and the memorandum only refers to it', async (t) => {
  const {hr, governor, at, request} = await submitAnnex(t)
  for (const html of [(await hr.get(`${at}/print`)).text, (await governor.get(request)).text])
    t.deepEqual(readAnnexRow(html), {
      ที่: '1',
      'ชื่อ–นามสกุล': 'นายสมชาย ใจดี',
      ตำแหน่งและสังกัดเดิม: 'นักวิชาการเงินและบัญชี\nสำนักงานคลังจังหวัดมุกดาหาร',
      เลขที่เดิม: '1001',
      ระดับเดิม: 'ชำนาญการ',
      'เงินเดือนเดิม\n(บาท)': '25,470',
      ตำแหน่งและสังกัดใหม่: 'นักจัดการงานทั่วไป\nสำนักงานจังหวัดมุกดาหาร',
      ระดับใหม่: 'ชำนาญการ',
      'เงินเดือนใหม่\n(บาท)': 'คงเดิม',
    })
  const {text} = await hr.get(`${request}/print`)
  t.regex(text, /ปรากฏตามบัญชีรายละเอียดแนบท้ายคำสั่ง/)
  t.is(text.match(/<table/g)?.length, 1)
})

test('a reader who may not see pay gets the annex without it', async (t) => {
  const {deps, as, hr, at, request} = await submitAnnex(t, 'head-of-office')
  const forwarder = await as('head-of-office')
  for (const path of [request, `${request}/print`]) {
    t.regex((await hr.get(path)).text, /25,470/)
    const {text} = await forwarder.get(path)
    t.regex(text, /นักจัดการงานทั่วไป/)
    t.notRegex(text, /25,470/)
  }
  const order = await orderById(deps.db, at.split('/').at(-1) ?? '')
  const table = JSON.stringify(order && (await loadOrderAnnexTable(deps.db, order, {withPay: false})))
  t.regex(table, /ระดับใหม่/)
  t.notRegex(table, /25,470|เงินเดือน/)
})

test('an order that was submitted with an annex of four columns keeps it, and can be signed', async (t) => {
  const {deps, hr, governor, at, request} = await submitAnnex(t)
  const stored = await deps.db.selectFrom('decision').select('names').executeTakeFirstOrThrow()
  const {[annexColumnsMark]: _, ...names} = JSON.parse(stored.names ?? '{}')
  await deps.db
    .updateTable('decision')
    .set({names: JSON.stringify(names)})
    .execute()
  t.deepEqual(Object.keys(readAnnexRow((await hr.get(`${at}/print`)).text)), ['ใหม่', 'เดิม', 'ชื่อ–นามสกุล', 'ที่'])
  t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
})
