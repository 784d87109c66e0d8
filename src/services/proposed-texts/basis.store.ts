import {
  type Ability,
  type Action,
  asUntypedDatabase,
  cached,
  type Reader,
  readInBatches,
  type Subject,
  type TableName,
  visible,
  type Writer,
} from '#core'
import {newId} from '#lib'

export type TextBasis = {
  id: string
  /** The name of the `ProposedTexts`. */
  texts: string
  recordId: string
  part: string
  lineHashes: string
  /** For a text that was sent: the later proposal whose difference the owner has noted. */
  notedHashes: string | null
  /** Set if the source has changed since the text was sent, and the owner has not noted it. */
  isOutdated: number
}

declare module '#core' {
  interface Database {
    textBasis: TextBasis
  }
}

export const listBases = (db: Reader, texts: string, recordIds: Iterable<string>): Promise<TextBasis[]> =>
  readInBatches(recordIds, (ids) =>
    db.selectFrom('textBasis').selectAll().where('recordId', 'in', ids).where('texts', '=', texts),
  )

/** Stores the basis of a text, or removes it if `lineHashes` is null. */
export async function replaceBasis(
  db: Writer,
  of: Pick<TextBasis, 'texts' | 'recordId' | 'part'>,
  lineHashes: string | null,
) {
  await db
    .deleteFrom('textBasis')
    .where((where) => where.and(of))
    .execute()
  if (lineHashes === null) return
  await db
    .insertInto('textBasis')
    .values({id: newId(), ...of, lineHashes, notedHashes: null, isOutdated: 0})
    .execute()
}

export const updateBasis = (db: Writer, id: string, changes: Partial<Pick<TextBasis, 'notedHashes' | 'isOutdated'>>) =>
  db.updateTable('textBasis').set(changes).where('id', '=', id).execute()

export const listOutdatedRecords = cached((db) =>
  db.selectFrom('textBasis').select(['texts', 'recordId']).distinct().where('isOutdated', '=', 1).execute(),
)

/** Deletes the bases of texts whose record has been removed. */
export const deleteOrphanedBases = (db: Writer, {name, table}: {name: string; table: TableName}) =>
  db
    .deleteFrom('textBasis')
    .where('texts', '=', name)
    .where(
      'recordId',
      'not in',
      asUntypedDatabase(db)
        .selectFrom(table as 'any')
        .select('id')
        .$castTo<{id: string}>(),
    )
    .execute()

type Owned = {table: TableName; record: Subject; editedBy: string}

/** Loads records by ID. With `ability`, it loads only those whose texts the user may edit. */
export const loadRecords = (db: Reader, {table, record, editedBy}: Owned, ids: Iterable<string>, ability?: Ability) =>
  readInBatches(ids, (batch) => {
    const rows = asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .selectAll()
      .where('id', 'in', batch)
    return ability ? rows.where(visible<Subject>(ability, editedBy as Action, record, table)) : rows
  }) as Promise<({id: string} & Record<string, unknown>)[]>
