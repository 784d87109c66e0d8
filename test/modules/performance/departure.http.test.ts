import test, {type ExecutionContext} from 'ava'
import {Refusal} from '#lib'
import type {Client} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {agreementIndicatorInputs, setUpAgreementOffice} from '../../support/modules/performance/agreements.ts'
import {
  appraisalIndicatorInput,
  cultureOfficeName,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  setUpAppraisalOffice,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {buildTestResponsibilityHolder, setUpDepartures} from '../../support/modules/personnel/departures.ts'
import {recordOrderAndPutInForce} from '../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {submitWithOverrides} from '../../support/modules/salary/salary.ts'
import {clientForAccountId, createTestPerson} from '../../support/people.ts'
import {signRequestOnScreen} from '../../support/services/paper-office.ts'

/** Sets up an appraisal round whose period has ended. Today is 5 April 2570. */
async function endedRound(t: ExecutionContext) {
  const office = await setUpAppraisalOffice(t)
  await openTestAppraisalRound(t, office)
  const form = ({id}: {id: string}) => loadOfficialAppraisal(office.deps, id)
  async function score(by: Client, whom: {id: string}) {
    const {share} = await form(whom)
    await postWithCurrentVersion(t, by, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
    await postWithCurrentVersion(t, by, `${share()}/scores`, uniformLevelsInput('4'))
  }
  /** Signs an official in again, because leaving the service ends their sessions. */
  async function signIn({id}: {id: string}) {
    const account = await office.deps.db
      .selectFrom('account')
      .select('id')
      .where('officialId', '=', id)
      .executeTakeFirstOrThrow()
    return clientForAccountId(office.deps, office.nobody, account.id)
  }
  return {...office, ...(await setUpDepartures(t, office, office.nobody)), form, score, signIn}
}

test('a retired head’s unscored appraisals go to the superior and then to the successor, and scored ones keep the head’s name', async (t) => {
  const {head, otherHead, official, colleague, governor, hr, id, form, score, leave, move, night, signIn} =
    await endedRound(t)
  await score(head.client, colleague)
  const {address: scored} = await form(colleague)
  t.is((await head.client.get(scored)).status, 200)
  await leave(head.id, '1/4/2570')
  t.is((await (await signIn(head)).get(scored)).status, 404)
  await night()
  t.regex((await governor.get('/appraisals/to-assess')).text, /วีระ/)
  await move(otherHead.id, id(treasuryOfficeName), '5/4/2570')
  await night()
  await score(otherHead.client, official)
  t.notRegex((await hr.get(`${(await form(official)).address}/print`)).text, /สมศรี/)
  t.regex((await hr.get(`${scored}/print`)).text, /สมศรี/)
  await postWithCurrentVersion(t, governor, `${scored}/review`, {agrees: 'yes'})
})

test('a unit head who has transferred can no longer read the unscored or scored appraisal forms of the former office', async (t) => {
  const {deps, head, official, colleague, id, form, score, move, night} = await endedRound(t)
  await score(head.client, colleague)
  await deps.db
    .updateTable('appraisal')
    .set({scoredAt: '2027-03-31T03:00:00.000Z'})
    .where('state', '=', 'scored')
    .execute()
  const paths = [(await form(official)).address, (await form(colleague)).address]
  const statuses = () => Promise.all(paths.map(async (path) => (await head.client.get(path)).status))
  t.deepEqual(await statuses(), [200, 200])
  await move(head.id, id(cultureOfficeName), '1/4/2570')
  await night()
  t.deepEqual(await statuses(), [404, 404])
})

test('a pending appraisal review is reassigned when the reviewer leaves, but a review signed on paper is attributed to the reviewer at that time', async (t) => {
  const {head, official, colleague, governor, hr, form, score, leave, night, kind} = await endedRound(t)
  const {address, share} = await form(official)
  await postWithCurrentVersion(t, hr, `${share()}/assessor`, {assessor: 'มานะ อดทน', reason: 'ผู้มอบหมายงาน'})
  await score(colleague.client, official)
  t.like(await (await kind('performance', 'appraisalReview')).of(buildTestResponsibilityHolder(head.id)), [
    {href: address},
  ])
  await leave(head.id, '3/4/2570')
  await night()
  t.regex((await governor.get('/appraisals/to-review')).text, /วีระ/)
  await postWithCurrentVersion(t, hr, `${address}/review/paper`, {agrees: 'yes', on: '2/4/2570'})
  await night()
  t.like((await form(official)).form, {state: 'forwarded', reviewerId: head.id, upperOffice: 'governor'})
})

test('an appraiser’s work can be handed over after the appraiser has left, but not so that anyone appraises themselves', async (t) => {
  const {head, official, colleague, form, score, leave, night, kind} = await endedRound(t)
  await leave(head.id, '1/4/2570')
  await night()
  const {of, pass} = await kind('performance', 'appraisal')
  const from = buildTestResponsibilityHolder(head.id)
  const [own, other] = await of(from)
  t.like(other, {href: (await form(official)).address, isPassable: true})
  await t.throwsAsync(pass(own!.id, from, buildTestResponsibilityHolder(colleague.id)), {instanceOf: Refusal})
  await pass(other!.id, from, buildTestResponsibilityHolder(colleague.id))
  await night()
  t.is((await of(from)).length, 1)
  await score(colleague.client, official)
  t.is((await form(official)).form.reviewerOffice, 'governor')
})

test('a unit’s appraiser can be replaced from a given date or removed on leaving, which also changes who can read the staff’s development plans', async (t) => {
  const {head, otherHead, official, colleague, hr, id, leave, night, kind} = await endedRound(t)
  const naming = {unitId: id(treasuryOfficeName), assessor: 'ชูใจ รักวัฒนธรรม', fromDay: '1/4/2570', reason: 'มอบหมาย'}
  await postAcceptedForm(t, hr, '/appraisal/assessors', naming)
  const plan = await postAcceptedForm(t, official.client, '/duties/development/plans')
  const from = buildTestResponsibilityHolder(otherHead.id)
  t.like(await (await kind('development', 'individualPlan')).of(from), [{href: plan}])
  const {of, pass} = await kind('performance', 'unitAssessor')
  await pass((await of(from))[0]!.id, from, buildTestResponsibilityHolder(colleague.id), '2027-04-03')
  await night()
  t.deepEqual(
    [await of(from), (await colleague.client.get(plan)).status, (await head.client.get(plan)).status],
    [[], 200, 404],
  )
  await leave(colleague.id, '5/4/2570')
  await night()
  t.is((await head.client.get(plan)).status, 200)
  t.is((await hr.post('/appraisal/assessors', {...naming, assessor: 'มานะ อดทน', fromDay: '5/4/2570'})).status, 422)
})

test('an indicator of a signed agreement can be reassigned, and its owner loses access on moving to another unit', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {deps, unitId, hr, clerk, id} = office
  const {kind, move} = await setUpDepartures(t, office, hr.client)
  await office.signed()
  await deps.db.updateTable('indicator').set({recordedAt: '2026-10-01T03:00:00.000Z'}).execute()
  const row = await deps.db.selectFrom('indicator').select('id').executeTakeFirstOrThrow()
  const path = `/indicators/${row.id}`
  const from = buildTestResponsibilityHolder(await insertTestOfficial(deps, unitId, {firstName: 'วีระ'}))
  const to = buildTestResponsibilityHolder(await insertTestOfficial(deps, unitId, {firstName: 'มานะ'}))
  const successor = hr.client.as((await createTestPerson(deps, {officialId: to.officialId})).cookie)
  const input = {owner: 'วีระ ใจดี', reason: 'มอบหมายงาน'}
  t.true((await hr.client.get(path)).text.includes(`${path}/owner`))
  t.is((await hr.client.get(`${path}/owner`)).status, 200)
  t.is((await clerk.client.post(`${path}/owner`, input)).status, 403)
  await postAcceptedForm(t, hr.client, `${path}/owner`, input)
  const {of, pass} = await kind('performance', 'indicator')
  t.like(await of(from), [{href: path, isPassable: true}])
  t.deepEqual(await (await kind('performance', 'agreement')).of(from), [])
  await pass(row.id, from, to)
  t.deepEqual([await of(from), (await successor.get(path)).status], [[], 200])
  await move(to.officialId, id(cultureOfficeName), '1/12/2569')
  t.is((await successor.get(path)).status, 404)
  t.false((await successor.get('/indicators')).text.includes(path))
})

/**
 * Sets up a draft performance agreement that still names the agency's former head, although the current head will sign
 * it.
 */
async function draftOfPredecessor(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t)
  const {deps, hr, unitId} = office
  const {leave} = await setUpDepartures(t, office, hr.client)
  const former = await insertTestOfficial(deps, unitId, {firstName: 'เกษม'})
  const path = await office.drafted()
  await deps.db.updateTable('agreement').set({makerName: 'นายเกษม ใจดี'}).execute()
  for (const each of agreementIndicatorInputs) await postAcceptedForm(t, hr.client, `${path}/indicators`, each)
  return {...office, path, retire: () => leave(former, '1/10/2569')}
}

