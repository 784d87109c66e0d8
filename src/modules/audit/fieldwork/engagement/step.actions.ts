// Moves an engagement to its next status. A step cannot skip a status, bypass a precondition, or be dated before the
// previous step.
// `advanceEngagement` is the only way forward. It checks the gate inside the transaction, so every form that moves
// an engagement applies the same checks.

import type {Deps, NewEvent, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound, Refusal} from '#lib'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {withdrawPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {listAuditableAgencies} from '../../agencies.ts'
import {issueFindings, revertFindingsToDraft} from '../../follow-up/finding/draft/draft.actions.ts'
import {dropPendingFindingEditions} from '../../follow-up/finding/edition/edition.actions.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {listDroppedAudits, listEngagementsByLineage} from '../../planning/plan/carry-over.store.ts'
import type {PlanEditionTable} from '../../planning/plan/tables.ts'
import {alignFirstAgency, saveVisits, syncConcernedAgencies, toVisitRows} from '../agency/engagement-agency.actions.ts'
import {listAgenciesWithVisits} from '../agency/visit-dates.ts'
import {listUnsentResultLetters} from '../report/agency-letter.ts'
import {draftReportLetter} from '../report/draft-letter.page.ts'
import {auditDocumentDistributions, listDistributions} from '../report/report.store.ts'
import {backdateFirstTeam} from '../team/join-team.ts'
import {buildEngagementEventSubject} from './authorship.ts'
import {columnsClearedOnWithdrawal, dateColumnByState, deriveStateFromDates} from './correction.ts'
import {assertPlanItemNotDropped, lockOpenEngagement, recordEngagementStep} from './engagement.actions.ts'
import {listStepDateProblems} from './engagement.invariants.ts'
import {engagementById, engagements} from './engagement.store.ts'
import {
  type EngagementBlocker,
  engagementLineageId,
  engagementStateSequence,
  hasReachedState,
  nextEngagementState,
  stepDateColumns,
} from './engagement.ts'
import {listEngagementBlockers} from './gates.ts'
import {auditNoticeLetter} from './notice.page.ts'
import {readEngagementWithRelatedRecords} from './read-engagement.ts'
import {defaultResponseDueDate} from './response-deadline.ts'
import type {EngagementTable} from './tables.ts'

/**
 * Builds the refusal for a blocked step. It names only the first unmet condition, and the engagement's page lists them
 * all.
 */
export const buildEngagementBlockedRefusal = (blocks: EngagementBlocker[]): Refusal => {
  const [first] = blocks
  return new Refusal('conflict', {
    key: 'engagement.problem.blocked',
    values: {count: blocks.length, first: first?.message.key ?? '', ...first?.message.values},
  })
}

/**
 * Moves an engagement to the status `to` on the date `onDay`, and saves `changes` with it.
 * @throws Refusal invalid at `onDay`: in the future, or before the last step; conflict: `to` is not the next status, or
 * a precondition is unmet
 */
export async function advanceEngagement(
  tx: Tx,
  engagement: EngagementTable,
  to: keyof typeof dateColumnByState,
  onDay: Day,
  changes: Partial<EngagementTable> = {},
  {dateField = 'onDay', ...more}: {letter?: string; dateField?: string} = {},
): Promise<void> {
  // Dates are checked first, so that a combined form shows their errors with those of an earlier step that failed.
  const problems = listStepDateProblems(tx.today, engagement, changes, {[dateColumnByState[to]]: dateField})
  const isNext = nextEngagementState(engagement) === to
  if (problems.length > 0 && (isNext || !hasReachedState(engagement, to))) throw invalid(problems)
  if (!isNext) throw conflict('engagement.problem.notNext')
  // Independence is checked as of the start date, which this step may be setting.
  const starting = {...engagement, startedOn: changes.startedOn ?? engagement.startedOn}
  const file = await readEngagementWithRelatedRecords(tx.db, starting, tx.today)
  const blocks = listEngagementBlockers(to, file, tx.today)
  if (blocks.length > 0) throw buildEngagementBlockedRefusal(blocks)
  await recordEngagementStep(tx, engagement.id, to, onDay, null)
  await engagements.change(tx, engagement, {...changes, state: to}, to, {after: {day: onDay, ...more}})
}

/**
 * Returns an engagement to its previous status and clears its frozen facts, when its report is returned without a
 * decision. The status history records the reason.
 */
export async function revertReportSubmission(
  tx: Tx,
  engagement: EngagementTable,
  onDay: Day,
  text: string | null,
): Promise<void> {
  if (engagement.state !== 'final-report') throw conflict('engagement.problem.notNext')
  const to =
    engagementStateSequence(engagement)[engagementStateSequence(engagement).indexOf('final-report') - 1] ??
    engagement.state
  await recordEngagementStep(tx, engagement.id, to, onDay, text)
  const changes = {state: to, reportSubmittedOn: null, atReport: null}
  await engagements.change(tx, engagement, changes, 'report-returned', text === null ? {} : {reason: text})
}

/**
 * Cancels an engagement before its report, with a reason. All work is kept.
 * @throws Refusal conflict: the report has been submitted or decided
 */
export async function cancelEngagement(
  tx: Tx,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  if (row.reportSubmittedOn !== null) throw conflict('engagement.problem.reported')
  await dropPendingFindingEditions(tx, row, reason)
  await recordEngagementStep(tx, id, 'cancelled', tx.today, reason)
  const changes = {state: 'cancelled', cancelledOn: tx.today, cancelReason: reason} as const
  const alert: NonNullable<NewEvent['alert']> =
    row.planId === null
      ? {key: 'auditPaper.alert.specialCancelled', values: {number: `${row.number}/${row.fiscalYear}`}}
      : {key: 'auditPaper.alert.cancelled', values: {title: row.title}}
  await engagements.change(tx, row, changes, 'cancelled', {after: {day: tx.today}, reason, alert})
}

/**
 * Cancels the engagements that a newly approved version of the annual plan no longer includes. An engagement whose
 * fieldwork has already ended stays open, because its report is still required.
 */
export async function cancelDroppedEngagements(tx: Tx, edition: PlanEditionTable): Promise<void> {
  for (const {lineageId, reason} of await listDroppedAudits(tx.db, edition.id)) {
    const [found] = await listEngagementsByLineage(tx.db, edition.unitId, [lineageId])
    const row = found && (await engagements.locked(tx, found.id, null))
    if (!row || row.cancelledOn || row.fieldworkEndedOn || row.reportSubmittedOn) continue
    const days = [edition.approvedOn ?? tx.today, ...stepDateColumns.flatMap((step) => row[step] ?? [])]
    const day = days.reduce((a, b) => (a > b ? a : b))
    await recordEngagementStep(tx, row.id, 'cancelled', day, reason)
    const changes = {state: 'cancelled', cancelledOn: day, cancelReason: reason} as const
    await engagements.change(tx, row, changes, 'cancelled', {after: {day}, reason})
  }
}

/**
 * Withdraws an engagement's last step, which was taken by mistake. The work already done is kept.
 * @throws Refusal conflict: the step cannot be withdrawn, later work depends on it, or the plan item has a new
 * engagement
 */
export const engagementStageWithdrawal = engagements.withdrawal({
  action: 'lead',
  guard(_, {state}) {
    if (!(state in columnsClearedOnWithdrawal)) throw conflict('auditCorrection.problem.noStep')
  },
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const {id} = row
    const cleared = columnsClearedOnWithdrawal[row.state]!
    if (row.state === 'cancelled') await assertPlanItemNotDropped(tx, engagementLineageId(row))
    const {papers, findings, small} = await readEngagementWithRelatedRecords(tx.db, row, tx.today)
    if ('startedOn' in cleared) {
      if (papers.length > 0 || findings.some(({state}) => state !== 'withdrawn'))
        throw conflict('auditCorrection.problem.worked')
      await withdrawPaperEntries(tx, {subject: 'Engagement', id}, reason)
    }
    if ('notifiedOn' in cleared) {
      if (small.request.some(({more: withdrawnReason}) => withdrawnReason === null))
        throw conflict('auditCorrection.problem.requested')
      for (const entry of await listDistributions(tx.db, id))
        await auditDocumentDistributions.remove(tx, entry, 'distribution-withdrawn', {unitId: row.unitId, reason})
    }
    const changes = {...cleared, state: deriveStateFromDates({...row, ...cleared})}
    if ('draftIssuedOn' in cleared) {
      await revertFindingsToDraft(tx, await listEngagementFindings(tx.db, id), reason)
      for (const entry of await listDistributions(tx.db, id))
        if (entry.paper === 'draft-report')
          await auditDocumentDistributions.remove(tx, entry, 'distribution-withdrawn', {unitId: row.unitId, reason})
      changes.draftWithdrawnOn = tx.today
    }
    await engagements.change(tx, row, changes, 'step-withdrawn', {reason})
    await alignFirstAgency(tx, id)
    await syncConcernedAgencies(tx, id)
  },
})

