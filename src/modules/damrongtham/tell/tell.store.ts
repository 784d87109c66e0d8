import type {Reader} from '#core'
import type {Day} from '#thai'
import {matterNumber} from '../matter/matter.ts'

export async function findMatterByReceiptHash(db: Reader, receiptHash: string) {
  const matter = await db
    .selectFrom('petitioner')
    .innerJoin('matter', 'matter.id', 'petitioner.matterId')
    .selectAll('matter')
    .where('petitioner.receiptHash', '=', receiptHash)
    .executeTakeFirst()
  return matter && {...matter, reference: matterNumber(matter)}
}

export const matterById = (db: Reader, id: string) =>
  db.selectFrom('matter').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

/**
 * Lists the untriaged matters with this title received since a date, with the fields needed to detect a duplicate
 * submission.
 */
export const listUntriagedMattersByTitle = (db: Reader, title: string, since: Day) =>
  db
    .selectFrom('matter')
    .innerJoin('petitioner', 'petitioner.matterId', 'matter.id')
    .select(['matter.id', 'what', 'district', 'subdistrict', 'spot', 'petitionerKind', 'replyWay', 'mayShare'])
    .select(['nameIndex', 'phoneIndex', 'otherPhoneIndex'])
    .where('receivedOn', '>=', since)
    .where('state', '=', 'new')
    .where('title', '=', title)
    .orderBy('matter.id')
    .execute()
