// What a review leaves behind: signatures, and the reviewers' notes.
import {type Tx, withEvents} from '#core'
import {newId} from '#lib'
import type {SignOffTable} from '../engagement/tables.ts'

type Signed = Omit<SignOffTable, 'id' | 'accountId' | 'officialId' | 'name' | 'signedOn' | 'recordedAt'>

/** Keeps the actor's signature, or with `pen` one on paper, with the text that was signed. The event of what he signed tells of it. */
export const insertSignOff = (
  {db, actor, today, now}: Tx,
  signed: Signed,
  pen?: Pick<SignOffTable, 'name' | 'signedOn'>,
) =>
  db
    .insertInto('signOff')
    .values({
      ...signed,
      id: newId(),
      accountId: actor.accountId,
      officialId: actor.officialId,
      name: actor.name,
      signedOn: today,
      recordedAt: now,
      ...(pen && {...pen, accountId: null, officialId: null}),
    })
    .execute()

export const notes = withEvents('reviewNote', {
  subject: 'WorkingPaper',
  of: 'paperId',
  event: 'audit.working-paper',
  own: ['version'],
  known: ['note'],
  // where it stands; the event's actor and time
  unlogged: [
    'engagementId',
    'notedBy',
    'notedByName',
    'notedAt',
    'answeredByName',
    'answeredAt',
    'clearedByName',
    'clearedAt',
  ],
})
