import {type Reader, withEvents} from '#core'
import {matterSubject} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    /** Its id is the one that the form was sent with. */
    matterEntry: {id: string; matterId: string}
  }
}

export const entries = withEvents('matterEntry', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: [],
})

export const enteredWith = (db: Reader, key: string) =>
  db
    .selectFrom('matterEntry')
    .innerJoin('matter', 'matter.id', 'matterEntry.matterId')
    .selectAll('matter')
    .where('matterEntry.id', '=', key)
    .executeTakeFirst()

/** The id of the matter that a receipt code opens. */
export const openedBy = async (db: Reader, hash: string): Promise<string | undefined> =>
  (await db.selectFrom('petitioner').select('matterId').where('receiptHash', '=', hash).executeTakeFirst())?.matterId
