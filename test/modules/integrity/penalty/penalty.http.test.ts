import test from 'ava'
import {fixedDateClock} from '#lib'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildDisciplinaryCaseFacts} from '#modules/integrity/rule-subject/case-facts.ts'
import {docketStepApproval} from '#modules/integrity/step/proposal.ts'
import {officialPath} from '#modules/personnel'
import {orderPath, ordersPath} from '#modules/personnel/order/order.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {
  offenceInput,
  reprimandInput,
  salaryDeductionInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'

const atWork = 'ปฏิบัติราชการ'
const left = 'พ้นจากราชการ'
const suspended = 'พักราชการ'
const innocent = {way: 'no-guilt', words: 'พยานหลักฐานไม่พอ'}

test('a salary deduction enters the personnel register only when signed, under one order number, and leaves the salary unchanged', async (t) => {
  const {minor, orders, file, notes, head} = await setUpDisciplinaryDecisionOffice(t)
  const {send, sign, paper, page, nextSteps} = await minor()
  t.deepEqual(await nextSteps(), ['penalty-ordered', 'discharged'])
  await send('penalty-ordered', salaryDeductionInput)
  t.deepEqual(await orders(), [])
  await sign()
  const [order] = await orders()
  t.like(order, {kind: 'punish', secret: 1, state: 'applied', number: '1', effectiveOn: '2027-01-01'})
  t.like(order, {signedByName: 'นายเกรียง เมืองมั่น', issuer: 'จังหวัดมุกดาหาร'})
  t.is((await page()).steps[0].letter, '1/2570')
  t.regex(await paper(), /1\/2570.*มาตรา 82 \(2\).*28,455 บาท เป็นเงินเดือนละ 1,130 บาท รวม 3,390 บาท.*ก.พ.ค. ภายใน 30 วัน/)
  t.regex((await head.get(orderPath(order?.id ?? ''))).text, /1,130 บาท เป็นเวลา 3 เดือน รวม 3,390/)
  t.like(await file(), {salary: 2_845_500, status: atWork})
  t.deepEqual(await notes(), ['ตัดเงินเดือน · ร้อยละ 4 เป็นเวลา 3 เดือน'])
  t.deepEqual(await nextSteps(), ['penalty-served', 'payer-told', 'reported-up'])
})

test('the personnel register reveals nothing of the case, and cannot be used to cancel or correct a penalty order', async (t) => {
  const {serious, orders, colleague, chief} = await setUpDisciplinaryDecisionOffice(t)
  const {take, reference, id} = await serious()
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  const other = await colleague('อื่น ไกลเรื่อง', ['hr-officer'])
  const orderId = (await orders())[0]?.id ?? ''
  const {text} = await other.get(orderPath(orderId))
  t.regex(text, /ลงโทษไล่ออกจากราชการ[\s\S]*มาตรา 85 \(1\)/)
  for (const secret of [reference, id, 'เรียกรับเงิน']) t.false(text.includes(secret), secret)
  t.is((await chief.get(orderPath(orderId))).status, 404)
  t.is((await other.get(`${orderPath(orderId)}/print`)).status, 404)
  const heading = {subject: 'ยกเลิก', effectiveOn: '15/1/2570', correctsOrderId: orderId}
  for (const kind of ['cancel', 'correct'])
    t.deepEqual(listInvalidFields(await other.postJson(ordersPath, {...heading, kind})), ['correctsOrderId'])
  t.deepEqual(listInvalidFields(await other.postJson(ordersPath, {...heading, kind: 'punish'})), ['kind'])
})

test('a penalty entry is visible only to the official and to roles that may read conduct records, and removing it requires a reason', async (t) => {
  const {
    minor,
    notes,
    notesAddress: notesPath,
    head,
    governor,
    chief,
    accused,
    colleague,
  } = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).take('penalty-ordered', reprimandInput)
  for (const who of [governor, accused]) t.deepEqual(await notes(who), ['ภาคทัณฑ์'])
  const file = officialPath(accused.officialId)
  for (const who of [chief, await colleague('หน่วย หัวหน้า', ['unit-head'])]) {
    t.is((await who.get(notesPath)).status, 404)
    t.notRegex((await who.get(file)).text, /ภาคทัณฑ์|ลงโทษ/)
  }
  const removal = (await head.getJson(notesPath)).json().items[0].verbs.at(-1).href
  t.deepEqual(listInvalidFields(await head.postJson(removal, {version: 1})), ['reason'])
  await head.postJson(removal, {version: 1, reason: 'กฎหมายว่าด้วยการล้างมลทิน'})
  t.deepEqual(await notes(), [])
  t.notRegex((await accused.get(file)).text, /ภาคทัณฑ์/)
})

