import type {Action, NewEvent, Tx} from '#core'
import {conflict, forbidden, invalidField, orNotFound, Refusal} from '#lib'
import {type AttachResult, attachUploads} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {engagements} from '../../../fieldwork/engagement/engagement.store.ts'
import {buildAccountWithoutOfficialError} from '../../../set-up.ts'
import {ensureTortCase} from '../../tort/tort.actions.ts'
import {calculateFindingBalance, isClosedWithOutstandingDebt} from '../balance.ts'
import {assertNotBarredFromFinding, listDisqualifyingAuditorImpairments} from '../barring-impairments.ts'
import {listFindingEditions} from '../edition/edition.store.ts'
import {isEditionPending} from '../edition/edition.ts'
import {findings, lockEngagementFindings} from '../finding.store.ts'
import {addReceipt, recordRepaidTotal} from '../receipt/receipt.actions.ts'
import type {FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'
import type {ExtensionDecision, FollowUpInput, StepReceipt, Verification} from './follow-up.fields.ts'
import {
  type FollowUpFindingRow,
  findPermittedFinding,
  followUps,
  hasAgencyEvidence,
  listFindingFollowUps,
} from './follow-up.store.ts'
import {
  agencyFindingSubject,
  awaitingResponseMessage,
  earliestKnownDate,
  isFindingInFollowUp,
  isGovernorOrderEntry,
  verificationFilesSubject,
  wouldMakeCompletionOnTime,
} from './follow-up.ts'

type LockedFinding = FindingTable & Pick<FollowUpFindingRow, 'responseDueOn' | 'recovered'>

/**
 * Locks a finding, and checks that the actor may perform `action` and is not barred by an impairment.
 * @throws Refusal not-found, forbidden; conflict: the finding has changed meanwhile
 */
export async function lockFindingForFollowUp(
  tx: Tx,
  id: string,
  action: Action<'Finding'>,
  version: number | null,
): Promise<LockedFinding> {
  const seen = orNotFound(await findPermittedFinding(tx.db, tx.ability, 'inspect', id))
  tx.require(action, 'Finding', seen)
  await assertNotBarredFromFinding(tx, seen)
  const row = await findings.locked(tx, id, version)
  return {...row, responseDueOn: seen.responseDueOn, recovered: seen.recovered}
}

export const assertFindingInFollowUp = (finding: FindingTable): void => {
  if (!isFindingInFollowUp(finding)) throw conflict('followUp.problem.notOpen')
}

/** @throws Refusal conflict: the agency has not responded, and its time to respond has not ended */
function assertNotAwaitingResponse(finding: LockedFinding, today: Day): void {
  const waiting = awaitingResponseMessage(finding, today)
  if (waiting) throw new Refusal('conflict', waiting)
}

type Step = Pick<FollowUpTable, 'onDay' | 'words'> & Partial<FollowUpTable>

/** Adds a step to the history of a finding and updates the finding. @returns the id of the step */
export async function saveFollowUp(
  tx: Tx,
  finding: FindingTable,
  kind: FollowUpKind,
  step: Step,
  changes: Partial<FindingTable>,
  more: Pick<NewEvent, 'alert'> = {},
): Promise<string> {
  const {accountId, officialId} = tx.actor
  const was = {
    wasDueOn: changes.dueOn ? finding.dueOn : null,
    wasAnswerDueOn: changes.answerDueOn ? finding.answerDueOn : null,
  }
  const {id, payload} = await followUps.insert(tx, {
    ...step,
    ...was,
    findingId: finding.id,
    kind,
    accountId,
    officialId,
  })
  // An agency's head can reject their own staff's report that corrective action is complete. That is internal to the
  // agency, so the event goes into the agency's history, which auditors cannot read.
  const within = kind === 'done-returned' ? {subject: agencyFindingSubject, unitId: finding.agencyId} : {}
  await findings.change(tx, finding, changes, kind, {
    ...payload,
    ...within,
    ...more,
    ...(step.words && {reason: step.words}),
  })
  return id
}

const latest = (one: Day | null, other: Day): Day => (one !== null && one > other ? one : other)

/**
 * Returns the change from 'responded' to 'in-progress', because any step after the response means that corrective
 * action has begun.
 */
const inProgressChange = ({state}: FindingTable): Partial<FindingTable> =>
  state === 'responded' ? {state: 'in-progress'} : {}

/** @throws Refusal invalid: a receipt has a date and no amount */
async function addStepReceipt(
  tx: Tx,
  step: Pick<FollowUpTable, 'id' | 'findingId' | 'onDay'>,
  {returned, receiptOn}: StepReceipt,
) {
  const {id: followUpId, findingId, onDay} = step
  if (returned) await addReceipt(tx, {findingId, followUpId, receivedOn: receiptOn ?? onDay, amount: returned})
  else if (receiptOn) throw invalidField('returned', 'form.required')
}

/** Moves an engagement's findings from 'responded' to 'in-progress' after the governor's decision on the report. */
export async function startCorrectiveActions(tx: Tx, engagementId: string): Promise<void> {
  for (const row of await lockEngagementFindings(tx.db, engagementId, 'responded')) {
    await findings.change(tx, row, {state: 'in-progress'}, 'in-progress')
  }
}

/** Records what an auditor found when following up. @returns the id of the step */
export async function recordFollowUp(tx: Tx, id: string, input: FollowUpInput): Promise<string> {
  const {version, returned, receiptOn = null, repaidTotal = null, ...step} = input
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', version)
  if (!isClosedWithOutstandingDebt(finding)) assertFindingInFollowUp(finding)
  const changes = {
    lastFollowedUpOn: latest(finding.lastFollowedUpOn, step.onDay),
    ...inProgressChange(finding),
  }
  const saved = {id: await saveFollowUp(tx, finding, 'followed-up', step, changes), findingId: id, onDay: step.onDay}
  await addStepReceipt(tx, saved, {returned, receiptOn})
  if (repaidTotal !== null) await recordRepaidTotal(tx, saved, repaidTotal)
  return saved.id
}

/**
 * Grants a requested extension, to the requested date or another date, or rejects it.
 * @throws Refusal conflict: no extension was requested
 */
export async function decideFindingExtension(tx: Tx, id: string, input: ExtensionDecision): Promise<void> {
  const {outcome, newDueOn, words: text, version} = input
  const finding = await lockFindingForFollowUp(tx, id, 'extend', version)
  assertFindingInFollowUp(finding)
  if (finding.extensionAskedOn === null) throw conflict('followUp.problem.noExtensionAsked')
  const step = {onDay: tx.today, words: text}
  if (outcome === 'refuse' || newDueOn === null) {
    await saveFollowUp(tx, finding, 'extension-refused', step, {extensionAskedOn: null})
    return
  }
  if (finding.dueOn !== null && newDueOn <= finding.dueOn)
    throw invalidField('newDueOn', 'followUp.problem.notLater', {day: finding.dueOn})
  const isOrdered = (await listFindingFollowUps(tx.db, id)).findLast(isGovernorOrderEntry)?.kind === 'ordered'
  const alert = {key: 'followUp.alert.orderExtended', values: {day: newDueOn}}
  const changes = {dueOn: newDueOn, extensionAskedOn: null}
  await saveFollowUp(tx, finding, 'extension-granted', {...step, newDueOn}, changes, isOrdered ? {alert} : {})
}

/**
 * Checks that the actor may verify or close a finding. An auditor who worked at the agency within a year, or is
 * otherwise impaired, may not.
 * @throws Refusal forbidden
 */
export async function assertAuditorIndependentOfFinding(tx: Tx, finding: FindingTable): Promise<void> {
  const {kind, officialId} = tx.actor
  if (kind === 'account' && officialId === null)
    throw buildAccountWithoutOfficialError('followUp.problem.unknownOfficial')
  if (officialId === null) return
  const [bar] = await listDisqualifyingAuditorImpairments(tx.db, finding, officialId, tx.today)
  if (bar) throw forbidden('followUp.problem.barred', {what: bar.what})
}

/**
 * Records an auditor's verification of the corrective action. The evidence is the auditor's uploads or the files that
 * the agency sent.
 * @throws Refusal conflict: the agency still has time to respond; forbidden: the auditor is impaired; invalid: there is
 * no evidence
 */
export async function verifyFinding(
  tx: Tx,
  id: string,
  {outcome, version, returned, receiptOn = null, ...step}: Verification,
  uploads: readonly Upload[],
): Promise<AttachResult> {
  const finding = await lockFindingForFollowUp(tx, id, 'verify', version)
  assertFindingInFollowUp(finding)
  assertNotAwaitingResponse(finding, tx.today)
  await assertAuditorIndependentOfFinding(tx, finding)
  const verified = outcome === 'verified'
  if (verified && uploads.length === 0 && !(await hasAgencyEvidence(tx.db, id)))
    throw invalidField('files', 'followUp.problem.noEvidence')
  const alert = {key: 'followUp.alert.verifiedEarlier', values: {day: step.onDay}}
  const row = await saveFollowUp(
    tx,
    finding,
    outcome,
    step,
    {
      verifiedOn: verified ? earliestKnownDate(finding.verifiedOn, step.onDay) : null,
      ...(verified ? {} : {doneReportedOn: null}),
      doneAwaitsHeadOn: null,
      lastFollowedUpOn: latest(finding.lastFollowedUpOn, step.onDay),
      ...inProgressChange(finding),
    },
    verified && wouldMakeCompletionOnTime(finding, step.onDay, tx.today) ? {alert} : {},
  )
  await addStepReceipt(tx, {id: row, findingId: id, onDay: step.onDay}, {returned, receiptOn})
  return attachUploads(tx, uploads, {subject: verificationFilesSubject, subjectId: row, unitId: finding.unitId})
}

type FollowUpPayload = {words: string; version: number}
type Closure = FollowUpPayload & {unreturnedReason?: string | null; onDay?: Day | null}

/**
 * Closes a finding.
 * @throws Refusal conflict: it is not verified, or an amendment or withdrawal is pending; forbidden: the auditor is
 * impaired; invalid: money is outstanding and no reason is given
 */
export async function closeFinding(
  tx: Tx,
  id: string,
  {words, unreturnedReason, onDay, version}: Closure,
): Promise<void> {
  const finding = await lockFindingForFollowUp(tx, id, 'close', version)
  assertFindingInFollowUp(finding)
  assertNotAwaitingResponse(finding, tx.today)
  if (finding.verifiedOn === null) throw conflict('followUp.problem.notVerified')
  if ((await listFindingEditions(tx.db, id)).some(isEditionPending)) throw conflict('edition.problem.waiting')
  await assertAuditorIndependentOfFinding(tx, finding)
  const amount = calculateFindingBalance(finding).outstanding ?? 0
  if (amount > 0 && !unreturnedReason) throw invalidField('unreturnedReason', 'followUp.problem.unreturned', {amount})
  const closedOn = onDay ?? tx.today
  const day = finding.lastFollowedUpOn ?? finding.verifiedOn
  if (onDay && onDay < day) throw invalidField('onDay', 'engagement.problem.beforeLastStep', {day})
  const closed: Partial<FindingTable> = {
    state: 'closed',
    closedOn,
    closureVerified: 1,
    extensionAskedOn: null,
  }
  const step = {onDay: closedOn, words, unreturnedReason: unreturnedReason ?? null}
  const alert = {key: 'followUp.alert.unreturned', values: {amount}}
  await saveFollowUp(tx, finding, 'closed', step, closed, amount > 0 ? {alert} : {})
  await ensureTortCase(tx, finding)
}

/**
 * Reopens a finding that recurred or turned out not to be corrected.
 * @param replyDueOn for a demand of the Auditor General, the due date of the first report after reopening
 * @throws Refusal conflict: the finding is not closed, or its engagement is closed
 */
export async function reopenFinding(
  tx: Tx,
  id: string,
  {words: text, version}: FollowUpPayload,
  replyDueOn?: Day | null,
): Promise<void> {
  const seen = await findPermittedFinding(tx.db, tx.ability, 'inspect', id)
  // Lock the engagement first, in the same order as when it is closed, so that a closed engagement never has an open
  // finding.
  const engagement = seen?.engagementId ? await engagements.locked(tx, seen.engagementId, null) : undefined
  const finding = await lockFindingForFollowUp(tx, id, 'close', version)
  if (finding.state !== 'closed') throw conflict('followUp.problem.notClosed')
  if (engagement?.state === 'closed') throw conflict('followUp.problem.engagementClosed')
  const reopened: Partial<FindingTable> = {
    state: finding.respondedOn === null ? 'issued' : 'in-progress',
    closedOn: null,
    closureVerified: 0,
    verifiedOn: null,
    doneReportedOn: null,
    percent: null,
    ...(replyDueOn !== undefined && {replyDueOn}),
  }
  await saveFollowUp(tx, finding, 'reopened', {onDay: tx.today, words: text}, reopened)
}