type Step = {onDay: Day; version: number}

/** Records the letter that notifies the agency, and adds it to the distribution list. */
export async function issueAuditNotice(
  tx: Tx,
  deps: Deps,
  id: string,
  {onDay, letter, version, ...original}: Step & SignedOriginalScanInput & {letter: string},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  const visits = await listAgenciesWithVisits(tx.db, row, tx.today)
  await saveVisits(tx, row, toVisitRows(visits))
  await advanceEngagement(tx, row, 'notified', onDay, {notifiedOn: onDay, noticeLetter: letter})
  await backdateFirstTeam(tx, id, onDay)
  await recordLetterToAuditee(tx, row, 'notice', letter, onDay)
  const record = buildEngagementEventSubject(row)
  await archiveSignedDocument(tx, deps, auditNoticeLetter, {subjectId: id, record, on: onDay}, original)
}

/**
 * Starts fieldwork. `approvedOn` states when the work programme was approved, if it was signed in Mukda only later.
 * @throws Refusal invalid at `approvedOn`: after the signature, or missing although fieldwork began before the signature
 */
export async function startFieldwork(
  tx: Tx,
  id: string,
  {onDay, approvedOn, version}: Step & {approvedOn?: Day | null},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  const day = row.state === 'programme-approved' ? row.programmeApprovedOn : null
  if (day && approvedOn && approvedOn > day) throw invalidField('approvedOn', 'engagement.problem.approvedLater', {day})
  if (day && !approvedOn && onDay < day && onDay >= (row.notifiedOn ?? ''))
    throw invalidField('approvedOn', 'engagement.problem.approvalDayNeeded', {day})
  const stated = day && approvedOn && approvedOn < day ? {programmeApprovedOn: approvedOn} : null
  if (stated) await recordEngagementStep(tx, id, 'programme-approved', stated.programmeApprovedOn, null)
  await advanceEngagement(tx, row, 'fieldwork', onDay, {startedOn: onDay, ...stated})
}

