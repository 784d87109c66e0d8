// An interest that has ended goes, with what the history of its official says of it.
import type {Reader} from '#core'
import {deletedWhole, wipePayloads} from '#services/disposal'
import {interests, ownInterests} from './interest.store.ts'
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

/** What the events say when an interest is declared, and when it ends. */
const eventFields = [
  ['party', 'nature', 'heldBy', 'agencyId', 'words', 'declaredOn'],
  ['party', 'givenUpOn'],
] as const

/**
 * All interests of an official have one history, in which each is known only by what was written. What it says of two
 * alike goes with the last of them.
 */
async function eventsOf(db: Reader, row: InterestTable): Promise<string[]> {
  const events = await db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['event.id', 'body'])
    .where('subject', '=', interestSubject)
    .where('subjectId', '=', row.officialId)
    .orderBy('event.id')
    .execute()
  const others = (await ownInterests(db, [row.officialId])).filter(({id}) => id !== row.id)
  return eventFields.flatMap((names) => {
    const isLike = (logged: Partial<InterestTable> = {}) => names.every((name) => (logged[name] ?? null) === row[name])
    return others.some(isLike) ? [] : events.filter(({body}) => isLike(JSON.parse(body).after)).map(({id}) => id)
  })
}

export const disposableInterests = deletedWhole('interest', {
  subject: interestSubject,
  async endedOn(row, db) {
    if (!row.givenUpOn || (await isAffirmed(db, row))) return null
    return row.givenUpOn > row.declaredOn ? row.givenUpOn : row.declaredOn
  },
  words: async ({officialId}, db) => [...(await interests.names(db, [officialId], 'th')).values()],
  async clear(tx, row) {
    const {unitId, officialId} = row
    await wipePayloads(tx, await eventsOf(tx.db, row))
    tx.record({type: 'trail.record.destroyed', subject: interestSubject, subjectId: officialId, unitId})
    return {unitId, fiscalYear: null}
  },
})
