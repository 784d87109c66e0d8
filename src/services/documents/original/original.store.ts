import {sql} from 'kysely'
import {type Reader, rowById, type Writer} from '#core'
import type {Day} from '#thai'
import type {SignedOriginalTable} from '../tables.ts'

export const originalOf = (db: Reader, editionId: string): Promise<SignedOriginalTable | undefined> =>
  rowById(db, 'signedOriginal', editionId)

export const insertOriginal = (db: Writer, row: SignedOriginalTable) =>
  db.insertInto('signedOriginal').values(row).execute()

export const updateOriginal = (db: Writer, {id, ...row}: SignedOriginalTable) =>
  db.updateTable('signedOriginal').set(row).where('id', '=', id).execute()

const letterKey = '"letter":"'

/** Returns the numbers of the letters and memoranda that were archived in the calendar year of a day. */
export async function letterNumbersOfYear(db: Reader, day: Day) {
  const year = day.slice(0, 4)
  // A model can be large, so only the characters from its number on are read.
  const excerpt = sql<string>`substr(model, instr(model, ${letterKey}), 160)`
  const rows = await db
    .selectFrom('issuedPaper')
    .leftJoin('signedOriginal', 'signedOriginal.id', 'issuedPaper.id')
    .select(['kind', 'subjectId', 'signedOriginal.letter', excerpt.as('excerpt')])
    .where((eb) => eb.between(eb.fn.coalesce('signedOn', 'issuedOn'), `${year}-01-01`, `${year}-12-31`))
    .execute()
  return rows.flatMap(({kind, subjectId, letter, excerpt}) => {
    const number = letter ?? /^"letter":"([^"]+)"/.exec(excerpt)?.[1]
    return number ? {kind, subjectId, number} : []
  })
}