test('a penalty must match the offence and the resolution, and have all its required fields', async (t) => {
  const {minor, serious} = await setUpDisciplinaryDecisionOffice(t)
  const slight = await minor()
  const grave = await serious('ปลดออก')
  const refused = async (docket: typeof slight, fields: object) =>
    listInvalidFields(
      await docket.send('penalty-ordered', {
        ...offenceInput,
        ...(docket === slight && {section: salaryDeductionInput.section}),
        ...fields,
      }),
    )
  t.deepEqual(await refused(slight, {penalty: 'ปลดออก'}), ['penalty'])
  t.deepEqual(await refused(slight, {penalty: 'ภาคทัณฑ์', cutMonths: '1'}), ['leniency', 'cutMonths'])
  t.deepEqual(await refused(slight, {penalty: 'ตัดเงินเดือน', words: ''}), ['words', 'cutPercent', 'cutMonths'])
  t.deepEqual(await refused(slight, {...salaryDeductionInput, cutPercent: '5'}), ['cutPercent'])
  t.deepEqual(await refused(grave, {penalty: 'ไล่ออก'}), ['penalty'])
  t.deepEqual(await refused(grave, {penalty: 'ปลดออก', effectiveOn: '16/1/2570'}), ['effectiveOn'])
  t.deepEqual(await grave.nextSteps(), ['penalty-ordered'])
})

test('a salary reduction lowers the salary, and a penalty calculated from the old salary can no longer be signed', async (t) => {
  const {minor, file, governor} = await setUpDisciplinaryDecisionOffice(t)
  const first = await minor()
  const second = await minor()
  await second.send('penalty-ordered', salaryDeductionInput)
  await first.take('penalty-ordered', salaryReductionInput)
  t.is((await file()).salary, 2_732_500)
  const late = await second.sign()
  t.is(late.status, 409)
  t.regex((await governor.get((await second.page()).waiting[0].decision)).text, /27,325/)
})

test('a salary deduction runs from its own month even if the same order ends a suspension', async (t) => {
  const {take, paper} = await (await setUpDisciplinaryDecisionOffice(t)).minor()
  await take('suspended', {...suspensionInput, effectiveOn: '1/12/2569'})
  await take('penalty-ordered', {...salaryDeductionInput, effectiveOn: '20/12/2569'})
  t.regex(await paper(), /3,390 บาท ตั้งแต่เดือนที่มีคำสั่งนี้.*ในตำแหน่งเดิม ตั้งแต่วันที่ 20 ธันวาคม/)
})

test('a dismissal order ends the official’s service and user roles, and cites the committee’s resolution', async (t) => {
  const {serious, colleague, file, deps} = await setUpDisciplinaryDecisionOffice(t)
  const auditor = await colleague('ตรวจ ผิดเอง', ['auditor'])
  const {take, paper} = await serious('ไล่ออก', auditor)
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  t.is((await file(auditor)).status, left)
  t.regex(await paper(), /มาตรา 97.*มติ อ.ก.พ.จังหวัด เมื่อวันที่ 20 ธันวาคม/)
  const grants = deps.db.selectFrom('roleGrant').select('role').where('accountId', '=', auditor.accountId)
  t.deepEqual(await grants.where('revokedAt', 'is', null).execute(), [])
})

test('a penalty based on an anti-corruption commission finding cites the right to go to court, and a finding of unusual wealth requires expulsion without a resolution', async (t) => {
  const {begun, colleague} = await setUpDisciplinaryDecisionOffice(t)
  const found = await begun('serious')
  const rich = await begun('serious', await colleague('ร่ำ รวยผิด'))
  await found.put('finding-received', {finder: 'nacc', serious: true, corruption: true, section: '85 (1)'})
  t.false((await found.nextSteps()).includes('penalty-ordered'))
  await found.resolve('ไล่ออก')
  await found.take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  t.regex(await found.paper(), /ศาลปกครองภายใน 90 วัน/)
  await rich.put('finding-received', {finder: 'nacc-unusual-wealth', serious: true, corruption: true, section: null})
  t.deepEqual(listInvalidFields(await rich.send('penalty-ordered', {...offenceInput, penalty: 'ปลดออก'})), ['penalty'])
  t.deepEqual(listInvalidFields(await rich.send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})), ['section'])
  await rich.take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก', section: '122'})
})

