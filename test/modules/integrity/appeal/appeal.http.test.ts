import test, {type ExecutionContext} from 'ava'
import {fixedDateClock, newId} from '#lib'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {runJobs} from '#services/jobs'
import {readPrefilledFields} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {
  appealRulingInput,
  offenceInput,
  salaryDeductionInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../../support/services/disciplinary-decisions.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'

const atWork = 'ปฏิบัติราชการ'
const left = 'พ้นจากราชการ'
const report = {to: 'ministry-subcommittee'}
const answer = {letter: 'กค 0203/ลับ 4'}

async function dismissed(t: ExecutionContext) {
  const office = await setUpDisciplinaryDecisionOffice(t)
  const docket = await office.serious()
  await docket.take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  await docket.take('penalty-served', {way: 'hand'})
  return {...office, ...docket}
}

test('a decision must be reported to the legally required body before the docket can be closed', async (t) => {
  const {take, send, paper, nextSteps, page, serious, colleague} = await dismissed(t)
  t.is((await send('closed')).status, 409)
  t.deepEqual(listInvalidFields(await send('reported-up', {to: 'ocsc'})), ['to'])
  await take('reported-up', report)
  t.regex(await paper(), /ประธาน อ.ก.พ.กระทรวงการคลัง.*มาตรา 103.*ลงโทษไล่ออก.*ที่ 1\/2570/)
  await take('superior-answered', {...answer, answer: 'stands'})
  t.deepEqual(await nextSteps(), ['closed'])
  await take('closed')
  t.like(await page(), {state: 'final'})
  t.deepEqual(await nextSteps(), [])

  const other = await serious('ปลดออก', await colleague('สูง กระทรวงชี้'))
  await other.put('resolved', {by: 'ministry', resolutionId: null, guilt: 'none', penalty: null})
  await other.take('discharged', {way: 'no-guilt', words: 'ตามมติ'})
  await other.take('reported-up', {to: 'ocsc'})
  t.regex(await other.paper(), /เลขาธิการ ก.พ./)
})

test('changing a penalty issues a new order that cancels the old order and restores the salary', async (t) => {
  const {minor, file, notes, orders} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, paper, nextSteps} = await minor()
  await take('penalty-ordered', salaryReductionInput)
  await take('reported-up', report)
  t.deepEqual(listInvalidFields(await send('superior-answered', {...answer, answer: 'penalty'})), ['penalty'])
  await take('superior-answered', {...answer, answer: 'penalty', penalty: 'ตัดเงินเดือน'})
  t.deepEqual(await nextSteps(), ['penalty-ordered'])
  t.deepEqual(listInvalidFields(await send('penalty-ordered', salaryReductionInput)), ['penalty'])
  await take('penalty-ordered', salaryDeductionInput)
  t.regex(await paper(), /ยกเลิกคำสั่งลงโทษลดเงินเดือน ที่ 1\/2570.*28,455 บาท.*คืนอัตราเงินเดือน/)
  t.is((await file()).salary, 2_845_500)
  t.deepEqual(await notes(), ['ตัดเงินเดือน · ร้อยละ 4 เป็นเวลา 3 เดือน'])
  const [old, anew] = await orders()
  t.like([old, anew], [{state: 'cancelled'}, {state: 'applied', number: '2', correctsOrderId: old?.id}])
  t.deepEqual(await nextSteps(), ['penalty-served', 'payer-told'])
})

test('a successful appeal reinstates the official and removes the penalty from their file, even after the docket was closed', async (t) => {
  const {take, paper, nextSteps, page, file, notes} = await dismissed(t)
  await take('reported-up', report)
  await take('closed')
  await take('appealed')
  t.like(await page(), {state: 'appealed'})
  await take('appeal-decided', {...appealRulingInput, outcome: 'quashed'})
  t.like([await file(), await notes()], [{status: left}, ['ไล่ออก']])
  t.deepEqual(await nextSteps(), ['penalty-cancelled'])
  await take('penalty-cancelled')
  t.regex(await paper(), /คำวินิจฉัยของ ก.พ.ค. ที่ อ. 12\/2570.*ให้กลับเข้ารับราชการในตำแหน่งเดิม/)
  t.is((await file()).status, atWork)
  t.deepEqual(await notes(), [])
  t.deepEqual(await nextSteps(), ['closed'])
})

