import test, {type ExecutionContext} from 'ava'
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
  return {deps, hr, governor, drafted, moved, official}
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

test('the approval request shows each official’s old and new position, including an unchanged level', async (t) => {
  const {hr, governor, drafted, moved, official} = await house(t)
  const at = await drafted()
  for (const number of [1, 2]) await moved(at, (await official(number)).id)
  const kept = /นักจัดการงานทั่วไปชำนาญการ สำนักงานจังหวัดมุกดาหาร/
  t.regex((await hr.get(`${at}/print`)).text, kept)
  t.regex((await hr.getJson(at)).json().lines[0].after, /นักจัดการงานทั่วไปชำนาญการ/)
  const {location = ''} = await hr.post(`${at}/proposal`, {route: 'governor'})
  const paper = (await governor.get(location ?? '')).text
  t.regex(paper, /เดิม[\s\S]*ใหม่[\s\S]*นักวิชาการเงินและบัญชีชำนาญการ ตำแหน่งเลขที่ 1001 สำนักงานคลังจังหวัดมุกดาหาร/)
  t.regex(paper, kept)
})
