import {type Reader, withEvents} from '#core'
import {matterSubject} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    /** Maps a form submission to the matter that it created. `id` is the submission's idempotency key. */
    matterEntry: {id: string; matterId: string}
  }
}

export const matterSubmissionWriter = withEvents('matterEntry', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: [],
})

export const findMatterByIdempotencyKey = (db: Reader, key: string) =>
  db
    .selectFrom('matterEntry')
    .innerJoin('matter', 'matter.id', 'matterEntry.matterId')
    .selectAll('matter')
    .where('matterEntry.id', '=', key)
    .executeTakeFirst()

/** Finds the ID of the matter whose receipt code has this hash. */
export const findMatterIdByReceiptHash = async (db: Reader, hash: string): Promise<string | undefined> =>
  (await db.selectFrom('petitioner').select('matterId').where('receiptHash', '=', hash).executeTakeFirst())?.matterId
