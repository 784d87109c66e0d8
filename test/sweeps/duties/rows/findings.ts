import type {ExecutionContext} from 'ava'
import {paperApprovalInput, sampleScanUpload, submitWithScan} from '../../../support/modules/audit/audit-paper.ts'
import {idFromPath, postAndAssertAccepted} from '../../../support/modules/audit/audit-plans.ts'
import {buildChiefAuditorContext, evidenceUploads, verificationInput} from '../../../support/modules/audit/duties.ts'
import {externalFindingInput} from '../../../support/modules/audit/external-findings.ts'
import {setUpAuditInFieldwork} from '../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {auditMeetingInput} from '../../../support/modules/audit/programmes.ts'
import type {RuleTestCases} from '../row.ts'

/**
 * A demand of the Auditor General that was received on 5 January 2027. Today shows only a finding's most urgent step, so
 * the agency has responded and the auditors have followed up.
 */
async function demand(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const context = buildChiefAuditorContext(t, office)
  const fields = externalFindingInput(office.agency, {
    source: 'auditor-general',
    receivedOn: '5/1/2570',
    replyDueOn: '',
    dueOn: '2/9/2570',
    damage: '',
  })
  const finding = await postAndAssertAccepted(t, office.chief, '/audit/findings/others', fields)
  await office.answered(idFromPath(finding))
  await context.form(`${finding}/follow-ups`).send({words: 'โทรศัพท์ติดตาม'})
  return {...context, finding, contact: office.contact.client}
}

/** A finding whose next step is the agency's: the response or, if it has responded, the corrective action. */
async function issuedFinding(t: ExecutionContext, hasResponded = false) {
  const office = await setUpAuditedAgency(t)
  const id = await office.issued()
  if (hasResponded) await office.answered(id)
  return {...buildChiefAuditorContext(t, office), debtor: office.contact.client}
}

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'comptroller-general/finding-followed-up',
      secondDueOn: '2027-05-10',
      settlesEarlierRounds: true,
      async arrange(t) {
        const {deps, chief, issued, answered} = await setUpAuditedAgency(t)
        await answered(await issued())
        return {
          deps,
          owner: chief.client,
          dueOn: '2027-03-11',
          perform: (onDay, form) => form.send({onDay, words: 'โทรศัพท์ติดตาม'}),
        }
      },
    },
    {
      rule: 'comptroller-general/finding-responded',
      arrange: async (t) => ({
        ...(await issuedFinding(t)),
        dueOn: '2027-02-10',
        perform: (doneOn, form) =>
          form.send({...paperApprovalInput, doneOn, stance: 'agree', action: 'เรียกใบสำคัญ', actionDueOn: '31/3/2570'}, [
            sampleScanUpload,
          ]),
      }),
    },
    {
      rule: 'internal-auditors/agreed-action-on-time',
      arrange: async (t) => ({
        ...(await issuedFinding(t, true)),
        dueOn: '2027-03-31',
        perform: (day, form) => form.send(verificationInput(day), evidenceUploads),
      }),
    },
    {
      rule: 'state-audit/demand-completed',
      async arrange(t) {
        const {contact, ...context} = await demand(t)
        return {
          ...context,
          debtor: contact,
          dueOn: '2027-09-02',
          perform: (day, form) => form.send(verificationInput(day), evidenceUploads),
        }
      },
    },
    {
      rule: 'state-audit/demand-reported',
      secondDueOn: '2027-05-05',
      settlesEarlierRounds: true,
      arrange: async (t) => ({
        ...(await demand(t)),
        dueOn: '2027-03-06',
        perform: (sentOn, form) => form.send({sentOn, letter: 'มห 1/2'}),
      }),
    },
  ],
  breaches: [],
  enforced: [
    {
      rules: ['internal-auditors/closure-verified'],
      async prove(t) {
        const {owner, form, finding} = await demand(t)
        t.is((await owner.post(`${finding}/closure`, {words: 'ยุติ', version: '1'})).status, 409)
        await form(`${finding}/verification`).send(verificationInput('15/1/2570'), evidenceUploads)
        await form(`${finding}/closure`).send({words: 'ยุติ'})
      },
    },
    {
      rules: ['internal-auditors/finding-five-parts'],
      async prove(t) {
        const office = await setUpAuditInFieldwork(t, {state: 'draft-report', fieldworkEndedOn: '2027-01-10'})
        const {owner, form} = buildChiefAuditorContext(t, office)
        const finding = await office.add({cause: ''})
        await postAndAssertAccepted(
          t,
          office.chief,
          `${office.address}/meetings`,
          auditMeetingInput({kind: 'closing', heldOn: '10/1/2570'}),
        )
        const draft = {onDay: '15/1/2570', letter: 'มห 1/3', responseDueOn: '14/2/2570'}
        t.is((await submitWithScan(owner, `${office.address}/draft-report`, draft, [])).status, 409)
        await form(`${finding}/edit`).send({cause: 'ไม่ทราบระเบียบ'})
        await form(`${office.address}/draft-report`).send(draft)
      },
    },
  ],
}
