// Checks that the trail is as it was written. It is read once from end to end, a number of events at a time.

import {setImmediate as nextTurn} from 'node:timers/promises'
import {decodeTime} from 'ulid'
import {hashPayload, type Module, type Reader, recordKinds} from '#core'
import {disposedAmong, nextEvents, unloggedRows, type VerifiedEvent} from './verify.store.ts'

/** The texts are the messages `trail.problem.<problem>`. */
type TrailProblem = 'payload-changed' | 'payload-added' | 'payload-gone' | 'time' | 'untold'

export type Verification = {
  events: number
  ok: boolean
  /** The first thousand; more would add nothing. `event` is an event's id or, for a record without one, its own. */
  problems: {event: string; problem: TrailProblem; record?: string}[]
  /** Payloads that were deleted by a logged disposal. */
  disposed: number
}

const atOnce = 2000
const mostProblems = 1000
/** Milliseconds by which an event's id may differ from its instant; the same clock gives both. */
const tolerated = 1000

/**
 * Recomputes the hash of every payload, and reports payloads that are missing without a logged disposal, events whose
 * id and instant contradict each other, and records of these modules that have no event. Uses the same memory whatever
 * the length.
 */
export async function verifyTrail(db: Reader, modules: readonly Module[] = []): Promise<Verification> {
  const found: Verification = {events: 0, ok: true, problems: [], disposed: 0}
  for (const [subject, {table}] of recordKinds({modules})) if (table) await findUnlogged(db, {subject, table}, found)
  for (let after = ''; ; ) {
    const events = await nextEvents(db, after, atOnce)
    const last = events.at(-1)
    if (!last) return found
    after = last.id
    found.events += events.length
    await verifySome(db, events, found)
    // the embedded database is synchronous: let others have a turn
    await nextTurn()
  }
}

async function findUnlogged(db: Reader, kind: {subject: string; table: string}, found: Verification): Promise<void> {
  for (let after = ''; ; ) {
    const {untold, last} = await unloggedRows(db, kind, after, atOnce)
    if (!last) return
    after = last
    report(
      found,
      untold.map((event) => ({event, problem: 'untold', record: kind.subject})),
    )
    await nextTurn()
  }
}

function report(found: Verification, problems: Verification['problems']): void {
  if (problems.length > 0) found.ok = false
  found.problems.push(...problems.slice(0, mostProblems - found.problems.length))
}

async function verifySome(db: Reader, events: VerifiedEvent[], found: Verification): Promise<void> {
  const wrong = events.flatMap((event) => problemsOf(event).map((problem) => ({event: event.id, problem})))
  const gone = wrong.filter(({problem}) => problem === 'payload-gone').map(({event}) => event)
  const disposed = await disposedAmong(db, gone)
  found.disposed += disposed.size
  report(
    found,
    wrong.filter(({event, problem}) => problem !== 'payload-gone' || !disposed.has(event)),
  )
}

function problemsOf({id, at, payloadHash, salt, body}: VerifiedEvent): TrailProblem[] {
  const problems: TrailProblem[] = []
  if (body === null && payloadHash !== null) problems.push('payload-gone')
  if (body !== null && payloadHash === null) problems.push('payload-added')
  if (body !== null && payloadHash !== null && hashPayload(salt ?? '', body) !== payloadHash)
    problems.push('payload-changed')
  // an unreadable instant contradicts every id
  if (!(Date.parse(at) <= madeAt(id) + tolerated)) problems.push('time')
  return problems
}

function madeAt(id: string): number {
  try {
    return decodeTime(id)
  } catch {
    return Number.NaN
  }
}