test('reporting the decision after an appeal was filed leaves the docket’s status as appealed', async (t) => {
  const {take, page} = await dismissed(t)
  await take('appealed')
  await take('reported-up', report)
  t.like(await page(), {state: 'appealed'})
})

test('an appeal deadline that falls on Songkran moves to the next working day, and a later appeal is marked as late', async (t) => {
  const {minor, deps} = await setUpDisciplinaryDecisionOffice(t)
  Object.assign(deps.clock, fixedDateClock('2027-03-07'))
  const dockets = [await minor(), await minor()]
  for (const {take} of dockets) await take('penalty-ordered', salaryDeductionInput)
  for (const {take} of dockets) await take('penalty-served', {way: 'post'})
  Object.assign(deps.clock, fixedDateClock('2027-04-20'))
  const said = []
  for (const [at, {take, page}] of dockets.entries()) {
    await take('appealed', {onDay: `${16 + at}/4/2570`})
    said.push((await page()).steps[0].facts[0].value)
  }
  t.deepEqual(said, ['ยื่นภายในกำหนด (ครบกำหนดวันที่ 16 เมษายน พ.ศ. 2570)', 'ยื่นเกินกำหนด (ครบกำหนดวันที่ 16 เมษายน พ.ศ. 2570)'])
})

test('the time to decide an appeal can be extended twice, and a penalty can be increased only at the Civil Service Commission’s request', async (t) => {
  const {minor} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  await take('appealed')
  for (const status of [200, 200, 422]) t.is((await send('appeal-extended')).status, status)
  const decided = (fields: object) => send('appeal-decided', {...appealRulingInput, penalty: 'ลดเงินเดือน', ...fields})
  t.deepEqual(listInvalidFields(await decided({outcome: 'increased'})), ['ocscAsked'])
  t.deepEqual(listInvalidFields(await decided({outcome: 'reduced'})), ['penalty'])
  t.deepEqual(listInvalidFields(await decided({outcome: 'upheld'})), ['penalty'])
  t.is((await decided({outcome: 'increased', ocscAsked: 'yes'})).status, 200)
})

test('reducing a dismissal to a minor penalty reinstates the official, who can then appeal only to the court', async (t) => {
  const {take, send, paper, file, notes} = await dismissed(t)
  await take('appealed')
  await take('appeal-decided', {...appealRulingInput, outcome: 'reduced', penalty: 'ลดเงินเดือน'})
  await take('penalty-ordered', salaryReductionInput)
  t.regex(await paper(), /ให้กลับเข้ารับราชการ.*ศาลปกครองสูงสุดภายใน 90 วัน/)
  t.like(await file(), {status: atWork, salary: 2_732_500})
  t.deepEqual(await notes(), ['ลดเงินเดือน · ร้อยละ 4'])
  t.is((await send('appealed')).status, 409)
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  await take('penalty-cancelled')
  t.like(await file(), {status: atWork, salary: 2_845_500})
})

test('a penalty quashed for procedure is cancelled, and the case is decided anew', async (t) => {
  const {take, nextSteps, page, resolve, file, notes} = await dismissed(t)
  await take('reported-up', report)
  await take('appealed')
  await take('appeal-decided', {...appealRulingInput, outcome: 'quashed-procedure'})
  await take('penalty-cancelled')
  t.deepEqual(await nextSteps(), ['anew'])
  await take('anew', {as: 'serious'})
  t.like([await page(), await file()], [{state: 'anew'}, {status: atWork}])
  await resolve('ปลดออก')
  await take('penalty-ordered', {...offenceInput, penalty: 'ปลดออก'})
  t.deepEqual([await notes(), await nextSteps()], [['ปลดออก'], ['penalty-served', 'reported-up']])
})

test('when a court quashes the dismissal of an official who had already resigned, the official is not reinstated, and the case can restart within two years', async (t) => {
  const {serious, colleague, deps, file} = await setUpDisciplinaryDecisionOffice(t)
  const gone = await colleague('ลา ออกแล้ว', [], {status: left})
  const {put, take, send} = await serious('ไล่ออก', gone)
  await put('accused-left', {how: 'resigned'}, '2024-06-01')
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed-procedure'})
  await take('penalty-cancelled')
  t.is((await file(gone)).status, left)
  Object.assign(deps.clock, fixedDateClock('2029-01-16'))
  t.deepEqual(listInvalidFields(await send('anew', {as: 'serious'})), ['onDay'])
  await take('anew', {as: 'serious', onDay: '15/1/2572'})
})

