import test, {type ExecutionContext} from 'ava'
import {parseSheet} from '../../../../support/formats/sheet.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {submitLinkedForm} from '../../../../support/modules/audit/engagement-walk.ts'
import {
  auditorRelativeInput,
  schedule2571Path,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'

const undoPath = '/audit/schedule/undo'

const november = (from: number, to: number) => ({
  fromDay: `${from}/11/2570`,
  toDay: `${to}/11/2570`,
  personDays: String(to - from + 1),
})

/** Sets up a schedule, with functions that submit slot forms as the Gantt chart's script does. */
async function chart(t: ExecutionContext) {
  const office = await setUpUnscheduledEngagement(t)
  const {deps, chief} = office
  const slots = () => deps.db.selectFrom('engagementSlot').selectAll().orderBy('fromDay').orderBy('id').execute()
  async function save(path: string, fields: Record<string, string>) {
    const {status, text} = await chief.client.post(`${path}?chart=yes`, fields)
    t.is(status, 200)
    return JSON.parse(text)
  }
  return {
    ...office,
    slots,
    save,
    days: async () => (await slots()).map((it) => `${it.fromDay.slice(8)}-${it.toDay.slice(8)}:${it.personDays}`),
    async moveFirst(fields: Record<string, string>) {
      const {id, officialId, version} = (await slots())[0]!
      return save(`/audit/schedule/slots/${id}`, {officialId, version: String(version), ...fields})
    },
    undo: async (undo: unknown, who = chief) => (await who.client.post(undoPath, {undo: JSON.stringify(undo)})).status,
  }
}

test('undoing the rescheduling of an announced audit restores the whole team’s dates, and no longer prompts for a letter about new dates', async (t) => {
  const {chief, engagement, head, other, place, moveFirst, save, days} = await chart(t)
  await place(head, november(1, 5))
  await place(other, november(3, 5))
  await submitLinkedForm(t, chief, `${engagement}/plan`, {scope: 'ปีงบประมาณ 2570'})
  await submitLinkedForm(t, chief, `${engagement}/notice`, {onDay: '15/1/2570', letter: 'มห 1/1'})
  const {undo, letter} = await moveFirst(november(8, 12))
  t.deepEqual([await days(), letter], [['08-12:5', '10-12:3'], `${engagement}/notice/new-days`])
  t.like(await save(undoPath, {undo: JSON.stringify(undo)}), {letter: null})
  t.deepEqual(await days(), ['01-05:5', '03-05:3'])
})

test('the confirmation after undoing a schedule change mentions the audit team only if a team member is left with no scheduled days', async (t) => {
  const {head, other, place, moveFirst, save} = await chart(t)
  await place(head, november(1, 5))
  const messageAfter = async ({undo}: {undo: unknown}) => (await save(undoPath, {undo: JSON.stringify(undo)})).message
  t.is(await messageAfter(await moveFirst(november(8, 12))), 'ยกเลิกการเปลี่ยนแปลงแล้ว')
  t.regex(await messageAfter(await moveFirst({...november(1, 5), officialId: other})), /ยังคงอยู่ในคณะ/)
})

test('undoing a schedule change separates the periods that it merged, and restores the reason given for overriding a warning', async (t) => {
  const {chief, what, head, place, moveFirst, save, undo, days, slots} = await chart(t)
  await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', {
    officialId: head,
    kind: 'training',
    ...november(2, 2),
  })
  await place(head, {...november(1, 5), accept: 'leave', reason: 'อบรมครึ่งวัน'})
  await place(head, november(15, 19))
  const moved = await moveFirst({...november(8, 12), alone: 'yes'})
  const added = await save('/audit/schedule/slots', scheduleSlotInput(what, head, november(22, 23)))
  t.deepEqual(await days(), ['08-23:12'])
  t.is(await undo(moved.undo), 409, 'the later change must be undone first')
  t.deepEqual([await undo(added.undo), await undo(moved.undo)], [303, 303])
  t.deepEqual(await days(), ['01-05:5', '15-19:5'])
  t.like(await slots(), [{reason: 'อบรมครึ่งวัน'}, {reason: null}])
  t.is(await undo(moved.undo), 409)
})

