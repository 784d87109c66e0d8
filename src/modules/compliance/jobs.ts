import type {JobRun, JobRunner} from '#services/jobs'
import {withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {calculateDraftImpact} from './change/impact.actions.ts'
import {checkSecretRecords, runComplianceCheck} from './check.ts'
import type {CheckOptions} from './check-steps.ts'
import {ensureBreachForecastStored} from './forecast/make-forecast.ts'

const toCheckOptions = ({caller, signal, progress}: JobRun): CheckOptions => ({
  signal,
  onProgress: (done, of) => progress(of > 0 ? done / of : 1),
  caller: {...caller, submission: null},
})

/**
 * Creates the job that checks everything (`full`) or only what changed since the last check. An interrupted job runs
 * again and resumes.
 */
const createCheckJob =
  (full: boolean): JobRunner =>
  async (deps, run) => {
    const report = await runComplianceCheck(deps, {full, ...toCheckOptions(run)})
    return run.signal.aborted ? null : {...report, location: compliancePaths.overview}
  }

export const runSecretRecordsComplianceJob: JobRunner = async (deps, {caller, signal}) => {
  await checkSecretRecords(deps, {signal, caller: {...caller, submission: null}})
  return signal.aborted ? null : {}
}

export const runIncrementalCheckJob = createCheckJob(false)
export const runFullCheckJob = createCheckJob(true)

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
  await ensureBreachForecastStored(deps, until, toCheckOptions(run))
  return run.signal.aborted ? null : {location: withQuery(compliancePaths.forecast, {until})}
}

export const runRuleChangeImpactJob: JobRunner = async (deps, run) => {
  const id = String(run.payload.id)
  await calculateDraftImpact(deps, id, toCheckOptions(run))
  return run.signal.aborted ? null : {location: compliancePaths.change(id)}
}
