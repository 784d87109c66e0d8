import test from 'ava'
import {buildPdfUpload, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {readPanelModel} from '../../../support/modules/committee/member-acts.ts'

test('correcting a task’s deadline updates an unedited draft letter about the task, and adds a warning to letters that cannot be updated', async (t) => {
  const {deps, secretary, head, give} = await setUpMeetingWithResolution(t)
  const who = 'ทุกส่วนราชการ'
  const all = `${toTaskCorrectionPath(await give({who}))}/all`
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const path = `/resolutions/${id}/letters`
  const {addressee, text} = (await secretary.getJson(`${path}/new?to=${encodeURIComponent(who)}`)).json().form.fields
  t.regex(addressee.value, /^หัวหน้า/)
  const draft = {concerned: who, addressee: addressee.value, text: text.value}
  await postAcceptedForm(t, secretary, path, draft)
  await postAcceptedForm(t, secretary, path, {...draft, text: `${draft.text} ด้วย`})
  await postAcceptedForm(t, secretary, path, {...draft, letter: 'มห 1', sentOn: '15/1/2570'})
  const letters = await deps.db.selectFrom('resolutionLetter').select('id').orderBy('id').execute()
  const printed = (words: string) =>
    Promise.all(letters.map(async (each) => (await secretary.get(`${path}/${each.id}/print`)).text.includes(words)))
  t.deepEqual(await printed('อย่าส่ง'), [false, false, false])
  await postAcceptedForm(t, secretary, all, {
    ...resolutionTaskInput,
    who,
    dueOn: '5/2/2570',
    reason: 'พิมพ์ผิด',
    version: '1',
  })
  t.deepEqual(await printed('5 กุมภาพันธ์'), [true, false, false])
  t.deepEqual(await printed('อย่าส่ง'), [false, true, true])
  const own = toTaskCorrectionPath((await head.getJson('/assignments')).json().items[0].href)
  await postAcceptedForm(t, secretary, own, {
    ...resolutionTaskInput,
    who: treasuryOfficeName,
    dueOn: '9/2/2570',
    reason: 'ขอเลื่อน',
    version: '2',
  })
  t.deepEqual(await printed('อย่าส่ง'), [true, true, true])
})

test('the next agenda includes corrected titles, members’ questions and, once the minutes are sent, the discussion notes', async (t) => {
  const {secretary, members, committeeId, meeting, items, post, read, edit} = await setUpMeetingWithManualClock(t, [
    agendaItemInput(),
    agendaItemInput(),
  ])
  const [decided, deferred] = items
  const member = members[2]!.client
  await postAcceptedForm(t, member, `${deferred}/questions`, {text: 'งบพอไหม'})
  for (const path of [meeting, decided]) await post(`${path}/opening`)
  await post(`${decided}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  await post(`${decided}/tasks`, resolutionTaskInput)
  await post(`${deferred}/opening`)
  const {version} = (await read(`${meeting}/room`)).current.notes
  await post(`${deferred}/discussion`, {discussion: 'รอตัวเลข', version: String(version)})
  for (const step of ['ending', 'minutes']) await post(`${meeting}/${step}`)
  const next = await post('/meetings', {committeeId, heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้อง'})
  for (const path of [next, `${next}/notice`]) t.regex((await secretary.get(path)).text, /ยังไม่อยู่ในเล่ม/)
  await post(`${next}/notice`, {letter: 'มห 2', sentOn: '15/1/2570', version: '1'})
  await edit(`${decided}/correction`, {title: 'แผนรถ'})
  await edit(`${deferred}/correction`, {title: 'แผนเรือ'})
  const {agenda, changes} = await read(next)
  const [copy, followUp] = agenda[2].items
  t.deepEqual([copy.title, followUp.title.endsWith('แผนรถ'), changes.length], ['แผนเรือ', true, 2])
  const pack = () => downloadPdfPages(member, `${next}/pack.pdf`)
  t.regex((await secretary.get(copy.href)).text, /รอตัวเลข/)
  t.notRegex((await member.get(copy.href)).text + (await pack()).join(), /รอตัวเลข/)
  await post(`${meeting}/minutes/sending`)
  t.notRegex((await secretary.get(next)).text, /ยังไม่อยู่ในเล่ม/)
  t.regex((await member.get(copy.href)).text, /รอตัวเลข/)
  const pages = await pack()
  t.regex(pages.find((page) => page.includes('งบพอไหม')) ?? '', /1\/2570.*รอตัวเลข/s)
  const [question] = (await readPanelModel(secretary, copy.href, 'question/_panel')).questions
  await post(question.reply.href, {answer: 'พอ', answeredOn: '15/1/2570', version: String(question.version)})
  await postAcceptedForm(t, member, `${copy.href}/questions`, {text: 'เมื่อใด'})
  t.deepEqual(await pack(), pages)
  await secretary.upload(`${next}/items`, agendaItemInput(), await buildPdfUpload('แผน.pdf', 'แผน'))
  t.is((await read(next)).changes.length, 3)
})

test('a recused member sees only the number of the hidden item, and other readers see it marked as secret', async (t) => {
  const agenda = [agendaItemInput(), agendaItemInput({parties: 'ปิติ ยินดี', secrecy: 'secret'}), agendaItemInput()]
  const {secretary, members, meeting, items, post, end} = await setUpMeetingWithManualClock(t, agenda)
  const recused = members[3]!.client
  for (const path of [meeting, items[1]]) await post(`${path}/opening`)
  const {now} = (await recused.getJson(`${meeting}/now`)).json()
  t.deepEqual([now.waits.includes('4.2'), now.quorum], [true, null])
  await end()
  for (const path of ['minutes', 'minutes/print'])
    t.regex((await recused.get(`${meeting}/${path}`)).text, /4\.1 กำหนด.*4\.2 ไม่แสดง.*4\.3 กำหนด/s)
  t.regex((await secretary.get(`${meeting}/minutes`)).text, /agenda-secret">ลับ/)
})
