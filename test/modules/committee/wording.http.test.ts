import test from 'ava'
import {newId} from '#lib'
import {postAcceptedForm, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {setUpSubcommitteeOffice} from '../../support/modules/committee/subcommittee.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {addedWordingSentencePattern, addSentenceViaWordingEditor} from '../../support/services/form-wording.ts'
import {submitSignatureForm} from '../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

const scan = {field: 'scan', name: 'signed.pdf', bytes: sampleFileBytes.pdf}
const extractOf = (item: string) => `${item.replace('/items', '/minutes/items')}/extract`

test('invitation and postponement letters can be reworded and printed until their document number is recorded, and keep the edited wording afterwards', async (t) => {
  const {secretary, members, committeeId} = await setUpMeetingForToday(t, {there: 0, items: []})
  const member = members[0]!.client
  const when = {heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องประชุม'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...when})
  const letter = `${meeting}/invitation`
  const editor = await addSentenceViaWordingEditor(t, `${meeting}/notice`, secretary, member)
  t.regex(await fetchPrintedDocumentText(secretary, letter), addedWordingSentencePattern)
  await secretary.upload(`${meeting}/notice`, {letter: 'มห 77', sentOn: '14/1/2570', version: '1'}, scan)
  t.regex(await fetchPrintedDocumentText(secretary, letter), addedWordingSentencePattern)
  t.is((await secretary.get(`${letter}?as=scan`)).status, 200)
  t.is((await secretary.get(editor)).status, 409)

  const moved = {...when, heldOn: '17/1/2570', reason: 'เนื่องจากประธานติดราชการ', sentOn: '14/1/2570', version: '2'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, moved)
  t.regex(await fetchPrintedDocumentText(secretary, letter), /นั้น เนื่องจากประธาน/)
  t.notRegex(await fetchPrintedDocumentText(secretary, letter), addedWordingSentencePattern)
  await addSentenceViaWordingEditor(t, letter, secretary, member)
  const number = (doneOn: string) =>
    submitSignatureForm(secretary, editor.replace('wording', 'originals/3'), {
      paperNumber: 'มห 78',
      doneOn,
      reason: 'ตามทะเบียน',
    })
  t.is((await number('15/1/2570')).status, 422, 'a late letter needs a reason')
  t.is((await number('14/1/2570')).status, 303)
  for (const expected of [/มห 78/, addedWordingSentencePattern])
    t.regex(await fetchPrintedDocumentText(secretary, letter), expected)
  t.is((await secretary.get(editor)).status, 409)
})

test('a sent letter about a resolution keeps its edited wording, and an extract of the minutes is not certified while the resolution has an unfilled blank', async (t) => {
  const {deps, secretary, members, meeting, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const unfilled = 'มีมติให้ … ออกจากราชการ'
  t.regex(
    (await secretary.post(`${item}/resolution`, {way: 'assent', text: unfilled, confirmed: 'none'})).text,
    /จะระบุข้อความว่า/,
  )
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบร่างประกาศ พ.ศ. ....'})
  const resolution = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const input = {addressee: 'คลังจังหวัด', text: 'จึงเรียนมาเพื่อโปรดทราบ'}
  await postAcceptedForm(t, secretary, `/resolutions/${resolution.id}/letters`, input)
  const {id} = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
  const letter = `/resolutions/${resolution.id}/letters/${id}`
  await addSentenceViaWordingEditor(t, letter, secretary, members[0]!.client)
  await secretary.upload(letter, {...input, letter: 'มห 79', sentOn: '15/1/2570', version: '1'}, scan)
  t.regex(await fetchPrintedDocumentText(secretary, `${letter}/print`), addedWordingSentencePattern)
  t.is((await secretary.get(`${letter}/print?as=scan`)).status, 200)

  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  t.regex(await fetchPrintedDocumentText(secretary, extractOf(item)), /สำเนาถูกต้อง/)
  await deps.db.updateTable('resolution').set({text: unfilled}).execute()
  t.notRegex(await fetchPrintedDocumentText(secretary, extractOf(item)), /สำเนาถูกต้อง/)
})

test('the extract of the minutes for a disciplinary item names the accused and fills the dotted blank with the chosen penalty', async (t) => {
  const office = await setUpSubcommitteeOffice(t)
  const {secretary, deps} = office
  await (await office.reported()).take('sent-to-committee', {to: 'province', words: 'เห็นด้วยกับคณะกรรมการ'})
  const meeting = await office.meeting()
  const item = await meeting.place()
  await meeting.invite()
  await meeting.open()
  await meeting.resolve(item, {text: 'มีมติให้ลงโทษ … ออกจากราชการ', penalty: 'ไล่ออก'})
  await meeting.end()
  await postAcceptedForm(t, secretary, `${meeting.address}/minutes`)
  const party = await deps.db.selectFrom('itemParty').selectAll().executeTakeFirstOrThrow()
  const certified = new RegExp(`ราย ${party.name}.*ให้ลงโทษไล่ออกจากราชการ.*สำเนาถูกต้อง`, 's')
  t.regex(await fetchPrintedDocumentText(secretary, extractOf(item)), certified)

  await deps.db
    .insertInto('itemParty')
    .values({...party, id: newId(), officialId: null, name: 'นายร่วม ถูกกล่าวหา'})
    .execute()
  t.notRegex(await fetchPrintedDocumentText(secretary, extractOf(item)), /สำเนาถูกต้อง|นายร่วม/)
  t.regex(await fetchPrintedDocumentText(secretary, `${extractOf(item)}?party=${party.id}`), certified)
})
