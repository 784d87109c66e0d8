// Recalculates the salary increases that are already in an order, every night and whenever relevant records change. An
// increase is flagged if the new result differs from the order.
import {type Deps, type RecordedEvent, type Tx, transact} from '#core'
import {pluckIds} from '#lib'
import {correctsOnlyNameOrContact} from '#modules/personnel'
import {getNightlyRotation, type JobRun, type JobRunner, scheduleJob} from '#services/jobs'
import {salaryRoundEntity} from '../round/round.store.ts'
import {recheckOfEverybody, salaryRecheckJobName} from '../round/round.ts'
import {
  findOfficialsToRecheck,
  listOfficialsForNightlyRecheck,
  listRoundsWithOrders,
  mayEventAffectSalaryResults,
  selectOutdatedSalaryLines,
  setSalaryLineAmendmentFlags,
} from './amendment.store.ts'
import {
  listChangedSalaryResults,
  listOfficialsInScope,
  type SalaryRecheckScope,
  salaryResultNeedsAmendment,
} from './amendment.ts'
import {syncOfficialsInIssuedRounds} from './newcomers.actions.ts'

/**
 * The maximum number of events for which only the affected officials are rechecked. Above this, one pass over everyone
 * is faster.
 */
const maxTargetedRechecks = 30

export async function scheduleSalaryRecheck({db}: Tx, all: readonly RecordedEvent[]): Promise<void> {
  const events = all.filter((event) => mayEventAffectSalaryResults(event) && !correctsOnlyNameOrContact(event))
  if (events.length === 0 || (await listRoundsWithOrders(db)).length === 0) return
  const officialIds = events.length > maxTargetedRechecks ? null : await findOfficialsToRecheck(db, events)
  if (officialIds === null) await scheduleJob(db, recheckOfEverybody)
  else if (officialIds.length > 0) await scheduleJob(db, {kind: salaryRecheckJobName, payload: {officialIds}})
}

/** Reads from a job's payload whom it rechecks. The nightly job has no payload, and covers old rounds in rotation. */
async function loadRecheckScope({db, clock}: Deps, payload: JobRun['payload']): Promise<SalaryRecheckScope> {
  if (payload.officialIds !== undefined) return {officialIds: payload.officialIds as string[] | null}
  const {recentAfterId, idSuffix} = getNightlyRotation(clock)
  return {
    officialIds: null,
    oldRounds: {upToId: recentAfterId, officialIds: await listOfficialsForNightlyRecheck(db, idSuffix)},
  }
}

async function listFlaggedLinesInScope({db}: Deps, scope: SalaryRecheckScope) {
  const flagged = await selectOutdatedSalaryLines(db)
    .select(['id', 'roundId', 'officialId', 'toAmend'])
    .$if(scope.officialIds !== null, (query) => query.where('officialId', 'in', scope.officialIds ?? []))
    .execute()
  return flagged.filter(({roundId, officialId}) => listOfficialsInScope(scope, roundId)?.includes(officialId) ?? true)
}

export const recheckSalaryResults: JobRunner = async (deps, {caller, payload}) => {
  const scope = await loadRecheckScope(deps, payload)
  await syncOfficialsInIssuedRounds(deps, caller, scope)
  const found = await listChangedSalaryResults(deps, deps.db, scope)
  const flagged = await listFlaggedLinesInScope(deps, scope)
  const flags = new Map<string, 0 | 1>(found.map((each) => [each.was.id, salaryResultNeedsAmendment(each) ? 1 : 0]))
  const changed = [
    ...found.map(({was}) => was).filter(({id, toAmend}) => toAmend !== flags.get(id)),
    ...flagged.filter(({id}) => !flags.has(id)),
  ]
  if (changed.length > 0)
    await transact(deps, caller, async (tx) => {
      for (const id of new Set(changed.map(({roundId}) => roundId)))
        salaryRoundEntity.tell(tx, await salaryRoundEntity.locked(tx, id, null), 'rechecked')
      for (const [flag, ids] of Map.groupBy(pluckIds(changed), (id) => flags.get(id) ?? null))
        await setSalaryLineAmendmentFlags(tx.db, ids, flag)
    })
  return {}
}
