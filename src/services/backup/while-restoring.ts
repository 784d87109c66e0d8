import {type Deps, isMissingTableError, isRestoring, translator} from '#core'
import {Refusal} from '#lib'
import {hasAnyAccount} from '#services/accounts'
import type {Middleware} from '#web'
import {type BackupProgress, type BackupProgressListener, formatBackupProgress} from './progress.ts'

/** The progress of a restore that this process runs. The database cannot hold it, because the tables are replaced. */
const runningRestores = new WeakMap<Deps, BackupProgress>()

/** Runs a restore. Until the restore ends, `refuseWhileRestoring` answers requests with its progress. */
export function withRestoreProgress<T>(
  deps: Deps,
  restore: (onProgress: BackupProgressListener) => Promise<T>,
): Promise<T> {
  return restore((progress) => runningRestores.set(deps, progress)).finally(() => runningRestores.delete(deps))
}

const recheckMs = 1000

/**
 * Creates middleware that rejects every request during a restore. Once an account exists, a restore can start only if
 * the database is dropped while the server runs, so the database is then checked only every `recheckMs`.
 */
export function refuseWhileRestoring(deps: Deps): Middleware {
  let trustedUntil = 0
  async function check() {
    // Accounts are checked before the restore flag. In the other order, the account found could come from a restore
    // that has just started.
    const isInUse = await hasAnyAccount(deps.db).catch((error) =>
      isMissingTableError(error) ? false : Promise.reject(error),
    )
    if (await isRestoring(deps.db)) throw new Refusal('busy', {key: 'backup.underWay'})
    if (isInUse) trustedUntil = performance.now() + recheckMs
  }
  return (ctx, next) => {
    const running = runningRestores.get(deps)
    if (running) {
      const progress = formatBackupProgress(running, translator(ctx.state.lang))
      throw new Refusal('busy', {key: 'backup.restore.progress', values: {progress}})
    }
    return performance.now() < trustedUntil ? next() : check().then(next)
  }
}
