import test, {type ExecutionContext} from 'ava'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {submitLinkedForm} from '../../../../support/modules/audit/engagement-walk.ts'
import {editWordingAndAssertAccess} from '../../../../support/modules/audit/rewording.ts'
import {
  acceptScheduleInput,
  schedule2571Path,
  scheduleProposal2571Path,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'

const november = (from: number, to: number, personDays = to - from + 1) => ({
  fromDay: `${from}/11/2570`,
  toDay: `${to}/11/2570`,
  personDays: String(personDays),
})

async function desk(t: ExecutionContext) {
  const office = await setUpUnscheduledEngagement(t)
  const {deps, chief, engagement} = office
  const slots = () => deps.db.selectFrom('engagementSlot').selectAll().orderBy('id').execute()
  return {
    ...office,
    slots,
    days: async () => (await slots()).map((it) => `${it.fromDay.slice(8)}-${it.toDay.slice(8)}:${it.personDays}`),
    async move(input: Record<string, string>) {
      const {id, officialId, version} = (await slots())[0]!
      return chief.client.post(`/audit/schedule/slots/${id}`, {officialId, version: String(version), ...input})
    },
    async notify() {
      await submitLinkedForm(t, chief, `${engagement}/plan`, {scope: 'ปีงบประมาณ 2570'})
      await submitLinkedForm(t, chief, `${engagement}/notice`, {onDay: '15/1/2570', letter: 'มห 1/1'})
    },
  }
}

test('before and after the notice, moving one auditor’s dates moves the whole team, and each member is checked for schedule conflicts', async (t) => {
  const {chief, head, other, place, move, days, notify} = await desk(t)
  await place(head, november(8, 12))
  await place(other, november(3, 5))
  await move({...november(1, 5), alone: 'yes'})
  t.deepEqual(await days(), ['01-05:5', '03-05:3'])
  await move(november(8, 12))
  t.deepEqual(await days(), ['08-12:5', '10-12:3'])
  await move(november(1, 5))
  await notify()
  await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', {
    officialId: other,
    kind: 'vacation',
    ...november(11, 11),
  })
  const {text} = await move(november(8, 12))
  t.regex(extractFormErrors(text), /^ผู้ตรวจสอบไม่อยู่ปฏิบัติงานตั้งแต่/)
  t.regex(text, /มีคำเตือนสำหรับช่วงเวลานี้ โปรดเปลี่ยนวันที่/)
  t.is(text.match(/ไม่อยู่ปฏิบัติงานตั้งแต่/g)?.length, 2, 'the summary and the checkbox each name the conflict once')
  t.regex(text, /หรือผู้ตรวจสอบของงาน “[^”]+”/)
  await move(november(16, 22, 5))
  t.deepEqual(await days(), ['16-22:5', '18-22:3'])
  await move({...november(15, 19), alone: 'yes'})
  t.deepEqual(await days(), ['15-19:5', '18-22:3'])
})

test('if moving an auditor’s dates causes a conflict, the form asks for a reason first, and prefills an earlier reason only for the same kind of conflict', async (t) => {
  const {chief, head, place, slots, special} = await desk(t)
  await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', {
    officialId: head,
    kind: 'vacation',
    ...november(11, 11),
  })
  await postAndAssertAccepted(
    t,
    chief,
    '/audit/schedule/slots',
    scheduleSlotInput(await special('งานพิเศษ'), head, november(22, 23)),
  )
  await place(head, {...november(8, 12, 3), accept: 'leave', reason: 'ลาเพียงวันเดียว'})
  const {id, version} = (await slots()).find(({reason}) => reason !== null)!
  const move = async (input: Record<string, string>) =>
    (await chief.client.post(`/audit/schedule/slots/${id}`, {officialId: head, version: String(version), ...input}))
      .text
  const refused = await move(november(9, 12, 3))
  t.regex(refused, /name="accept".*name="reason".*ลาเพียงวันเดียว.*name="fromDay"/s)
  t.notRegex(await move(november(22, 24)), /ลาเพียงวันเดียว/, 'another kind of conflict needs its own reason')
  t.notRegex(await move({...november(9, 12, 3), reason: ''}), /ลาเพียงวันเดียว/, 'a cleared reason stays empty')
})

