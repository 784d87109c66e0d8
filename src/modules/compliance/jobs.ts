import type {JobRunner} from '#services/jobs'
import {checkAll, checkSecrets} from './check.ts'

/** Checks what has changed since the last check, or everything. If stopped early, it runs again and continues. */
const check =
  (full: boolean): JobRunner =>
  async (deps, {caller, signal, progress}) => {
    const onProgress = (done: number, of: number) => progress(of > 0 ? done / of : 1)
    const report = await checkAll(deps, {full, signal, onProgress, caller: {...caller, submission: null}})
    return signal.aborted ? null : {...report, location: '/compliance'}
  }

export const checkSecret: JobRunner = async (deps, {caller, signal}) => {
  await checkSecrets(deps, {signal, caller: {...caller, submission: null}})
  return signal.aborted ? null : {}
}

export const checkChanged = check(false)
export const checkEverything = check(true)
