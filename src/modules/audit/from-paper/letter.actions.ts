// Records an agency's letters about a finding, and withdraws entries that an auditor made by mistake.

import {can, type Deps, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, type Message, notFound, Refusal} from '#lib'
import {filesOfRecord, removeFile} from '#services/files'
import {
  commonPaperRecordFields,
  loadUnitHeadSigningPolicy,
  recordSignature,
  requiredScansField,
  type SignatureHandler,
} from '#services/signatures'
import {bangkokDay, type Day} from '#thai'
import type {VersionedInput} from '#web'
import {letterRemedyFields, responseFields} from '../follow-up/auditee/response.fields.ts'
import {findCurrentResponses} from '../follow-up/auditee/response.ts'
import {responseFilesSubject} from '../follow-up/finding/answer/answer.ts'
import {findingById, findings} from '../follow-up/finding/finding.store.ts'
import {
  assertFindingInFollowUp,
  lockFindingForFollowUp,
  saveFollowUp,
} from '../follow-up/finding/follow-up/follow-up.actions.ts'
import {
  findingResponses,
  listEffectiveFollowUps,
  listFindingResponses,
} from '../follow-up/finding/follow-up/follow-up.store.ts'
import {
  deriveCompletionDates,
  isGovernorOrderEntry,
  wouldMakeCompletionOnTime,
} from '../follow-up/finding/follow-up/follow-up.ts'
import {followUpWithdrawal} from '../follow-up/finding/follow-up/follow-up.withdrawal.actions.ts'
import {withdrawStepReceipts} from '../follow-up/finding/receipt/receipt.actions.ts'
import {acceptsReceipts} from '../follow-up/finding/receipt/receipt.ts'
import type {FindingTable} from '../follow-up/finding/tables.ts'

const letter = {...commonPaperRecordFields, scans: requiredScansField}
const {stance, reasons, action} = responseFields

export const responseLetterFields = {...letter, stance, reasons, action, ...letterRemedyFields}

type ReportLetter = VersionedInput<typeof letter> & {words: string}

/**
 * Finds the earliest date that an agency's next letter on a finding can have. The letter must not be dated before the
 * finding was issued or last amended, nor before the agency's previous responses and progress reports.
 */
export async function findEarliestLetterDate(db: Reader, {id, issuedOn}: FindingTable): Promise<Day> {
  const steps = (await listEffectiveFollowUps(db, id)).filter(({kind}) => kind === 'progress' || kind === 'amended')
  const days = [
    ...steps.map(({onDay}) => onDay),
    ...(await listFindingResponses(db, id)).map((it) => it.confirmedOn ?? ''),
  ]
  return [issuedOn ?? '', ...days].sort().at(-1) ?? ''
}

async function lockFindingForLetter(tx: Tx, id: string, {doneOn, version}: {doneOn: string; version: number}) {
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', version)
  assertFindingInFollowUp(finding)
  const day = await findEarliestLetterDate(tx.db, finding)
  if (doneOn < day) throw invalidField('doneOn', 'auditPaper.problem.beforeEarlier', {day})
  return finding
}

/**
 * Deletes the response that the agency has prepared but not confirmed, because the signed letter is its official answer.
 * The files of the draft are deleted too, because the agency never released them to the auditors.
 */
async function discardDraftResponse(tx: Tx, {id, unitId}: FindingTable): Promise<void> {
  const {waiting} = findCurrentResponses(await listFindingResponses(tx.db, id))
  if (!waiting) return
  for (const file of await filesOfRecord(tx.db, responseFilesSubject, waiting.id)) await removeFile(tx, file.id)
  await findingResponses.remove(tx, waiting, 'response-replaced', {unitId})
}

/**
 * Records an agency's signed letter as its answer, in place of an unconfirmed draft.
 * @throws Refusal conflict: the finding has a confirmed answer; invalid at `doneOn`
 */