test('the letter about new audit dates is archived with the chief auditor’s edited wording', async (t) => {
  const {chief, auditor, head, place, move, notify, engagement} = await desk(t)
  await place(head, november(1, 5))
  await notify()
  await move(november(8, 12))
  const from = `${engagement}/notice/new-days`
  const assertIssued = await editWordingAndAssertAccess(t, chief, auditor, {from, print: `${from}/print`})
  await postAndAssertAccepted(t, chief, from, {onDay: '15/1/2570', letter: 'มห 1/2'})
  await assertIssued()
})

test('rescheduling an announced audit prompts for a letter with the new dates until the letter is recorded, and leaves the original notice unchanged', async (t) => {
  const {deps, chief, head, place, move, notify, engagement} = await desk(t)
  await place(head, november(1, 5))
  await notify()
  const form = `${engagement}/notice/new-days`
  const isOffered = async () => (await chief.client.get(engagement)).text.includes(form)
  const record = async (onDay = '15/1/2570') => (await chief.client.post(form, {onDay, letter: 'มห 1/2'})).status
  t.deepEqual([await isOffered(), await record()], [false, 409])
  t.is((await move(november(8, 12))).location, form)
  t.regex(await fetchPageText(chief, form), /8 พ\.ย\. 2570 ถึง 12 พ\.ย\. 2570/)
  t.like(await readPageJson(chief, `${form}/print`), {date: null, letter: null})
  t.deepEqual([await isOffered(), await record('14/1/2570'), await record('16/1/2570')], [true, 422, 422])
  t.deepEqual([await record(), await isOffered()], [303, false])
  t.regex(await fetchPageText(chief, `${form}/print`), /มห 1\/2.*มห 1\/1.*8 พฤศจิกายน พ\.ศ\. 2570 ถึงวันที่ 12/s)
  const {title} = await readPageJson(chief, engagement)
  await submitLinkedForm(t, chief, `${engagement}/correction`, {
    title,
    notifiedOn: '15/1/2570',
    noticeLetter: 'มห 1/9',
    reason: 'พิมพ์ผิด',
  })
  t.regex(await fetchPageText(chief, `${engagement}/notice/print`), /วันที่ 1 พฤศจิกายน พ\.ศ\. 2570 ถึงวันที่ 5/)
  t.regex((await chief.client.get(`${engagement}/notice/print`)).text, /new-days\/print/)
  const entry = await deps.db.selectFrom('distribution').select('id').where('letter', '=', 'มห 1/2').executeTakeFirst()
  await postAndAssertAccepted(t, chief, `${engagement}/distribution/notice/${entry?.id}/mistake`, {reason: 'ยังไม่ได้ส่ง'})
  t.deepEqual([await isOffered(), await record(), await isOffered()], [true, 303, false])
  t.is((await move(november(1, 5))).location, form, 'going back is news too')
})

test('an auditor’s slots with no working day between them are merged, unless they were split deliberately', async (t) => {
  const {chief, head, other, place, days, slots, move} = await desk(t)
  await place(head, november(1, 5))
  await place(head, november(15, 16))
  await place(other, november(8, 12))
  t.is((await days()).length, 3)
  await place(head, november(8, 12))
  t.deepEqual(await days(), ['01-16:12', '08-12:5'])
  await submitLinkedForm(t, chief, `/audit/schedule/slots/${(await slots())[0]?.id}/split`, {onDay: '3/11/2570'})
  await move(november(1, 2, 1))
  t.deepEqual(await days(), ['01-02:1', '08-12:5', '03-16:10'])
})

test('a scheduled period that loses a working day to a new holiday shows a warning until the period is saved again', async (t) => {
  const {chief, staff, head, place, move} = await desk(t)
  await place(head, november(1, 5, 3))
  const isFlagged = async () => (await fetchPageText(chief, schedule2571Path)).includes('วันทำการลดลง 1 วัน')
  t.false(await isFlagged())
  const holiday = {day: '1/11/2570', name: 'วันหยุดพิเศษ', reason: 'มติคณะรัฐมนตรี'}
  await postAndAssertAccepted(t, await staff('hr-head', 'ฝ่ายบุคคล'), '/settings/holidays', holiday)
  t.true(await isFlagged())
  await move(november(1, 5, 3))
  t.false(await isFlagged())
})

