// An interest that has ended or was withdrawn goes, with what the history of its official says of it.
import type {Reader} from '#core'
import {readJson} from '#lib'
import {deletedWhole, wipePayloads} from '#services/disposal'
import {interests} from './interest.store.ts'
import {interestSubject} from './interest.ts'
import type {InterestTable} from './tables.ts'

/** One that he may have affirmed, or has yet to, on taking a listed post stays with that change of post. */
async function isAffirmed(db: Reader, {officialId, declaredOn}: InterestTable): Promise<boolean> {
  const changes = await db
    .selectFrom('postChange')
    .select(['state', 'declaredOn'])
    .where('officialId', '=', officialId)
    .where('postTaken', 'is not', null)
    .execute()
  return changes.some((change) => (change.declaredOn ? change.declaredOn >= declaredOn : change.state === 'standing'))
}

type Logged = Partial<InterestTable>
type LoggedEvent = {id: string; before?: Logged; after?: Logged}

const declaredFields = ['party', 'nature', 'heldBy', 'agencyId', 'words', 'declaredOn'] as const

/** The event of an end names only the party and the day; all others name every field. */
const isAbout = (logged: Logged, interest: Logged): boolean =>
  (logged.nature ? declaredFields : (['party', 'givenUpOn'] as const)).every(
    (name) => (logged[name] ?? null) === (interest[name] ?? null),
  )

/** Follows an interest back through its corrections. `events` are the latest first. */
function eventsAbout(row: InterestTable, events: readonly LoggedEvent[]): string[] {
  const versions: Logged[] = [row]
  const ids = []
  for (const {id, before, after = {}} of events) {
    if (!versions.some((version) => isAbout(after, version))) continue
    ids.push(id)
    versions.push({...after, ...before})
  }
  return ids
}

/**
 * All interests of an official have one history, in which each is known only by what was written. What it says of two
 * alike goes with the last of them.
 */
async function eventsOf(db: Reader, row: InterestTable): Promise<string[]> {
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
  const ofOthers = all.flatMap((other) => (other.id === row.id ? [] : eventsAbout(other, events)))
  return eventsAbout(row, events).filter((id) => !ofOthers.includes(id))
}

export const disposableInterests = deletedWhole('interest', {
  subject: interestSubject,
  async endedOn(row, db) {
    const endedOn = row.withdrawnOn ?? row.givenUpOn
    if (!endedOn || (await isAffirmed(db, row))) return null
    return endedOn > row.declaredOn ? endedOn : row.declaredOn
  },
  words: async ({officialId}, db) => [...(await interests.names(db, [officialId], 'th')).values()],
  async clear(tx, row) {
    const {unitId, officialId} = row
    await wipePayloads(tx, await eventsOf(tx.db, row))
    tx.record({type: 'trail.record.destroyed', subject: interestSubject, subjectId: officialId, unitId})
    return {unitId, fiscalYear: null}
  },
})
