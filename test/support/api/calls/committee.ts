import {postAcceptedForm} from '../../modules/committee/meetings.ts'
import {signedInClient} from '../../people.ts'
import type {ApiCalls} from '../generated-client.ts'

export const callCommittee: ApiCalls = async ({t, deps, nobody, as}) => {
  const program = await as('secretary')
  const [committee] = (await program.getCommittees({kind: 'ocsc-subcommittee'})).items
  const [resolution] = (await program.getResolutions({committee: committee.id})).items
  t.like(await program.getResolutionsById(resolution.id), {text: resolution.text, committee: committee.name})
  const {items} = await program.getMeetingsById(resolution.meetingId)
  t.true(items.some(({resolutionId}: {resolutionId: string}) => resolutionId === resolution.id))

  const secretary = await signedInClient(deps, nobody, 'secretary')
  const plan = {committeeId: committee.id, heldOn: deps.clock.today(), startsAt: '09:30', place: 'ห้องทดลองโปรแกรม'}
  const path = await postAcceptedForm(t, secretary, '/meetings', plan)
  const {id} = (await program.getMeetings({committee: committee.id})).items.find(
    ({href}: {href: string}) => href === path,
  )
  const {members, version} = await program.getMeetingsById(id)
  await postAcceptedForm(t, secretary, `${path}/items`, {part: '4', title: 'ทดลองโปรแกรม', secrecy: 'open'})
  const notice = {letter: 'มห 0017/ว 9901', sentOn: plan.heldOn, urgentReason: 'เร่งด่วน', version: String(version)}
  await postAcceptedForm(t, secretary, `${path}/notice`, notice)
  for (const member of members) await postAcceptedForm(t, secretary, `${path}/arrivals`, {memberId: member.id})
  for (const step of ['opening', 'ending']) await postAcceptedForm(t, secretary, `${path}/${step}`)

  await program.postMeetingsByIdRecord(id, {opened: '09:30', ended: '11:45', reason: 'บันทึกเวลาผิด'})
  t.is((await program.getMeetingsByIdRecord(id)).form.fields.ended.value, '11:45')
  // The undecided item has moved to the next meeting's agenda, so the reopening asks before it takes the item back.
  const {form} = await program.getMeetingsByIdReopening(id)
  const reopen = (answers = {}) =>
    program.postMeetingsByIdReopening(id, {version: form.version, reason: 'ปิดประชุมผิด', answers})
  const {questions} = (await reopen().catch(({data}: {data: object}) => data)).error
  t.is((await reopen({[questions[0].id]: 'yes'})).state, 'open')
  t.regex(await new Response(await program.getMeetingsByIdPackPdf(id)).text(), /^%PDF-/)
}