test('a draft agreement is submitted in the name of the successor of a head who has left', async (t) => {
  const {hr, path, retire, proposed} = await draftOfPredecessor(t)
  await retire()
  const {text} = await hr.client.get(await proposed(path))
  t.regex(text, /ข้าพเจ้า/)
  t.notRegex(text, /เกษม/)
})

test('a submitted agreement cannot receive its final signature if the agency head named in it left office before signing', async (t) => {
  const office = await draftOfPredecessor(t)
  const {hr, head, governor, path, retire} = office
  const paper = await postWithCurrentVersion(t, hr.client, `${path}/proposal`, {})
  await retire()
  await signRequestOnScreen(office, head, paper, {outcome: 'sign'})
  t.regex((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).text, /พ้นจากตำแหน่งก่อนวันที่ลงนาม/)
})

test('a unit head who arrives after an appraisal period has ended can be assigned as appraiser for that period', async (t) => {
  const {deps, hr, id, official, otherHead, form} = await endedRound(t)
  const officialId = otherHead.id
  await recordOrderAndPutInForce(
    t,
    deps,
    hr,
    {kind: 'move-out', effectiveOn: '1/2/2570'},
    {officialId, otherOffice: 'นครพนม'},
  )
  const path = `${(await form(official)).share()}/assessor`
  const assign = async () =>
    (await submitWithOverrides(hr, path, {assessor: 'ชูใจ รักวัฒนธรรม', reason: 'มารับตำแหน่ง'})).status
  t.is(await assign(), 422)
  const post = {officialId, toUnitId: id(cultureOfficeName), toPositionNumber: '55'}
  await recordOrderAndPutInForce(t, deps, hr, {kind: 'move-in', number: '78', effectiveOn: '1/4/2570'}, post)
  t.is(await assign(), 303)
})

test('an appraiser who is assigned after leaving stays overnight, unlike one who leaves after the assignment', async (t) => {
  const {deps, hr, head, official, colleague, form, leave, night} = await endedRound(t)
  const assign = async (whom: {id: string}) =>
    postWithCurrentVersion(t, hr, `${(await form(whom)).share()}/assessor`, {assessor: name, reason: 'ประเมินในกระดาษ'})
  const file = deps.db.selectFrom('official').select(['firstName', 'surname']).where('id', '=', head.id)
  const name = Object.values(await file.executeTakeFirstOrThrow()).join(' ')
  await assign(colleague)
  await leave(head.id, '1/4/2570')
  await assign(official)
  await night()
  const shares = deps.db.selectFrom('appraisalShare').select('officialId').where('assessorId', '=', head.id)
  t.deepEqual(await shares.execute(), [{officialId: official.id}])
})
