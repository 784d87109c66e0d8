// Records in the trail who saw what, without making the page wait long for other writers.
import {setTimeout as pause} from 'node:timers/promises'
import {Refusal} from '#lib'
import type {Deps} from './module.ts'
import {type Caller, type Tx, transact} from './transaction.ts'

/** How long a page waits for the write. A slower one finishes in the background. */
const patienceMs = 200

/** A large import may keep others from writing for minutes. */
const triedForMs = 600_000

const unwritten = new Set<Promise<void>>()

/** Resolves when the pending writes have ended. */
export const allRecorded = async (): Promise<void> => void (await Promise.allSettled(unwritten))

/** Runs `act` in a transaction, retried while the database is busy. @throws its error, if it fails at once */
export const recordSeen = (deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> =>
  awaitBriefly(deps, untilWritten(deps, caller, act))

/** Waits briefly for a page's incidental write. @throws its error if it fails by then; a later one is logged */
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
