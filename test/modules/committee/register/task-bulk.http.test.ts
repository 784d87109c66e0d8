import test from 'ava'
import {newId} from '#lib'
import {
  isLinkedFromTodayPage,
  setUpMeetingWithResolution,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {openBulkAction} from '../../../support/pages/bulk-action.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'

const list = '/resolutions/tasks'
const assign = `${list}/selection/assignment`
const remind = `${list}/selection/reminder`
const reason = 'เปลี่ยนหน่วยงาน'
const outsider = 'มูลนิธิภายนอก'
const idOf = (path: string) => path.split('/').at(-1) ?? ''

test('ticked tasks go to one owner, except a completed task and a task that the owner already has', async (t) => {
  const {secretary, head, give} = await setUpMeetingWithResolution(t)
  const moved = await give({what: 'งานหนึ่ง', who: outsider})
  const twin = await give({what: 'งานหนึ่ง', who: 'สมาคมภายนอก'})
  const own = await give({what: 'งานสอง'})
  const done = await give({what: 'งานสาม', who: outsider})
  await postAcceptedForm(t, secretary, `${list}/${idOf(done)}`, {doneOn: '15/1/2570', outcome: 'เสร็จ', version: '1'})
  t.true((await secretary.get(list)).text.includes(`formaction="${assign}"`))
  t.is((await openBulkAction(head, assign, [idOf(own)])).status, 404)
  t.notRegex((await secretary.get(`${assign}?ids=${idOf(own)}`)).text, new RegExp(`value="${treasuryOfficeName}"`))
  t.regex((await secretary.get(`${assign}?ids=${idOf(moved)}`)).text, new RegExp(`value="${treasuryOfficeName}"`))

  const opened = await openBulkAction(secretary, assign, [moved, twin, own, done].map(idOf))
  t.regex(
    (await opened.preview({who: `${treasuryOfficeName}, ${outsider}`, reason})).text,
    /โปรดระบุหน่วยงานหรือบุคคลเพียงรายเดียว/,
  )
  const previewed = await opened.preview({who: treasuryOfficeName, reason})
  t.regex(previewed.rows[0] ?? '', new RegExp(`${outsider} → ${treasuryOfficeName}`))
  t.deepEqual(
    previewed.rows.map((row) => row.includes('ไม่ดำเนินการ:')),
    [false, true, true, true],
  )
  t.false(await isLinkedFromTodayPage(head, moved))
  t.is((await previewed.confirm()).status, 303)
  t.deepEqual(await Promise.all([moved, twin].map(async (path) => (await head.get(path)).status)), [200, 404])
})

test('a task is not assigned to an official whom its agenda item concerns', async (t) => {
  const {deps, secretary, give, item, treasuryId} = await setUpMeetingWithResolution(t)
  const task = idOf(await give())
  const officialId = await insertTestOfficial(deps, treasuryId, {firstName: 'ก้อง', surname: 'เกียรติไกร'})
  const who = 'ก้อง เกียรติไกร'
  const preview = async () => (await openBulkAction(secretary, assign, [task])).preview({who, reason})
  const before = await preview()
  t.true(before.canConfirm)
  await deps.db
    .insertInto('itemParty')
    .values({id: newId(), itemId: idOf(item), officialId, name: who})
    .execute()
  t.false((await preview()).canConfirm)
  t.is((await before.confirm()).status, 409)
})

test('a secret task is reminded only to the head of its unit, without its text', async (t) => {
  const {deps, secretary, head, contact, give, item} = await setUpMeetingWithResolution(t)
  const tasks = [await give(), await give({what: 'งานนอก', who: outsider})].map(idOf)
  t.regex((await openBulkAction(secretary, remind, tasks)).rows[0] ?? '', /นางคลัง มั่นคง.*นายประสาน งานดี/)
  await deps.db.updateTable('agendaItem').set({secrecy: 'secret'}).where('id', '=', idOf(item)).execute()
  const previewed = await openBulkAction(secretary, remind, tasks)
  t.notRegex(previewed.text, /นายประสาน|สำรวจครุภัณฑ์/)
  t.regex(previewed.rows[1] ?? '', /ไม่ดำเนินการ: ไม่มีผู้รับผิดชอบที่มีบัญชี/)
  t.is((await previewed.confirm()).status, 303)
  t.true((await listTodayRows(head)).some(({href}) => href === '/reminders'))
  t.false((await listTodayRows(contact)).some(({href}) => href === '/reminders'))
  const {text} = await head.get('/reminders')
  t.regex(text, /เรื่องลับ/)
  t.notRegex(text, /สำรวจครุภัณฑ์/)
  const {menu} = (await secretary.getJson(`/assignments/tasks/${tasks[0]}`)).json()
  const [event] = (await secretary.getJson(menu[1].href)).json().items
  t.regex((await secretary.get(event.href)).text, /เตือนผู้รับผิดชอบงานตามมติ.*นางคลัง มั่นคง/s)
})