test('an official who has left can be punished only for a serious offence, and only within three years', async (t) => {
  const {minor, serious, colleague, orders} = await setUpDisciplinaryDecisionOffice(t)
  const gone = await colleague('ลา ออกแล้ว', [], {status: left})
  const slight = await minor(gone)
  const inTime = await serious('ปลดออก', gone)
  const lapsed = await serious('ปลดออก', gone)
  const dismissal = {...offenceInput, penalty: 'ปลดออก'}
  t.regex((await inTime.send('penalty-ordered', dismissal)).text, /พ้นจากราชการแล้ว โปรดบันทึก/)
  await slight.put('accused-left', {how: 'resigned'})
  await inTime.put('accused-left', {how: 'resigned'}, '2024-01-15')
  await lapsed.put('accused-left', {how: 'resigned'}, '2024-01-14')
  t.deepEqual(await slight.nextSteps(), ['discharged'])
  t.deepEqual(listInvalidFields(await slight.send('discharged', {...innocent, way: 'warning'})), ['way'])
  await slight.take('discharged', {...innocent, way: 'left'})
  t.deepEqual(listInvalidFields(await inTime.send('discharged', {...innocent, way: 'lapsed'})), ['way'])
  await inTime.take('penalty-ordered', dismissal)
  t.regex((await lapsed.send('penalty-ordered', dismissal)).text, /14 มกราคม พ.ศ. 2570/)
  await lapsed.take('discharged', {...innocent, way: 'lapsed'})
  t.like(await orders(), [{kind: 'punish'}, undefined])
})

test('a penalty for someone outside the personnel register uses a manually entered salary and gets a provincial order number', async (t) => {
  const {minor, deps, orders} = await setUpDisciplinaryDecisionOffice(t)
  const {send, take, page, paper} = await minor()
  await deps.db.updateTable('accused').set({officialId: null}).execute()
  t.deepEqual(listInvalidFields(await send('penalty-ordered', salaryDeductionInput)), ['salary'])
  await take('penalty-ordered', {...salaryDeductionInput, salary: '28,455'})
  t.regex(await paper(), /รวม 3,390/)
  t.is((await page()).steps[0].letter, '1/2570')
  t.deepEqual(await orders(), [])
})

