import test from 'ava'
import type {Client} from '../../support/app.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings} from '../../support/modules/committee/proceedings.ts'

type Change = {label: string; before: string | null; after: string | null}

/** Lists the field changes that `client` sees in a record's latest event, each as "label: before → after". */
async function latest(client: Client, subject: string, address: string): Promise<string[]> {
  const id = address.split('/').at(-1)
  const [event] = (await client.getJson(`/trail?subject=${subject}&id=${id}`)).json().items
  const {changes} = (await client.getJson(event.href)).json()
  return changes.map(({label, before, after}: Change) => `${label}: ${before} → ${after}`).sort()
}

test('a meeting’s history lists every changed field with readable labels and values', async (t) => {
  const {committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องเดิม'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const changed = {heldOn: '26/1/2570', startsAt: '13:00', place: '', number: '7', electronic: 'on', controls: 'voting'}
  await postAcceptedForm(t, secretary, `${meeting}/edit`, {...changed, version: '1'})
  t.deepEqual(await latest(secretary, 'Meeting', meeting), [
    'ครั้งที่: 1 → 7',
    'ประชุมผ่านสื่ออิเล็กทรอนิกส์: ไม่ใช่ → ใช่',
    'มาตรการที่จัดเตรียมไว้แล้ว: null → ลงคะแนนได้ทั้งแบบเปิดเผยและแบบลับ',
    'วันที่: 25 มกราคม พ.ศ. 2570 → 26 มกราคม พ.ศ. 2570',
    'สถานที่: ห้องเดิม → null',
    'เวลา: 09:30 → 13:00',
  ])
})

test('an item’s history shows its parties to the secretary but not to members', async (t) => {
  const {secretary, members, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  const changed = agendaItemInput({secrecy: 'secret', parties: 'นายคนนอก ไกลบ้าน', version: '1'})
  await postAcceptedForm(t, secretary, `${item}/edit`, changed)
  const secrecy = 'ชั้นความลับ: ปกติ → ลับ'
  const concerned = 'ผู้ที่เกี่ยวข้องกับเรื่องนี้: null → นายคนนอก ไกลบ้าน'
  t.deepEqual(await latest(secretary, 'AgendaItem', item), [secrecy, concerned])
  t.deepEqual(await latest(members[2]?.client ?? secretary, 'AgendaItem', item), [secrecy])
})

test('a resolution’s history shows the vote and what a correction changed', async (t) => {
  const {deps, secretary, meeting, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'show', for: '4', against: '2', text: 'เห็นชอบ'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  t.deepEqual(await latest(secretary, 'Resolution', id), [
    'งดออกเสียง: null → 0',
    'ผ่าน: null → ใช่',
    'มติ: null → เห็นชอบ',
    'วิธีลงมติ: null → ยกมือ',
    'เห็นชอบ: null → 4',
    'ไม่เห็นชอบ: null → 2',
  ])
  await correctVoteInProceedings(t, secretary, item, {for: '2', against: '4'})
  t.deepEqual(await latest(secretary, 'Resolution', id), ['ผ่าน: ใช่ → ไม่ใช่', 'เห็นชอบ: 4 → 2', 'ไม่เห็นชอบ: 2 → 4'])
})

test('the history of minutes shows the text that was entered', async (t) => {
  const {deps, secretary, meeting} = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const labels = {
    opening: 'ประธานกล่าวเปิด',
    closing: '',
    takenBy: 'นางเลขา ถนัดจด',
    checkedBy: 'นายตรวจ ทาน',
    version: '1',
  }
  await postAcceptedForm(t, secretary, `${meeting}/minutes/edit`, labels)
  const {id} = await deps.db.selectFrom('minutes').select('id').executeTakeFirstOrThrow()
  t.deepEqual(await latest(secretary, 'Minutes', id), [
    'ข้อความเมื่อเริ่มประชุม: null → ประธานกล่าวเปิด',
    'ผู้ตรวจรายงานการประชุม: null → นายตรวจ ทาน',
  ])
})
