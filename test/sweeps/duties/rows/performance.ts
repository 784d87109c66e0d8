import type {ExecutionContext} from 'ava'
import type {Client} from '../../../support/app.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {loadOfficialAppraisal, provinceName} from '../../../support/modules/performance/appraisals.ts'
import {sendWithScan, setUpAppraisalRoundOnPaper} from '../../../support/modules/performance/paper-rounds.ts'
import {submitWithOverrides} from '../../../support/modules/salary/salary.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'
import {createFormSubmitterForLink, type LinkedForm} from '../linked-form.ts'
import type {OutstandingDutyScenario, RuleTestCases} from '../row.ts'

/** Sets up a provincial performance agreement that the governor has signed and the ministry has not. */
async function halfSignedAgreement(t: ExecutionContext): Promise<OutstandingDutyScenario> {
  const office = await setUpAgreementOffice(t, {today: '2026-10-20'})
  const owner = office.hr.client
  const path = await office.drafted({kind: 'ministry.province', unitId: office.id(provinceName)})
  await postExpectingRedirect(t, owner, `${path}/indicators`, {...agreementIndicatorInputs[0], weight: '100'})
  const request = await postExpectingRedirect(t, owner, `${path}/proposal`, {
    version: String((await office.pageVersion(path)).version),
  })
  t.is((await signRequestOnScreen(office, office.governor, request, {outcome: 'sign'})).status, 303)
  return {
    deps: office.deps,
    owner,
    dueOn: '2026-10-31',
    perform: (signedOn, form) => form.send({signedOn, receiverName: 'นายปลัด กระทรวง'}),
  }
}

/** Sets up a draft agreement whose only indicator has a weight of 40 instead of 100. */
async function underweightDraft(t: ExecutionContext) {
  const {deps, hr, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, agreementIndicatorInputs[0])
  const {id} = await deps.db.selectFrom('indicator').select('id').executeTakeFirstOrThrow()
  return {deps, owner: hr.client, path, resolve: (form: LinkedForm) => form.send({[`weight-${id}`]: '100'})}
}

async function importScore(t: ExecutionContext, hr: Client, form: LinkedForm, doneOn: string) {
  const bytes = Buffer.from('ชื่อ-สกุล,คะแนนรวม\nวีระ ขยันยิ่ง,90')
  const {location} = await form.send({}, {field: 'file', name: 'คะแนน.csv', bytes})
  t.is((await sendWithScan(hr, location?.replace(/\?.*/, '') ?? '', {doneOn})).status, 303)
}

export const rows: RuleTestCases = {
  deadlines: [
    {rule: 'public-sector-development/agreement-complete', arrange: halfSignedAgreement},
    {rule: 'public-sector-development/agreement-made-yearly', secondDueOn: '2027-10-31', arrange: halfSignedAgreement},
    {
      rule: 'civil-service/appraisal-round-held',
      secondDueOn: '2027-11-29',
      async arrange(t) {
        const {deps, hr, announce} = await setUpAppraisalRoundOnPaper(t)
        await announce()
        return {deps, owner: hr, dueOn: '2027-05-30', perform: (doneOn, form) => importScore(t, hr, form, doneOn)}
      },
    },
  ],
  breaches: [{rule: 'public-sector-development/agreement-weights', arrange: underweightDraft}],
  enforced: [
    {
      rules: ['public-sector-development/agreement-weights'],
      async prove(t) {
        const {owner, path, resolve} = await underweightDraft(t)
        t.is((await submitWithOverrides(owner, `${path}/proposal`)).status, 422)
        await resolve(createFormSubmitterForLink(t, owner, `${path}/weights`))
        t.is((await submitWithOverrides(owner, `${path}/proposal`)).status, 303)
      },
    },
    {
      rules: ['civil-service/appraisal-period', 'civil-service/appraisal-weights', 'civil-service/appraisal-grade'],
      async prove(t) {
        const {deps, hr, official, path, announce, row} = await setUpAppraisalRoundOnPaper(t)
        const weigh = async (resultsWeight: string, behaviourWeight: string) =>
          (await submitWithOverrides(hr, `${path}/edit`, {resultsWeight, behaviourWeight})).status
        t.deepEqual([await weigh('69', '31'), await weigh('80', '30'), await weigh('80', '20')], [422, 422, 303])
        await announce()
        await importScore(t, hr, createFormSubmitterForLink(t, hr, `${path}/paper-scores`), '2027-04-20')
        t.like(await row(), {startsOn: '2026-10-01', endsOn: '2027-03-31'})
        t.like((await loadOfficialAppraisal(deps, official.id)).form, {
          grade: 'ดีเด่น',
          resultsWeight: 8000,
          behaviourWeight: 2000,
        })
      },
    },
  ],
}
