// Disposes of a private interest that has ended or was withdrawn, together with the audit trail payloads that describe
// it.
import type {Reader} from '#core'
import {readJson} from '#lib'
import {defineDisposalByDeletion, wipeEventPayloads} from '#services/disposal'
import {interests} from './interest.store.ts'
import {interestSubject} from './interest.ts'
import type {InterestTable} from './tables.ts'

/**
 * Whether a private interest must be retained with the record of the official's appointment to a position designated by
 * the anti-corruption commission (NACC). Such an appointment requires a declaration, which may cover the interest. True
 * if that declaration is still due, or was made on or after the day the interest was declared.
 */
async function isAffirmed(db: Reader, {officialId, declaredOn}: InterestTable): Promise<boolean> {
  const changes = await db
    .selectFrom('postChange')
    .select(['state', 'declaredOn'])
    .where('officialId', '=', officialId)
    .where('postTaken', 'is not', null)
    .execute()
  return changes.some((change) => (change.declaredOn ? change.declaredOn >= declaredOn : change.state === 'standing'))
}

type LoggedInterest = Partial<InterestTable>
type LoggedEvent = {id: string; before?: LoggedInterest; after?: LoggedInterest}

const declaredFields = ['party', 'nature', 'heldBy', 'agencyId', 'words', 'declaredOn'] as const

/**
 * Returns true if the fields of an event describe this interest. The event for giving up an interest holds only the
 * party and the date; all other events hold every field.
 */
const describesInterest = (logged: LoggedInterest, interest: LoggedInterest): boolean =>
  (logged.nature ? declaredFields : (['party', 'givenUpOn'] as const)).every(
    (name) => (logged[name] ?? null) === (interest[name] ?? null),
  )

/**
 * Finds the IDs of the audit events about one interest that an official declared, such as a shareholding. Events are
 * matched by field values, including the values from before each correction. `events` must be sorted newest first.
 */
function traceInterestEventIds(row: InterestTable, events: readonly LoggedEvent[]): string[] {
  const versions: LoggedInterest[] = [row]
  const ids = []
  for (const {id, before, after = {}} of events) {
    if (!versions.some((version) => describesInterest(after, version))) continue
    ids.push(id)
    versions.push({...after, ...before})
  }
  return ids
}

/**
 * Returns the IDs of the audit events that describe this interest and no other. All interests of an official share one
 * history, in which they can be told apart only by their field values. If an event matches two identical interests, it
 * is erased only when the second is destroyed.
 */
async function listExclusiveEventIds(db: Reader, row: InterestTable): Promise<string[]> {
  const payloads = await db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['event.id', 'body'])
    .where('subject', '=', interestSubject)
    .where('subjectId', '=', row.officialId)
    .orderBy('event.id', 'desc')
    .execute()
  const events = payloads.map(({id, body}) => ({...readJson<Omit<LoggedEvent, 'id'>>(body), id}))
  const all = await db.selectFrom('interest').selectAll().where('officialId', '=', row.officialId).execute()
  const ofOthers = all.flatMap((other) => (other.id === row.id ? [] : traceInterestEventIds(other, events)))
  return traceInterestEventIds(row, events).filter((id) => !ofOthers.includes(id))
}

export const disposableInterests = defineDisposalByDeletion('interest', {
  subject: interestSubject,
  async endedOn(row, db) {
    const endedOn = row.withdrawnOn ?? row.givenUpOn
    if (!endedOn || (await isAffirmed(db, row))) return null
    return endedOn > row.declaredOn ? endedOn : row.declaredOn
  },
  words: async ({officialId}, db) => [...(await interests.names(db, [officialId], 'th')).values()],
  async clear(tx, row) {
    const {unitId, officialId} = row
    await wipeEventPayloads(tx, await listExclusiveEventIds(tx.db, row))
    tx.record({type: 'trail.record.destroyed', subject: interestSubject, subjectId: officialId, unitId})
    return {unitId, fiscalYear: null}
  },
})