export async function recordResponseLetter(
  tx: Tx,
  deps: Deps,
  id: string,
  input: VersionedInput<typeof responseLetterFields>,
) {
  const finding = await lockFindingForLetter(tx, id, input)
  if (finding.state !== 'issued') throw conflict('auditPaper.problem.answered')
  await discardDraftResponse(tx, finding)
  const {doneOn, signer, paperNumber: _number, scans: _scans, version: _version, ...answer} = input
  const {unitId, edition} = finding
  const signed = {givenByName: signer, givenOn: doneOn, confirmedByName: signer, confirmedOn: doneOn}
  const {id: partId, payload} = await findingResponses.insert(tx, {...answer, ...signed, findingId: id, edition})
  const changes = {state: 'responded', respondedOn: finding.respondedOn ?? doneOn} as const
  await findings.change(tx, finding, changes, 'response-confirmed', payload)
  await recordSignature(tx, deps, 'agency-answered', {subjectId: id, unitId, partId}, input)
}

/**
 * Checks a progress letter about a finding whose correction the auditors have already verified. The letter is accepted
 * only if it is the first to report completion and is dated no later than the verification.
 */
export function findObstacleAfterVerification(
  {verifiedOn, doneReportedOn}: FindingTable,
  onDay: Day,
  percent: number,
): Message | null {
  if (verifiedOn === null) return null
  if (doneReportedOn !== null) return {key: 'auditee.problem.verifiedAlready'}
  const isRefused = percent < 100 || onDay > verifiedOn
  return isRefused ? {key: 'auditPaper.problem.afterVerification', values: {day: verifiedOn}} : null
}

/** @throws Refusal conflict: the finding is not open, the agency has not responded yet, or it is already verified */
export function assertTakesProgressLetter(finding: FindingTable, onDay: Day, percent: number): void {
  assertFindingInFollowUp(finding)
  if (finding.state === 'issued') throw conflict('auditPaper.problem.answerFirst')
  const obstacle = findObstacleAfterVerification(finding, onDay, percent)
  if (obstacle) throw new Refusal('conflict', obstacle)
}

/**
 * Records an agency's progress letter. A letter that reports 100 percent sets the completion date.
 * @returns the id of the step
 * @throws Refusal conflict; invalid at `doneOn`
 */
export async function recordProgressLetter(tx: Tx, deps: Deps, id: string, input: ReportLetter & {percent: number}) {
  const finding = await lockFindingForLetter(tx, id, input)
  const {doneOn: onDay, words, percent} = input
  assertTakesProgressLetter(finding, onDay, percent)
  const done = {
    percent,
    doneReportedOn: percent === 100 ? (finding.doneReportedOn ?? onDay) : null,
    doneAwaitsHeadOn: null,
  }
  const alert = {key: 'auditPaper.alert.completedEarlier', values: {day: onDay}}
  const event = finding.verifiedOn !== null && wouldMakeCompletionOnTime(finding, onDay, tx.today) ? {alert} : {}
  const step = {onDay, words, percent}
  const partId = await saveFollowUp(tx, finding, 'progress', step, {state: 'in-progress', ...done}, event)
  await recordSignature(tx, deps, 'agency-progressed', {subjectId: id, unitId: finding.unitId, partId}, input)
  return partId
}

/**
 * Records what an agency's letter says about a finding without a percentage, so the finding's progress stays as it is.
 * The finding may be closed, if it involves money.
 * @returns the id of the step
 */
export async function recordStatementLetter(tx: Tx, deps: Deps, id: string, input: ReportLetter) {
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', input.version)
  if (!acceptsReceipts(finding)) assertFindingInFollowUp(finding)
  const partId = await saveFollowUp(tx, finding, 'letter-received', {onDay: input.doneOn, words: input.words}, {})
  await recordSignature(tx, deps, 'agency-progressed', {subjectId: id, unitId: finding.unitId, partId}, input)
  return partId
}

async function lockOpenFinding(tx: Tx, id: string): Promise<FindingTable> {
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', (await findings.locked(tx, id, null)).version)
  assertFindingInFollowUp(finding)
  return finding
}

