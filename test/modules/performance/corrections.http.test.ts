import test, {type ExecutionContext} from 'ava'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {scoreAndReviewAppraisal, setUpAppraisalScreeningCommittee} from '../../support/modules/integrity/screening.ts'
import {
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  setUpAppraisalOffice,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {createTestPerson} from '../../support/people.ts'

const reason = 'บันทึกผิด'
const day = '5/4/2570'

async function reviewedForm(t: ExecutionContext) {
  const office = await setUpAppraisalOffice(t)
  const round = await openTestAppraisalRound(t, office)
  const path = await scoreAndReviewAppraisal(t, office, office.official.id, '4')
  return {...office, round, path, form: async () => (await loadOfficialAppraisal(office.deps, office.official.id)).form}
}

test('HR can undo an acknowledgement, the reviews or the scores, and the personnel file is updated', async (t) => {
  const {deps, hr, head, governor, official, round, path, form} = await reviewedForm(t)
  const file = async () => (await hr.getJson(`/personnel/officials/${official.id}/entries/appraisal`)).json().items
  const {correct} = (await hr.getJson(path)).json()
  const post = async (fields: object, by = hr) =>
    by.post(correct, {reason, version: String((await form()).version), ...fields})
  t.is((await post({step: 'acknowledgement'})).status, 422, 'it would count as told')
  await postAcceptedForm(t, hr, `${round}/results`)
  await postWithCurrentVersion(t, hr, `${path}/paper`, {signed: 'no', on: day, witness: 'นางพยาน รู้เห็น'})
  for (const {client} of [official, head]) t.is((await post({step: 'scores'}, client)).status, 403)
  await post({step: 'acknowledgement'})
  t.like(await form(), {state: 'told', acknowledgedOn: null, refusalWitness: null})
  t.regex((await post({step: 'reviews', confirmed: 'none'})).text, /คะแนนในแฟ้มประวัติ.*80\.00/)
  await deps.db.updateTable('appraisalRound').set({state: 'told'}).where('state', '=', 'open').execute()
  await post({step: 'reviews', reason: 'ให้ความเห็นผิดแบบ'})
  t.like(await form(), {state: 'scored', score: 8000, toldOn: null})
  t.truthy(await deps.db.selectFrom('appraisalRound').select('id').where('state', '=', 'open').executeTakeFirst())
  t.deepEqual(await file(), [])
  t.regex((await official.client.get(path)).text, /ให้ความเห็นผิดแบบ/)
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  await post({step: 'scores'})
  t.is((await hr.get(correct)).status, 409)
  await postWithCurrentVersion(
    t,
    head.client,
    `${(await loadOfficialAppraisal(deps, official.id)).share()}/scores`,
    uniformLevelsInput('5'),
  )
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  await postAcceptedForm(t, hr, `${round}/results`)
  t.regex((await file())[0].beside, /100\.00/)
})

test('only the official can withdraw their grievance, and only HR can undo its outcome', async (t) => {
  const {hr, official, round, path} = await reviewedForm(t)
  const grievance = async (by = hr) => (await by.getJson(path)).json().grievances[0]
  await postAcceptedForm(t, hr, `${round}/results`)
  await postAcceptedForm(t, official.client, `${path}/grievances`, {reason: 'ต่ำไป', filedOn: day, filedWith: 'ผู้ว่าฯ'})
  const {withdraw} = await grievance(official.client)
  t.is((await hr.post(withdraw, {reason, version: '1'})).status, 403)
  await postWithCurrentVersion(t, hr, (await grievance()).decide, {outcome: 'ยกคำร้อง', decidedOn: day})
  t.is((await official.client.post(withdraw, {reason, version: '2'})).status, 409)
  const {reopen} = await grievance()
  t.is((await official.client.post(reopen, {reason, version: '2'})).status, 403)
  await postWithCurrentVersion(t, hr, reopen, {reason})
  t.is((await hr.post(reopen, {reason, version: '3'})).status, 409)
  await postWithCurrentVersion(t, official.client, withdraw, {reason})
  t.is(await grievance(), undefined)
})

test('a screening committee’s opinion can be withdrawn, and the decision on it corrected', async (t) => {
  const office = await reviewedForm(t)
  const {deps, nobody, hr, official, round, form} = office
  const {committeeId, meetingId, secretary, member} = await setUpAppraisalScreeningCommittee(t, office)
  await postWithCurrentVersion(t, hr, `${round}/screening`, {committeeId})
  const {id, roundId} = await form()
  const opinion = async () => (await hr.getJson(`/appraisal/calibration?round=${roundId}`)).json().screening.opinions[0]
  const object = () =>
    postAcceptedForm(t, secretary, `${round}/opinions`, {meetingId, form: id, agrees: 'no', opinion: 'สูงไป'})
  await object()
  t.is((await member.post((await opinion()).withdraw, {reason})).status, 403)
  await postAcceptedForm(t, secretary, (await opinion()).withdraw, {reason})
  await object()
  const decision = {answer: 'reconsidered', answeredOn: day, answerReason: 'ให้ทบทวน'}
  await postWithCurrentVersion(t, hr, (await opinion()).answer, decision)
  const {correct, withdraw} = await opinion()
  t.is((await hr.post(correct, {...decision, version: '2'})).status, 422)
  await postWithCurrentVersion(t, hr, correct, {...decision, answerReason: 'ให้ตรวจหลักฐาน', reason})
  t.regex((await opinion()).answered, /ให้ตรวจหลักฐาน/)
  t.is((await secretary.post(withdraw, {reason})).status, 403)
  await deps.db.updateTable('account').set({officialId: null}).where('officialId', '=', official.id).execute()
  const himself = await createTestPerson(deps, {
    roles: ['hr-officer'],
    unitId: office.id(provinceName),
    officialId: official.id,
  })
  t.is((await nobody.as(himself.cookie).post(withdraw, {reason})).status, 403)
  await postAcceptedForm(t, hr, withdraw, {reason})
  t.is(await opinion(), undefined)
})

test('withdrawing a unit’s wrongly named appraiser restores the previous appraiser', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, clerk, id, official, colleague} = office
  await openTestAppraisalRound(t, office)
  const path = '/appraisal/assessors'
  await postAcceptedForm(t, hr, path, {
    unitId: id(treasuryOfficeName),
    reason,
    fromDay: '1/10/2569',
    assessor: 'มานะ อดทน',
  })
  await postAcceptedForm(t, hr, path, {
    unitId: id(treasuryOfficeName),
    reason,
    fromDay: '1/12/2569',
    assessor: 'ชูใจ รักวัฒนธรรม',
  })
  await runJobsOrFail(t, deps)
  const withdraw = (await hr.getJson(path)).json().items[0].actions.at(-1).link.href
  t.is((await clerk.post(withdraw, {reason})).status, 403)
  await postAcceptedForm(t, hr, withdraw, {reason})
  await runJobsOrFail(t, deps)
  t.deepEqual(
    (await loadOfficialAppraisal(deps, official.id)).shares.map(({assessorId}) => assessorId),
    [colleague.id],
  )
})
