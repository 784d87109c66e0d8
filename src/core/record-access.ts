// Logs in the audit trail that a user viewed a record. If the database is busy, the event is written in the background,
// so that the page is not held up.
import {setTimeout as pause} from 'node:timers/promises'
import {Refusal} from '#lib'
import type {Deps} from './module.ts'
import {type Caller, type Tx, transact} from './transaction.ts'

/** How long a page waits for the write. A slower one finishes in the background. */
const maxWaitMs = 200

/** How long to keep retrying the write that logs a read access. A large import may block other writers for minutes. */
const retryTimeoutMs = 600_000

const pendingWrites = new Set<Promise<void>>()

/** Waits until all background writes that log read access have succeeded or failed. */
export const awaitPendingAccessLogWrites = async (): Promise<void> => void (await Promise.allSettled(pendingWrites))

/**
 * Records a read access by running `act` in a transaction, which is retried in the background while the database is
 * busy.
 * @throws the error of `act`, if it fails within the short wait
 */
export const recordReadAccess = (deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> =>
  awaitWriteOrContinueInBackground(deps, transactWithRetries(deps, caller, act))

/**
 * Waits up to `maxWaitMs` for a write made while serving a page, then lets it finish in the background.
 * @throws the write's error if it fails during the wait; a later error is logged
 */
export async function awaitWriteOrContinueInBackground({log}: Pick<Deps, 'log'>, write: Promise<void>): Promise<void> {
  let isWaited = true
  const written = write.catch((error: unknown) => {
    if (isWaited) throw error
    log.error({err: error}, 'what somebody saw could not be recorded')
  })
  pendingWrites.add(written)
  const forget = () => pendingWrites.delete(written)
  written.then(forget, forget)
  await Promise.race([written, pause(maxWaitMs, undefined, {ref: false})]).finally(() => {
    isWaited = false
  })
}

async function transactWithRetries(deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> {
  for (const until = Date.now() + retryTimeoutMs; ;) {
    try {
      return void (await transact(deps, {...caller, isReading: true}, act))
    } catch (error) {
      if (!(error instanceof Refusal && error.kind === 'busy') || Date.now() > until) throw error
    }
  }
}
