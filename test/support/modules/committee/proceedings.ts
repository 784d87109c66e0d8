import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {setUpMeetingWithManualClock} from './meeting-room.ts'
import {agendaItemInput, extractErrorText} from './meetings.ts'

export type ProceedingsFields = Record<string, string | string[]>
type ShownField = {name: string; kind: string; value: string; options: {value: string; selected: boolean}[]}

export const extractIdFromPathEnd = (path: string): string => path.slice(-26)

/** Appends an agenda item's or member's id to each field name, as the proceedings form expects. */
export const proceedingsRowInput = (pathOrId: string | undefined, fields: ProceedingsFields): ProceedingsFields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [`${name}-${extractIdFromPathEnd(pathOrId ?? '')}`, value]),
  )

export const absentFromItemInput = (
  item: string | undefined,
  member: {id: string} | undefined,
  reason: string,
): ProceedingsFields => ({
  [`away-${extractIdFromPathEnd(item ?? '')}-${member?.id}`]: reason,
})

/** Returns the values that the proceedings form submits if nothing is changed. */
export async function readProceedingsDefaults(client: Client, meeting: string): Promise<ProceedingsFields> {
  const {form} = (await client.getJson(`${meeting}/proceedings`)).json()
  const values = (form.list as ShownField[]).map(({name, kind, value, options}) => [
    name,
    kind === 'checkboxes' ? options.flatMap((option) => (option.selected ? option.value : [])) : value,
  ])
  return {...Object.fromEntries(values), version: String(form.version)}
}

/**
 * Submits the proceedings form of an ended meeting with a corrected vote for one item. `vote` has the names of the
 * item's fields in that form, and is counted unless it names another `outcome`.
 */
export async function submitVoteCorrection(client: Client, item: string, vote: ProceedingsFields) {
  const meeting = item.replace(/\/items\/\w+$/, '')
  const shown = await readProceedingsDefaults(client, meeting)
  // A test's meeting often ends in the minute in which it began, which the form refuses.
  const hours = String(shown.ended) <= String(shown.opened) && {opened: '09:00', ended: '10:00'}
  return client.post(`${meeting}/proceedings`, {
    ...shown,
    ...hours,
    ...proceedingsRowInput(item, {outcome: 'voted', ...vote}),
    ...('reason' in shown && {reason: 'พิมพ์ผิด'}),
  })
}

/** Corrects an item's vote with `submitVoteCorrection`, and asserts that the correction is accepted. */
export async function correctVoteInProceedings(
  t: ExecutionContext,
  ...correction: Parameters<typeof submitVoteCorrection>
) {
  const {status, text} = await submitVoteCorrection(...correction)
  t.is(status, 303, extractErrorText(text))
}

/** A meeting of six members that was held on 15 January 2570. It is a week later, and nothing is recorded yet. */
export async function setUpUnrecordedPastMeeting(
  t: ExecutionContext,
  agenda = [agendaItemInput(), agendaItemInput(), agendaItemInput()],
) {
  const office = await setUpMeetingWithManualClock(t, agenda, 0)
  await office.continueOn('2027-01-22')
  return {...office, ...createProceedingsFormActions(t, office)}
}

/** A meeting whose minutes were sent, and a second one that was held on 20 January 2570 and is not recorded yet. */
export async function setUpMinutesToAdopt(t: ExecutionContext) {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput()])
  const {meeting, committeeId, plain, items, record, post, read} = office
  await record({...plain, ...proceedingsRowInput(items[0], {discussion: 'งบประมาณ 50,000 บาท'})})
  await post(`${meeting}/minutes/sending`)
  const next = await post('/meetings', {committeeId, heldOn: '20/1/2570', startsAt: '09:30', place: 'ห้องเดิม'})
  await post(`${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '16/1/2570', version: '1'})
  const confirming: string = (await read(next)).agenda[1].items[0].href
  return {...office, next, confirming}
}

export function createProceedingsFormActions(
  t: ExecutionContext,
  office: Awaited<ReturnType<typeof setUpMeetingWithManualClock>>,
) {
  const {secretary, meeting, members, items} = office
  const submit = async (typed: ProceedingsFields, client = secretary) =>
    client.post(`${meeting}/proceedings`, {...(await readProceedingsDefaults(client, meeting)), ...typed})
  return {
    submit,
    async record(typed: ProceedingsFields, client = secretary) {
      const answer = await submit(typed, client)
      t.is(answer.status, 303, answer.text.match(/<div class="(?:form-errors|notice)[\s\S]*?<\/div>/)?.[0])
      return answer.location
    },
    /** The form fields for a meeting that all members attended and that took note of every item. */
    plain: Object.assign(
      {opened: '09.30', ended: '11.45'},
      ...members.map(({id}) => proceedingsRowInput(id, {attendance: 'room'})),
      ...items.map((item) => proceedingsRowInput(item, {outcome: 'noted'})),
    ) as ProceedingsFields,
  }
}
