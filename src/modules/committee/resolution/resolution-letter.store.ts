import {type Ability, type Reader, rowById, visible, withEvents} from '#core'
import {resolutionSubject} from './resolution.ts'
import type {ResolutionLetterTable} from './tables.ts'

export const resolutionLetters = withEvents('resolutionLetter', {
  subject: resolutionSubject,
  of: 'resolutionId',
  event: 'committee.resolution',
  // A letter's content is not logged in the resolution's history, because members may read that history but not the
  // letters. Each version that was sent is archived instead.
  unlogged: ['concerned', 'enclosure', 'text', 'signer'],
})

/** A resolution with everything a letter says about it. */
const selectResolutionForLetter = (db: Reader, id: string) =>
  db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'resolution.committeeId')
    .selectAll('resolution')
    .select(['agendaItem.title', 'agendaItem.secrecy', 'meeting.number', 'meeting.year', 'meeting.heldOn'])
    .select('committee.name as committeeName')
    .where('resolution.id', '=', id)

export const findResolutionForLetter = (db: Reader, ability: Ability, id: string) =>
  selectResolutionForLetter(db, id)
    .where(visible(ability, 'read', 'Resolution', 'resolution'))
    .executeTakeFirst()

export async function findLetterWithResolution(db: Reader, letterId: string) {
  const letter = await rowById(db, 'resolutionLetter', letterId)
  const resolution = letter && (await selectResolutionForLetter(db, letter.resolutionId).executeTakeFirst())
  return resolution && {letter, resolution}
}

export type ResolutionForLetter = NonNullable<Awaited<ReturnType<typeof findResolutionForLetter>>>

export const listResolutionLetters = (db: Reader, resolutionId: string): Promise<ResolutionLetterTable[]> =>
  db.selectFrom('resolutionLetter').selectAll().where('resolutionId', '=', resolutionId).orderBy('id').execute()

/**
 * Lists the letters about resolutions that may be outdated, because the resolution or its meeting was corrected after
 * the letter was written. No other letter can be outdated.
 */
export const listPossiblyOutdatedLetters = (db: Reader, ability: Ability) =>
  db
    .selectFrom('resolutionLetter as letter')
    .innerJoin('resolution', 'resolution.id', 'letter.resolutionId')
    .select(['letter.id', 'letter.resolutionId', 'letter.addressee'])
    .where(visible(ability, 'edit', 'Resolution', 'resolution'))
    .where(({or, exists, selectFrom}) => {
      const corrections = selectFrom('event')
        .select('event.id')
        .whereRef('event.at', '>=', 'letter.recordedAt')
        .where((where) =>
          where.or(['%corrected', '%.changed', '%.task-removed'].map((type) => where('event.type', 'like', type))),
        )
      return or([
        exists(corrections.where('subject', '=', 'Resolution').whereRef('subjectId', '=', 'resolution.id')),
        exists(corrections.where('subject', '=', 'Meeting').whereRef('subjectId', '=', 'resolution.meetingId')),
      ])
    })
    .orderBy('letter.id')
    .execute()

export async function wasTaskCorrectedSince(db: Reader, {resolutionId, recordedAt}: ResolutionLetterTable) {
  const event = await db
    .selectFrom('event')
    .select('id')
    .where('subject', '=', resolutionSubject)
    .where('subjectId', '=', resolutionId)
    .where('type', 'in', ['committee.resolution.task-corrected', 'committee.resolution.task-removed'])
    .where('at', '>=', recordedAt)
    .executeTakeFirst()
  return event !== undefined
}

export const listItemRecusals = (db: Reader, itemId: string) =>
  db.selectFrom('recusal').selectAll().where('itemId', '=', itemId).execute()
