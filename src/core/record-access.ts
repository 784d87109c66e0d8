// Records who saw what. Whoever reads never waits long for somebody who writes.
import {setTimeout as pause} from 'node:timers/promises'
import {Refusal} from '#lib'
import type {Deps} from './module.ts'
import {type Caller, type Tx, transact} from './transaction.ts'

/** What takes longer is written after the page was sent. */
const patienceMs = 200

/** A large import may keep others from writing for minutes. */
const triedForMs = 600_000

const unwritten = new Set<Promise<void>>()

/** Resolves when everything seen is on record. */
export const allRecorded = async (): Promise<void> => void (await Promise.allSettled(unwritten))

/** @throws what keeps it from being recorded, if that is known at once */
export const recordSeen = (deps: Deps, caller: Caller, act: (tx: Tx) => Promise<unknown>): Promise<void> =>
  soon(deps, untilWritten(deps, caller, act))

/** Waits for a small write that a page makes by the way, but not long. @throws its error, if it fails by then */
export async function soon({log}: Pick<Deps, 'log'>, write: Promise<void>): Promise<void> {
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
      return void (await transact(deps, caller, act))
    } catch (error) {
      if (!(error instanceof Refusal && error.kind === 'busy') || Date.now() > until) throw error
    }
  }
}
