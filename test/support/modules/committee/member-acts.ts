import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {agendaItemInput, type Member, postAcceptedForm, setUpCommitteeWithMembers} from './meetings.ts'

/** A meeting of five members, called for ten days from now, with an open and a secret item. */
export async function setUpUpcomingMeeting(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t)
  const {secretary, committeeId} = office
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องประชุมแก้วมุกดา'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  const secret = await postAcceptedForm(
    t,
    secretary,
    `${meeting}/items`,
    agendaItemInput({title: 'เรื่องปกปิด', secrecy: 'secret'}),
  )
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  const [chair, , mali, piti] = office.members as [Member, Member, Member, Member]
  return {...office, meeting, item, secret, chair, mali, piti}
}

/** Returns the model of the panel on a page whose view name ends with `view`. */
export async function readPanelModel(client: Client, path: string, view: string) {
  const {panels = [], brought = []} = (await client.getJson(path)).json()
  return [...panels, ...brought].find((panel) => panel.view.endsWith(view))?.model
}

export const isTextOnTodayPage = async (client: Client, label: string): Promise<boolean> =>
  (await client.get('/')).text.includes(label)
