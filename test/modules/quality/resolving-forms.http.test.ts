import test from 'ava'
import {externalAssessmentForm, externalCycleForm, qualityReportForm} from '#modules/quality/resolving-forms.ts'
import {assertOpensForm} from '../../duties/linked-form.ts'
import {auditOffice} from '../../support/audit/audit-office.ts'
import {idIn, send, takenNote} from '../../support/audit/audit-plans.ts'
import {enterPastAssessment} from '../../support/audit/yearly-duties.ts'
import {conclude, score} from '../../support/quality/assessments.ts'
import {assessor, assessors, invited} from '../../support/quality/assessors.ts'

const createContext = ({deps, chief, unit}: Awaited<ReturnType<typeof auditOffice>>) => ({
  deps,
  caller: chief.caller,
  unitId: unit,
  ruleId: '',
  occurrence: '',
  isPast: false,
})

test('compliance results link to an assessment’s next step, and to the assessor who is not independent', async (t) => {
  const office = await invited(t)
  const {chief, outsider, assessment: page} = office
  const context = createContext(office)
  const member = await office.register({name: 'นายวิทยา แสงอรุณ'})
  await office.choose(member, {
    role: 'member',
    accountName: await office.accountNameOf(await office.staff(null, 'วิทยา')),
  })
  t.is(await externalCycleForm(context), `${page}/start`)
  await send(t, chief, `${page}/start`)
  await score(t, outsider, page, '4')
  t.deepEqual(await externalCycleForm(context), {waitsFor: 'assessor'})
  await send(t, outsider, `${page}/draft`, {version: '2'})
  t.is(await externalCycleForm(context), `${page}#answers`)
  await assertOpensForm(t, chief.client, `${page}#answers`)
  await send(t, chief, `${page}/answers`)
  await conclude(t, outsider, page)
  await send(
    t,
    chief,
    `${assessors}/${member}/edit`,
    assessor({name: 'นายวิทยา แสงอรุณ', workedUntil: '2026-12-31', version: '1'}),
  )
  t.is(await externalAssessmentForm(idIn(page), 'assessorsIndependent', context), `${assessors}/${member}/edit`)
})

test('missing facts of a past assessment link to its report form, or to the amendment form once the governor has noted the report', async (t) => {
  const office = await auditOffice(t)
  const context = createContext(office)
  const page = await enterPastAssessment(t, office.chief, '2026-06-30')
  const findForms = () =>
    Array.fromAsync(['standardsRated', 'assessorsIndependent'], (fact) =>
      externalAssessmentForm(idIn(page), fact, context),
    )
  t.deepEqual(await findForms(), [`${page}/received-report`, `${page}/received-report`])
  const request = await send(t, office.chief, `${page}/proposal`, {route: 'governor'})
  await send(t, office.governor, `${request}/signature`, takenNote)
  t.deepEqual(await findForms(), [`${page}/revision`, `${page}/revision`])
  t.is(await qualityReportForm(2569, context), null)
})
