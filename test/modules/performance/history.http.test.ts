import test from 'ava'
import type {Deps} from '#core'
import {scoreAndReviewAppraisal} from '../../support/modules/integrity/screening.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {openTestAppraisalRound, setUpAppraisalOffice} from '../../support/modules/performance/appraisals.ts'

async function toldIn(deps: Deps, subject: string) {
  const rows = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['type', 'body'])
    .where('subject', '=', subject)
    .orderBy('event.id')
    .execute()
  return rows.map(({type, body}) => ({type, ...JSON.parse(body)}))
}

test('after an indicator is edited, the agreement’s history shows the indicator’s name and only the fields that changed', async (t) => {
  const {deps, hr, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  const [first = {}] = agreementIndicatorInputs
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, first)
  const {id} = await deps.db.selectFrom('indicator').select('id').executeTakeFirstOrThrow()
  const changed = {...first, weight: '30', dataSource: 'ระบบ New GFMIS Thai', version: '1'}
  await postExpectingRedirect(t, hr.client, `${path}/indicators/${id}`, changed)
  const {before, after} = (await toldIn(deps, 'Agreement')).at(-1) ?? {}
  t.deepEqual(before, {weight: '40', dataSource: null})
  t.deepEqual(after, {indicator: first.name, weight: '30', dataSource: changed.dataSource})
})

test('scores and ratings, which are confidential until released, appear in the history of the result and not of the appraisal form', async (t) => {
  const office = await setUpAppraisalOffice(t)
  await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, office.official.id, '4')
  const fields = async (subject: string) =>
    (await toldIn(office.deps, subject)).flatMap(({before, after}) => Object.keys({...before, ...after}))
  const secret = ['resultsScore', 'behaviourScore', 'score', 'grade', 'comment']
  t.is(new Set(await fields('AppraisalResult')).intersection(new Set(secret)).size, 4, 'nobody commented')
  t.deepEqual(
    (await fields('Appraisal')).filter((field) => secret.includes(field)),
    [],
  )
})
