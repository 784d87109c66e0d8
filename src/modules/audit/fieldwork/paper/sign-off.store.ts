// Stores sign-offs and review notes.
import {type Tx, withEvents} from '#core'
import {newId} from '#lib'
import type {SignOffTable} from '../engagement/tables.ts'

type Signed = Omit<SignOffTable, 'id' | 'accountId' | 'officialId' | 'name' | 'signedOn' | 'recordedAt'>

/**
 * Stores the current user's sign-off together with the content that was signed. If the document was signed by hand and
 * is entered later, `paperSignature` gives the actual signer and date. The calling code must record the audit event.
 */
export const insertSignOff = (
  {db, actor, today, now}: Tx,
  signed: Signed,
  paperSignature?: Pick<SignOffTable, 'name' | 'signedOn'>,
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
      ...(paperSignature && {...paperSignature, accountId: null, officialId: null}),
    })
    .execute()

export const reviewNotes = withEvents('reviewNote', {
  subject: 'WorkingPaper',
  of: 'paperId',
  event: 'audit.working-paper',
  own: ['version'],
  known: ['note'],
  // Left out of the audit trail: the engagement's id, and the names and times, which the event itself records.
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
