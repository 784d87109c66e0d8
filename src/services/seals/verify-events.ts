// Integrity checks of the audit trail that need only events and records, not seals.

import {setImmediate as nextTurn} from 'node:timers/promises'
import {type Deps, hashPayload, isMissingTableError, type Reader, recordKinds} from '#core'
import {idPattern} from '#lib'
import type {SealedEventDifference} from './leaves.ts'
import {
  type EventToVerify,
  findDisposedEventIds,
  findRowsWithoutAuditEvent,
  verificationBatchSize,
} from './verify.store.ts'

/** The types of problem that verification can find. Their labels are the messages `trail.problem.<problem>`. */
export type TrailProblem =
  | ('payload-changed' | 'payload-added' | 'payload-gone' | 'time' | 'untold' | 'forged')
  | SealedEventDifference['problem']
  | ('seal-unsigned' | 'seal-unchained' | 'seal-differs' | 'seal-unknown')

/**
 * A problem found in the trail. `event` is normally an event id. If `record` is set, `event` is a seal number or the id
 * of a record that has no event.
 */
export type TrailVerificationIssue = {event: string; problem: TrailProblem; record?: string}

/** How far an event's timestamp may be ahead of the time encoded in its id. Both come from the same clock. */
const timeToleranceMs = 1000

/** Yields, in batches, the records that have no audit event. */
export async function* findRecordsWithoutAuditEvent(
  {db, modules}: Pick<Deps, 'db' | 'modules'>,
  mayLackTables: boolean,
): AsyncGenerator<TrailVerificationIssue[]> {
  for (const [subject, {table}] of recordKinds({modules}))
    for (let after: string | undefined = ''; table && after !== undefined;) {
      const batch: Awaited<ReturnType<typeof findRowsWithoutAuditEvent>> | null = await findRowsWithoutAuditEvent(
        db,
        {subject, table},
        after,
        verificationBatchSize,
      ).catch((error) => (mayLackTables && isMissingTableError(error) ? null : Promise.reject(error)))
      if (!batch) break
      yield batch.untold.map((event) => ({event, problem: 'untold', record: subject}))
      after = batch.last
      await nextTurn()
    }
}

/**
 * Finds events whose payload differs from its hash or is missing without a logged disposal, and events whose timestamp
 * contradicts their id.
 */
export async function verifyEvents(
  db: Reader,
  events: EventToVerify[],
): Promise<{problems: TrailVerificationIssue[]; disposed: number}> {
  const wrong: TrailVerificationIssue[] = []
  for (const event of events) for (const problem of findEventProblems(event)) wrong.push({event: event.id, problem})
  const gone = wrong.filter(({problem}) => problem === 'payload-gone').map(({event}) => event)
  const disposed = await findDisposedEventIds(db, gone)
  return {
    problems: wrong.filter(({event, problem}) => problem !== 'payload-gone' || !disposed.has(event)),
    disposed: disposed.size,
  }
}

function findEventProblems({
  id,
  at,
  payloadHash,
  salt,
  body,
  actingFor,
  address,
  requestId,
}: EventToVerify): TrailProblem[] {
  const problems: TrailProblem[] = []
  // The digest and the MAC encode null as `\x01`, so they would not detect a null replaced by that value.
  if (actingFor === '\x01' || address === '\x01' || requestId === '\x01') problems.push('altered')
  if (body === null && payloadHash !== null) problems.push('payload-gone')
  if (body !== null && payloadHash === null) problems.push('payload-added')
  if (body !== null && payloadHash !== null && hashPayload(salt ?? '', body) !== payloadHash)
    problems.push('payload-changed')
  // The comparison is negated so that an unparsable timestamp also counts as a problem.
  if (!(Date.parse(at) <= decodeIdTime(id) + timeToleranceMs)) problems.push('time')
  return problems
}

const base32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const digitByCode = Array.from({length: 128}, (_, code) => base32.indexOf(String.fromCharCode(code)))

/**
 * Decodes the timestamp in an id. Implemented here because the library's `decodeTime` is as slow as hashing the event.
 */
function decodeIdTime(id: string): number {
  let time = idPattern.test(id) ? 0 : Number.NaN
  for (let at = 0; at < 10; at++) time = time * 32 + digitByCode[id.charCodeAt(at)]!
  return time
}
