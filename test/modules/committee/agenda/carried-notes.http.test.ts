import test from 'ava'
import {type Member, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {readPanelModel} from '../../../support/modules/committee/member-acts.ts'

test('private notes and open questions move with a deferred item and return if the meeting is reopened, except for recused members', async (t) => {
  const {deps, secretary, committeeId, meeting, items, members} = await setUpMeetingForToday(t)
  const [item = ''] = items
  const [, , {client: mali}, {client: piti}] = members as [Member, Member, Member, Member]
  const questions = async (path: string): Promise<{id: string; text: string}[]> =>
    (await readPanelModel(secretary, path, 'question/_panel')).questions
  const texts = async (path: string) => (await questions(path)).map(({text}) => text)
  await postAcceptedForm(t, mali, `${item}/note`, {text: 'โน้ตมาลี', version: '0'})
  await postAcceptedForm(t, piti, `${item}/note`, {text: 'โน้ตปิติ', version: '0'})
  for (const text of ['ตอบแล้ว', 'ยังค้าง']) await postAcceptedForm(t, mali, `${item}/questions`, {text})
  const answer = {answer: 'ใช่', answeredOn: '15/1/2570', version: '1'}
  await postAcceptedForm(t, secretary, `${item}/questions/${(await questions(item))[0]?.id}/answer`, answer)
  for (const step of ['opening', 'ending']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '15/2/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', version: '1'})
  const row = await deps.db.selectFrom('agendaItem').selectAll().where('part', '=', 3).executeTakeFirstOrThrow()
  const later = `${next}/items/${row.id}`
  t.deepEqual([await texts(item), await texts(later)], [['ตอบแล้ว'], ['ยังค้าง']])
  t.deepEqual((await piti.get(`${next}/notes`)).text.match(/โน้ต[ก-๙]+/g), ['โน้ตปิติ'])
  const edit = {part: '3', title: row.title, secrecy: 'open', parties: 'นายปิติ ยินดี', version: String(row.version)}
  await postAcceptedForm(t, secretary, `${later}/edit`, edit)
  t.notRegex((await piti.get(`${next}/notes`)).text, /โน้ต/)

  await postAcceptedForm(t, mali, `${item}/note`, {text: 'จดหลังเลื่อน', version: '1'})
  t.regex((await mali.get(later)).text, /จดหลังเลื่อน/)
  await postAcceptedForm(t, mali, `${later}/note`, {text: 'จดล่าสุด', version: '2'})
  const {version} = await deps.db
    .selectFrom('meeting')
    .select('version')
    .where('number', '=', 1)
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${meeting}/reopening`, {reason: 'กดผิด', version: String(version)})
  t.deepEqual(await texts(item), ['ตอบแล้ว', 'ยังค้าง'])
  t.regex((await mali.get(item)).text, /จดล่าสุด/)
  t.notRegex((await piti.get(`${meeting}/notes`)).text, /โน้ต/)
})
