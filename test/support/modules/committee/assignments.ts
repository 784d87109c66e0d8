import type {ExecutionContext} from 'ava'
import type {Role} from '#core'
import type {Client} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from './meetings.ts'

export const treasuryOfficeName = 'สำนักงานคลังจังหวัดมุกดาหาร'
export const resolutionTaskInput = {what: 'สำรวจครุภัณฑ์ที่ชำรุด', who: treasuryOfficeName, dueOn: '29/1/2570'}

/** Sets up an ended meeting with one resolution, and accounts for the treasury's head and contact. */
export async function setUpMeetingWithResolution(
  t: ExecutionContext,
  more: Record<string, string> = {},
  kind?: string,
) {
  const office = await setUpMeetingForToday(t, {items: [agendaItemInput({kind: '', ...more})], ...(kind && {kind})})
  const {deps, secretary, meeting, nobody, committeeId} = office
  const item = office.items[0] ?? ''
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบแผนจำหน่ายพัสดุ'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const units = await deps.db.selectFrom('unit').select(['id', 'name']).execute()
  const treasuryId = units.find(({name}) => name === treasuryOfficeName)?.id ?? ''
  const staff = async (role: Role, name: string, unitId = treasuryId) => {
    const {cookie, accountId} = await createTestPerson(deps, {roles: [role], unitId, name})
    return {...nobody.as(cookie), accountId}
  }
  return {
    ...office,
    item,
    treasuryId,
    staff,
    head: await staff('unit-head', 'นางคลัง มั่นคง'),
    contact: await staff('auditee-contact', 'นายประสาน งานดี'),
    /**
     * Assigns an action item under the resolution.
     * @returns The action item's path.
     */
    async give(fields: Record<string, string> = {}): Promise<string> {
      await postAcceptedForm(t, secretary, `${item}/tasks`, {...resolutionTaskInput, ...fields})
      return (await secretary.getJson(item)).json().decision.tasks.at(-1).href
    },
    plan: (heldOn = '15/2/2570') =>
      postAcceptedForm(t, secretary, '/meetings', {committeeId, heldOn, startsAt: '09:30', place: 'ห้องประชุมแก้วมุกดา'}),
    /** Returns a meeting's matters arising (part 3 of the agenda), with their paths. */
    async followUps(path: string) {
      const meetingId = path.split('/')[2] ?? ''
      const items = deps.db.selectFrom('agendaItem').selectAll().where('meetingId', '=', meetingId)
      const rows = await items.where('part', '=', 3).orderBy('id').execute()
      return rows.map((row) => ({...row, path: `${path}/items/${row.id}`}))
    },
  }
}

export const toTaskCorrectionPath = (path: string): string =>
  `${path.replace('/assignments', '/resolutions')}/correction`

export const isLinkedFromTodayPage = async (client: Client, path: string): Promise<boolean> =>
  new RegExp(`href="${path}(/answer)?"`).test((await client.get('/')).text)