test('an official whose position has since been filled is reinstated in another position', async (t) => {
  const {serious, colleague, bySystem, treasury, file} = await setUpDisciplinaryDecisionOffice(t)
  const post = (number: string) =>
    bySystem((tx) => createPosition(tx, {...positionInput(treasury, {number}), since: null}))
  const [, vacant] = [await post('71'), await post('72')]
  const who = await colleague('เดิม ครองอยู่', [], {positionNumber: '71'})
  const {take, send} = await serious('ไล่ออก', who)
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  await colleague('ใหม่ มาแทน', [], {positionNumber: '71', positionSince: '2027-01-15'})
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  t.deepEqual(listInvalidFields(await send('penalty-cancelled', {positionNumber: '71'})), ['positionNumber'])
  await take('penalty-cancelled', {positionNumber: '72'})
  t.like(await file(who), {status: atWork, positionNumber: '72', positionId: vacant})
})

test('a signed reinstatement in a filled position is recorded and held until the position is free', async (t) => {
  const office = await setUpDisciplinaryDecisionOffice(t)
  const {deps, head, officer, serious, colleague, bySystem, treasury, file} = office
  await bySystem((tx) => createPosition(tx, {...positionInput(treasury, {number: '71'}), since: null}))
  const who = await colleague('เดิม ครองอยู่', [], {positionNumber: '71'})
  const {take, id} = await serious('ไล่ออก', who)
  await take('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  const holder = await colleague('ใหม่ มาแทน', [], {positionNumber: '71', positionSince: '2027-01-15'})
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  const path = `${newStepPath(id, 'penalty-cancelled')}?paper=1`
  const signed = {onDay: '15/1/2570', letter: '2001/2570', signer: office.governor.name, positionNumber: '71'}
  const fields = {...(await readPrefilledFields(officer, path)), ...signed}
  const recorded = await officer.upload(path, fields, {...signedScanUpload, field: 'scans'})
  t.is(recorded.status, 303, recorded.text.match(/href="#f-[^<]*/g)?.join())
  await runJobs(deps)
  t.like(await file(who), {status: left})
  const order = await deps.db
    .selectFrom('personnelOrder')
    .select('id')
    .where('state', '=', 'in-force')
    .executeTakeFirstOrThrow()
  t.regex((await head.getJson(`/personnel/orders/${order.id}`)).json().notice.items[0].text, /ตำแหน่งเลขที่ 71/)
  const moved = {positionNumber: '72', postingManner: 'correction'}
  t.is((await postOfficialCorrection(head, holder.officialId, moved)).status, 303)
  await runJobs(deps)
  t.like(await file(who), {status: atWork, positionNumber: '71'})
})

test('a quashed dismissal leaves no gap in the official’s service', async (t) => {
  const {take, deps, officer, accused, id} = await dismissed(t)
  Object.assign(deps.clock, fixedDateClock('2027-06-01'))
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  const {value} = (await officer.getJson(newStepPath(id, 'penalty-cancelled'))).json().form.fields.effectiveOn
  t.is(value, '15/1/2570')
  await take('penalty-cancelled')
  for (const day of ['2027-01-15', '2027-06-01'])
    t.like(await loadOfficialPositionsOnDate(deps.db, [accused.officialId], day), [{status: atWork}])
})

test('a salary reduction quashed after a salary increase is added back to the current salary', async (t) => {
  const {minor, deps, accused, file} = await setUpDisciplinaryDecisionOffice(t)
  const {take} = await minor()
  await take('penalty-ordered', salaryReductionInput)
  Object.assign(deps.clock, fixedDateClock('2027-11-01'))
  const risen = {salary: 2_800_000, validFrom: '2027-10-01', pending: 0, recordedAt: deps.clock.now()}
  await deps.db
    .insertInto('officialSalary')
    .values({...risen, id: newId(), officialId: accused.officialId})
    .execute()
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  await take('penalty-cancelled')
  t.is((await file()).salary, 2_913_000)
})
