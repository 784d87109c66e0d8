// What can be told from events and records alone, without a seal.
import {setImmediate as nextTurn} from 'node:timers/promises'
import {decodeTime} from 'ulid'
import {type Deps, hashPayload, type Reader, recordKinds} from '#core'
import type {Difference} from './leaves.ts'
import {disposedAmong, unloggedRows, type VerifiedEvent} from './verify.store.ts'

/** The texts are the messages `trail.problem.<problem>`. */
export type TrailProblem =
  | ('payload-changed' | 'payload-added' | 'payload-gone' | 'time' | 'untold' | 'forged')
  | Difference['problem']
  | ('seal-unsigned' | 'seal-unchained' | 'seal-differs' | 'seal-unknown')

/** `event` is an event's id or, with `record`, that of a record without an event, or a seal's number. */
export type Problem = {event: string; problem: TrailProblem; record?: string}

export const atOnce = 2000
/** Milliseconds by which an event's id may differ from its instant; the same clock gives both. */
const tolerated = 1000

/** Records that no event tells of, a batch at a time. */
export async function* unloggedRecords({db, modules}: Pick<Deps, 'db' | 'modules'>): AsyncGenerator<Problem[]> {
  for (const [subject, {table}] of recordKinds({modules}))
    for (let after: string | undefined = ''; table && after !== undefined; ) {
      const batch = await unloggedRows(db, {subject, table}, after, atOnce)
      yield batch.untold.map((event) => ({event, problem: 'untold', record: subject}))
      after = batch.last
      await nextTurn()
    }
}

/** Payloads that differ from their hash or are missing without a logged disposal, and instants that contradict an id. */
export async function verifyEvents(
  db: Reader,
  events: VerifiedEvent[],
): Promise<{problems: Problem[]; disposed: number}> {
  const wrong = events.flatMap((event) => problemsOf(event).map((problem) => ({event: event.id, problem})))
  const gone = wrong.filter(({problem}) => problem === 'payload-gone').map(({event}) => event)
  const disposed = await disposedAmong(db, gone)
  return {
    problems: wrong.filter(({event, problem}) => problem !== 'payload-gone' || !disposed.has(event)),
    disposed: disposed.size,
  }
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