test('undo is rejected for an ordinary auditor, for invalid input, and if the slot’s previous auditor now has an impairment', async (t) => {
  const {auditor, agency, head, other, place, moveFirst, undo, slots} = await chart(t)
  await place(other, november(1, 5))
  const {undo: sent} = await moveFirst({...november(1, 5), officialId: head})
  t.is(await undo(sent, auditor), 403)
  const [{saved, previous}] = sent.changes
  const wrongValues = [{fromDay: '2027-13-45'}, {toDay: '2027-10-01'}, {toDay: '9999-12-31'}, {personDays: 6}]
  for (const wrong of [...wrongValues, {officialId: agency}, {fromDay: '2027-09-01'}])
    t.is(await undo({...sent, changes: [{saved, previous: {...previous, ...wrong}}]}), 422, JSON.stringify(wrong))
  for (const wrong of [null, 'text', {}]) t.is(await undo(wrong), 422)
  t.is(await undo({...sent, changes: [...sent.changes, ...sent.changes]}), 409)
  t.is(await undo(sent), 303)
  const again = await moveFirst({...november(1, 5), officialId: head})
  await postAndAssertAccepted(t, auditor, `/audit/auditors/${other}/kin`, auditorRelativeInput(agency))
  t.is(await undo(again.undo), 422)
  t.like(await slots(), [{officialId: head}])
})

test('only the chief auditor can edit the Gantt chart, and only when the chart is grouped by auditor', async (t) => {
  const {chief, auditor, engagement} = await setUpUnscheduledEngagement(t)
  t.like((await readPageJson(chief, schedule2571Path)).timeline.editor.works, [
    {value: `engagement.${idFromPath(engagement)}`},
  ])
  for (const [{client}, view, hasEditor] of [
    [chief, '', true],
    [chief, '&by=agency', false],
    [chief, '&view=table', false],
    [auditor, '', false],
  ] as const) {
    const {status, text} = await client.get(schedule2571Path + view)
    t.deepEqual([status, text.includes('gantt-panel'), text.includes('schedule.page.')], [200, hasEditor, hasEditor])
  }
})

test('the schedule’s Excel export lists slots by month, unscheduled days, and absences without their type', async (t) => {
  const {chief, auditor, head, other, place} = await setUpUnscheduledEngagement(t)
  await place(head, {fromDay: '29/11/2570', toDay: '3/12/2570', personDays: '5'})
  await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', {
    officialId: other,
    kind: 'training',
    note: 'ลับ',
    ...november(2, 3),
  })
  const {workbook} = await readPageJson(auditor, schedule2571Path)
  const response = await fetch(auditor.client.url + workbook, {headers: {cookie: auditor.cookie}})
  const {rows} = await parseSheet(Buffer.from(await response.arrayBuffer()))
  const [headings = [], slot = [], unscheduled = [], absence = []] = rows.map(({cells}) => cells)
  t.is(rows.length, 4)
  t.deepEqual(headings.slice(6, 10), ['คนวัน', 'ต.ค.', 'พ.ย.', 'ธ.ค.'])
  t.deepEqual(slot.slice(4, 10), [{date: '2027-11-29'}, {date: '2027-12-03'}, 5, null, 2, 3])
  t.deepEqual([unscheduled[0], unscheduled[2], unscheduled[6]], ['ยังไม่ได้จัดเวลา', slot[2], 25])
  t.regex(String(slot[19]), /^\d+\/25\d\d$/)
  t.deepEqual([headings[19], unscheduled[19]], ['เลขที่งาน', slot[19]])
  t.deepEqual([absence[0], ...absence.slice(2, 6)], ['ไม่อยู่', null, null, {date: '2027-11-02'}, {date: '2027-11-03'}])
  t.is((await readPageJson(chief, '/trail?type=audit.schedule.exported')).items.length, 1)
})
