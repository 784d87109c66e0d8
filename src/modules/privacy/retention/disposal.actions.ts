// Actions on a disposal list, which one person creates and another approves, before its records are destroyed one by
// one.
import {type Ability, type Deps, type Reader, type Tx, transact, yieldToEventLoop} from '#core'
import {conflict, invalidField, pluckIds} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {lockProvince} from '#modules/personnel'
import {
  type ApprovalSubmissionInput,
  resolveSubmissionDate,
  submitForApproval,
  withdrawRequest,
} from '#services/approvals'
import type {DisposableRecordType, DisposalCandidateRecord} from '#services/disposal'
import {type JobRunner, listActiveLegalHolds, scheduleJob} from '#services/jobs'
import {buddhistEraYearOffset, type Day, yearOf} from '#thai'
import {
  disposalLines,
  disposals,
  findIdsAwaitingDisposal,
  listDisposalLines,
  nextDisposalNumber,
  readRetentionYears,
} from './retention.store.ts'
import {
  canSubmitDisposalList,
  type DisposalLineTable,
  type DisposalTable,
  directToGovernorRetentionKinds,
  disposalApprovalKindName,
  disposalPath,
  disposalSubject,
  isDisposalActive,
  isUnderLegalHold,
  loadDisposalOperations,
  maxDisposalLines,
  recordDestructionJobName,
  retentionCutoffDate,
} from './retention.ts'

async function findDirectlyHeldIds(deps: Deps, db: Reader, kind: string, ids: string[]): Promise<Set<string>> {
  const holds = ids.length > 0 ? await listActiveLegalHolds(db, kind) : []
  if (holds.length === 0) return new Set()
  const contents = await (await loadDisposalOperations(deps, kind)).contents({db, keys: deps.keys}, ids)
  return new Set(contents.filter((content) => isUnderLegalHold(content, holds)).map(({id}) => id))
}

/**
 * Returns the IDs of the records that are under a legal hold, either directly or through a dependent record that would
 * be destroyed with them.
 */
export async function findIdsUnderLegalHold(deps: Deps, db: Reader, kind: string, ids: string[]): Promise<Set<string>> {
  const held = await findDirectlyHeldIds(deps, db, kind, ids)
  const {takes} = await loadDisposalOperations(deps, kind)
  if (!takes) return held
  const dependents = await takes.of(db, ids)
  const others = await findDirectlyHeldIds(deps, db, takes.kind, [...dependents.values()].flat())
  return new Set(ids.filter((id) => held.has(id) || dependents.get(id)?.some((other) => others.has(other))))
}

type QueryContext = {db: Reader; ability: Ability; today: Day}

/**
 * Lists the records whose retention period has expired. If other records would be destroyed along with one, their
 * retention period must have expired too, counted from the same date. Pass `id` to check a single record.
 */
async function listExpiredRecords(
  {db, ability, today}: QueryContext,
  kind: string,
  disposable: DisposableRecordType,
  id?: string,
) {
  const ended = await disposable.ended(
    db,
    ability,
    retentionCutoffDate(today, await readRetentionYears(db, kind)),
    id,
    today,
  )
  if (!disposable.takes) return ended
  const until = retentionCutoffDate(today, await readRetentionYears(db, disposable.takes.kind))
  const later = ended.filter(({endedOn}) => endedOn > until).map((each) => each.id)
  const dependents = await disposable.takes.of(db, later)
  return ended.filter((each) => !dependents.get(each.id)?.length)
}

/**
 * Lists the expired records that are neither on a disposal list nor under a legal hold, up to the maximum size of one
 * list.
 */
export async function listDisposalCandidates(deps: Deps, at: QueryContext, kind: string) {
  const disposable = await loadDisposalOperations(deps, kind)
  const years = await readRetentionYears(at.db, kind)
  const listed = await findIdsAwaitingDisposal(at.db)
  const all = (await listExpiredRecords(at, kind, disposable)).filter(({id}) => !listed.has(id))
  const free: DisposalCandidateRecord[] = []
  for (let from = 0; from < all.length && free.length < maxDisposalLines; from += maxDisposalLines) {
    const some = all.slice(from, from + maxDisposalLines)
    const ids = pluckIds(some)
    const held = await findIdsUnderLegalHold(deps, at.db, kind, ids)
    free.push(...some.filter(({id}) => !held.has(id)))
  }
  return {years, records: free.slice(0, maxDisposalLines)}
}

/**
 * Takes the lock that serialises changes to legal holds, retention periods and disposal lists. Call this before the
 * transaction reads anything.
 */
export async function acquireRetentionLock(tx: Tx, {db}: Pick<Deps, 'db'>): Promise<string> {
  // Read outside the transaction, because the transaction's snapshot would otherwise start before the lock is taken.
  const unitId = (await findRootUnitId(db)) ?? ''
  await lockProvince(tx.db, unitId)
  return unitId
}

/**
 * Creates a disposal list and submits it for approval, unless it is a draft.
 * @throws Refusal forbidden; invalid when one of the records cannot be listed now
 */
