// What can be told from events and records alone, without a seal.

import {setImmediate as nextTurn} from 'node:timers/promises'
import {type Deps, hashPayload, isNoTable, type Reader, recordKinds} from '#core'
import {idPattern} from '#lib'
import type {Difference} from './leaves.ts'
import {atOnce, disposedAmong, unloggedRows, type VerifiedEvent} from './verify.store.ts'

/** The texts are the messages `trail.problem.<problem>`. */
export type TrailProblem =
  | ('payload-changed' | 'payload-added' | 'payload-gone' | 'time' | 'untold' | 'forged')
  | Difference['problem']
  | ('seal-unsigned' | 'seal-unchained' | 'seal-differs' | 'seal-unknown')

/** `event` is an event's id or, with `record`, that of a record without an event, or a seal's number. */
export type Problem = {event: string; problem: TrailProblem; record?: string}

/** Milliseconds by which an event's id may differ from its instant; the same clock gives both. */
const tolerated = 1000

/** Records that no event tells of, a batch at a time. */
export async function* unloggedRecords(
  {db, modules}: Pick<Deps, 'db' | 'modules'>,
  mayLackTables: boolean,
): AsyncGenerator<Problem[]> {
  for (const [subject, {table}] of recordKinds({modules}))
    for (let after: string | undefined = ''; table && after !== undefined; ) {
      const batch: Awaited<ReturnType<typeof unloggedRows>> | null = await unloggedRows(
        db,
        {subject, table},
        after,
        atOnce,
      ).catch((error) => (mayLackTables && isNoTable(error) ? null : Promise.reject(error)))
      if (!batch) break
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
  const wrong: Problem[] = []
  for (const event of events) for (const problem of problemsOf(event)) wrong.push({event: event.id, problem})
  const gone = wrong.filter(({problem}) => problem === 'payload-gone').map(({event}) => event)
  const disposed = await disposedAmong(db, gone)
  return {
    problems: wrong.filter(({event, problem}) => problem !== 'payload-gone' || !disposed.has(event)),
    disposed: disposed.size,
  }
}

function problemsOf({id, at, payloadHash, salt, body, actingFor, address, requestId}: VerifiedEvent): TrailProblem[] {
  const problems: TrailProblem[] = []
  // digest and MAC take this for null
  if (actingFor === '\x01' || address === '\x01' || requestId === '\x01') problems.push('altered')
  if (body === null && payloadHash !== null) problems.push('payload-gone')
  if (body !== null && payloadHash === null) problems.push('payload-added')
  if (body !== null && payloadHash !== null && hashPayload(salt ?? '', body) !== payloadHash)
    problems.push('payload-changed')
  // an unreadable instant contradicts every id
  if (!(Date.parse(at) <= madeAt(id) + tolerated)) problems.push('time')
  return problems
}

const base32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const digitByCode = Array.from({length: 128}, (_, code) => base32.indexOf(String.fromCharCode(code)))

/** The time in an id. The library's `decodeTime` takes as long as hashing the event. */
function madeAt(id: string): number {
  let time = idPattern.test(id) ? 0 : Number.NaN
  for (let at = 0; at < 10; at++) time = time * 32 + digitByCode[id.charCodeAt(at)]!
  return time
}
