import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from './meetings.ts'

/** A meeting that has decided two items; one of its members was recused from the first. */
export async function setUpMeetingWithResolutions(t: Parameters<typeof setUpMeetingForToday>[0]) {
  const items = [agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี'}), agendaItemInput({title: 'แนวทางการพัฒนา'})]
  const office = await setUpMeetingForToday(t, {items, there: 5})
  const {secretary, meeting} = office
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const item of office.items) {
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  }
  return {...office, minutes: `${meeting}/minutes`}
}
