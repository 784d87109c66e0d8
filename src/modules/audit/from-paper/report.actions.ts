// Records an audit that was finished and reported on paper. The scan is its only report, so no approval request or
// document is created.
import {can, type Deps, type Tx} from '#core'
import {conflict, invalid} from '#lib'
import {createApprovalSigningPolicyLoader} from '#services/approvals'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {recordSignature, type SignatureHandler} from '#services/signatures'
import type {VersionedInput} from '#web'
import {buildOnPaperReportSnapshot} from '../fieldwork/engagement/at-report.ts'
import {lockOpenEngagement, recordEngagementStep} from '../fieldwork/engagement/engagement.actions.ts'
import {listStepDateProblems} from '../fieldwork/engagement/engagement.invariants.ts'
import {engagementById, engagements} from '../fieldwork/engagement/engagement.store.ts'
import {canRecordScannedReport} from '../fieldwork/engagement/gates.ts'
import {readEngagementWithRelatedRecords} from '../fieldwork/engagement/read-engagement.ts'
import {listReportDistributions} from '../fieldwork/report/report.store.ts'
import {engagementReportApprovalKey} from '../fieldwork/report/report.ts'
import type {auditReportFromPaperFields} from './approval.fields.ts'

const steps = [
  ['draft-report', 'fieldworkEndedOn'],
  ['final-report', 'reportSubmittedOn'],
  ['follow-up', 'doneOn'],
] as const

/**
 * Records the dates of an audit reported on paper, and moves the engagement to follow-up.
 * @throws Refusal conflict: the audit was started or carried out in Mukda; invalid, with all date errors together
 */
export async function recordAuditReportFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: VersionedInput<typeof auditReportFromPaperFields>,
) {
  const row = await lockOpenEngagement(tx, id, 'lead', input.version)
  const file = await readEngagementWithRelatedRecords(tx.db, row, tx.today)
  if (!canRecordScannedReport(file)) throw conflict('auditPaper.problem.reported')
  const {fieldworkEndedOn, reportSubmittedOn, doneOn} = input
  const days = {fieldworkEndedOn, reportSubmittedOn}
  const typedIn = {
    fieldworkEndedOn: 'fieldworkEndedOn',
    reportSubmittedOn: 'reportSubmittedOn',
    reportDecidedOn: 'doneOn',
  }
  const problems = listStepDateProblems(tx.today, row, {...days, reportDecidedOn: doneOn}, typedIn)
  if (problems.length > 0) throw invalid(problems)
  for (const [state, name] of steps) await recordEngagementStep(tx, id, state, input[name], null)
  const atReport = JSON.stringify(buildOnPaperReportSnapshot(file))
  const changes = {...days, reportDecidedOn: doneOn, atReport, state: 'follow-up'} as const
  await engagements.change(tx, row, changes, 'report-noted', {after: {...days, day: doneOn}})
  const on = {subjectId: id, unitId: row.unitId}
  await recordSignature(tx, deps, 'audit-report-noted', on, input)
  for (const [state, name] of steps.slice(0, 2))
    await logBackdatedActionForAuditors(tx, deps, `engagement-${state}`, on, input[name])
}

const unreported = {fieldworkEndedOn: null, reportSubmittedOn: null, reportDecidedOn: null, atReport: null}

export const auditReportOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.noted',
  subject: 'Engagement',
  power: createApprovalSigningPolicyLoader(engagementReportApprovalKey),
  mayKeep: async (_, ability, entry) => can(ability, 'lead', 'Engagement', entry),
  async correct(tx, {subjectId}, {doneOn}) {
    const row = await engagements.lockForUpdate(tx, subjectId, 'lead', null)
    await recordEngagementStep(tx, subjectId, 'follow-up', doneOn, null)
    await engagements.update(tx, row, {reportDecidedOn: doneOn})
  },
  async withdraw(tx, {subjectId}, reason) {
    const row = await engagements.lockForUpdate(tx, subjectId, 'lead', null)
    if (row.state !== 'follow-up' || (await listReportDistributions(tx.db, subjectId)).length > 0)
      throw conflict('auditPaper.problem.notLast')
    await engagements.change(tx, row, {...unreported, state: 'fieldwork'}, 'decision-undone', {reason})
  },
  follows: async (db, {subjectId}, t) => [
    {label: t('audit.state.title'), value: t(`engagement.state.${(await engagementById(db, subjectId))?.state}`)},
  ],
}
