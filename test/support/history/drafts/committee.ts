// Stories of the committee records that members receive after the secretary has drafted them.

import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {setUpMeetingWithManualClock} from '../../modules/committee/meeting-room.ts'
import {
  agendaItemInput,
  type Member,
  postAcceptedForm,
  seatTestMember,
  setUpCommitteeWithMembers,
} from '../../modules/committee/meetings.ts'
import {
  absentFromItemInput,
  correctVoteInProceedings,
  proceedingsRowInput,
  setUpUnrecordedPastMeeting,
} from '../../modules/committee/proceedings.ts'
import {changeForm, deletedText, findNamedFileId, releasedText, type Story, uploadNamedFile} from './story.ts'

/** Returns the fields that give every enclosure of an item the released text as its title. */
async function listTitleFields(secretary: Client, item: string): Promise<Record<string, string>> {
  const {form} = (await secretary.getJson(`${item}/papers/titles`)).json()
  return Object.fromEntries(form.list.map(({name}: {name: string}) => [name, releasedText]))
}

/** Sets up a draft meeting whose only item has the deleted text in its background and in two enclosures. */
export async function setUpDraftAgendaItem(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t, {members: 3})
  const {deps, secretary, committeeId} = office
  const member = office.members[2] as Member
  const plan = (place: string) =>
    postAcceptedForm(t, secretary, '/meetings', {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place})
  const meeting = await plan('ห้องประชุมแก้วมุกดา')
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({background: deletedText}))
  for (const text of [deletedText, `${deletedText} 2`]) await uploadNamedFile(t, secretary, `${item}/papers`, text)
  const paper = async (text: string) => `${item}/papers/${await findNamedFileId(deps, text)}`
  async function deleteText() {
    await changeForm(t, secretary, `${item}/edit`, {background: releasedText})
    await uploadNamedFile(t, secretary, `${await paper(deletedText)}/replacement`, releasedText, 'file')
    await postAcceptedForm(t, secretary, `${await paper(`${deletedText} 2`)}/removal`)
    // After the notice, a corrected file keeps the title of the file that it replaces.
    await changeForm(t, secretary, `${item}/papers/titles`, await listTitleFields(secretary, item))
  }
  const sendNotice = (path = meeting) =>
    changeForm(t, secretary, `${path}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570'})
  const released = {deps, reader: member.client, author: secretary, pages: [meeting, item]}
  return {...office, member, meeting, item, plan, paper, deleteText, sendNotice, released}
}

export const agendaItemStories: Record<string, Story> = {
  async 'an open item from which a sentence was moved to a secret item about the member'(t) {
    const {secretary, member, meeting, deleteText, sendNotice, released} = await setUpDraftAgendaItem(t)
    const secret = {title: 'การลงโทษทางวินัย', secrecy: 'secret', parties: member.name, background: deletedText}
    await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput(secret))
    await deleteText()
    await sendNotice()
    return released
  },
  async 'an item whose enclosure is withdrawn with its draft version after the notice'(t) {
    const {secretary, paper, deleteText, sendNotice, released} = await setUpDraftAgendaItem(t)
    await deleteText()
    await sendNotice()
    await postAcceptedForm(t, secretary, `${await paper(releasedText)}/removal`)
    return released
  },
  async 'an item that was changed while the member was recused'(t) {
    const {secretary, member, item, deleteText, sendNotice, released} = await setUpDraftAgendaItem(t)
    await changeForm(t, secretary, `${item}/edit`, {parties: member.name})
    await sendNotice()
    t.is((await member.client.get(item)).status, 404)
    await deleteText()
    await changeForm(t, secretary, `${item}/edit`, {parties: ''})
    return released
  },
  async 'an item that was changed before the member joined the committee'(t) {
    const {deps, nobody, committeeId, unitId, deleteText, sendNotice, released} = await setUpDraftAgendaItem(t)
    await sendNotice()
    await deleteText()
    const {client} = await seatTestMember(deps, nobody, {committeeId, unitId, name: 'นายมา ทีหลัง', capacity: 'elected'})
    return {...released, reader: client}
  },
  async 'an item that was carried over from a meeting without a notice'(t) {
    const {secretary, meeting, plan, deleteText, sendNotice, released} = await setUpDraftAgendaItem(t)
    await deleteText()
    await changeForm(t, secretary, `${meeting}/cancellation`, {reason: 'ประธานติดราชการ'})
    const next = await plan('ห้องประชุมดุสิตา')
    await sendNotice(next)
    return {...released, pages: [...released.pages, next]}
  },
}

async function setUpMovedMeeting(t: ExecutionContext) {
  const {deps, secretary, committeeId, members} = await setUpCommitteeWithMembers(t, {members: 3})
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: deletedText}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${meeting}/edit`, {...plan, place: releasedText, version: '1'})
  return {deps, reader: (members[2] as Member).client, author: secretary, pages: [meeting], meeting}
}

export const meetingStories: Record<string, Story> = {
  async 'a meeting whose notice was sent'(t) {
    const {meeting, ...released} = await setUpMovedMeeting(t)
    await changeForm(t, released.author, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570'})
    return released
  },
  async 'a meeting that was cancelled before its notice'(t) {
    const {meeting, ...released} = await setUpMovedMeeting(t)
    await changeForm(t, released.author, `${meeting}/cancellation`, {reason: 'ประธานติดราชการ'})
    return released
  },
}

export const resolutionStories: Record<string, Story> = {
  async 'a resolution that was reworded in the save that ended the member’s recusal'(t) {
    const {deps, secretary, members, items, plain, record} = await setUpUnrecordedPastMeeting(t)
    const [item = ''] = items
    const member = members[5] as Member
    const resolve = (text: string, away: string) => ({
      ...proceedingsRowInput(item, {outcome: 'resolved', text}),
      ...absentFromItemInput(item, member, away),
    })
    await record({...plain, ...resolve(deletedText, 'kin')})
    t.is((await member.client.get(item)).status, 404)
    await record({...resolve(releasedText, ''), reason: 'บันทึกผิด'})
    return {deps, reader: member.client, author: secretary, pages: [item]}
  },
  async 'a resolution that was reworded before the member joined the committee'(t) {
    const {deps, nobody, committeeId, unitId, secretary, meeting, items, post} = await setUpMeetingWithManualClock(t)
    const [item = ''] = items
    for (const path of [meeting, item]) await post(`${path}/opening`)
    await post(`${item}/resolution`, {way: 'assent', text: deletedText})
    await post(`${meeting}/ending`)
    await correctVoteInProceedings(t, secretary, item, {outcome: 'resolved', text: releasedText})
    const {client} = await seatTestMember(deps, nobody, {committeeId, unitId, name: 'นายมา ทีหลัง', capacity: 'elected'})
    return {deps, reader: client, author: secretary, pages: [item]}
  },
}

export const minutesStories: Record<string, Story> = {
  async 'minutes that were sent to the members'(t) {
    const {deps, secretary, members, meeting, items, post} = await setUpMeetingWithManualClock(t)
    const [item = ''] = items
    for (const path of [meeting, item]) await post(`${path}/opening`)
    await post(`${item}/closing`, {as: 'noted'})
    for (const step of ['ending', 'minutes']) await post(`${meeting}/${step}`)
    for (const text of [deletedText, releasedText]) {
      await changeForm(t, secretary, `${meeting}/minutes/edit`, {closing: text})
      await changeForm(t, secretary, `${item}/discussion`, {discussion: text})
    }
    await post(`${meeting}/minutes/sending`)
    return {deps, reader: (members[2] as Member).client, author: secretary, pages: [`${meeting}/minutes`, item]}
  },
}