test('a specially ordered audit’s deadline appears on the Today page and limits the dates that can be scheduled, and postponing it raises an alert', async (t) => {
  const {chief, governor, agency, head, slots} = await desk(t)
  const order = {
    title: 'ตรวจกรณีร้องเรียน',
    agencyId: agency,
    kind: 'special',
    specialReason: 'ผู้ว่าราชการจังหวัดสั่ง',
    personDays: '60',
  }
  const path = await postAndAssertAccepted(t, chief, '/audit/engagements', {...order, specialDueOn: '20/1/2570'})
  t.regex(await fetchPageText(chief, path), /กำหนดรายงานผลตามคำสั่ง\s*20 มกราคม/)
  t.regex(await fetchPageText(chief, '/'), /รายงานผลการตรวจสอบตามคำสั่ง/)
  t.notRegex(await fetchPageText(chief, '/'), /ตรวจกรณีร้องเรียน.*ตรวจกรณีร้องเรียน/s, 'she does not lead it')
  const place = (toDay: string) =>
    chief.client.post(
      '/audit/schedule/slots',
      scheduleSlotInput(`engagement.${idFromPath(path)}`, head, {fromDay: '19/1/2570', toDay, personDays: '2'}),
    )
  t.regex(extractFormErrors((await place('21/1/2570')).text), /ภายใน 20 ม\.ค\. 2570/)
  t.is((await place('20/1/2570')).status, 303)
  const proposal = await readPageJson(chief, scheduleProposal2571Path.replace('2571', '2570'))
  if (proposal.items.length > 0) await postAndAssertAccepted(t, chief, proposal.action, acceptScheduleInput(proposal))
  t.true((await slots()).every(({toDay}) => toDay <= '2027-01-20'))
  await submitLinkedForm(t, chief, `${path}/correction`, {...order, specialDueOn: '26/2/2570', reason: 'ขยายเวลา'})
  t.regex(await fetchPageText(governor, '/alerts'), /กำหนดเดิม 20 ม\.ค\. 2570/)
})

test('the printed schedule lists unscheduled work, and warns about years without a holiday table', async (t) => {
  const {chief, head, place} = await desk(t)
  await place(head, november(1, 5))
  t.regex(await fetchPageText(chief, '/audit/schedule/print?year=2571'), /ยังไม่ได้หักวันหยุด.*ยังไม่ได้จัดลงปฏิทิน.*25 คนวัน/s)
})

test('moving a scheduled period without entering an end date keeps its number of working days', async (t) => {
  const {chief, head, place, move, days, slots} = await desk(t)
  await place(head, november(1, 6, 3))
  const form = `/audit/schedule/slots/${(await slots())[0]!.id}/edit`
  t.regex((await chief.client.get(form)).text, /name="toDay" type="text" value=""/)
  await move({fromDay: '1/11/2570', toDay: '', personDays: '4'})
  t.deepEqual(await days(), ['01-06:4'], 'the end stays if the start stays')
  await move({fromDay: '10/11/2570', toDay: '', personDays: '4'})
  t.deepEqual(await days(), ['10-16:4'])
  t.is((await move({fromDay: '15/11/2570', personDays: '6', accept: 'tooManyDays', reason: 'เร่งด่วน'})).status, 422)
})

test('the form for moving an auditor’s scheduled period lists the other periods of the team that will also move', async (t) => {
  const {chief, head, other, place, move, days, slots} = await desk(t)
  await place(head, november(8, 12))
  await place(other, november(1, 2))
  await place(other, november(10, 12))
  const form = `/audit/schedule/slots/${(await slots())[0]!.id}/edit`
  const {items} = (await readPageJson(chief, form)).callout
  t.is(items.length, 1)
  t.regex(items[0].text, /10 .* ถึง 12 /)
  await move({fromDay: '15/11/2570', personDays: '5'})
  t.deepEqual(await days(), ['15-19:5', '01-02:2', '17-19:3'])
})
