import type {ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {paperApprovalInput, sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {
  buildChiefAuditorContext,
  setUpEngagementStartedOnPaper,
  treasuryOfficeName,
} from '../../../support/modules/audit/duties.ts'
import {auditMeetingInput} from '../../../support/modules/audit/programmes.ts'
import type {LinkedForm} from '../linked-form.ts'
import type {RuleTestCases} from '../row.ts'

/**
 * Has the governor approve a draft plan with the part that it lacks. The breach is then resolved in a new edition, in
 * which `complete` adds the part.
 */
async function approveIncomplete(
  t: ExecutionContext,
  office: Awaited<ReturnType<typeof setUpAuditPlanning>>,
  complete: (head: ReturnType<typeof buildChiefAuditorContext>) => Promise<unknown>,
) {
  const head = buildChiefAuditorContext(t, office)
  const approve = async () =>
    postAndAssertAccepted(t, office.governor, `${await office.propose()}/signature`, approveInput)
  await approve()
  async function resolve(form: LinkedForm) {
    await form.send({reason: 'เพิ่มส่วนที่ขาด'})
    await complete(head)
    await approve()
  }
  return {...head, resolve}
}

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'comptroller-general/annual-plan-approved-in-september',
      secondDueOn: '2028-09-30',
      async arrange(t) {
        const office = await setUpAuditOffice(t)
        const head = buildChiefAuditorContext(t, office)
        const auditors = [office.auditor.caller.actor.officialId ?? '']
        return {
          ...head,
          dueOn: '2027-09-30',
          async perform(doneOn, form) {
            const {location: plan} = await form.send()
            await postAndAssertAccepted(
              t,
              office.chief,
              `${plan}/items`,
              planItemInput({agency: office.id(treasuryOfficeName), auditors}),
            )
            await head.form(`${plan}/from-paper`).send({...paperApprovalInput, doneOn}, [sampleScanUpload])
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-report-made',
      secondDueOn: '2028-12-29',
      async arrange(t) {
        const head = buildChiefAuditorContext(t, await setUpAuditOffice(t))
        await runComplianceCheck(head.deps)
        return {
          ...head,
          dueOn: '2027-12-29',
          async perform(doneOn, form) {
            const draft = await form.send()
            const noted = await head
              .form('/audit/annual-reports/from-paper')
              .send({...paperApprovalInput, year: '2570', doneOn}, [sampleScanUpload])
            t.is(noted.location, draft.location)
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-plan-from-risk-assessment',
      async arrange(t) {
        const office = await setUpAuditPlanning(t)
        const {chief, governor, plan} = office
        await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2571')
        await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
        return {
          ...buildChiefAuditorContext(t, office),
          dueOn: '2027-09-30',
          async perform(assessedOn, form) {
            await form.send({assessedOn})
            await postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-plan-carried-out',
      async arrange(t) {
        const office = await setUpEngagementStartedOnPaper(t)
        const {chief, engagement} = office
        const head = buildChiefAuditorContext(t, office)
        await postAndAssertAccepted(
          t,
          chief,
          `${engagement}/meetings`,
          auditMeetingInput({kind: 'opening', heldOn: '9/11/2569'}),
        )
        for (const {id} of (await readPageJson(chief, `${engagement}/programme`)).items)
          await head.form(`${engagement}/programme/procedures/${id}/not-done`).send({reason: 'ไม่มีรายการ'})
        return {...head, dueOn: '2027-09-30', perform: (onDay, form) => form.send({onDay})}
      },
    },
  ],
  breaches: [
    {
      rule: 'internal-auditors/high-risk-units-planned-or-explained',
      async arrange(t) {
        const office = await setUpAuditPlanning(t)
        await postAndAssertAccepted(
          t,
          office.chief,
          `${office.plan}/items`,
          planItemInput(office, {auditableId: idFromPath(office.road)}),
        )
        return approveIncomplete(t, office, ({form}) =>
          form(`${office.plan}/omissions/${idFromPath(office.well)}`).send({reason: 'สตง. ตรวจในปีนี้'}),
        )
      },
    },
    {
      rule: 'comptroller-general/annual-plan-follows-long-term-plan',
      async arrange(t) {
        const office = await setUpAuditPlanning(t)
        const {chief, governor, agency} = office
        const longTerm = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
          fromYear: '2571',
          toYear: '2574',
          strategy: 'ตรวจทุกหน่วย',
        })
        await postAndAssertAccepted(t, chief, `${longTerm}/items`, {
          what: 'ถนน',
          agencyId: agency,
          kind: 'compliance',
          years: ['2571'],
        })
        const request = await postAndAssertAccepted(t, chief, `${longTerm}/proposal`, {route: 'governor'})
        await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
        await postAndAssertAccepted(t, chief, `${office.plan}/items`, planItemInput(office))
        return approveIncomplete(t, office, ({form}) =>
          form(`${office.plan}/foundation`).send({longTermPlanId: idFromPath(longTerm)}),
        )
      },
    },
    {
      rule: 'comptroller-general/annual-plan-approved-by-authority',
      async arrange(t) {
        const office = await setUpAuditPlanning(t)
        const head = buildChiefAuditorContext(t, office)
        const approve = async () =>
          postAndAssertAccepted(t, office.governor, `${await office.propose()}/signature`, approveInput)
        await head
          .form(`${office.plan}/foundation`)
          .send({earlierOn: '14/1/2570', earlierBy: 'other', earlierLetter: 'ท 1'})
        await postAndAssertAccepted(t, office.chief, `${office.plan}/items`, planItemInput(office))
        await approve()
        return {...head, resolve: (form) => form.send({reason: 'เสนอผู้มีอำนาจ'}).then(approve)}
      },
    },
  ],
  enforced: [
    {
      rules: ['comptroller-general/annual-plan-approved-by-authority'],
      async prove(t) {
        const office = await setUpAuditPlanning(t)
        await postAndAssertAccepted(t, office.chief, `${office.plan}/items`, planItemInput(office))
        const signature = `${await office.propose()}/signature`
        t.is((await office.chief.client.post(signature, approveInput)).status, 403)
        await postAndAssertAccepted(t, office.governor, signature, approveInput)
      },
    },
  ],
}
