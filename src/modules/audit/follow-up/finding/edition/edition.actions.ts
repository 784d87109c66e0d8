import {type Action, assertVersionUnchanged, type Deps, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound, Refusal} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  submitForApproval,
  withdrawReturnedRequest,
} from '#services/approvals'
import {archiveIssuedDocument, archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {addDays, type Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {lockEngagementForTeam, lockOpenEngagement} from '../../../fieldwork/engagement/engagement.actions.ts'
import {engagements} from '../../../fieldwork/engagement/engagement.store.ts'
import {findAvailableReviewMethod} from '../../../fieldwork/programme/review-method.ts'
import {requireTeamMember} from '../../../fieldwork/team/team.ts'
import {assertAuditorIndependent} from '../../../fieldwork/team/unimpaired.ts'
import type {EngagementTable} from '../../../tables.ts'
import {findingVersionNumber, isResponseConfirmed} from '../answer/answer.ts'
import {listFindingProblems} from '../finding.invariants.ts'
import {findingById, findings, listEngagementFindings} from '../finding.store.ts'
import {buildFindingEventSubject} from '../finding-authorship.ts'
import {saveFollowUp} from '../follow-up/follow-up.actions.ts'
import {findingResponses, listFindingResponses} from '../follow-up/follow-up.store.ts'
import {validateEarlierFindingReference} from '../repeat.store.ts'
import {isHighestSeverity, loadSeverityLevels} from '../severity.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import type {FindingAmendmentInput} from './edition.fields.ts'
import {buildFindingEditionLetter, findingEditionLetter} from './edition.letter.ts'
import {loadEditionReviewParams} from './edition.review.ts'
import {findingEditionById, findingEditions, listFindingEditions} from './edition.store.ts'
import {
  diffFindingWording,
  type FindingWording,
  findAmendmentBlocker,
  findingChangeNeedsGovernorApproval,
  findingEditionApprovalKey,
  findingEditionSubject,
  isEditionInForce,
  isEditionPending,
  isEditionProposed,
  lacksLetterNumber,
  parseFindingEditionContent,
  pickFindingWording,
} from './edition.ts'

/** @throws Refusal conflict: no amendment or withdrawal of the finding can be proposed now */
export function assertFindingRevisable(
  finding: FindingTable,
  engagement: EngagementTable,
  editions: readonly FindingEditionTable[],
): void {
  const why = findAmendmentBlocker(finding, engagement)
  if (why) throw new Refusal('conflict', why)
  if (editions.some(isEditionPending)) throw conflict('edition.problem.waiting')
}

/**
 * Locks an issued finding that the actor may propose to amend or withdraw.
 * @throws Refusal not-found, forbidden, conflict
 */
async function lockFindingToRevise(tx: Tx, id: string, version: number): Promise<FindingTable> {
  const seen = await findings.one(tx.db, tx.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  const engagement = await lockEngagementForTeam(tx, seen.engagementId)
  const finding = await findings.lockForUpdate(tx, id, 'draft', null)
  await assertAuditorIndependent(tx, engagement)
  assertFindingRevisable(finding, engagement, await listFindingEditions(tx.db, id))
  assertVersionUnchanged(finding, version)
  return finding
}

type Proposed = Pick<FindingEditionTable, 'kind' | 'reason' | 'answerDays'>

export function addFindingEdition(
  tx: Tx,
  finding: FindingTable,
  proposed: Proposed,
  changes: Partial<FindingWording>,
): Promise<string> {
  const row = {
    ...proposed,
    findingId: finding.id,
    edition: findingVersionNumber(finding) + 1,
    content: JSON.stringify({was: pickFindingWording(finding), changes}),
    state: 'proposed',
    proposedBy: tx.actor.accountId,
    proposedOn: tx.today,
  } as const
  const extras = {...findings.changed(finding, changes), unitId: finding.unitId, reason: proposed.reason}
  return findingEditions.add(tx, row, 'edition-proposed', extras)
}

/**
 * Proposes an amendment of an issued finding.
 * @returns the id of the new edition
 * @throws Refusal invalid: nothing changes, or the amount to return is less than was already repaid
 */
export async function proposeFindingAmendment(tx: Tx, id: string, input: FindingAmendmentInput): Promise<string> {
  const {reason, answerDays, version, ...wording} = input
  const finding = await lockFindingToRevise(tx, id, version)
  const changes = diffFindingWording(finding, wording)
  const known = [...(await loadSeverityLevels(tx.db, tx.today)), finding.severity]
  const problems = [
    ...(Object.keys(changes).length === 0 ? [buildFieldError('reason', 'edition.problem.unchanged')] : []),
    ...(known.includes(wording.severity) ? [] : [buildFieldError('severity', 'form.choiceUnknown')]),
    ...(await validateEarlierFindingReference(tx, finding, wording.repeatOf)),
    ...(await listFindingProblems(tx, id, () => ({toReturn: wording.toReturn}))).map((it) => ({
      ...it,
      field: 'toReturn',
    })),
  ]
  if (problems.length > 0) throw invalid(problems)
  return addFindingEdition(tx, finding, {kind: 'amendment', reason, answerDays}, changes)
}

/**
 * Proposes the withdrawal of an issued finding.
 * @returns the id of the new edition
 */
export async function proposeFindingWithdrawal(tx: Tx, id: string, input: {reason: string; version: number}) {
  const finding = await lockFindingToRevise(tx, id, input.version)
  return addFindingEdition(tx, finding, {kind: 'withdrawal', reason: input.reason, answerDays: null}, {})
}

type LockedEdition = {engagement: EngagementTable; finding: FindingTable; edition: FindingEditionTable}

/**
 * Locks and returns an amendment or withdrawal of a finding, together with the finding and its engagement.
 * @throws Refusal not-found, forbidden
 */
async function lockEdition(tx: Tx, id: string, action: Action<'Engagement'>): Promise<LockedEdition> {
  const seen = await findings.one(tx.db, tx.ability, (await findingEditionById(tx.db, id))?.findingId ?? '')
  if (!seen?.engagementId) throw notFound()
  const engagement = await lockOpenEngagement(tx, seen.engagementId, action, null)
  const finding = await findings.lockForUpdate(tx, seen.id, 'draft', null)
  return {engagement, finding, edition: await findingEditions.locked(tx, id, null)}
}

async function lockProposedEdition(
  tx: Tx,
  id: string,
  action: Action<'Engagement'>,
  version: number | null,
): Promise<LockedEdition> {
  const locked = await lockEdition(tx, id, action)
  if (!isEditionProposed(locked.edition)) throw conflict('edition.problem.notProposed')
  if (version !== null) assertVersionUnchanged(locked.edition, version)
  return locked
}

const reviewMethodFor = async (tx: Tx, {engagement, edition}: LockedEdition) =>
  findAvailableReviewMethod(await loadEditionReviewParams(tx.db, engagement, edition, tx.today), tx.actor.accountId)

/**
 * Issues a proposed amendment or withdrawal to the agency. The actor must be its eligible reviewer, normally someone
 * other than the proposer.
 * @throws Refusal forbidden: the actor is not eligible
 */
export async function issueFindingEdition(
  tx: Tx,
  deps: Deps,
  id: string,
  {letter, signer, version}: {letter: string | null; signer?: string | null; version: number},
): Promise<void> {
  const locked = await lockProposedEdition(tx, id, 'work', version)
  if (findingChangeNeedsGovernorApproval(locked.engagement)) throw conflict('edition.problem.governor')
  const method = await reviewMethodFor(tx, locked)
  if (method === null || method === 'peer') throw forbidden('edition.problem.secondPerson')
  await putInForce(tx, locked, {way: method, letter, endedByName: tx.actor.name})
  await archiveIssuedDocument(tx, deps, findingEditionLetter, id, {on: tx.today, signerId: signer})
}

type Numbering = SignedOriginalScanInput & {
  letter: string
  signedOn?: Day | null
  reason: string | null
  version: number
}

/**
 * Records the registry's number for the letter about an amendment or withdrawal. With a reason, corrects an existing
 * number.
 * @throws Refusal conflict
 */
export async function recordEditionLetterNumber(
  tx: Tx,
  deps: Deps,
  id: string,
  {letter, signedOn = null, reason, version, ...original}: Numbering,
) {
  const {finding, edition} = await lockEdition(tx, id, 'work')
  if (!(reason ? isEditionInForce : lacksLetterNumber)(edition, finding)) throw conflict('edition.problem.numbered')
  if (reason) assertVersionUnchanged(edition, version)
  if (signedOn && signedOn > tx.today) throw invalidField('signedOn', 'audit.problem.notYet')
  if (signedOn && signedOn < edition.proposedOn)
    throw invalidField('signedOn', 'engagement.problem.beforeLastStep', {day: edition.proposedOn})
  await findingEditions.change(tx, edition, {letter}, 'edition-numbered', {
    unitId: finding.unitId,
    ...(reason && {reason}),
  })
  const record = buildFindingEventSubject(finding)
  const issued = {subjectId: id, record, on: tx.today, reason: reason ?? 'ลงเลขที่หนังสือ', isSamePaper: true}
  await archiveSignedDocument(tx, deps, buildFindingEditionLetter(signedOn), issued, original)
}

/** Discards a proposed amendment or withdrawal. The agency never sees it. */
export async function dropFindingEdition(tx: Tx, id: string, {words: text, version}: {words: string; version: number}) {
  const locked = await lockProposedEdition(tx, id, 'work', version)
  if ((await reviewMethodFor(tx, locked)) === null) await requireTeamMember(tx, locked.engagement)
  await drop(tx, locked, text, tx.actor.name)
  await withdrawReturnedRequest(tx, findingEditionSubject, id)
}

/**
 * Discards the pending amendments and withdrawals of an engagement that is being cancelled, because no one could issue
 * or discard them afterwards.
 */
export async function dropPendingFindingEditions(tx: Tx, engagement: EngagementTable, text: string): Promise<void> {
  for (const finding of await listEngagementFindings(tx.db, engagement.id)) {
    const edition = (await listFindingEditions(tx.db, finding.id)).find(isEditionPending)
    if (edition) await drop(tx, {engagement, finding, edition}, text, tx.actor.name)
  }
}

function drop(
  tx: Tx,
  {finding, edition}: LockedEdition,
  text: string | null,
  endedByName: string | null,
): Promise<void> {
  const changes = {state: 'dropped', endedOn: tx.today, endedByName, droppedWords: text} as const
  return findingEditions.change(tx, edition, changes, 'edition-dropped', {
    unitId: finding.unitId,
    ...(text && {reason: text}),
  })
}

/**
 * Submits an amendment or withdrawal for the governor's approval, which is required once the report has been decided.
 * @returns the id of the approval request
 */
export async function submitFindingEdition(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const {engagement, finding, edition} = await lockProposedEdition(tx, id, 'propose', null)
  if (!findingChangeNeedsGovernorApproval(engagement)) throw conflict('edition.problem.notForGovernor')
  const decisionId = await submitForApproval(tx, deps, {matter: findingEditionApprovalKey, subjectId: id, ...input})
  const extras = {unitId: finding.unitId, after: {decisionId}}
  await findingEditions.change(tx, edition, {state: 'with-governor'}, 'edition-sent-up', extras)
  return decisionId
}

/** Updates an amendment or withdrawal when its approval request ends: approved, rejected, returned or recalled. */
export async function applyFindingEditionOutcome(
  tx: Tx,
  id: string,
  {state, words: text}: ApprovalResult,
): Promise<void> {
  const seen = await findingById(tx.db, (await findingEditionById(tx.db, id))?.findingId ?? '')
  if (!seen?.engagementId) throw notFound()
  const locked = {
    engagement: await engagements.locked(tx, seen.engagementId, null),
    finding: await findings.locked(tx, seen.id, null),
    edition: await findingEditions.locked(tx, id, null),
  }
  if (state === 'approved') return putInForce(tx, locked, {way: 'governor'})
  if (state === 'rejected') return drop(tx, locked, text, null)
  const extras = {unitId: seen.unitId, ...(text && {reason: text})}
  await findingEditions.change(tx, locked.edition, {state: 'proposed'}, 'edition-came-back', extras)
}

/** Applies an amendment or withdrawal to its finding. The agency sees the new version from now on. */
async function putInForce(tx: Tx, locked: LockedEdition, how: Partial<FindingEditionTable>): Promise<void> {
  const {finding, edition} = locked
  if (finding.issuedOn === null) throw conflict('agencyLetter.problem.draftFirst')
  const {changes} = parseFindingEditionContent(edition)
  const content = JSON.stringify({was: pickFindingWording(finding), changes})
  const issued = {...how, content, state: 'issued', endedOn: tx.today} as const
  await findingEditions.change(tx, edition, issued, 'edition-issued', {unitId: finding.unitId})
  const step = {onDay: tx.today, words: edition.reason, newDueOn: changes.dueOn ?? null}
  // Reset any reported or verified completion, because it applied to the earlier wording.
  const anew = {edition: edition.edition, doneAwaitsHeadOn: null, doneReportedOn: null, verifiedOn: null}
  if (edition.kind === 'withdrawal') {
    await saveFollowUp(tx, finding, 'withdrawn', step, {...anew, state: 'withdrawn', extensionAskedOn: null})
    return
  }
  await saveFollowUp(tx, finding, 'amended', step, {
    ...anew,
    ...changes,
    state: 'issued',
    answerDueOn: answerDue(locked, tx.today),
    ...(finding.respondedOn === null && {reissuedOn: tx.today}),
    ...(changes.severity !== undefined && {seriousNotedOn: await seriousNotedDate(tx, finding, changes.severity)}),
  })
  await returnWaitingAnswer(tx, finding)
}

/** Calculates the due date for responding to an amendment. It is never earlier than the existing due date. */
function answerDue({engagement, finding, edition}: LockedEdition, today: Day): Day {
  const before = finding.answerDueOn ?? engagement.responseDueOn ?? today
  const anew = addDays(today, edition.answerDays ?? 0)
  return anew > before ? anew : before
}

/**
 * Returns the date on which an amended finding was noted as serious. The deadline for informing the governor runs from
 * that date. It is today if the amendment makes the finding serious, and null if the finding is not serious. Once the
 * governor has been informed, the date no longer changes.
 */
async function seriousNotedDate(tx: Tx, finding: FindingTable, severity: string): Promise<Day | null> {
  if (finding.seriousReportedOn !== null) return finding.seriousNotedOn
  return isHighestSeverity(severity, await loadSeverityLevels(tx.db, tx.today))
    ? (finding.seriousNotedOn ?? tx.today)
    : null
}

/**
 * When a finding is amended, sends any draft response back to the agency's contact person. Otherwise the agency's head
 * might confirm a response to the old wording.
 */
async function returnWaitingAnswer(tx: Tx, {id, unitId}: FindingTable): Promise<void> {
  const waiting = (await listFindingResponses(tx.db, id)).find((row) => !isResponseConfirmed(row))
  if (!waiting || waiting.returnedOn !== null) return
  const returnedText = 'ข้อตรวจพบมีการแก้ไขเพิ่มเติม โปรดทบทวนคำชี้แจงตามฉบับใหม่ แล้วบันทึกอีกครั้ง'
  const returned = {returnedByName: 'หน่วยตรวจสอบภายใน', returnedOn: tx.today, returnedWords: returnedText}
  await findingResponses.change(tx, waiting, returned, 'response-returned', {unitId, reason: returnedText})
}
