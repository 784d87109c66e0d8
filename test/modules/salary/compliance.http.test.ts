import test from 'ava'
import {runJobsOrFail} from '../../support/modules/performance/appraisals.ts'
import {
  type SalaryRoundWithIssuedOrders,
  setUpSalaryRoundWithIssuedOrders,
} from '../../support/modules/salary/ordered-round.ts'
import {readPageModel} from '../../support/modules/salary/salary.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const eligibility = async ({deps, lineId}: SalaryRoundWithIssuedOrders, options?: {full: true}) =>
  (await checkAndListRuleResults({deps, subjectId: lineId}, 'civil-service/pay-rise-eligibility', options))[0]

const corrections: Record<string, (office: SalaryRoundWithIssuedOrders) => Promise<unknown>> = {
  'leave of 40 days': ({correctLeave}) => correctLeave({leaveDays: '40', leaveTimes: '2'}),
  'an absence': ({correctLeave}) => correctLeave({unexcusedDays: '1'}),
  'a shorter service': ({correctLeave}) => correctLeave({daysAway: '90'}),
  'a failing score': ({score}) => score(['เอก ทดสอบ,50']),
  'a penalty': ({hr, people}) =>
    hr.post(`/personnel/officials/${people.เอก.id}/entries/penalty`, {
      penaltySection: '84',
      penaltyOrder: '5/2570',
      penalty: 'ตัดเงินเดือน',
      validFrom: '1/2/2570',
    }),
  async 'a leave form above the agency’s total'({correctLeave, save, people}) {
    await correctLeave({leaveDays: '2.5', leaveTimes: '1'})
    const signed = {decidedOn: '19/2/2570', decidedByName: 'นายลงนาม ด้วยปากกา', signedAs: 'governor'}
    const leave = {kind: 'sick', from: '4/1/2570', to: '19/2/2570', reason: 'ป่วย', hasCertificate: 'yes'}
    await save(`/personnel/leave/officials/${people.เอก.id}/paper`, {...leave, ...signed})
  },
}

for (const [name, correct] of Object.entries(corrections))
  test(`${name} recorded after the salary order makes the increase violate the eligibility rule, in both the next compliance check and the nightly one`, async (t) => {
    const office = await setUpSalaryRoundWithIssuedOrders(t)
    t.like(await eligibility(office), {outcome: 'met'})
    await correct(office)
    t.like(await eligibility(office), {outcome: 'breached'})
    await runJobsOrFail(t, office.deps)
    t.like(await eligibility(office, {full: true}), {outcome: 'breached'})
  })

test('a leave correction that stays within the eligibility limit appears in the compliance result, and the salary order needs no amendment', async (t) => {
  const office = await setUpSalaryRoundWithIssuedOrders(t)
  for (const leaveDays of ['40', '12.5']) {
    await office.correctLeave({leaveDays, leaveTimes: '2'})
    await runJobsOrFail(t, office.deps)
  }
  const result = await eligibility(office, {full: true})
  t.is(result?.outcome, 'met')
  t.regex(result?.grounds ?? '', /12\.5/)
  t.is((await readPageModel(office.hr, office.round)).toAmend, null)
})

test('a compliance result does not offer an HR officer the link to amend their own salary increase', async (t) => {
  const office = await setUpSalaryRoundWithIssuedOrders(t)
  const {hr, as, deps, people, line} = office
  await office.score(['เอก ทดสอบ,50'])
  const path = `/compliance/results/${(await eligibility(office))?.id}`
  t.is((await readPageModel(hr, path)).mend.href, `${line}/amendment`)
  await deps.db.updateTable('account').set({officialId: null}).where('officialId', '=', people.เอก.id).execute()
  t.is((await readPageModel(await as({roles: ['hr-officer'], officialId: people.เอก.id}), path)).mend, null)
})

test('an amendment’s notification letter has its own deadline, and the date of the original letters can still be corrected', async (t) => {
  const office = await setUpSalaryRoundWithIssuedOrders(t)
  const {deps, hr, round, line, save, issue} = office
  const results = () => checkAndListRuleResults(office, 'civil-service/pay-rise-results-told')
  const states = async () => (await results()).map(({state, dueOn}) => `${state} ${dueOn}`)
  await office.publishNames()
  await save(`${round}/publication`)
  setToday(deps, '2027-08-02')
  await save(`${round}/letters`, {letterSentOn: '20/6/2570'})
  await issue(await save(`${line}/amendment`, {ownPercent: '3', remark: 'ร้อยละผิด'}))
  t.deepEqual(await states(), ['late 2027-06-19', 'due 2027-09-01'])
  for (const ordersOf of ['2027-08-02', 'unknown'])
    t.is((await hr.post(`${round}/letters`, {letterSentOn: '1/8/2570', ordersOf})).status, 422)
  await save(`${round}/letters`)
  t.deepEqual(await states(), ['late 2027-06-19', 'met 2027-09-01'])
  const {mend} = await readPageModel(hr, `/compliance/results/${(await results())[0]?.id}`)
  await createFormSubmitterForLink(t, hr, mend.href).send({letterSentOn: '2/6/2570'})
  t.deepEqual(await states(), ['met 2027-06-19', 'met 2027-09-01'])
})