test('a suspension ends with its case, whatever the outcome', async (t) => {
  const {begun, colleague, file} = await setUpDisciplinaryDecisionOffice(t)
  type Case = Awaited<ReturnType<typeof begun>>
  const back = async ({nextSteps, take}: Case) => {
    t.true((await nextSteps()).includes('brought-back'))
    await take('brought-back', {words: 'หมดเหตุแล้ว'})
  }
  const ends: [string, (docket: Case) => Promise<unknown>][] = [
    [atWork, (it) => it.heard().then(() => it.take('discharged', innocent))],
    [atWork, (it) => it.heard().then(() => it.take('penalty-ordered', salaryReductionInput))],
    [left, (it) => it.resolve('ไล่ออก').then(() => it.take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'}))],
    [atWork, (it) => it.put('grounds-decided', {grounds: 'none', corruption: false}).then(() => back(it))],
    [left, (it) => it.put('accused-died', {}, '2027-01-15').then(() => back(it))],
    [atWork, (it) => it.take('suspension-reviewed', {need: 'no-more', words: 'สอบพยานครบแล้ว'}).then(() => back(it))],
  ]
  for (const [at, [status, end]] of ends.entries()) {
    const who = await colleague(`พัก คนที่${'กขคงจฉ'[at]}`)
    const removed = at % 2 === 1
    const docket = await begun('minor', who)
    await docket.take('suspended', {...suspensionInput, how: removed ? 'removed' : 'suspended'})
    t.is((await file(who)).status, removed ? left : suspended)
    await end(docket)
    t.is((await file(who)).status, status, `end ${at}`)
    t.is((await docket.send('brought-back', {words: 'ซ้ำ'})).status, 409)
  }
})

test('signing a decision that there are no grounds also ends a suspension', async (t) => {
  const {begun, file} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page} = await begun('minor')
  await take('suspended', suspensionInput)
  await take('grounds-decided', {grounds: 'none', words: 'ไม่พบหลักฐาน'})
  t.is((await file()).status, atWork)
  t.deepEqual(
    (await page()).next.map(({kind}: {kind: string}) => kind),
    ['reported-up'],
  )
})

test('suspending an official requires a case and a legal ground, and a second case can neither suspend the official again nor end the suspension', async (t) => {
  const {minor, file} = await setUpDisciplinaryDecisionOffice(t)
  const one = await minor()
  const other = await minor()
  t.deepEqual(listInvalidFields(await one.send('suspended', {...suspensionInput, cause: 'serious'})), ['cause'])
  t.deepEqual(listInvalidFields(await one.send('suspended', {...suspensionInput, ground: 'other'})), ['otherGround'])
  await one.take('suspended', suspensionInput)
  t.regex((await other.send('suspended', suspensionInput)).text, /พักราชการ” อยู่แล้ว/)
  await other.take('discharged', innocent)
  t.is((await file()).status, suspended)
})

test('if a penalty and a decision to drop the case both await signature, signing one blocks the other', async (t) => {
  const {minor, orders} = await setUpDisciplinaryDecisionOffice(t)
  const {send, sign} = await minor()
  await send('discharged', innocent)
  await send('penalty-ordered', salaryDeductionInput)
  t.deepEqual([(await sign()).status, (await sign()).status], [200, 409])
  t.deepEqual(await orders(), [])
})

test('a case about absence is not noted in the personnel file automatically, and staff are prompted to note it only after the accused is formally notified', async (t) => {
  const {docket, accused, deps, file, officer} = await setUpDisciplinaryDecisionOffice(t)
  const absent = {absentSince: '2026-09-01', absenceExcused: 0}
  await deps.db.updateTable('official').set(absent).where('id', '=', accused.officialId).execute()
  const {put, address: path, accusedIds} = await docket({category: 'absence'}, [accused])
  const asks = async () => (await officer.get(path)).text.includes(`${officialPath(accused.officialId)}/correction`)
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  t.false(await asks())
  await put('order-served', {way: 'hand', knownOn: '2026-11-01'}, '2026-11-01', accusedIds[0])
  t.true(await asks())
  t.is((await file()).disciplinaryCaseOpenedOn, null)
})

test('a penalty after more than a year of suspension sets the date of return to work', async (t) => {
  const {minor, deps, bySystem} = await setUpDisciplinaryDecisionOffice(t)
  const {take, id} = await minor()
  await take('suspended', suspensionInput)
  Object.assign(deps.clock, fixedDateClock('2028-02-01'))
  await take('penalty-ordered', salaryDeductionInput)
  const dossier = await bySystem((tx) => lockDocket(tx, id))
  t.like(buildDisciplinaryCaseFacts(dossier, {...dossier, who: dossier.accused[0] ?? null}, '2028-02-01'), {
    backAtWorkOn: '2028-02-01',
  })
})

test('suspension and reinstatement orders put the official’s name before the Thai verb, and orders with the old word order are not flagged as outdated', async (t) => {
  const {deps, begun} = await setUpDisciplinaryDecisionOffice(t)
  const {send, sign, paper} = await begun('serious')
  for (const [kind, fields, sentence, earlier] of [
    ['suspended', suspensionInput, /จึงให้ \S+ วินัยจริง พักราชการ/, 'จึงให้พักราชการ'],
    ['brought-back', {words: 'หมดเหตุ'}, /สั่งให้ (.*?) พักราชการ นั้น บัดนี้ปรากฏข้อเท็จจริงดังต่อไปนี้/, 'สั่งให้พักราชการแก่ $1 นั้น บัดนี้'],
  ] as const) {
    await send(kind, fields)
    const step = await deps.db.selectFrom('docketStep').selectAll().where('kind', '=', kind).executeTakeFirstOrThrow()
    const store = (paper: string | null) =>
      deps.db.updateTable('docketStep').set({paper}).where('id', '=', step.id).execute()
    const document = {...JSON.parse(step.paper ?? ''), wording: undefined}
    await store(JSON.stringify(document).replace(sentence, earlier))
    const request = {subjectId: step.id, proposedOn: step.onDay, document, names: {}}
    t.deepEqual(await docketStepApproval.drifted?.(deps, deps.db, request, step.onDay), [])
    await store(step.paper)
    await sign()
    t.regex(await paper(), sentence)
  }
})
