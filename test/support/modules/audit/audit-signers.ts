// The audit module's test cases for validating the signer of a document recorded from paper.

import {pastFieldworkStartInput} from '../../services/moving-in/audit.ts'
import {
  buildTreasuryPlanItemInput,
  createAuditInFieldwork,
  createPlannedAudit,
  draftLongTermPlan,
  draftPlan,
  importUnansweredFinding,
  submitAcceptedWithScan,
  today,
} from '../../services/paper-acts.ts'
import type {SignerTestCase} from '../../services/signer-table.ts'
import {prefilledValues} from '../personnel/official-form.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from './audit-plans.ts'
import {replyRow} from './follow-up-round.ts'

const fields = {doneOn: today}
const answer = {...fields, stance: 'disagree', reasons: 'มีครบ'}
const reason = 'แก้ไขให้ถูกต้อง'

const drafts: Record<string, typeof draftPlan> = {
  'annual-audit-plan-approved': draftPlan,
  'long-term-audit-plan-approved': draftLongTermPlan,
  'audit-charter-approved': (t, {auditor}) => postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'กฎบัตร'}),
}

export const auditSignerCases: SignerTestCase[] = [
  ...Object.entries(drafts).flatMap(([act, draft]): SignerTestCase[] => [
    {act, open: async (t, office) => ({typist: office.auditor, path: `${await draft(t, office)}/from-paper`, fields})},
    {
      act,
      via: 'amended',
      async open(t, office) {
        const {auditor: typist, governor, hr} = office
        const first = await draft(t, office)
        await submitAcceptedWithScan(t, typist, `${first}/from-paper`, {...fields, signer: governor.name})
        const next = act.includes('charter')
          ? await draft(t, office)
          : await postAndAssertAccepted(t, typist, `${first}/editions`, {reason})
        return {typist, path: `${next}/from-paper`, fields, second: hr}
      },
    },
  ]),
  {
    act: 'audit-ordered',
    async open(t, office) {
      const postTo = `${await draftPlan(t, office)}/items`
      const ordered = {...buildTreasuryPlanItemInput(office), orderLetter: 'มห 1/1', orderedOn: today}
      return {typist: office.auditor, path: `${postTo}/new`, postTo, fields: ordered, field: 'orderedBy', files: []}
    },
  },
  {
    act: 'engagement-programme-approved',
    async open(t, office) {
      const {auditor: typist} = office
      const path = `${await createPlannedAudit(t, office)}/from-paper`
      return {typist, signer: typist, path, fields: {...pastFieldworkStartInput, leadId: typist.officialId}}
    },
  },
  {
    act: 'engagement-programme-approved',
    via: 'corrected',
    async open(t, office) {
      const {auditor: typist} = office
      const engagement = await createAuditInFieldwork(t, office)
      t.truthy((await readPageJson(typist, `${engagement}/programme`)).signatures[0].signerNote)
      const path = `${engagement}/correction`
      return {
        typist,
        signer: typist,
        path,
        fields: {...prefilledValues((await readPageJson(typist, path)).form), reason},
        files: [],
      }
    },
  },
  {
    act: 'audit-report-noted',
    open: async (t, office) => ({
      typist: office.auditor,
      path: `${await createAuditInFieldwork(t, office)}/report/from-paper`,
      fields: {...fields, fieldworkEndedOn: '30/11/2569', reportSubmittedOn: '15/12/2569'},
    }),
  },
  {
    act: 'annual-report-noted',
    open: async (_, {auditor}) => ({
      typist: auditor,
      path: '/audit/annual-reports/from-paper',
      fields: {...fields, year: '2569'},
    }),
  },
  {
    act: 'agency-answered',
    async open(t, office) {
      const path = `/audit/findings/${await importUnansweredFinding(t, office)}/answer-letter`
      return {typist: office.auditor, signer: office.treasurer, path, fields: answer}
    },
  },
  {
    act: 'agency-answered',
    via: 'for a whole audit',
    async open(t, office) {
      const engagement = await createAuditInFieldwork(t, office)
      const id = await importUnansweredFinding(t, office)
      await office.deps.db
        .updateTable('finding')
        .set({engagementId: idFromPath(engagement)})
        .execute()
      const rows = {...fields, [`stance-${id}`]: answer.stance, [`reasons-${id}`]: answer.reasons}
      return {typist: office.auditor, signer: office.treasurer, path: `${engagement}/response-letter`, fields: rows}
    },
  },
  {
    act: 'agency-progressed',
    async open(t, office) {
      const {auditor: typist, treasurer: signer} = office
      const finding = `/audit/findings/${await importUnansweredFinding(t, office)}`
      await submitAcceptedWithScan(t, typist, `${finding}/answer-letter`, {...answer, signer: signer.name})
      const row = replyRow(idFromPath(finding), {percent: '50', words: 'กำลังแก้ไข'})
      return {typist, signer, path: `${finding}/progress-letter`, fields: {...fields, ...row}}
    },
  },
]
