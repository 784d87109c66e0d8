import {type Caller, type Deps, hasChangedFields, transact, yieldToEventLoop} from '#core'
import {conflict} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {type JobRunner, listActiveLegalHolds} from '#services/jobs'
import {readSetting} from '#services/settings'
import {addDays, bangkokInstant} from '#thai'
import {acquireRetentionLock} from '../retention/disposal.actions.ts'
import {mayMentionPerson} from '../retention/retention.ts'
import {flushTrafficLog} from './recorder.ts'
import {
  deleteTrafficEntries,
  findFirstTrafficDate,
  findGaplessLogStartDate,
  findTrafficLog,
  streamTrafficEntries,
  trafficLogs,
} from './traffic.store.ts'
import {type TrafficLogTable, wallClockDate} from './traffic.ts'

/**
 * Returns the record to which the traffic log's audit trail events belong, and creates the record if necessary.
 * @throws Refusal conflict before there are units
 */
export async function ensureTrafficLog(deps: Deps, caller: Caller): Promise<TrafficLogTable> {
  await flushTrafficLog(deps)
  return transact(deps, caller, async (tx) => {
    const unitId = await acquireRetentionLock(tx, deps)
    const existing = await findTrafficLog(tx.db)
    if (existing) return existing
    if (!unitId) throw conflict('traffic.problem.noUnits')
    const beganOn = (await findFirstTrafficDate(tx.db, null)) ?? wallClockDate(deps.clock)
    const log = {unitId, beganOn, wholeFrom: beganOn, oldestOn: null}
    return {...log, id: await trafficLogs.add(tx, null, log, 'begun')}
  })
}

/** Deletes the traffic log entries whose retention period has expired, unless they are under a legal hold. */
export const purgeExpiredTraffic: JobRunner = async (deps, {caller, signal}) => {
  if ((await findRootUnitId(deps.db)) === null) return {forgotten: 0}
  const {id} = await ensureTrafficLog(deps, caller)
  const today = wallClockDate(deps.clock)
  const retainedFrom = addDays(today, -(await readSetting(deps.db, 'traffic.keptDays', deps.clock.today())))
  const isHeld = (holds: {scope: string}[]) => holds.some(({scope}) => scope === 'kind')
  const goesOn = await transact(deps, caller, async (tx) => {
    const log = await trafficLogs.locked(tx, id, null)
    const since = await findGaplessLogStartDate(tx.db, log, today)
    const held = isHeld(await listActiveLegalHolds(tx.db, 'traffic-log'))
    const wholeFrom = held || since > retainedFrom ? since : retainedFrom
    const changes = {wholeFrom, oldestOn: await findFirstTrafficDate(tx.db, wholeFrom)}
    if (hasChangedFields(log, changes)) await trafficLogs.change(tx, log, changes, 'shortened')
    return !held
  })
  let forgotten = 0
  for await (const some of goesOn ? streamTrafficEntries(deps.db, '', bangkokInstant(retainedFrom)) : []) {
    if (signal.aborted) return null
    forgotten += await transact(deps, caller, async (tx) => {
      await acquireRetentionLock(tx, deps)
      const holds = await listActiveLegalHolds(tx.db, 'traffic-log')
      const isFree = (actor: string | null) =>
        !holds.some(({person}) => person && actor && mayMentionPerson(actor, person))
      const ids = isHeld(holds) ? [] : some.filter(({actor}) => isFree(actor)).map((entry) => entry.id)
      if (ids.length > 0) await deleteTrafficEntries(tx.db, ids)
      return ids.length
    })
    await yieldToEventLoop()
  }
  return {forgotten}
}
