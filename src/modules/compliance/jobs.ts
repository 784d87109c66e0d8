import type {JobRun, JobRunner} from '#services/jobs'
import {withQuery} from '#web'
import {paths} from './addresses.ts'
import {workOutImpact} from './change/impact.actions.ts'
import {checkAll, checkSecrets} from './check.ts'
import type {CheckOptions} from './check-steps.ts'
import {makeForecast} from './forecast/make-forecast.ts'

const optionsOf = ({caller, signal, progress}: JobRun): CheckOptions => ({
  signal,
  onProgress: (done, of) => progress(of > 0 ? done / of : 1),
  caller: {...caller, submission: null},
})

/**
 * Creates the job that checks everything (`full`) or only what changed since the last check. An interrupted job runs
 * again and resumes.
 */
const check =
  (full: boolean): JobRunner =>
  async (deps, run) => {
    const report = await checkAll(deps, {full, ...optionsOf(run)})
    return run.signal.aborted ? null : {...report, location: paths.overview}
  }

export const checkSecret: JobRunner = async (deps, {caller, signal}) => {
  await checkSecrets(deps, {signal, caller: {...caller, submission: null}})
  return signal.aborted ? null : {}
}

export const checkChanged = check(false)
export const checkEverything = check(true)

export const checkPastDay: JobRunner = async (deps, run) => {
  const day = String(run.payload.day)
  // Bring the current results up to today first. If they were still as of the requested date, checking that date would
  // replace them.
  await checkAll(deps, {signal: run.signal})
  await checkAll(deps, {asOf: day, ...optionsOf(run)})
  return run.signal.aborted ? null : {location: withQuery(paths.lookBack, {day})}
}

export const forecast: JobRunner = async (deps, run) => {
  const until = typeof run.payload.until === 'string' ? run.payload.until : null
  await makeForecast(deps, until, optionsOf(run))
  return run.signal.aborted ? null : {location: withQuery(paths.forecast, {until})}
}

export const impact: JobRunner = async (deps, run) => {
  const id = String(run.payload.id)
  await workOutImpact(deps, id, optionsOf(run))
  return run.signal.aborted ? null : {location: paths.change(id)}
}
