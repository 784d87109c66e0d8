// Runs a nightly job as if the test's records had been created long ago.
import type {Deps} from '#core'
import {addMs, dayMs, fixedDateClock} from '#lib'
import {getNightlyRotation, runJobs, scheduleJob} from '#services/jobs'
import {addDays} from '#thai'

/**
 * Runs the job `kind` with a clock on which every record is 500 days old. `isItsTurn` says whether it is to be the night
 * on which the record with the ID `id` has its turn. The date advances by at most 32 days.
 */
export async function runNightlyJobOnOldRecords(deps: Deps, kind: string, id: string, isItsTurn: boolean) {
  const now = () => addMs(deps.clock.now(), 500 * dayMs)
  const clocks = Array.from({length: 32}, (_, days) => ({...fixedDateClock(addDays(deps.clock.today(), days)), now}))
  const clock = clocks.find((each) => id.endsWith(getNightlyRotation(each).idSuffix) === isItsTurn) ?? deps.clock
  await scheduleJob(deps.db, {kind})
  await runJobs({...deps, clock})
}
