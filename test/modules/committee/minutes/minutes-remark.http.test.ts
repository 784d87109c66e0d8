import test from 'ava'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'

test('a comment on minutes stays on the secretary’s Today page until it is answered', async (t) => {
  const {secretary, members, meeting} = await setUpMeetingForToday(t, {items: []})
  const [chair, vice] = members
  if (!chair || !vice) return t.fail()
  const minutes = `${meeting}/minutes`
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const waits = async ({client}: {client: typeof secretary}) =>
    (await client.get('/')).text.includes(`href="${minutes}#remarks"`)
  await postAcceptedForm(t, vice.client, `${minutes}/remarks`, {text: 'ไม่มีข้อแก้ไข'})
  t.false(await waits({client: secretary}), 'nothing to answer')
  await postAcceptedForm(t, chair.client, `${minutes}/remarks`, {text: 'ขอให้เพิ่มเหตุผล'})
  t.true(await waits({client: secretary}))
  t.false(await waits(vice), 'the secretary’s affair')
  const remark = (await secretary.getJson(minutes)).json().remarks.find(({reply}: {reply: string | null}) => reply)
  await postAcceptedForm(t, secretary, remark.reply, {answer: 'เพิ่มแล้ว', version: '1'})
  t.false(await waits({client: secretary}))
})

test('a secretary who is a party to an item gets no task for a comment on it and cannot answer the comment', async (t) => {
  const {deps, secretary, members, meeting} = await setUpMeetingForToday(t, {items: []})
  disablePermissionReplay(deps)
  const [chair] = members
  if (!chair) return t.fail()
  const minutes = `${meeting}/minutes`
  await secretary.post(`${meeting}/items`, agendaItemInput({title: 'ให้เลขานุการไปช่วยราชการ', parties: 'เลขา ถนัดจด'}))
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const itemId = (await chair.client.getJson(minutes)).json().document.parts[3].items[0].itemId
  await postAcceptedForm(t, chair.client, `${minutes}/remarks`, {itemId, text: 'ขอให้เพิ่มเหตุผล'})
  t.false((await secretary.get('/')).text.includes('#remarks'))
  const {id} = await deps.db.selectFrom('minutesComment').select('id').executeTakeFirstOrThrow()
  const answered = await secretary.post(`${minutes}/remarks/${id}/answer`, {answer: 'ไม่แก้ไข', version: '1'})
  t.is(answered.status, 404, 'nor can he answer it unseen')
})
