// Tests that a disciplinary order matches the resolution and the law, and has a unique number.

import test, {type ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {docketStepPath, newStepPath} from '#modules/integrity/docket/docket.ts'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import {correctVoteInProceedings, submitVoteCorrection} from '../../support/modules/committee/proceedings.ts'
import {setUpSubcommitteeOffice} from '../../support/modules/committee/subcommittee.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'
import {
  appealRulingInput,
  offenceInput,
  reprimandInput,
  salaryDeductionInput,
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../support/services/disciplinary-decisions.ts'

const innocent = {way: 'no-guilt', words: 'พยานหลักฐานไม่พอ'}

async function inRoom(t: ExecutionContext) {
  const office = await setUpSubcommitteeOffice(t)
  const docket = await office.reported()
  await docket.take('sent-to-committee', {to: 'province', words: 'เห็นด้วยกับคณะกรรมการ'})
  const meeting = await office.meeting()
  const item = await meeting.place()
  await meeting.invite()
  await meeting.open()
  const signersPage = async () =>
    (await office.governor.get((await docket.page(office.officer)).waiting[0].decision)).text
  return {...office, ...docket, room: meeting, item, signersPage}
}

test('a penalty must match the committee’s resolution, whose text is shown to the governor but not to the accused', async (t) => {
  const {room, item, send, take, sign, page, officer, signersPage} = await inRoom(t)
  await room.resolve(item, {text: 'ให้ลงโทษปลดออกจากราชการ ตามคำให้การของพยานปากเอก'})
  t.deepEqual(listInvalidFields(await send('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})), ['penalty'])
  t.deepEqual(listInvalidFields(await send('resolved', {guilt: 'none'})), ['guilt'])
  await take('resolved', {guilt: 'serious'})
  t.deepEqual(listInvalidFields(await send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})), ['penalty'])
  await send('penalty-ordered', {...offenceInput, penalty: 'ปลดออก'})
  t.regex(await signersPage(), /ให้ลงโทษปลดออกจากราชการ ตามคำให้การของพยานปากเอก/)
  await sign()
  t.notRegex((await officer.get((await page()).steps[0].paper)).text, /พยานปากเอก/)
})

test('the secretary must choose the resolved penalty if the resolution’s text names two', async (t) => {
  const {secretary, item, send, page} = await inRoom(t)
  await secretary.postJson(`${item}/opening`, {})
  const vote = (fields: object) => secretary.postJson(`${item}/resolution`, {way: 'assent', ...fields})
  const text = 'คณะกรรมการสอบสวนเสนอไล่ออก ที่ประชุมลดเป็นปลดออก'
  t.deepEqual(listInvalidFields(await vote({text})), ['penalty'])
  t.deepEqual(listInvalidFields(await vote({text, penalty: 'ภาคทัณฑ์'})), ['penalty'])
  await vote({text, penalty: 'ปลดออก'})
  t.is((await page()).steps[0].words, `${text}\nโทษตามมติ: ปลดออก`)
  t.deepEqual(listInvalidFields(await send('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})), ['penalty'])
})

test('a salary deduction cannot exceed the rate and months in the resolution', async (t) => {
  const {room, item, send, take} = await inRoom(t)
  await room.resolve(item, {text: 'ให้ลงโทษตัดเงินเดือนร้อยละ ๒ เป็นเวลา ๑ เดือน'})
  await take('resolved', {guilt: 'minor'})
  t.deepEqual(listInvalidFields(await send('penalty-ordered', salaryDeductionInput)), ['cutPercent', 'cutMonths'])
  await take('penalty-ordered', {...salaryDeductionInput, cutPercent: '2', cutMonths: '1'})
})

test('the governor is warned of a resolution that names no penalty', async (t) => {
  const {room, item, send, take, signersPage} = await inRoom(t)
  await room.resolve(item, {text: 'เห็นชอบตามที่เสนอ'})
  await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  await send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
  t.regex(await signersPage(), /เห็นชอบตามที่เสนอ.*ไม่ได้ระบุโทษไว้ชัดเจน/)
})

test('a resolution’s text overrides a stored guilt or penalty that contradicts it', async (t) => {
  const {room, item, send, put, accusedIds} = await inRoom(t)
  await room.resolve(item, {text: 'ให้ลงโทษปลดออกจากราชการ'})
  const read = (guilt: 'serious' | 'none', penalty: 'ไล่ออก' | null) =>
    put('resolved', {by: 'province', resolutionId: null, guilt, penalty}, undefined, accusedIds[0])
  await read('none', null)
  t.regex((await send('discharged', innocent)).text, /ไม่ตรงกับถ้อยคำของมติ/)
  await read('serious', 'ไล่ออก')
  t.deepEqual(listInvalidFields(await send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})), ['penalty'])
  t.is((await send('penalty-ordered', {...offenceInput, penalty: 'ปลดออก'})).status, 200)
})

test('the cited section must match the penalty’s severity and be on the office’s list', async (t) => {
  const {minor, serious, colleague, officer} = await setUpDisciplinaryDecisionOffice(t)
  const slight = await minor()
  const grave = await serious('ปลดออก', await colleague('ร้าย แรงจริง'))
  for (const section of ['85 (5)', 'ม.๘๕(๕)', '82 (2) และ 85 (5)', 'ตามระเบียบ'])
    t.deepEqual(
      listInvalidFields(await slight.send('penalty-ordered', {...salaryDeductionInput, section})),
      ['section'],
      section,
    )
  t.deepEqual(
    listInvalidFields(await grave.send('penalty-ordered', {...offenceInput, penalty: 'ปลดออก', section: '82 (2)'})),
    ['section'],
  )
  await grave.take('penalty-ordered', {...offenceInput, penalty: 'ปลดออก', section: 'มาตรา 85 (7) ประกอบมาตรา 82 (2)'})

  const administrator = await colleague('ดูแล ระบบดี', ['administrator'])
  const list = {value: '82 (2)\n85 (1)', reason: 'ตามพระราชบัญญัติ'}
  t.is((await administrator.postJson('/settings/integrity.offenceSections', list)).status, 200)
  const form = (await officer.get(newStepPath(slight.id, 'penalty-ordered'))).text
  t.deepEqual([form.includes('value="82 (2)"'), form.includes('value="85 (1)"')], [true, false])
  t.deepEqual(listInvalidFields(await slight.send('penalty-ordered', {...salaryDeductionInput, section: '28 (2)'})), [
    'section',
  ])
  await slight.take('penalty-ordered', {...salaryDeductionInput, section: 'มาตรา 82(2)'})
})

test('the personnel file entry of a salary deduction shows its amount and months, and clerks cannot change or remove it', async (t) => {
  const {minor, colleague, notesAddress: notesPath, head, officer} = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).take('penalty-ordered', salaryDeductionInput)
  const clerk = await colleague('ธุรการ หน่วยงาน', ['agency-hr-clerk'])
  const [note] = (await clerk.getJson(notesPath)).json().items
  t.regex(note.beside, /เดือนละ 1,130 บาท ตั้งแต่เดือนมกราคม 2570 ถึงเดือนมีนาคม 2570 รวม 3,390 บาท/)
  t.deepEqual(note.verbs, [])
  const changed = {...note.values, penalty: 'ภาคทัณฑ์', validFrom: '15/1/2570', version: 1, reason: 'แก้'}
  for (const who of [clerk, officer, head]) {
    t.is((await who.get(`${notesPath}/${note.id}/correction`)).status, 409)
    t.is((await who.postJson(`${notesPath}/${note.id}/correction`, changed)).status, 409)
  }
  for (const who of [clerk, officer]) t.is((await who.postJson(`${notesPath}/${note.id}/removal`, changed)).status, 409)
  t.deepEqual((await clerk.getJson(notesPath)).json().items, [note])
})

test('the paying office must be notified of a salary deduction and of its cancellation before the docket is closed', async (t) => {
  const {minor, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {id, take, send, paper, nextSteps} = await minor()
  const isTask = async () => (await officer.get('/')).text.includes(`/${id}/steps/new/payer-told`)
  await take('penalty-ordered', salaryDeductionInput)
  await take('penalty-served', {way: 'hand'})
  await take('reported-up', {to: 'ministry-subcommittee'})
  t.true(await isTask())
  t.is((await send('closed')).status, 409)
  await take('payer-told', {to: 'คลังจังหวัดมุกดาหาร'})
  t.regex(await paper(), /คลังจังหวัดมุกดาหาร.*ที่ 1\/2570.*1,130 บาท ตั้งแต่เดือนมกราคม 2570 ถึงเดือนมีนาคม 2570/)
  t.notRegex(await paper(), /เรียกรับเงิน|มาตรา 82/)
  t.false(await isTask())
  await take('appeal-decided', {...appealRulingInput, by: 'court', outcome: 'quashed'})
  await take('penalty-cancelled')
  t.deepEqual(await nextSteps(), ['payer-told'])
  await take('payer-told', {to: 'คลังจังหวัดมุกดาหาร'})
  t.regex(await paper(), /ที่ 2\/2570.*คำสั่งที่ 1\/2570.*คืนเงิน/)
})

async function lowered(t: ExecutionContext, first: Record<string, string>, second: Record<string, string>) {
  const office = await setUpDisciplinaryDecisionOffice(t)
  const docket = await (first.penalty === 'ไล่ออก' ? office.serious() : office.minor())
  await docket.take('penalty-ordered', first)
  await docket.take('appealed')
  Object.assign(office.deps.clock, fixedDateClock('2027-06-10'))
  await docket.take('appeal-decided', {...appealRulingInput, outcome: 'reduced', penalty: second.penalty ?? ''})
  await docket.take('penalty-ordered', second)
  const [note] = (await office.head.getJson(office.notesAddress)).json().items
  return {...office, note, paper: await docket.paper(), order: (await office.orders()).at(-1)}
}

test('an expulsion reduced to a dismissal keeps its effective date', async (t) => {
  const {note, paper, order} = await lowered(
    t,
    {...offenceInput, penalty: 'ไล่ออก'},
    {...offenceInput, penalty: 'ปลดออก'},
  )
  t.like([order, note], [{orderedOn: '2027-06-10', effectiveOn: '2027-01-15'}, {from: '2027-01-15'}])
  t.regex(paper, /ลงโทษปลด นายผิด วินัยจริง ออกจากราชการ ตั้งแต่วันที่ 15 มกราคม/)
})

test('an expulsion reduced to a salary deduction leaves no gap in service, and the deduction runs from the original month', async (t) => {
  const {note, paper, deps, accused} = await lowered(t, {...offenceInput, penalty: 'ไล่ออก'}, salaryDeductionInput)
  t.like(await loadOfficialPositionsOnDate(deps.db, [accused.officialId], '2027-02-01'), [{status: 'ปฏิบัติราชการ'}])
  t.regex(paper, /3,390 บาท ตั้งแต่เดือนมกราคม 2570 ถึงเดือนมีนาคม 2570/)
  t.regex(note.beside, /มกราคม 2570 ถึงเดือนมีนาคม 2570/)
})

test('a salary reduction changed to a reprimand restores the salary from the original month', async (t) => {
  const {note, paper, order, file} = await lowered(t, salaryReductionInput, reprimandInput)
  t.like([order, note, await file()], [{effectiveOn: '2027-01-01'}, {from: '2027-01-15'}, {salary: 2_845_500}])
  t.regex(paper, /ลงโทษภาคทัณฑ์ นายผิด วินัยจริง ตั้งแต่วันที่ 15 มกราคม/)
})

test('a salary deduction reduced on appeal must be smaller than the original deduction', async (t) => {
  const {take, send} = await (await setUpDisciplinaryDecisionOffice(t)).minor()
  await take('penalty-ordered', {...salaryDeductionInput, cutPercent: '2'})
  await take('appealed')
  await take('appeal-decided', {...appealRulingInput, outcome: 'reduced', penalty: salaryDeductionInput.penalty})
  for (const cutPercent of ['4', '2'])
    t.deepEqual(listInvalidFields(await send('penalty-ordered', {...salaryDeductionInput, cutPercent})), ['cutPercent'])
  await take('penalty-ordered', {...salaryDeductionInput, cutMonths: '1'})
})

test('a salary deduction raised by a higher authority runs from the month of the new order', async (t) => {
  const {minor, deps, head, notesAddress: notesPath} = await setUpDisciplinaryDecisionOffice(t)
  const {take} = await minor()
  await take('penalty-ordered', {...salaryDeductionInput, cutPercent: '2'})
  await take('reported-up', {to: 'ministry-subcommittee'})
  Object.assign(deps.clock, fixedDateClock('2027-06-10'))
  await take('superior-answered', {letter: 'มท 1/2570', answer: 'penalty', penalty: salaryDeductionInput.penalty})
  await take('penalty-ordered', salaryDeductionInput)
  t.regex((await head.getJson(notesPath)).json().items[0].beside, /มิถุนายน 2570 ถึงเดือนสิงหาคม 2570/)
})

test('a manually entered order number is rejected if the register has already issued it', async (t) => {
  const {minor, orders, officer, chief, governor} = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).take('penalty-ordered', salaryDeductionInput)
  const second = await minor()
  const third = await minor()
  const fourth = await minor()
  for (const letter of ['1/2570', 'ที่ ๑/๒๕๗๐', 'คำสั่งจังหวัดมุกดาหาร ที่ 1/2570', '1'])
    t.deepEqual(listInvalidFields(await second.send('discharged', {...innocent, letter})), ['letter'], letter)
  await second.send('discharged', {...innocent, letter: '2/2570'})
  await second.sign([chief, governor], {outcome: 'reject', words: 'แก้ถ้อยคำ'})
  await second.take('discharged', {...innocent, letter: '2/2570'})

  await third.take('discharged', innocent)
  const {number} = (await third.page(officer)).steps[0]
  for (const letter of ['1/2570', '2/2570'])
    t.deepEqual(listInvalidFields(await officer.postJson(number, {letter})), ['letter'])
  t.is((await officer.postJson(number, {letter: '3/2570'})).status, 200)
  await fourth.take('penalty-ordered', salaryDeductionInput)
  t.is((await orders()).at(-1)?.number, '4')
})

test('a manually entered number may leave a gap in the register, but a number far ahead requires confirmation', async (t) => {
  const {minor} = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).take('penalty-ordered', salaryDeductionInput)
  const {send, take} = await minor()
  t.regex((await send('discharged', {...innocent, letter: '7000/2570', confirmed: 'none'})).text, /ห่างจากเลขล่าสุด/)
  await take('discharged', {...innocent, letter: '7000/2570'})
  await (await minor()).take('discharged', {...innocent, letter: '7100/2570', confirmed: 'none'})
})

test('a numbered document cannot be numbered again', async (t) => {
  const {minor, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {id, take, page} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  const [step] = (await page()).steps
  t.is((await officer.postJson(`${docketStepPath(id, step.id)}/number`, {letter: 'ลับ 7/2570'})).status, 409)
  t.is((await page()).steps[0].letter, '1/2570')
})

test('a delegation or acting appointment cannot reuse another order’s number, and a number far beyond the last one issued requires confirmation', async (t) => {
  const {minor, governor, chief, province} = await setUpDisciplinaryDecisionOffice(t)
  await (await minor()).take('penalty-ordered', salaryDeductionInput)
  const days = {orderedOn: '15/1/2570', fromDay: '15/1/2570'}
  const mandate = {
    kind: 'acting-for',
    office: 'governor',
    unitId: province,
    accountId: chief.accountId,
    position: 'ปลัด',
  }
  const record = (orderNumber: string) => governor.postJson('/mandates', {...mandate, ...days, orderNumber})
  t.deepEqual(listInvalidFields(await record('1/2570')), ['orderNumber'])
  const asked = await governor.post('/mandates', {...mandate, ...days, orderNumber: '2000/2570', confirmed: 'none'})
  t.regex(asked.text, /ห่างจากเลขล่าสุด.*name="confirmed"/s)
  t.is((await record('มท 2/2570')).status, 201)
})

test('when a penalty motion is defeated, a different penalty cannot be recorded as the outcome without its own vote, even by correcting the vote', async (t) => {
  const {secretary, room, item, page} = await inRoom(t)
  await secretary.postJson(`${item}/opening`, {})
  t.regex((await secretary.getJson(`${item}/resolution`)).json().form.fields.text.value, /ให้ลงโทษ …/)
  const lost = {way: 'show', for: '1', against: '4', text: 'ให้ลงโทษไล่ออก'}
  const vote = (fields: object) => secretary.postJson(`${item}/resolution`, {...lost, ...fields})
  const instead = 'ให้ลงโทษปลดออก'
  for (const fields of [{instead}, {instead: 'ให้ลดโทษลง', penalty: 'ปลดออก'}])
    t.deepEqual(listInvalidFields(await vote(fields)), ['instead'])
  await vote({instead: 'ให้สอบสวนเพิ่มเติม', penalty: 'ไล่ออก'})
  await room.end()
  const refused = await submitVoteCorrection(secretary, item, {instead})
  t.is(refused.status, 422)
  t.regex(refused.text, new RegExp(`href="#[\\w-]*instead-${item.slice(-26)}"`))
  await correctVoteInProceedings(t, secretary, item, {for: '4', against: '1', text: instead, instead: ''})
  t.is((await page()).steps[0].words, instead)
})
