import {getNightlyRotation, type JobRun, type JobRunner} from '#services/jobs'
import {withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {calculateDraftImpact} from './change/impact.actions.ts'
import {checkAfterChange, checkSecretRecords, runComplianceCheck} from './check.ts'
import type {CheckOptions} from './check-steps.ts'
import {ensureBreachForecastStored} from './forecast/make-forecast.ts'

const toCheckOptions = ({caller, signal, progress}: JobRun): CheckOptions => ({
  signal,
  onProgress: (done, of) => progress(of > 0 ? done / of : 1),
  caller: {...caller, submission: null},
})

/** The job that checks what has changed since the last check. An interrupted job runs again and resumes. */
export const runIncrementalCheckJob: JobRunner = async (deps, run) => {
  const summary = await checkAfterChange(deps, toCheckOptions(run))
  return run.signal.aborted ? null : {...summary, location: compliancePaths.overview}
}

/** The nightly job that checks records although they have not changed. An interrupted job runs again and resumes. */
export const runFullCheckJob: JobRunner = async (deps, run) => {
  const rotation = getNightlyRotation(deps.clock)
  const report = await runComplianceCheck(deps, {full: true, rotation, ...toCheckOptions(run)})
  return run.signal.aborted ? null : {...report, location: compliancePaths.overview}
}

export const runSecretRecordsComplianceJob: JobRunner = async (deps, {caller, signal}) => {
  await checkSecretRecords(deps, {signal, caller: {...caller, submission: null}})
  return signal.aborted ? null : {}
}

export const runPastDateCheckJob: JobRunner = async (deps, run) => {
  const day = String(run.payload.day)
  // Run today's compliance check before checking the past date. If the current results were still from that past date,
  // the second check would overwrite them instead of storing its results separately.
  await runComplianceCheck(deps, {signal: run.signal})
  await runComplianceCheck(deps, {asOf: day, ...toCheckOptions(run)})
  return run.signal.aborted ? null : {location: withQuery(compliancePaths.lookBack, {day})}
}

export const runForecastJob: JobRunner = async (deps, run) => {
  const until = typeof run.payload.until === 'string' ? run.payload.until : null
  await ensureBreachForecastStored(deps, until, {rotation: getNightlyRotation(deps.clock), ...toCheckOptions(run)})
  return run.signal.aborted ? null : {location: withQuery(compliancePaths.forecast, {until})}
}

export const runRuleChangeImpactJob: JobRunner = async (deps, run) => {
  const id = String(run.payload.id)
  await calculateDraftImpact(deps, id, toCheckOptions(run))
  return run.signal.aborted ? null : {location: compliancePaths.change(id)}
}
