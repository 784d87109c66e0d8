// Actions that request leave, record it from paper, and decide, cancel or correct it.
import {assertVersionUnchanged, type Deps, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound, orNotFound} from '#lib'
import {withAbilitiesBuiltOnce} from '#services/accounts'
import {holidayCalendar} from '#services/settings'
import {buildSignerCheckContext, withdrawSignatures} from '#services/signatures'
import type {Day, Lang} from '#thai'
import type {Input, VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {isOwnPersonnelFile} from '../official/signers.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {determineLeaveApprover, withCurrentApprovers} from './approver.ts'
import {completeLeaveSigner, recordApproverSignature} from './approver-signature.ts'
import {snapshotLeaveForm} from './as-signed.ts'
import {buildLeaveRequestFacts, findFirstUnpaidDate} from './balance.ts'
import {countLeaveDays, firstHalfDayIndex, halfDayIndexToDate, type Leave, lastHalfDayIndex} from './days.ts'
import {loadLeaveLaw} from './law.ts'
import {
  type LeaveInput,
  type LeavePayInput,
  type leaveCancellationFields,
  type leaveDecisionFields,
  type leaveSignatureFields,
  toLeaveColumns,
  toLeavePayColumns,
  validateDecisionDate,
} from './leave.fields.ts'
import {findVisibleLeave, leaves, removeLeave} from './leave.store.ts'
import {loadOfficialLeaveProfiles, lockOfficialForLeave} from './person.store.ts'
import {
  findUnitAtLeaveDecision,
  type OfficialLeaveProfile,
  omitLeaveFromProfile,
  validateLeaveWithinService,
} from './person.ts'
import type {LeaveTable} from './tables.ts'
import {validateLeaveRequest} from './validation.ts'
import {
  canCancelOwnLeave,
  canDecideLeave,
  findLeaveSignerCapacity,
  hasLeavePermission,
  isLeaveAwaitingDecision,
} from './waiting.ts'

/** `Deps` with the language in which a refusal quotes a rule. */
type LeaveDeps = Deps & {lang: Lang}

/** Locks an official and loads their leave, so that concurrent requests for the same dates cannot both succeed. */
async function lockPerson(tx: Tx, officialId: string): Promise<OfficialLeaveProfile> {
  if (!(await lockOfficialForLeave(tx, officialId))) throw notFound()
  return (await loadOfficialLeaveProfiles(tx.db, [officialId])).get(officialId)!
}

/**
 * Validates a leave request and returns its columns, including the approver and first unpaid date. A high-severity
 * breach rejects the request, unless it is already approved: approved leave is recorded as signed, and the compliance
 * check reports the breach.
 * @throws Refusal `invalid`
 */
async function buildValidatedRequest(
  tx: Tx,
  deps: LeaveDeps,
  person: OfficialLeaveProfile,
  input: LeaveInput & LeavePayInput,
  {askedOn, state}: Pick<LeaveTable, 'askedOn' | 'state'>,
  stored?: Leave,
) {
  const request = {...toLeaveColumns(input), askedOn}
  const law = await loadLeaveLaw(deps, tx.db)
  const breaches = law
    .results(buildLeaveRequestFacts(person, request, law), deps.lang)
    .filter(({refuses}) => refuses && state !== 'approved')
  const problems = [
    ...validateLeaveRequest(person, request, law, stored),
    ...breaches.slice(0, 1).map(({sentence}) => buildFieldError('to', 'leave.problem.rule', {sentence})),
  ]
  if (problems.length > 0) throw invalid(problems)
  const approver = await determineLeaveApprover(person, request, {
    ...tx,
    directory: await loadUnitDirectoryOnDate(tx.db),
    law,
  })
  return {...request, ...toLeavePayColumns(input), approver, unpaidFrom: findFirstUnpaidDate(person, request, law)}
}

const countHalfDays = async (tx: Tx, leave: Leave) => countLeaveDays(leave, await holidayCalendar(tx.db)) * 2

function assertNotSignedInFuture(tx: Tx, decidedOn: Day | null): void {
  const problems = validateDecisionDate(decidedOn, tx.today)
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Submits an official's own leave request and returns its id.
 * @throws Refusal `forbidden`, `invalid`, or `conflict` if the official has left the service
 */
export async function requestLeave(tx: Tx, deps: LeaveDeps, officialId: string, input: LeaveInput): Promise<string> {
  const person = await lockPerson(tx, officialId)
  tx.require('ask', 'OfficialLeave', person)
  if (person.hasLeft) throw conflict('leave.problem.hasLeft')
  const request = await buildValidatedRequest(tx, deps, person, input, {askedOn: tx.today, state: 'waiting'})
  return leaves.add(tx, {...request, officialId, state: 'waiting', cancelFromNoon: 0}, 'asked', {unitId: person.unitId})
}

type SignedLeaveInput = LeaveInput & Input<typeof leaveSignatureFields>

/** Records leave that was approved on paper. The approval date is also used as the request date. */
export async function recordLeave(
  tx: Tx,
  deps: LeaveDeps,
  officialId: string,
  input: SignedLeaveInput,
): Promise<string> {
  const person = await lockPerson(tx, officialId)
  tx.require('record', 'OfficialLeave', person)
  const {decidedOn, decidedByName} = input
  assertNotSignedInFuture(tx, decidedOn)
  const request = await buildValidatedRequest(
    tx,
    deps,
    {...person, unitId: findUnitAtLeaveDecision(person, decidedOn)},
    input,
    {
      askedOn: decidedOn,
      state: 'approved',
    },
  )
  const signing = withAbilitiesBuiltOnce(deps)
  const unitId = findUnitAtLeaveDecision(person, decidedOn)
  const stated = {officialId, unitId, approver: request.approver, signedAs: input.signedAs}
  const signer = await completeLeaveSigner(buildSignerCheckContext(tx, signing), stated, input)
  const approval = {
    state: 'approved',
    decidedOn,
    ...signer,
    approvedHalves: await countHalfDays(tx, request),
  } as const
  const leave = {...request, ...approval, officialId, cancelFromNoon: 0}
  const asSigned = await snapshotLeaveForm({...signing, db: tx.db}, person, leave)
  const id = await leaves.add(tx, {...leave, asSigned}, 'recorded', {unitId: person.unitId})
  await recordApproverSignature(tx, signing, {
    ...leave,
    id,
    decidedByName,
    signedAs: input.signedAs,
    unitId: person.unitId,
  })
  return id
}

/**
 * Locks a leave record and its official, and loads the official's other leave.
 * @throws Refusal `not-found` or `conflict`
 */
async function lockLeave(tx: Tx, id: string, version: number) {
  const seen = orNotFound(await findVisibleLeave(tx.db, tx.ability, id))
  const person = omitLeaveFromProfile(await lockPerson(tx, seen.officialId), id)
  const row = await leaves.locked(tx, id, null)
  assertVersionUnchanged({version: row.version}, version)
  return {row, person, placed: {...row, unitId: person.unitId}, at: {unitId: person.unitId}}
}

const noCancellation = {cancelFrom: null, cancelFromNoon: 0}

/**
 * Approves or rejects a leave request or a cancellation request. Either the approver decides on screen, or a clerk
 * records the decision from the signed form.
 */
export async function decideLeave(
  tx: Tx,
  deps: Deps,
  id: string,
  input: VersionedInput<typeof leaveDecisionFields>,
): Promise<void> {
  const {row, person, at} = await lockLeave(tx, id, input.version)
  const [{approver} = row] = await withCurrentApprovers(deps, tx.db, [row])
  const placed = {...row, ...at, approver}
  const isOnPaper = input.decidedOn !== null
  const directory = await loadUnitDirectoryOnDate(tx.db)
  const allowed = isOnPaper
    ? hasLeavePermission(tx.ability, 'record', placed)
    : canDecideLeave(tx.ability, placed, directory)
  if (!allowed) throw forbidden()
  if (!isLeaveAwaitingDecision(row)) throw conflict('leave.problem.decided')
  assertNotSignedInFuture(tx, input.decidedOn)
  const {outcome, remark} = input
  const problems =
    outcome === 'approve' && row.cancelFrom === null ? validateLeaveWithinService(person, row, 'outcome') : []
  if (problems.length > 0) throw invalid(problems)
  const stated = {decidedOn: input.decidedOn ?? tx.today, decidedByName: input.decidedByName ?? tx.actor.name}
  const signing = withAbilitiesBuiltOnce(deps)
  if (isOnPaper) await recordApproverSignature(tx, signing, {...placed, ...stated, signedAs: input.signedAs}, outcome)
  else if (await isOwnPersonnelFile(tx, row.officialId)) throw forbidden()
  const onPaper = {...placed, unitId: findUnitAtLeaveDecision(person, stated.decidedOn), signedAs: input.signedAs}
  const {decidedByName, signedAs} = isOnPaper
    ? await completeLeaveSigner(buildSignerCheckContext(tx, signing), onPaper, stated)
    : {...stated, signedAs: findLeaveSignerCapacity(tx.ability, placed, directory)}
  const decided = {...stated, decidedByName}
  if (row.cancelFrom === null) {
    const state = outcome === 'approve' ? 'approved' : 'refused'
    const approvedHalves = await countHalfDays(tx, row)
    const asSigned = await snapshotLeaveForm({...signing, db: tx.db}, person, {...row, ...decided, approver})
    return leaves.change(tx, row, {...decided, approver, signedAs, remark, state, approvedHalves, asSigned}, state, at)
  }
  // The cancellation's date and signer go only into the audit event; the leave keeps those of its original approval.
  const more = {...at, after: decided}
  const answered = {...noCancellation, remark: remark ?? row.remark}
  if (outcome === 'refuse') return leaves.change(tx, row, answered, 'cancellation-refused', more)
  const last = firstHalfDayIndex({fromDay: row.cancelFrom, startsAtNoon: row.cancelFromNoon}) - 1
  if (last < firstHalfDayIndex(row)) return leaves.change(tx, row, {...answered, state: 'cancelled'}, 'cancelled', more)
  const end = {toDay: halfDayIndexToDate(last), endsAtNoon: Number(last % 2 === 0)}
  const unpaidFrom = row.unpaidFrom && row.unpaidFrom <= end.toDay ? row.unpaidFrom : null
  const approvedHalves = await countHalfDays(tx, {...row, ...end})
  await leaves.change(tx, row, {...answered, ...end, unpaidFrom, approvedHalves}, 'shortened', more)
}

/**
 * Withdraws a pending leave request immediately, or requests the cancellation of approved leave, which stays valid
 * until the approver agrees.
 */
export async function cancelLeave(
  tx: Tx,
  id: string,
  input: VersionedInput<typeof leaveCancellationFields>,
): Promise<void> {
  const {row, placed, at} = await lockLeave(tx, id, input.version)
  if (!canCancelOwnLeave(tx.ability, placed) && !hasLeavePermission(tx.ability, 'record', placed)) throw forbidden()
  const {cancelFrom, remark} = input
  if (row.state === 'waiting') return leaves.change(tx, row, {state: 'cancelled', remark}, 'withdrawn', at)
  if (row.state !== 'approved' || cancelFrom === null) throw conflict('leave.problem.notApproved')
  const cancelFromNoon = Number(input.cancelFromNoon)
  if (
    cancelFrom < row.fromDay ||
    firstHalfDayIndex({fromDay: cancelFrom, startsAtNoon: cancelFromNoon}) > lastHalfDayIndex(row)
  )
    throw invalidField('cancelFrom', 'leave.problem.outside', {from: row.fromDay, to: row.toDay})
  await leaves.change(tx, row, {cancelFrom, cancelFromNoon, remark}, 'cancellation-asked', at)
}

type ReasonAndVersion = {why: string; version: number}
type Correction = LeaveInput & ReasonAndVersion & Pick<SignedLeaveInput, 'signedAs'>

/** Corrects a leave record that differs from the paper form. */
export async function correctLeave(tx: Tx, deps: LeaveDeps, id: string, input: Correction): Promise<void> {
  const {row, person, at} = await lockLeave(tx, id, input.version)
  tx.require('record', 'OfficialLeave', person)
  if (await isOwnPersonnelFile(tx, person.id)) throw forbidden('official.file.ownFile')
  const request = await buildValidatedRequest(
    tx,
    deps,
    {...person, unitId: findUnitAtLeaveDecision(person, row.decidedOn)},
    input,
    row,
    row,
  )
  const approvedHalves = row.state === 'approved' ? await countHalfDays(tx, request) : null
  const signing = withAbilitiesBuiltOnce(deps)
  const asSigned =
    row.decidedOn && (await snapshotLeaveForm({...signing, db: tx.db}, person, {...row, ...request}, row))
  const changes = {...request, ...noCancellation, asSigned, approvedHalves, signedAs: input.signedAs ?? row.signedAs}
  await leaves.change(tx, row, changes, 'corrected', {...at, reason: input.why})
  if (row.decidedByName === null || (changes.signedAs ?? changes.approver) === (row.signedAs ?? row.approver)) return
  await withdrawSignatures(tx, {subjectId: id, partId: null})
  await recordApproverSignature(tx, signing, {...row, ...changes, ...at}, 'approve', 'signedAs')
}

/**
 * Deletes leave that was entered by mistake, or sets it back to pending after a wrongly recorded decision or
 * withdrawal.
 */
export async function withdrawLeaveEntry(
  tx: Tx,
  id: string,
  input: ReasonAndVersion & {wrong: 'leave' | 'decision'},
): Promise<void> {
  const {row, person, at} = await lockLeave(tx, id, input.version)
  tx.require('record', 'OfficialLeave', person)
  if (await isOwnPersonnelFile(tx, person.id)) throw forbidden('official.file.ownFile')
  await withdrawSignatures(tx, {subjectId: id})
  const more = {...at, reason: input.why}
  if (input.wrong === 'leave') return removeLeave(tx, row, more)
  if (row.state === 'waiting') throw invalidField('wrong', 'leave.problem.undecided')
  const undecided = {decidedOn: null, decidedByName: null, remark: null, approvedHalves: null, ...noCancellation}
  await leaves.change(tx, row, {...undecided, signedAs: null, asSigned: null, state: 'waiting'}, 'reopened', more)
}
