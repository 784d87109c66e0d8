import test from 'ava'
import {
  findFormToFixAssessmentCycleBreach,
  findFormToFixExternalAssessmentBreach,
  findFormToFixQualityReportBreach,
} from '#modules/quality/resolving-forms.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {acknowledgeDecisionInput, idFromPath, postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {enterPastAssessment} from '../../support/modules/audit/yearly-duties.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {assessorInput, assessorsUrl, setUpAssessmentWithAssessor} from '../../support/modules/quality/assessors.ts'
import {assertOpensForm} from '../../sweeps/duties/linked-form.ts'

const createContext = ({deps, chief, unit}: Awaited<ReturnType<typeof setUpAuditOffice>>) => ({
  deps,
  caller: chief.caller,
  unitId: unit,
  ruleId: '',
  occurrence: '',
  isPast: false,
})

test('compliance results link to an assessment’s next step, and to the assessor who is not independent', async (t) => {
  const office = await setUpAssessmentWithAssessor(t)
  const {chief, outsider, assessment: page} = office
  const context = createContext(office)
  const member = await office.register({name: 'นายวิทยา แสงอรุณ'})
  await office.choose(member, {
    role: 'member',
    accountName: await office.accountNameOf(await office.staff(null, 'วิทยา')),
  })
  t.is(await findFormToFixAssessmentCycleBreach(context), `${page}/start`)
  await postAndAssertAccepted(t, chief, `${page}/start`)
  await submitAllPracticeScores(t, outsider, page, '4')
  t.deepEqual(await findFormToFixAssessmentCycleBreach(context), {waitsFor: 'assessor'})
  await postAndAssertAccepted(t, outsider, `${page}/draft`, {version: '2'})
  t.is(await findFormToFixAssessmentCycleBreach(context), `${page}#answers`)
  await assertOpensForm(t, chief.client, `${page}#answers`)
  await postAndAssertAccepted(t, chief, `${page}/answers`)
  await submitAssessmentConclusion(t, outsider, page)
  await postAndAssertAccepted(
    t,
    chief,
    `${assessorsUrl}/${member}/edit`,
    assessorInput({name: 'นายวิทยา แสงอรุณ', workedUntil: '2026-12-31', version: '1'}),
  )
  t.is(
    await findFormToFixExternalAssessmentBreach(idFromPath(page), 'assessorsIndependent', context),
    `${assessorsUrl}/${member}/edit`,
  )
})

test('a compliance result that lacks data about a past assessment links to the report form, or to the amendment form once the governor has acknowledged the report', async (t) => {
  const office = await setUpAuditOffice(t)
  const context = createContext(office)
  const page = await enterPastAssessment(t, office.chief, '2026-06-30')
  const findForms = () =>
    Array.fromAsync(['standardsRated', 'assessorsIndependent'], (fact) =>
      findFormToFixExternalAssessmentBreach(idFromPath(page), fact, context),
    )
  t.deepEqual(await findForms(), [`${page}/received-report`, `${page}/received-report`])
  const request = await postAndAssertAccepted(t, office.chief, `${page}/proposal`, {route: 'governor'})
  await postAndAssertAccepted(t, office.governor, `${request}/signature`, acknowledgeDecisionInput)
  t.deepEqual(await findForms(), [`${page}/revision`, `${page}/revision`])
  t.is(await findFormToFixQualityReportBreach(2569, context), null)
})
