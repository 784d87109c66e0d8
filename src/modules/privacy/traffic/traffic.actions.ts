import {type Caller, type Deps, differs, transact, yieldToEventLoop} from '#core'
import {conflict} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {holdsOn, type JobRunner} from '#services/jobs'
import {readSetting} from '#services/settings'
import {addDays, bangkokInstant} from '#thai'
import {lockRetention} from '../retention/disposal.actions.ts'
import {names} from '../retention/retention.ts'
import {writeTraffic} from './recorder.ts'
import {deleteEntries, firstDayFrom, logs, theLog, trafficBetween, wholeSince} from './traffic.store.ts'
import {dayNow, type LogTable} from './traffic.ts'

/**
 * Returns the record to which the traffic log's audit trail events belong, and creates the record if necessary.
 * @throws Refusal conflict before there are units
 */
export async function openLog(deps: Deps, caller: Caller): Promise<LogTable> {
  await writeTraffic(deps)
  return transact(deps, caller, async (tx) => {
    const unitId = await lockRetention(tx, deps)
    const there = await theLog(tx.db)
    if (there) return there
    if (!unitId) throw conflict('traffic.problem.noUnits')
    const beganOn = (await firstDayFrom(tx.db, null)) ?? dayNow(deps.clock)
    const log = {unitId, beganOn, wholeFrom: beganOn, oldestOn: null}
    return {...log, id: await logs.add(tx, null, log, 'begun')}
  })
}

/** Deletes the traffic log entries whose retention period has expired, unless they are under a legal hold. */
export const forgetTraffic: JobRunner = async (deps, {caller, signal}) => {
  if ((await provinceUnit(deps.db)) === null) return {forgotten: 0}
  const {id} = await openLog(deps, caller)
  const today = dayNow(deps.clock)
  const retainedFrom = addDays(today, -(await readSetting(deps.db, 'traffic.keptDays', deps.clock.today())))
  const isHeld = (holds: {scope: string}[]) => holds.some(({scope}) => scope === 'kind')
  const goesOn = await transact(deps, caller, async (tx) => {
    const log = await logs.locked(tx, id, null)
    const since = await wholeSince(tx.db, log, today)
    const held = isHeld(await holdsOn(tx.db, 'traffic-log'))
    const wholeFrom = held || since > retainedFrom ? since : retainedFrom
    const changes = {wholeFrom, oldestOn: await firstDayFrom(tx.db, wholeFrom)}
    if (differs(log, changes)) await logs.change(tx, log, changes, 'shortened')
    return !held
  })
  let forgotten = 0
  for await (const some of goesOn ? trafficBetween(deps.db, '', bangkokInstant(retainedFrom)) : []) {
    if (signal.aborted) return null
    forgotten += await transact(deps, caller, async (tx) => {
      await lockRetention(tx, deps)
      const holds = await holdsOn(tx.db, 'traffic-log')
      const isFree = (actor: string | null) => !holds.some(({person}) => person && actor && names(actor, person))
      const ids = isHeld(holds) ? [] : some.filter(({actor}) => isFree(actor)).map((entry) => entry.id)
      if (ids.length > 0) await deleteEntries(tx.db, ids)
      return ids.length
    })
    await yieldToEventLoop()
  }
  return {forgotten}
}
