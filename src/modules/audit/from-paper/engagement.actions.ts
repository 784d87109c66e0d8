// Records an audit whose fieldwork began before it was entered in Mukda. The usual preconditions are skipped, and the
// compliance rules check its actual dates and team.
import {can, type Deps, type Tx} from '#core'
import {conflict, invalid} from '#lib'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {recordSignature, requiredScansField, type SignatureHandler} from '#services/signatures'
import {field, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {lockOpenEngagement, recordEngagementStep} from '../fieldwork/engagement/engagement.actions.ts'
import {listStepDateProblems} from '../fieldwork/engagement/engagement.invariants.ts'
import {engagements} from '../fieldwork/engagement/engagement.store.ts'
import {isConsulting} from '../fieldwork/engagement/engagement.ts'
import {readEngagementWithRelatedRecords} from '../fieldwork/engagement/read-engagement.ts'
import {recordLetterToAuditee} from '../fieldwork/engagement/step.actions.ts'
import {insertSignOff} from '../fieldwork/paper/sign-off.store.ts'
import {auditProcedures} from '../fieldwork/programme/procedure.store.ts'
import {serialiseCurrentProgramme} from '../fieldwork/programme/programme.ts'
import {programmeVersionNumber} from '../fieldwork/programme/programme-review.ts'
import {addWorkingAuditorToTeam, backdateFirstTeam} from '../fieldwork/team/join-team.ts'
import {visibleAuditor} from '../planning/auditor/auditor.store.ts'
import {recordProgrammeSigner} from './signer.actions.ts'

const day = field.date({usualWithin: 330})

export const fieldworkFromPaperFields = {
  leadId: field.reference({kind: 'radios', help: true}),
  scope: field.textarea(8000, {label: 'engagement.plan.scope', rows: 3}),
  notifiedOn: day,
  noticeLetter: field.text(120, {width: 'medium'}),
  programmeApprovedOn: day,
  signer: field.choiceOrText(200),
  procedures: field.textarea(8000, {help: true, optional: true, rows: 5}),
  startedOn: day,
  scans: requiredScansField,
}

const steps = [
  ['notified', 'notifiedOn'],
  ['programme-approved', 'programmeApprovedOn'],
  ['fieldwork', 'startedOn'],
] as const

/**
 * Moves a planned engagement directly to fieldwork, with the notice, programme approval and start date recorded from
 * paper.
 * @throws Refusal conflict: the engagement is consulting or already under way; invalid, with all field errors together
 */
export async function recordFieldworkFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: VersionedInput<typeof fieldworkFromPaperFields>,
) {
  const row = await lockOpenEngagement(tx, id, 'lead', input.version)
  if (row.state !== 'planned' || isConsulting(row)) throw conflict('auditPaper.problem.underWay')
  const {leadId, scope, notifiedOn, noticeLetter, programmeApprovedOn, startedOn, signer} = input
  const {unitId} = row
  const lines = (input.procedures ?? '').split('\n').filter((line) => line.trim() !== '')
  const before = (await readEngagementWithRelatedRecords(tx.db, row, tx.today)).procedures
  const typedIn = Object.fromEntries(steps.map(([, name]) => [name, name]))
  const problems = listStepDateProblems(tx.today, row, {notifiedOn, programmeApprovedOn, startedOn}, typedIn)
  if (lines.length + before.length === 0) problems.push(buildFieldError('procedures', 'form.required'))
  if ((await visibleAuditor(tx.db, tx.ability, leadId))?.unitId !== unitId)
    problems.push(buildFieldError('leadId', 'form.choiceUnknown'))
  if (problems.length > 0) throw invalid(problems)
  await backdateFirstTeam(tx, id, notifiedOn)
  await addWorkingAuditorToTeam(tx, row, leadId, {fromDay: notifiedOn, toDay: tx.today})
  for (const [at, what] of lines.entries()) {
    const texts = {subject: row.title, purpose: scope, what, officialId: leadId}
    const position = (before.at(-1)?.position ?? 0) + at + 1
    await auditProcedures.add(tx, {...texts, engagementId: id, position}, 'procedure-added', {unitId})
  }
  const file = await readEngagementWithRelatedRecords(tx.db, row, tx.today)
  const programme = {
    engagementId: id,
    unitId,
    subject: 'programme',
    subjectId: id,
    content: serialiseCurrentProgramme(file),
  } as const
  const approval = {
    role: 'reviewer',
    way: 'paper',
    signedVersion: programmeVersionNumber(file),
    checklist: null,
    note: null,
  } as const
  await insertSignOff(tx, {...programme, ...approval}, {name: signer, signedOn: programmeApprovedOn})
  await recordLetterToAuditee(tx, row, 'notice', noticeLetter, notifiedOn)
  for (const [state, name] of steps) await recordEngagementStep(tx, id, state, input[name], null)
  const changes = {scope, notifiedOn, noticeLetter, programmeApprovedOn, startedOn, state: 'fieldwork'} as const
  await engagements.change(tx, row, changes, 'fieldwork')
  const paper = {doneOn: startedOn, paperNumber: null, signer: null, scans: input.scans}
  await recordSignature(tx, deps, 'fieldwork-begun', {subjectId: id, unitId}, paper)
  await logBackdatedActionForAuditors(tx, deps, 'engagement-notified', {subjectId: id, unitId}, notifiedOn)
  await recordProgrammeSigner(tx, deps, row, signer, programmeApprovedOn)
}

export const fieldworkStartOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.fieldwork',
  subject: 'Engagement',
  mayKeep: async (_, ability, entry) => can(ability, 'lead', 'Engagement', entry),
  async correct(tx, {subjectId}, {doneOn}) {
    const row = await engagements.lockForUpdate(tx, subjectId, 'lead', null)
    if (row.destroyedOn) throw conflict('engagement.problem.over')
    await recordEngagementStep(tx, subjectId, 'fieldwork', doneOn, null)
    await engagements.update(tx, row, {startedOn: doneOn})
  },
}
