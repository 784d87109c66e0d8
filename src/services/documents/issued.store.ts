import {type Reader, rowById, type Writer} from '#core'
import type {Day} from '#thai'
import type {IssuedDocumentTable} from './tables.ts'

export type UnarchivedDocument = {id: string; on: Day}

/**
 * Creates a query for the issued but unarchived documents of a type, ordered by id. A row of `table` counts as issued
 * if `column` holds a date.
 * @param only further column values that a row must have
 * @param key the column that holds the record's id
 */
export const unarchivedDocumentsQuery =
  (
    kind: string,
    table: string,
    column: string,
    only: Readonly<Record<string, string | readonly string[]>> = {},
    key = 'id',
  ) =>
  (db: Reader, after: string, limit: number): Promise<UnarchivedDocument[]> => {
    let query = db
      .selectFrom(table as 'meeting')
      .select([`${key} as id` as 'id', `${column} as on` as 'heldOn as on'])
      .where(column as 'heldOn', 'is not', null)
      .where(key as 'id', '>', after)
      .where(key as 'id', 'not in', db.selectFrom('issuedPaper').select('subjectId').where('kind', '=', kind))
    for (const [name, value] of Object.entries(only)) query = query.where(name as 'place', 'in', [value].flat())
    return query
      .orderBy(key as 'id')
      .limit(limit)
      .execute()
  }

export const insertIssuedDocument = (db: Writer, row: IssuedDocumentTable) =>
  db.insertInto('issuedPaper').values(row).execute()

export type EditionSummary = Pick<IssuedDocumentTable, 'id' | 'edition' | 'issuedOn' | 'reason' | 'hash' | 'afterwards'>

/** Lists all editions of an issued document, oldest first, without their text. */
export const listDocumentEditions = (db: Reader, kind: string, subjectId: string): Promise<EditionSummary[]> =>
  db
    .selectFrom('issuedPaper')
    .select(['id', 'edition', 'issuedOn', 'reason', 'hash', 'afterwards'])
    .where('subjectId', '=', subjectId)
    .where('kind', '=', kind)
    .orderBy('edition')
    .execute()

export const loadDocumentEdition = (
  db: Reader,
  kind: string,
  subjectId: string,
  edition: number,
): Promise<IssuedDocumentTable> =>
  db
    .selectFrom('issuedPaper')
    .selectAll()
    .where('subjectId', '=', subjectId)
    .where('kind', '=', kind)
    .where('edition', '=', edition)
    .executeTakeFirstOrThrow()

export async function findLastEdition(db: Reader, kind: string, subjectId: string) {
  const last = (await listDocumentEditions(db, kind, subjectId)).at(-1)
  return last && loadDocumentEdition(db, kind, subjectId, last.edition)
}

export const issuedDocumentById = (db: Reader, id: string): Promise<IssuedDocumentTable | undefined> =>
  rowById(db, 'issuedPaper', id)

/** Returns the kind under which the signed copies of a never-archived document are listed, apart from any editions. */
export const signedCopyKind = (kind: string): string => `signed-${kind}`
