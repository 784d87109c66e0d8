// Disposes of a record about one person by deleting it entirely. Only a marker remains, which shows that the record
// existed and in which year.

import {
  type Ability,
  asUntypedDatabase,
  cached,
  lockRow,
  type Reader,
  type RowOf,
  type Subject,
  type TableName,
  type Tx,
  visible,
} from '#core'
import {shortIdCode} from '#lib'
import type {Day} from '#thai'
import {type DisposableRecordType, extractRowTexts} from './disposable.ts'

declare module '#core' {
  interface Database {
    deletedRecord: StatisticsScope & {id: string; subject: string; destroyedOn: Day}
  }
}

/**
 * Identifies the statistics in which a deleted record was counted: its province and fiscal year. The year is null if no
 * year's statistics counted the record.
 */
type StatisticsScope = {unitId: string; fiscalYear: number | null}

type Kind<Row> = {
  subject: Subject
  /** Returns the date on which the record ended, or null while it is active or another record depends on it. */
  endedOn(row: Row, db: Reader): Day | null | Promise<Day | null>
  /** Loads the record's text that is stored in other tables and may contain a person's name. */
  words?(row: Row, db: Reader): Promise<string[]>
  /**
   * Deletes the record's dependent rows and the data that services store about it. Returns the record's province and
   * year, which are kept so that statistics can show that a record was deleted.
   */
  clear(tx: Tx, row: Row): Promise<StatisticsScope>
}

export function defineDisposalByDeletion<T extends TableName>(
  table: T,
  {subject, ...kind}: Kind<RowOf<T>>,
): DisposableRecordType {
  const all = (db: Reader) =>
    asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .selectAll()
  const seen = (db: Reader, ability: Ability) => all(db).where(visible(ability, 'read', subject, table))
  const rowsOf = async (query: ReturnType<typeof all>) => (await query.execute()) as unknown as RowOf<T>[]
  const lock = async ({db}: Tx, id: string) => (await rowsOf(lockRow(db, all(db).where('id', '=', id))))[0]
  return {
    subject,
    async ended(db, ability, until, id) {
      const found = []
      for (const row of await rowsOf(id === undefined ? seen(db, ability) : seen(db, ability).where('id', '=', id))) {
        const endedOn = await kind.endedOn(row, db)
        if (endedOn && endedOn <= until) found.push({id: row.id, reference: shortIdCode(row.id), endedOn})
      }
      return found.sort((one, other) => one.endedOn.localeCompare(other.endedOn) || one.id.localeCompare(other.id))
    },
    numbered: async (db, ability, code) =>
      (await rowsOf(seen(db, ability))).find(({id}) => shortIdCode(id) === code.toUpperCase())?.id,
    async contents({db}, ids) {
      const found = []
      for (const row of await rowsOf(all(db).where('id', 'in', ids)))
        found.push({
          id: row.id,
          ids: [row.id],
          words: [...extractRowTexts(row), ...((await kind.words?.(row, db)) ?? [])],
        })
      return found
    },
    lock,
    async destroy(tx, id) {
      const row = await lock(tx, id)
      if (!row) throw new Error(`${subject} ${id} is not there`)
      const left = {...(await kind.clear(tx, row)), id, subject, destroyedOn: tx.today}
      await asUntypedDatabase(tx.db)
        .deleteFrom(table as 'any')
        .where('id', '=', id)
        .execute()
      await tx.db.insertInto('deletedRecord').values(left).execute()
    },
  }
}

const deleted = (db: Reader, subject: string) => db.selectFrom('deletedRecord').where('subject', '=', subject)

export const findDeletionMarker = (db: Reader, subject: string, id: string) =>
  deleted(db, subject).selectAll().where('id', '=', id).executeTakeFirst()

export const findFirstYearWithDeletions = cached(async (db, subject: string): Promise<number | undefined> => {
  const counted = deleted(db, subject).select('fiscalYear').where('fiscalYear', 'is not', null)
  return (await counted.orderBy('fiscalYear').limit(1).executeTakeFirst())?.fiscalYear ?? undefined
})

/** How many deleted records are missing from a year's figures. */
export const countDeletedInYear = cached(
  async (db, subject: string, unitId: string, fiscalYear: number): Promise<number> => {
    const {count} = await deleted(db, subject)
      .select(({fn}) => fn.countAll().as('count'))
      .where('fiscalYear', '=', fiscalYear)
      .where('unitId', '=', unitId)
      .executeTakeFirstOrThrow()
    return Number(count)
  },
)