/** Ends fieldwork. The report is now due within two months (internal audit rule of the Ministry of Finance). */
export async function endFieldwork(tx: Tx, id: string, {onDay, version}: Step): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  await advanceEngagement(tx, row, 'draft-report', onDay, {fieldworkEndedOn: onDay})
}

/**
 * Sends the draft report to the audited agency, which can see its findings from now on.
 * @throws Refusal invalid at `responseDueOn`
 */
export async function issueDraftReport(
  tx: Tx,
  deps: Deps,
  id: string,
  {
    onDay,
    letter,
    responseDueOn: typedDueOn,
    version,
    ...original
  }: Step & SignedOriginalScanInput & {letter: string; responseDueOn: Day | null},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  const responseDueOn = typedDueOn ?? (await defaultResponseDueDate(deps, tx.db, onDay))
  if (!responseDueOn) throw invalidField('responseDueOn', 'form.required')
  await advanceEngagement(tx, row, 'response', onDay, {draftIssuedOn: onDay, responseDueOn}, {letter})
  await issueFindings(tx, deps, row, onDay)
  await recordLetterToAuditee(tx, row, 'draft-report', letter, onDay)
  const record = buildEngagementEventSubject(row)
  await archiveSignedDocument(tx, deps, draftReportLetter, {subjectId: id, record, on: onDay}, original)
}

export async function closeEngagement(tx: Tx, id: string, {onDay, version}: Step): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', version)
  await advanceEngagement(tx, row, 'closed', onDay, {closedOn: onDay})
  const unsent = await listUnsentResultLetters(tx.db, orNotFound(await engagementById(tx.db, id)))
  const agencies = unsent.map(({agencyName}) => agencyName).join(', ')
  if (agencies) throw new Refusal('conflict', {key: 'agencyLetter.problem.resultsUnsent', values: {agencies}})
}

export const recordLetterToAuditee = async (
  tx: Tx,
  {id, agencyId}: EngagementTable,
  documentKind: string,
  letter: string,
  sentOn: Day,
) =>
  auditDocumentDistributions.insert(tx, {
    engagementId: id,
    paper: documentKind,
    recipient: (await listAuditableAgencies(tx.db)).find((each) => each.id === agencyId)?.name ?? '',
    letter,
    sentOn,
    way: 'letter',
  })
