// Queries that undo a personnel import. They delete the officials that it added, and restore the earlier values of
// those that it changed.
import {inBatches, insertMany, type Reader, type Writer} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {loadStartedPostingsByOfficial} from '../official/official-batch.store.ts'
import {
  type OfficialRow,
  type OfficialValues,
  recalculateOfficialColumns,
  toOfficialColumns,
} from '../official/official-row.ts'
import {updateOfficialRows} from '../official/official-write.store.ts'

const datedTables = ['officialPosting', 'officialSalary', 'officialStatus'] as const
type DatedTable = (typeof datedTables)[number]

/** Removes officials with all their dated rows. @throws when something else in the database refers to one of them */
export async function deleteOfficials(db: Writer, ids: string[]): Promise<void> {
  await inBatches(ids, async (batch) => {
    for (const table of datedTables) await db.deleteFrom(table).where('officialId', 'in', batch).execute()
    await db.deleteFrom('official').where('id', 'in', batch).execute()
  })
}

/**
 * An official's current row and the values to restore. `retiresOn` is undefined if the import did not change the
 * retirement date.
 */
export type OfficialRestoration = {row: OfficialRow; values: OfficialValues; retiresOn: Day | null | undefined}

/**
 * Restores officials to their state before the changes recorded at the timestamp `since`. The caller must have locked
 * their rows.
 */
export async function restoreOfficials(
  db: Writer,
  restored: OfficialRestoration[],
  {since, now}: {since: string; now: string},
): Promise<void> {
  const ids = restored.map(({row}) => row.id)
  for (const table of datedTables) await inBatches(ids, (batch) => restoreDated(db, table, batch, since, now))
  const postings = await loadStartedPostingsByOfficial(db, ids)
  await updateOfficialRows(
    db,
    restored.map(({row, values, retiresOn}) => {
      const derived = recalculateOfficialColumns(row, values)
      const next = {
        ...row,
        positionId: postings.get(row.id)?.[0]?.positionId ?? null,
        ...toOfficialColumns(values),
        ...derived,
        retiresOn: retiresOn === undefined ? row.retiresOn : retiresOn,
        changedAt: now,
        version: row.version + 1,
      }
      return {row, next}
    }),
  )
}

/**
 * Undoes the changes made at the instant `since` to officials' posting, salary or status history. Rows added then are
 * marked as superseded, and the rows that they replaced are inserted again.
 */
async function restoreDated(db: Writer, table: DatedTable, ids: string[], since: string, now: string): Promise<void> {
  const superseded = await supersededAt(db, table, ids, since)
  await db
    .updateTable(table)
    .set({supersededAt: now})
    .where('officialId', 'in', ids)
    .where('recordedAt', '=', since)
    .where('supersededAt', 'is', null)
    .execute()
  await insertMany(
    db,
    table,
    superseded.map((row) => ({...row, id: newId(), recordedAt: now, supersededAt: null})) as never[],
  )
}

const supersededAt = (db: Reader, table: DatedTable, ids: string[], instant: string) =>
  db.selectFrom(table).selectAll().where('officialId', 'in', ids).where('supersededAt', '=', instant).execute()
