import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import {createTestPerson} from '../../people.ts'
import {insertTestCommittee, insertTestMember} from '../committee/committees.ts'
import {postAcceptedForm} from '../committee/meetings.ts'
import type {AppraisalOffice} from '../performance/appraisals.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  provinceName,
  uniformLevelsInput,
} from '../performance/appraisals.ts'

/** The province's screening committee, which met on the test's day, its secretary, and a member with an account. */
export async function setUpAppraisalScreeningCommittee(t: ExecutionContext, {deps, nobody, id}: AppraisalOffice) {
  const unitId = id(provinceName)
  const name = 'คณะกรรมการกลั่นกรองผลการประเมินจังหวัดมุกดาหาร'
  const committeeId = await insertTestCommittee(deps, unitId, {kind: 'screening', name})
  const secretary = nobody.as((await createTestPerson(deps, {roles: ['committee-secretary'], unitId})).cookie)
  const seat = await createTestPerson(deps, {roles: ['committee-member'], name: 'นางมาลี ศรีมุกดา'})
  await deps.db
    .updateTable('roleGrant')
    .set({scopeKind: 'committee', scopeId: committeeId})
    .where('accountId', '=', seat.accountId)
    .execute()
  await insertTestMember(deps, committeeId, {accountId: seat.accountId, name: 'นางมาลี ศรีมุกดา'})
  const [year = '', month = '', day = ''] = deps.clock.today().split('-')
  const heldOn = `${Number(day)}/${Number(month)}/${Number(year) + 543}`
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn,
    startsAt: '09:30',
    place: 'ห้องประชุมแก้วมุกดา',
  })
  const meetingId = meeting.split('/').at(-1) ?? newId()
  await deps.db.updateTable('meeting').set({state: 'ended'}).where('id', '=', meetingId).execute()
  return {committeeId, meetingId, name, secretary, member: nobody.as(seat.cookie)}
}

/** Has an official's appraisal scored by the unit's head and accepted by the governor. Returns the appraisal's path. */
export async function scoreAndReviewAppraisal(
  t: ExecutionContext,
  {deps, head, governor}: AppraisalOffice,
  officialId: string,
  level: string,
) {
  const {address: path, share} = await loadOfficialAppraisal(deps, officialId)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput(level))
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  return path
}
