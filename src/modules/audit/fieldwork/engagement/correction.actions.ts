// Corrects the dates and letter numbers of an engagement's steps, even after later steps, and updates the records that
// hold copies of them.

import {hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, invalid, type Problem, pluckIds} from '#lib'
import {
  archiveCorrectedLetter,
  archiveIssuedDocument,
  type DocumentTemplate,
  isArchivedTextCurrent,
} from '#services/documents'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {listIssueDateProblems} from '../../follow-up/finding/finding.invariants.ts'
import {findings, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {recordProgrammeSigner} from '../../from-paper/signer.actions.ts'
import {insertSignOff} from '../paper/sign-off.store.ts'
import {findAutomaticDistributionEntry} from '../report/distribution.ts'
import {buildDeadlineCorrection, draftReportLetter} from '../report/draft-letter.page.ts'
import {auditDocumentDistributions, listDistributions} from '../report/report.store.ts'
import {engagementMembers, listTeamMemberships} from '../team/team.store.ts'
import {findStatedApprovalDate} from './approval-date.ts'
import {dateColumnByState} from './correction.ts'
import {recordEngagementStep} from './engagement.actions.ts'
import {type EngagementCorrectionInput, engagementCorrectionFields} from './engagement.fields.ts'
import {listStepDateProblems} from './engagement.invariants.ts'
import {engagements} from './engagement.store.ts'
import {auditNoticeLetter} from './notice.page.ts'
import {readEngagementWithRelatedRecords} from './read-engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/**
 * Loads the values for an engagement's correction form, the names of the fields that apply, and the sign-off and
 * distribution rows that store some of the values.
 */
export async function loadEngagementCorrectionValues(db: Reader, row: EngagementTable, today: Day) {
  const {signOffs} = await readEngagementWithRelatedRecords(db, row, today)
  const approval = signOffs.findLast(({way, signedOn}) => way === 'paper' && signedOn === row.programmeApprovedOn)
  const sent = await listDistributions(db, row.id)
  const marks = await listPaperEntries(db, {subject: 'Engagement', id: row.id})
  const all: EngagementCorrectionInput = {
    ...row,
    personDays: row.planId === null ? row.personDays : null,
    // Only an approval date that somebody typed can be corrected. An on-screen signature already has the correct date.
    programmeApprovedOn: approval?.signedOn ?? findStatedApprovalDate({engagement: row, signOffs}),
    signer: approval?.name ?? null,
    // Leave the fieldwork start date out of this form if it was entered from a paper document. That document's
    // 'recorded from paper' entry holds the same date, so the user corrects it there.
    startedOn: marks.some(({act}) => act === 'fieldwork-begun') ? null : row.startedOn,
    draftLetter: findAutomaticDistributionEntry(sent, 'draft-report')?.letter ?? null,
  }
  const names = (Object.keys(engagementCorrectionFields) as (keyof EngagementCorrectionInput)[]).filter(
    (name) => all[name.startsWith('special') ? 'specialReason' : name] !== null,
  )
  return {values: all, names, approval, sent}
}

function validateResponseDueDate(
  row: EngagementTable,
  next: EngagementTable,
  issued: FindingTable[],
  today: Day,
): Problem[] {
  const {draftIssuedOn, responseDueOn} = next
  if (draftIssuedOn === null || responseDueOn === null) return []
  const problems: Problem[] = []
  // The agency has relied on the response due date, so the date cannot be brought forward into the past while a
  // response is pending.
  if (
    responseDueOn >= draftIssuedOn &&
    responseDueOn < (row.responseDueOn ?? '') &&
    responseDueOn < today &&
    issued.some(({state}) => state === 'issued')
  )
    problems.push(buildFieldError('responseDueOn', 'auditCorrection.problem.answerTime'))
  return problems
}

type Correction = EngagementCorrectionInput & {reason: string}

/**
 * Corrects an engagement's details and the dates of its steps.
 * @throws Refusal not-found, forbidden; conflict: no value has changed; invalid: lists all invalid dates together
 */
export const engagementCorrection = engagements.correction({
  action: 'lead',
  async apply(tx, row, typed: Correction, {deps}) {
    const input = {...typed, reportSubmittedOn: typed.reportSubmittedOn ?? row.reportSubmittedOn}
    const {values, names, approval, sent} = await loadEngagementCorrectionValues(tx.db, row, tx.today)
    const changed = names.filter((name) => input[name] !== values[name])
    if (changed.length === 0) throw conflict('followUp.problem.nothingCorrected')
    const changedOf = (all: EngagementCorrectionInput) => Object.fromEntries(changed.map((name) => [name, all[name]]))
    const {signer, draftLetter: _, ...changes} = changedOf(input)
    const next: EngagementTable = {...row, ...changes}
    const issued = (await listEngagementFindings(tx.db, row.id)).filter(
      ({issuedOn, letterId}) => issuedOn !== null && letterId === null,
    )
    const typedIn = Object.fromEntries(changed.map((name) => [name, name]))
    const problems = [
      ...listStepDateProblems(tx.today, row, changes, typedIn),
      ...(next.draftIssuedOn
        ? await listIssueDateProblems(tx, pluckIds(issued), next.draftIssuedOn, 'draftIssuedOn')
        : []),
      ...validateResponseDueDate(row, next, issued, tx.today),
    ]
    if (problems.length > 0) throw invalid(problems)
    const {reason} = input
    // A new title needs the letter to be drawn again, so the records must still say what the agency received.
    const retitled: DocumentTemplate[] = []
    for (const template of changes.title ? [auditNoticeLetter, draftReportLetter] : [])
      if (await isArchivedTextCurrent(tx, deps, template, row.id)) retitled.push(template)
    await engagements.update(tx, row, changes)
    const day = row.specialDueOn
    const isPutOff = day !== null && (next.specialDueOn === null || next.specialDueOn > day)
    const alerted = isPutOff && {
      alert: {key: 'auditPaper.alert.putOff', values: {number: `${row.number}/${row.fiscalYear}`, day}},
    }
    engagements.tell(tx, row, 'corrected', {before: changedOf(values), after: changedOf(input), reason, ...alerted})
    await updateDependentDates(tx, row, next, issued, reason)
    if (approval && (signer || changes.programmeApprovedOn)) {
      const signed = {name: input.signer ?? approval.name, signedOn: next.programmeApprovedOn ?? approval.signedOn}
      await insertSignOff(tx, {...approval, note: reason}, signed)
      await recordProgrammeSigner(tx, deps, row, signed.name, signed.signedOn)
    }
    const newDeadline = changes.responseDueOn
      ? buildDeadlineCorrection(row.responseDueOn, next.responseDueOn)
      : undefined
    for (const [paper, letter, sentOn, template, deadline] of [
      ['notice', next.noticeLetter, next.notifiedOn, auditNoticeLetter, undefined],
      ['draft-report', input.draftLetter, next.draftIssuedOn, draftReportLetter, newDeadline],
    ] as const) {
      const entry = findAutomaticDistributionEntry(sent, paper)
      if (!entry || !letter || !sentOn) continue
      const isChanged = hasChangedFields(entry, {letter, sentOn})
      if (isChanged) await auditDocumentDistributions.update(tx, entry, {letter, sentOn})
      if (retitled.includes(template))
        await archiveIssuedDocument(tx, deps, template, row.id, {on: sentOn, reason, isSamePaper: true})
      else if (isChanged || deadline)
        await archiveCorrectedLetter(tx, deps, template, row.id, {letter, sentOn, deadline, reason})
    }
  },
})

async function updateDependentDates(
  tx: Tx,
  row: EngagementTable,
  next: EngagementTable,
  issued: FindingTable[],
  reason: string,
) {
  for (const [state, name] of Object.entries(dateColumnByState))
    if (next[name] && next[name] !== row[name])
      await recordEngagementStep(tx, row.id, state as EngagementState, next[name], reason)
  // The audit notice lists the auditors who were on the team on the notice's date. If that date is moved earlier, move
  // their joining dates too, or the notice would list no one.
  if (next.notifiedOn && next.notifiedOn < (row.notifiedOn ?? '')) {
    const team = await listTeamMemberships(tx.db, row.id)
    if (team.every(({fromDay}) => fromDay >= (row.notifiedOn ?? '')))
      for (const member of team.filter(({fromDay}) => fromDay === row.notifiedOn))
        await engagementMembers.update(tx, member, {fromDay: next.notifiedOn})
  }
  const {draftIssuedOn: issuedOn, responseDueOn} = next
  for (const {id, answerDueOn} of issued) {
    const changes = {
      ...(issuedOn !== row.draftIssuedOn && {issuedOn}),
      // An amendment's letter has stated a due date too, and the agency may rely on the later one.
      ...(answerDueOn && responseDueOn && responseDueOn > answerDueOn && {answerDueOn: responseDueOn}),
    }
    const finding = await findings.locked(tx, id, null)
    if (hasChangedFields(finding, changes)) await findings.change(tx, finding, changes, 'issue-corrected', {reason})
  }
}
