// Records the notices of an audit, and the letters about new dates. Each goes to one agency.

import {type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {archiveCorrectedLetter, archiveSignedDocument} from '#services/documents'
import type {Day} from '#thai'
import {type LetterBatchInput, numberLetters} from '../../letter-batch.ts'
import {buildEngagementEventSubject} from '../engagement/authorship.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {listLetterDateProblems} from '../engagement/engagement.invariants.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {auditNoticeLetter, isNoticeUnsent} from '../engagement/notice.page.ts'
import {
  compareScheduledAndNotifiedDates,
  listRescheduledAgencies,
  rescheduleLetter,
} from '../engagement/reschedule-letter.paper.ts'
import {issueAuditNotice} from '../engagement/step.actions.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {auditDocumentDistributions} from '../report/report.store.ts'
import {listEngagementAgencies} from './engagement-agency.store.ts'
import type {EngagementAgency} from './engagement-agency.ts'

type Letters = LetterBatchInput & {letter: string; onDay: Day}

/** Lists the notices that can still be sent. The first agency's notice starts the audit, so it cannot wait. */
export const listUnsentNotices = (engagement: EngagementTable, agencies: readonly EngagementAgency[]) =>
  agencies.filter((it) => isNoticeUnsent(engagement, it)).map((it) => ({...it, isRequired: it.id === engagement.id}))

async function addNoticeToDistributionList(
  tx: Tx,
  row: EngagementTable,
  agency: EngagementAgency,
  letter: string,
  sentOn: Day,
) {
  const letterId = agency.id === row.id ? null : agency.id
  const problems = listLetterDateProblems(tx.today, row, {paper: 'notice', sentOn, letterId})
  if (problems.length > 0) throw invalid(problems)
  const entry = {
    engagementId: row.id,
    paper: 'notice',
    recipient: agency.agencyName,
    letter,
    sentOn,
    way: 'letter',
    letterId,
  }
  const {id} = await auditDocumentDistributions.insert(tx, entry)
  const after = {issuedPaper: 'notice', recipients: [entry.recipient], sentOn, sendingWay: entry.way, letter}
  engagements.tell(tx, row, 'distributed', {after})
  return {...entry, id}
}

/**
 * Records the notices that have not been sent yet.
 * @returns the letters with their numbers
 * @throws Refusal conflict: there are none
 */
export async function recordAuditNotices(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, ...input}: Letters & {version: number},
) {
  const before = await lockOpenEngagement(tx, id, 'lead', version)
  const {onDay} = input
  const letters = numberLetters(listUnsentNotices(before, await listEngagementAgencies(tx.db, id)), input)
  if (letters.length === 0) throw conflict('engagement.problem.notNext')
  for (const agency of letters) {
    const {number: letter, signed} = agency
    if (agency.isRequired) {
      await issueAuditNotice(tx, deps, id, {...signed, onDay, letter, version})
      continue
    }
    const row = await engagements.locked(tx, id, null)
    await addNoticeToDistributionList(tx, row, agency, letter, onDay)
    const issued = {subjectId: agency.id, record: buildEngagementEventSubject(row), on: onDay}
    await archiveSignedDocument(tx, deps, auditNoticeLetter, issued, signed)
  }
  return letters
}

/**
 * Records the letters that notify agencies of rescheduled audit dates.
 * @throws Refusal conflict: all agencies have already been notified of their dates
 */
export async function notifyRescheduledDates(tx: Tx, deps: Deps, id: string, input: Letters) {
  const row = await lockOpenEngagement(tx, id, 'lead', null)
  const {onDay} = input
  const letters = numberLetters(await listRescheduledAgencies(tx.db, row, tx.today), input)
  if (letters.length === 0) throw conflict('engagement.newDays.same')
  for (const agency of letters) {
    const {last} = (await compareScheduledAndNotifiedDates(tx.db, row, agency, tx.today)) ?? {}
    const entry = await addNoticeToDistributionList(tx, row, agency, agency.number, onDay)
    const day = last?.sentOn ?? agency.notifiedOn ?? onDay
    if (onDay < day) throw invalidField('onDay', 'engagement.problem.beforeLastStep', {day})
    const issued = {subjectId: agency.id, record: buildEngagementEventSubject(row), on: onDay, isAnew: true}
    await archiveSignedDocument(tx, deps, rescheduleLetter(entry), issued, agency.signed)
  }
  return letters
}

/**
 * Corrects the number and the date of a further agency's notice.
 * @throws Refusal conflict: nothing has changed; invalid at `onDay`
 */
export const furtherNoticeCorrection = auditDocumentDistributions.correction({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'lead', null),
  version: 'none',
  async apply(
    tx,
    entry,
    {reason, letter, onDay: sentOn}: {reason: string; letter: string; onDay: Day},
    {deps, parent},
  ) {
    const problems = listLetterDateProblems(tx.today, parent, {...entry, sentOn})
    if (problems.length > 0) throw invalid(problems)
    if (!hasChangedFields(entry, {letter, sentOn})) throw conflict('followUp.problem.nothingCorrected')
    await auditDocumentDistributions.change(tx, entry, {letter, sentOn}, 'corrected', {unitId: parent.unitId, reason})
    await archiveCorrectedLetter(tx, deps, auditNoticeLetter, entry.letterId ?? '', {letter, sentOn, reason})
  },
})
