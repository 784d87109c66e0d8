// Records in the trail who saw what, without making the page wait long for other writers.
import {setTimeout as pause} from 'node:timers/promises'
import {Refusal} from '#lib'
import type {Deps} from './module.ts'
import {type Caller, type Tx, transact} from './transaction.ts'

/** How long a page waits for the write. A slower one finishes in the background. */
const patienceMs = 200

/** How long the write is retried. A large import may block other writers for minutes. */
const triedForMs = 600_000

const unwritten = new Set<Promise<void>>()

/** Resolves when the pending writes have ended. */
export const allRecorded = async (): Promise<void> => void (await Promise.allSettled(unwritten))

/**
 * Records a read access by running `act` in a transaction, which is retried in the background while the database is
 * busy.
 * @throws the error of `act`, if it fails within the short wait
 */
export const recordSeen = (deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> =>
  awaitBriefly(deps, untilWritten(deps, caller, act))

/**
 * Waits up to `maxWaitMs` for a write made while serving a page, then lets it finish in the background.
 * @throws the write's error if it fails during the wait; a later error is logged
 */
export async function awaitBriefly({log}: Pick<Deps, 'log'>, write: Promise<void>): Promise<void> {
  let isWaited = true
  const written = write.catch((error: unknown) => {
    if (isWaited) throw error
    log.error({err: error}, 'what somebody saw could not be recorded')
  })
  unwritten.add(written)
  const forget = () => unwritten.delete(written)
  written.then(forget, forget)
  await Promise.race([written, pause(patienceMs, undefined, {ref: false})]).finally(() => {
    isWaited = false
  })
}

async function untilWritten(deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> {
  for (const until = Date.now() + triedForMs; ; ) {
    try {
      return void (await transact(deps, {...caller, isReading: true}, act))
    } catch (error) {
      if (!(error instanceof Refusal && error.kind === 'busy') || Date.now() > until) throw error
    }
  }
}
