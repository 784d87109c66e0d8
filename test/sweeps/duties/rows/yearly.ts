import type {ExecutionContext} from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {
  approveCharter,
  concludeWithOverallResult,
  enterPastAssessment,
  setUpAuditUnitForYearlyDuties,
} from '../../../support/modules/audit/yearly-duties.ts'
import {
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../../support/modules/quality/assessments.ts'
import {assessorAppointmentInput, assessorInput, assessorsUrl} from '../../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../../support/modules/quality/quality.ts'
import {sampleScanUpload} from '../../../support/services/pen-office.ts'
import {createFormSubmitterForLink} from '../linked-form.ts'
import type {BreachRuleTestCase, RuleTestCases} from '../row.ts'

const dueOn = '2027-09-30'
const secondDueOn = '2028-09-30'

/** Starts an external quality assessment whose scores are entered by the chief audit executive. */
async function runningAssessment(t: ExecutionContext) {
  const office = await setUpAuditUnitForYearlyDuties(t)
  const assessment = await postAndAssertAccepted(
    t,
    office.chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general'}),
  )
  await postAndAssertAccepted(t, office.chief, `${assessment}/start`)
  async function select(fields: Record<string, string | string[]> = {}) {
    const page = await postAndAssertAccepted(t, office.chief, assessorsUrl, assessorInput(fields))
    const {status} = await office.owner.post(
      `${assessment}/assessors`,
      assessorAppointmentInput(page.split('/').at(-1) ?? ''),
    )
    return {page, status}
  }
  return {...office, assessment, select}
}

const otherDuty = (rule: string, kind: string): BreachRuleTestCase => ({
  rule,
  staysAfterEnding: true,
  async arrange(t) {
    const office = await setUpAuditUnitForYearlyDuties(t)
    await postAndAssertAccepted(t, office.chief, `${office.auditorPage}/duties`, {
      kind,
      what: 'หน้าที่อื่น',
      fromDay: '2026-10-01',
    })
    return {...office, resolve: (form) => form.send({toDay: '2027-01-14'})}
  },
})

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'comptroller-general/code-of-ethics-acknowledged',
      secondDueOn,
      async arrange(t) {
        const {deps, auditor, auditorId} = await setUpAuditUnitForYearlyDuties(t)
        return {
          deps,
          owner: auditor.client,
          subjectId: auditorId,
          dueOn,
          perform: (acknowledgedOn, form) => form.send({acknowledgedOn}),
        }
      },
    },
    {
      rule: 'internal-auditors/auditor-training-hours',
      secondDueOn,
      async arrange(t) {
        const {deps, owner, chief, auditorId, auditorPage} = await setUpAuditUnitForYearlyDuties(t)
        await postAndAssertAccepted(t, chief, `${auditorPage}/trainings`, {
          topic: 'พัสดุ',
          heldOn: '2027-01-15',
          hours: '30',
        })
        return {
          deps,
          owner,
          subjectId: auditorId,
          dueOn,
          perform: (heldOn, form) => form.send({topic: 'การเงิน', heldOn, hours: '10'}),
        }
      },
    },
    {
      rule: 'internal-auditors/independence-confirmed-yearly',
      secondDueOn,
      arrange: async (t) => ({
        ...(await setUpAuditUnitForYearlyDuties(t)),
        dueOn,
        perform: (confirmedOn, form) => form.send({confirmedOn}),
      }),
    },
    {
      rule: 'comptroller-general/charter-reviewed-yearly',
      secondDueOn: '2029-09-30',
      async arrange(t) {
        const office = await setUpAuditUnitForYearlyDuties(t)
        await approveCharter(t, office)
        return {...office, dueOn: '2028-09-30', perform: (reviewedOn, form) => form.send({reviewedOn, result: 'fit'})}
      },
    },
    {
      rule: 'internal-auditors/internal-assessment-yearly',
      secondDueOn,
      async arrange(t) {
        const {deps, owner, chief} = await setUpAuditUnitForYearlyDuties(t)
        return {
          deps,
          owner,
          dueOn,
          async perform(completedOn, form) {
            const assessment = (await form.send()).location ?? ''
            await submitAllPracticeScores(t, chief, assessment, '5')
            await createFormSubmitterForLink(t, owner, `${assessment}/conclusion`).send({summary: 'ดี', completedOn})
          },
        }
      },
    },
    {
      rule: 'internal-auditors/assessment-results-reported',
      secondDueOn,
      async arrange(t) {
        const {deps, owner, chief, governor} = await setUpAuditUnitForYearlyDuties(t)
        const assessment = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
        await submitAllPracticeScores(t, chief, assessment, '5')
        await submitAssessmentConclusion(t, chief, assessment)
        await postAndAssertAccepted(t, chief, `${assessment}/proposal`, {route: 'governor', note: ''})
        return {
          deps,
          owner,
          dueOn,
          perform: (signedOn, form) =>
            form.send({signedOn, signer: governor.accountId, outcome: 'note'}, [sampleScanUpload]),
        }
      },
    },
    {
      rule: 'comptroller-general/external-assessment-every-five-years',
      secondDueOn: '2032-09-30',
      settlesEarlierRounds: true,
      async arrange(t) {
        // The records cover the whole cycle, so no assessment can be on paper only.
        const {deps, owner, chief} = await setUpAuditUnitForYearlyDuties(t, {recordsBeginOn: '2022-10-01'})
        await enterPastAssessment(t, chief, '2022-09-30')
        return {
          deps,
          owner,
          dueOn,
          async perform(completedOn, form) {
            const {location} = await form.send({year: '2570', dueOn})
            await concludeWithOverallResult(t, chief, location ?? '', completedOn)
          },
        }
      },
    },
    {
      rule: 'internal-auditors/improvement-plan-after-assessment',
      async arrange(t) {
        const {deps, owner, chief, assessment, auditorId} = await runningAssessment(t)
        await submitAllPracticeScores(t, chief, assessment, '5')
        await submitPracticeForm(t, chief, assessment, '1000.1', {gap: 'ไม่ได้เผยแพร่', remedy: 'แจ้งเวียน'})
        await submitAssessmentConclusion(t, chief, assessment)
        return {
          deps,
          owner,
          dueOn: '2027-03-16',
          perform: (plannedOn, form) => form.send({plannedOn, ownerId: auditorId, dueOn}),
        }
      },
    },
  ],
  breaches: [
    otherDuty('comptroller-general/auditor-committee-duty', 'committee'),
    otherDuty('comptroller-general/auditor-no-incompatible-duty', 'finance'),
    {
      rule: 'comptroller-general/charter-approved-and-published',
      async arrange(t) {
        const office = await setUpAuditUnitForYearlyDuties(t)
        await approveCharter(t, office)
        return {...office, resolve: (form) => form.send({publishedOn: '2027-01-15', publishedLetter: 'ว 12'})}
      },
    },
    {
      rule: 'internal-auditors/assessors-independent-and-qualified',
      async arrange(t) {
        const {deps, owner, select} = await runningAssessment(t)
        await createFormSubmitterForLink(t, owner, `${(await select()).page}/edit`).send({workedUntil: '2026-12-31'})
        return {
          deps,
          owner,
          async resolve(form) {
            await form.send({reason: 'เคยทำงานในสำนักงาน'})
            await select({name: 'นายวิทยา แสงอรุณ'})
          },
        }
      },
    },
  ],
  enforced: [
    {
      rules: ['interior/audit-unit-reports-to-governor'],
      async prove(t) {
        const {staff, unit, id} = await setUpAuditUnitForYearlyDuties(t)
        const {client} = await staff('hr-head', 'ฝ่ายบุคคล')
        const place = (superior: string) =>
          client.post(`/personnel/units/${unit}/placing`, {
            parentId: id('จังหวัดมุกดาหาร'),
            reportsToId: id(superior),
            since: '2027-01-15',
            version: '1',
          })
        t.is((await place('สำนักงานจังหวัดมุกดาหาร')).status, 422)
        t.is((await place('จังหวัดมุกดาหาร')).status, 303)
      },
    },
    {
      rules: ['internal-auditors/assessment-covers-all-standards'],
      async prove(t) {
        const {owner, chief, assessment} = await runningAssessment(t)
        await submitAllPracticeScores(t, chief, assessment, '5', {'1000.1': ''})
        const {form} = await readPageJson(chief, `${assessment}/conclusion`)
        const fields = {verdict: 'ดี', summary: 'ดี', completedOn: '2027-01-15', version: String(form.version)}
        t.is((await owner.post(`${assessment}/conclusion`, fields)).status, 409)
        await submitAllPracticeScores(t, chief, assessment, '5')
        await submitAssessmentConclusion(t, chief, assessment)
      },
    },
    {
      rules: ['internal-auditors/assessors-independent-and-qualified'],
      async prove(t) {
        const {select} = await runningAssessment(t)
        t.is((await select({name: 'นายวิทยา แสงอรุณ', workedUntil: '2026-12-31'})).status, 422)
        t.is((await select()).status, 303)
      },
    },
  ],
}