export async function createDisposalList(
  tx: Tx,
  deps: Deps,
  kind: string,
  input: Omit<ApprovalSubmissionInput, 'route'> & {records: string[]; asDraft?: boolean},
) {
  const unitId = await acquireRetentionLock(tx, deps)
  tx.require('edit', disposalSubject, {unitId, kind})
  const {years, records} = await listDisposalCandidates(deps, tx, kind)
  const chosen = records.filter(({id}) => input.records.includes(id))
  if (chosen.length < input.records.length) throw invalidField('records', 'disposal.problem.notFree')
  const year = yearOf(resolveSubmissionDate(tx, input)) + buddhistEraYearOffset
  const number = await nextDisposalNumber(tx.db, year)
  const list = {unitId, kind, year, number, years, state: input.asDraft ? 'draft' : 'proposed'} as const
  const disposalId = await disposals.add(tx, null, list, input.asDraft ? 'added' : 'proposed')
  const listed = chosen.map(({id, ...line}) => ({...line, disposalId, recordId: id, fate: 'listed' as const}))
  await disposalLines.addAll(tx, listed, 'listed', {unitId})
  if (!input.asDraft) await requestApproval(tx, deps, {id: disposalId, kind}, input)
  return disposalId
}

const requestApproval = (
  tx: Tx,
  deps: Deps,
  {id, kind}: Pick<DisposalTable, 'id' | 'kind'>,
  {note, proposedOn}: Omit<ApprovalSubmissionInput, 'route'>,
) =>
  submitForApproval(tx, deps, {
    matter: disposalApprovalKindName,
    subjectId: id,
    route: directToGovernorRetentionKinds.includes(kind) ? 'direct' : null,
    note,
    proposedOn,
  })

/**
 * Submits a draft or returned disposal list for approval.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function proposeDisposalList(
  tx: Tx,
  deps: Deps,
  id: string,
  input: Omit<ApprovalSubmissionInput, 'route'> & {version: number},
) {
  await acquireRetentionLock(tx, deps)
  const list = await disposals.lockForUpdate(tx, id, 'edit', input.version)
  if (!canSubmitDisposalList(list)) throw conflict('disposal.problem.proposed')
  await disposals.change(tx, list, {state: 'proposed'}, 'proposed')
  await requestApproval(tx, deps, list, input)
}

/** Cancels a disposal list. Records that are not yet destroyed are kept and can be listed again. */
export async function cancelDisposalList(tx: Tx, deps: Deps, id: string, input: {reason: string; version: number}) {
  await acquireRetentionLock(tx, deps)
  const list = await disposals.lockForUpdate(tx, id, 'edit', input.version)
  if (!isDisposalActive(list)) throw conflict('disposal.problem.over')
  await withdrawRequest(tx, disposalSubject, id)
  await disposals.change(tx, list, {state: 'given-up'}, 'given-up', {reason: input.reason})
}

/**
 * Schedules the job that destroys the records on an approved list. May be called again if the job has failed.
 * @returns the job's id
 */
export async function scheduleRecordDestruction(
  tx: Tx,
  id: string,
  {archives, version}: {archives: string; version: number},
) {
  const list = await disposals.lockForUpdate(tx, id, 'edit', version)
  if (list.state !== 'approved') throw conflict('disposal.problem.notApproved')
  await disposals.change(tx, list, {archives}, 'ordered')
  return scheduleJob(tx.db, {
    kind: recordDestructionJobName,
    slot: `${recordDestructionJobName} ${id}`,
    payload: {id},
    accountId: tx.actor.accountId,
  })
}

async function decideLineOutcome(
  tx: Tx,
  deps: Deps,
  {kind}: DisposalTable,
  disposable: DisposableRecordType,
  row: DisposalLineTable,
) {
  const [now] = await listExpiredRecords(tx, kind, disposable, row.recordId)
  if (now?.endedOn !== row.endedOn || now.reference !== row.reference) return 'changed'
  return (await findIdsUnderLegalHold(deps, tx.db, kind, [now.id])).size > 0 ? 'held' : 'destroyed'
}

/**
 * The job that destroys the records on a disposal list. Each record is checked again and destroyed in its own
 * transaction.
 */
export const destroyListedRecords: JobRunner = async (deps, {payload, caller, progress, signal}) => {
  const id = String(payload.id)
  const onList = (act: (tx: Tx, list: DisposalTable) => Promise<void>) =>
    transact(deps, caller, async (tx) => {
      await acquireRetentionLock(tx, deps)
      const list = await disposals.lockForUpdate(tx, id, 'edit', null)
      if (list.state === 'approved') await act(tx, list)
      else if (list.state !== 'destroyed') throw conflict('disposal.problem.notApproved')
    })
  const all = await listDisposalLines(deps.db, id)
  for (const [at, {id: lineId}] of all.entries()) {
    if (signal.aborted) return null
    progress(at / all.length)
    await onList(async (tx, list) => {
      const row = await disposalLines.locked(tx, lineId, null)
      const disposable = await loadDisposalOperations(deps, list.kind)
      if (row.fate !== 'listed') return
      await disposable.lock(tx, row.recordId)
      const fate = await decideLineOutcome(tx, deps, list, disposable, row)
      if (fate === 'destroyed') await disposable.destroy(tx, row.recordId)
      await disposalLines.change(tx, row, {fate, settledOn: tx.today}, 'settled', {unitId: list.unitId})
    })
    await yieldToEventLoop()
  }
  await onList((tx, list) => disposals.change(tx, list, {state: 'destroyed', destroyedOn: tx.today}, 'destroyed'))
  const destroyed = (await listDisposalLines(deps.db, id)).filter(({fate}) => fate === 'destroyed').length
  const message = {key: 'disposal.done', values: {destroyed, kept: all.length - destroyed}}
  return {location: disposalPath(id), open: {key: 'disposal.open'}, said: message}
}
