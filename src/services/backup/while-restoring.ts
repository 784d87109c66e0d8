import {type Deps, isMissingTableError, isRestoring, reloadReplacedKeys, translator} from '#core'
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
 * Creates middleware that rejects every request while a backup is being restored, or while this server lacks the keys
 * that came with it. A new installation is checked on every request.
 * Once an account exists, the check runs only every `recheckMs`, because a restore then requires someone
 * to drop the database while the server runs.
 */
export function refuseWhileRestoring(deps: Deps): Middleware {
  let trustedUntil = 0
  async function check() {
    // Look for accounts first, and for a running restore second. In the opposite order, a restore could start between
    // the two queries, and its accounts would make the installation look ready for use.
    const isInUse = await hasAnyAccount(deps.db).catch((error) =>
      isMissingTableError(error) ? false : Promise.reject(error),
    )
    if (await isRestoring(deps.db)) throw new Refusal('busy', {key: 'backup.underWay'})
    if (!(await reloadReplacedKeys(deps))) throw new Refusal('busy', {key: 'backup.awaitsKeyFile'})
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