const agencyLetterActBase = {
  subject: 'Finding',
  async power(typing, {subjectId}) {
    const finding = await findingById(typing.db, subjectId)
    return {
      ...(await loadUnitHeadSigningPolicy(typing, finding?.agencyId ?? '', 'agency-answered')),
      isFromAgency: true,
    }
  },
  mayKeep: async (_, ability, entry) => can(ability, 'follow-up', 'Finding', entry),
  async correct(_tx, entry, facts) {
    if (facts.doneOn !== entry.doneOn || facts.signer !== entry.signer) throw conflict('auditPaper.problem.recordAgain')
  },
} satisfies Partial<SignatureHandler>

export const agencyResponseOnPaperHandler: SignatureHandler = {
  ...agencyLetterActBase,
  label: 'auditee.response.one',
  async withdraw(tx, {subjectId, partId, doneOn}, reason) {
    const finding = await lockOpenFinding(tx, subjectId)
    const last = (await listFindingResponses(tx.db, subjectId)).at(-1)
    const isUsed = finding.percent !== null || finding.verifiedOn !== null || last?.edition !== finding.edition
    if (last?.id !== partId || last.reportedOn !== null || isUsed) throw conflict('auditPaper.problem.notLast')
    await findingResponses.remove(tx, last, 'letter-withdrawn', {unitId: finding.unitId, reason})
    const respondedOn = finding.respondedOn === doneOn ? null : finding.respondedOn
    await findings.change(tx, finding, {state: 'issued', respondedOn}, 'corrected', {reason})
  },
}

export const agencyProgressOnPaperHandler: SignatureHandler = {
  ...agencyLetterActBase,
  label: 'followUp.kind.progress',
  async withdraw(tx, {subjectId, partId}, reason, deps) {
    await lockFindingForFollowUp(tx, subjectId, 'follow-up', null)
    const steps = await listEffectiveFollowUps(tx.db, subjectId)
    const statement = steps.find(({id, kind}) => id === partId && kind === 'letter-received')
    if (statement)
      return followUpWithdrawal.run(
        tx,
        deps,
        {id: statement.id, parentId: subjectId, version: null},
        {reason, dueOn: null},
      )
    const finding = await lockOpenFinding(tx, subjectId)
    const [last, ...earlier] = steps
      .filter((it) => it.kind !== 'followed-up' && it.kind !== 'letter-received' && !isGovernorOrderEntry(it))
      .reverse()
    if (last?.id !== partId) throw conflict('auditPaper.problem.notLast')
    const before = earlier.find(({kind}) => ['progress', 'reopened', 'amended'].includes(kind))
    const isDone = before?.percent === 100 && (before === earlier[0] || earlier[0]?.kind === 'done-confirmed')
    const changes = {
      percent: before?.percent ?? null,
      doneReportedOn: isDone ? deriveCompletionDates(earlier.toReversed()).doneReportedOn : null,
    }
    await saveFollowUp(tx, finding, 'progress-withdrawn', {onDay: tx.today, words: reason}, changes)
    await withdrawStepReceipts(tx, last, reason)
  },
}

/**
 * Withdraws a finding that has no engagement and was entered by mistake.
 * @throws Refusal conflict: the finding states damage or a repayment
 */
export const findingWithdrawal = findings.withdrawal({
  lock: (tx, id, version) => lockFindingForFollowUp(tx, id, 'issue', version),
  async apply(tx, finding, {reason}: ReasonOnlyInput) {
    if (finding.engagementId !== null) throw notFound()
    assertFindingInFollowUp(finding)
    if (finding.damage || finding.returned) throw conflict('auditPaper.problem.money')
    const changes = {state: 'withdrawn', replyDueOn: null, extensionAskedOn: null, doneAwaitsHeadOn: null} as const
    const alert = {key: 'auditPaper.alert.findingWithdrawn', values: {day: finding.issuedOn ?? tx.today}}
    const isFresh = bangkokDay(finding.recordedAt) === tx.today
    await saveFollowUp(tx, finding, 'withdrawn', {onDay: tx.today, words: reason}, changes, isFresh ? {} : {alert})
  },
})
