// Records and corrects the further letters of an audit, each of which goes to one agency.

import type {Deps, Tx} from '#core'
import {conflict, invalid, orNotFound, type Problem, pluckIds} from '#lib'
import {archiveCorrectedLetter, archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {requireLedgerFindingsReviewed} from '../../analytics/analysis/ledger-finding.texts.ts'
import {askAboutPastCompletionDates} from '../../follow-up/finding/draft/draft.actions.ts'
import {listIssueDateProblems} from '../../follow-up/finding/finding.invariants.ts'
import {findings} from '../../follow-up/finding/finding.store.ts'
import {missingFindingParts} from '../../follow-up/finding/finding.ts'
import {askAboutOtherAgenciesNamed} from '../../follow-up/finding/multi-agency/multi-agency.questions.ts'
import {syncConcernedAgencies} from '../agency/engagement-agency.actions.ts'
import {buildEngagementEventSubject} from '../engagement/authorship.ts'
import {lockEngagementForTeam, lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {listLetterDateProblems} from '../engagement/engagement.invariants.ts'
import {engagementById, engagements} from '../engagement/engagement.store.ts'
import {defaultResponseDueDate} from '../engagement/response-deadline.ts'
import {
  type AgencyLetter,
  findStatedResponseDueDate,
  listDraftLetters,
  listResultLetters,
  listUnsentDraftLetters,
} from './agency-letter.ts'
import {coveringLetter} from './covering-letter.paper.ts'
import {buildDeadlineCorrection, draftReportLetter} from './draft-letter.page.ts'
import {auditDocumentDistributions} from './report.store.ts'

type LetterInput = {onDay: Day; letter: string}
type DraftLetterInput = LetterInput & {responseDueOn: Day | null}

/**
 * Returns the date by which the agency must respond to a draft letter.
 * @throws Refusal invalid, with the errors of both dates and `more`
 */
async function requireResponseDueDate(
  tx: Tx,
  deps: Deps,
  {id: letterId, engagement}: AgencyLetter,
  {onDay, responseDueOn}: DraftLetterInput,
  more: (dueOn: Day) => Problem[] = () => [],
): Promise<Day> {
  const dueOn = responseDueOn ?? (await defaultResponseDueDate(deps, tx.db, onDay))
  const problems = listLetterDateProblems(tx.today, engagement, {paper: 'draft-report', sentOn: onDay, letterId})
  if (!dueOn) problems.push(buildFieldError('responseDueOn', 'form.required'))
  else if (dueOn < onDay) problems.push(buildFieldError('responseDueOn', 'engagement.problem.dueBeforeIssue'))
  else problems.push(...more(dueOn))
  if (!dueOn || problems.length > 0) throw invalid(problems)
  return dueOn
}

async function addToDistributionList(tx: Tx, sent: AgencyLetter, paper: string, {letter, onDay: sentOn}: LetterInput) {
  const {id: letterId, engagement, agencyName: recipient} = sent
  const entry = {engagementId: engagement.id, paper, recipient, letter, sentOn, way: 'letter', letterId}
  await auditDocumentDistributions.insert(tx, entry)
  const after = {issuedPaper: paper, recipients: [recipient], sentOn, sendingWay: entry.way, letter}
  engagements.tell(tx, engagement, 'distributed', {after})
  await syncConcernedAgencies(tx, engagement.id)
  return {subjectId: letterId, record: buildEngagementEventSubject(engagement), on: sentOn}
}

/** @throws Refusal conflict: the audit's first draft letter has not been sent, or a finding is incomplete */
export function assertDraftLetterCanBeSent({engagement, findings: drafts}: AgencyLetter): void {
  if (!engagement.draftIssuedOn) throw conflict('agencyLetter.problem.firstLetter')
  if (drafts.some((row) => missingFindingParts(row).length > 0)) throw conflict('agencyLetter.problem.incomplete')
}

/**
 * Records the letter that sends an agency its draft findings. The agency sees them from now on, and its time to respond
 * runs from the letter's date.
 * @throws Refusal conflict; invalid
 */
export async function sendFurtherDraftLetter(
  tx: Tx,
  deps: Deps,
  engagementId: string,
  id: string,
  input: DraftLetterInput & SignedOriginalScanInput,
): Promise<void> {
  const {unitId} = await lockOpenEngagement(tx, engagementId, 'lead', null)
  tx.require('issue', 'Finding', {unitId})
  const engagement = orNotFound(await engagementById(tx.db, engagementId))
  const unsent = (await listUnsentDraftLetters(tx.db, engagement)).find((each) => each.id === id)
  if (!unsent) throw conflict('agencyLetter.problem.nothingToSend')
  assertDraftLetterCanBeSent(unsent)
  const answerDueOn = await requireResponseDueDate(tx, deps, unsent, input)
  const changes = {state: 'issued', issuedOn: input.onDay, answerDueOn, letterId: id, letterDueOn: answerDueOn} as const
  await requireLedgerFindingsReviewed(tx, deps, unsent.findings, input.onDay)
  askAboutPastCompletionDates(tx, unsent.findings, input.onDay)
  await askAboutOtherAgenciesNamed(tx, engagementId, unsent.findings)
  for (const row of unsent.findings)
    await findings.change(tx, await findings.locked(tx, row.id, null), changes, 'issued')
  const issued = await addToDistributionList(tx, unsent, 'draft-report', input)
  await archiveSignedDocument(tx, deps, draftReportLetter, issued, input)
}

/**
 * Corrects the number and the dates of a further draft letter, and of its findings.
 * @throws Refusal conflict: nothing has changed; invalid
 */
export const furtherDraftLetterCorrection = auditDocumentDistributions.correction({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'lead', null),
  version: 'none',
  async apply(tx, entry, {reason, ...input}: DraftLetterInput & {reason: string}, {deps, parent}) {
    const {unitId} = parent
    const engagement = orNotFound(await engagementById(tx.db, parent.id))
    const sent = orNotFound((await listDraftLetters(tx.db, engagement)).find(({id}) => id === entry.letterId))
    const {letter, onDay} = input
    const stated = findStatedResponseDueDate(sent)
    const issueProblems = await listIssueDateProblems(tx, pluckIds(sent.findings), onDay, 'onDay')
    const isPending = sent.findings.some((row) => row.state === 'issued')
    const letterDueOn = await requireResponseDueDate(tx, deps, sent, input, (dueOn) => [
      ...issueProblems,
      ...(isPending && dueOn < (stated ?? '') && dueOn < tx.today
        ? [buildFieldError('responseDueOn', 'auditCorrection.problem.answerTime')]
        : []),
    ])
    const isRedated = onDay !== entry.sentOn || (sent.findings.length > 0 && letterDueOn !== stated)
    if (!isRedated && letter === entry.letter) throw conflict('followUp.problem.nothingCorrected')
    await auditDocumentDistributions.change(tx, entry, {letter, sentOn: onDay}, 'corrected', {unitId, reason})
    for (const {id, edition, answerDueOn: before} of isRedated ? sent.findings : []) {
      // An amendment's letter has stated a due date too, and the agency may rely on the later one.
      const answerDueOn = edition !== null && before && before > letterDueOn ? before : letterDueOn
      const changes = {issuedOn: onDay, letterDueOn, answerDueOn}
      await findings.change(tx, await findings.locked(tx, id, null), changes, 'issue-corrected', {reason})
    }
    const deadline = buildDeadlineCorrection(stated, letterDueOn)
    await archiveCorrectedLetter(tx, deps, draftReportLetter, sent.id, {letter, sentOn: onDay, deadline, reason})
  },
})

/**
 * Records the letter that sends the report's results to an agency other than the first.
 * @throws Refusal conflict; invalid
 */
export async function sendFurtherResultLetter(
  tx: Tx,
  deps: Deps,
  engagementId: string,
  id: string,
  input: LetterInput & SignedOriginalScanInput,
): Promise<void> {
  await lockEngagementForTeam(tx, engagementId)
  const engagement = orNotFound(await engagementById(tx.db, engagementId))
  const unsent = (await listResultLetters(tx.db, engagement)).slice(1).find((each) => each.id === id && !each.entry)
  if (!unsent) throw conflict('agencyLetter.problem.nothingToSend')
  assertResultLetterCanBeSent(unsent)
  const problems = listLetterDateProblems(tx.today, engagement, {paper: 'report', sentOn: input.onDay})
  if (problems.length > 0) throw invalid(problems)
  await archiveSignedDocument(tx, deps, coveringLetter, await addToDistributionList(tx, unsent, 'report', input), input)
}

/** @throws Refusal conflict: the agency has not yet been notified of a finding */
export function assertResultLetterCanBeSent({findings: rows}: AgencyLetter): void {
  if (rows.some(({state}) => state === 'draft')) throw conflict('agencyLetter.problem.draftFirst')
}
