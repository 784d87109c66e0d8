// Queries for one official and their dated posting, salary and status rows.

import {type Ability, cachedQuery, can, inBatches, lockRow, type Reader, rawQuery, type Writer} from '#core'
import {newId, pluckIds} from '#lib'
import {type Day, endOfTime} from '#thai'
import type {FormerCategoryColumn, OfficialHistoryRow, PostingColumns} from '../tables.ts'
import type {OfficialRow} from './official-row.ts'
import type {StoredStatus} from './official-status.ts'
import {queueOfficialIndexUpdates} from './search/index.ts'

const oneOfficial = (db: Reader, id: string) => db.selectFrom('official').selectAll().where('id', '=', id)

const officialRows = cachedQuery((db: Reader, {id}: {id: string}) => oneOfficial(db, id))

const ifVisible = (ability: Ability, row: OfficialRow | undefined): OfficialRow | undefined =>
  row && can(ability, 'read', 'Official', row) ? row : undefined

/** Loads an official. Returns undefined both if the official does not exist and if the user may not see them. */
export const findVisibleOfficial = async (db: Reader, ability: Ability, id: string): Promise<OfficialRow | undefined> =>
  ifVisible(ability, (await officialRows(db, {id}))[0] as OfficialRow | undefined)

/** Loads an official whom the user may see, and locks the row for the rest of the transaction. */
export const lockVisibleOfficial = async (db: Writer, ability: Ability, id: string): Promise<OfficialRow | undefined> =>
  ifVisible(ability, (await lockRow(db, oneOfficial(db, id)).executeTakeFirst()) as OfficialRow | undefined)

export const officialHistoryTables = {
  posting: 'officialPosting',
  salary: 'officialSalary',
  status: 'officialStatus',
} as const
export type OfficialHistoryKind = keyof typeof officialHistoryTables

export type PostingRow = OfficialHistoryRow & PostingColumns & FormerCategoryColumn
type SalaryRow = OfficialHistoryRow & {salary: number | null}
export type StatusRow = OfficialHistoryRow & StoredStatus
export type OfficialHistoryRows = {posting: PostingRow[]; salary: SalaryRow[]; status: StatusRow[]}

const datedColumnsSql = 'id, valid_from as validFrom, pending, recorded_at as recordedAt, superseded_at as supersededAt'
const postingColumnsSql = `position_id as positionId, position_number as positionNumber, position_title as positionTitle,
  position_type as positionType, position_level as positionLevel, position_since as positionSince, unit_id as unitId,
  former_personnel_type as formerPersonnelType`
const nulls = (count: number) => Array(count).fill('null').join(', ')
const startedBySql = `official_id = ? and coalesce(valid_from, '') <= ?`

/**
 * The SQL that reads all dated rows of a personnel file in one statement, because round trips to the database cost more
 * than the lookups.
 */
const fileRowsSql = `select 'posting' as kind, ${datedColumnsSql}, ${postingColumnsSql}, null as salary, null as status, line_id as lineId,
    null as isElsewhere from official_posting where ${startedBySql}
  union all select 'salary', ${datedColumnsSql}, ${nulls(8)}, salary, null, line_id, null from official_salary where ${startedBySql}
  union all select 'status', ${datedColumnsSql}, ${nulls(8)}, null, status, null, is_elsewhere from official_status where ${startedBySql}
  union all select 'order', ${nulls(17)} from (select id from personnel_order_line where official_id = ? limit 1) as one
  union all select 'certificate', ${nulls(17)} from (select id from certificate where official_id = ? limit 1) as one
  union all select 'former', ${nulls(17)} from (select id from former_file where official_id = ? limit 1) as one
  order by validFrom desc, id desc`

type FileRow =
  | ({kind: 'posting'} & PostingRow)
  | ({kind: 'salary'} & SalaryRow)
  | ({kind: 'status'} & StatusRow)
  | {kind: 'order'}
  | {kind: 'certificate'}
  | {kind: 'former'}

/**
 * An official's posting, salary and status history. `papers` says which related records exist: orders, certificates, or
 * duplicate files merged into this one. It ignores the user's permissions.
 */
type FileRows = {rows: OfficialHistoryRows; papers: Set<'order' | 'certificate' | 'former'>}

/**
 * Loads an official's posting, salary and status history, latest first. Only rows that take effect on or before `until`
 * are loaded. Superseded rows are included.
 */
export async function loadPersonnelFileRows(db: Reader, officialId: string, until: Day = endOfTime): Promise<FileRows> {
  const rows: OfficialHistoryRows = {posting: [], salary: [], status: []}
  const papers: FileRows['papers'] = new Set()
  const of = [officialId, until]
  for (const row of await rawQuery<FileRow>(db, fileRowsSql, [
    ...of,
    ...of,
    ...of,
    officialId,
    officialId,
    officialId,
  ])) {
    if (row.kind === 'order' || row.kind === 'certificate' || row.kind === 'former') {
      papers.add(row.kind)
      continue
    }
    const {id, validFrom, pending, recordedAt, supersededAt, lineId} = row
    const common = {id, officialId, validFrom, pending, recordedAt, supersededAt, ...(lineId && {lineId})}
    if (row.kind === 'salary') rows.salary.push({...common, salary: row.salary})
    else if (row.kind === 'status')
      rows.status.push({...common, status: row.status, isElsewhere: row.isElsewhere ?? null})
    else {
      const {positionId, positionNumber, positionTitle, positionType, positionLevel, positionSince, unitId} = row
      const posted = {positionId, positionNumber, positionTitle, positionType, positionLevel, positionSince, unitId}
      const {formerPersonnelType} = row
      rows.posting.push({...common, ...posted, ...(formerPersonnelType && {formerPersonnelType})})
    }
  }
  return {rows, papers}
}

/** All dated rows of an official. */
export const loadOfficialDatedRows = async (db: Reader, officialId: string): Promise<OfficialHistoryRows> =>
  (await loadPersonnelFileRows(db, officialId)).rows

/** Returns the sorted IDs of officials whose personnel file has a pending change effective today or earlier. */
export async function listOfficialsWithDueChanges(db: Reader, today: Day): Promise<string[]> {
  const found = new Set<string>()
  for (const table of Object.values(officialHistoryTables)) {
    const rows = await db
      .selectFrom(table)
      .select('officialId')
      .where('pending', '=', 1)
      .where('validFrom', '<=', today)
      .where('supersededAt', 'is', null)
      .execute()
    for (const {officialId} of rows) found.add(officialId)
  }
  return [...found].sort()
}

/**
 * Updates an official's row with optimistic locking.
 * @returns false if the row has changed since it was read
 */
export async function updateOfficial(db: Writer, row: OfficialRow, changed: OfficialRow): Promise<boolean> {
  const {id, version} = row
  const {id: _, version: __, ...columns} = changed
  const {numUpdatedRows} = await db
    .updateTable('official')
    .set({...columns, version: version + 1})
    .where('id', '=', id)
    .where('version', '=', version)
    .executeTakeFirst()
  await queueOfficialIndexUpdates(db, [changed], [row])
  return numUpdatedRows > 0n
}

/** Inserts a posting, salary or status row, and marks the rows in `supersedes` as superseded. */
export async function insertDatedRow<K extends OfficialHistoryKind>(
  db: Writer,
  kind: K,
  row: OfficialHistoryRows[K][number],
  supersedes: string[],
): Promise<void> {
  await supersedeDatedRows(db, kind, supersedes, row.recordedAt)
  await db
    .insertInto(officialHistoryTables[kind])
    .values(row as never)
    .execute()
}

export const supersedeDatedRows = (db: Writer, kind: OfficialHistoryKind, ids: string[], now: string): Promise<void> =>
  inBatches(ids, (batch) =>
    db.updateTable(officialHistoryTables[kind]).set({supersededAt: now}).where('id', 'in', batch).execute(),
  )

/**
 * Switches a status row between 'left the service' and 'serving elsewhere'. The row is updated in place, because its ID
 * may link it to a line of a personnel order. A copy marked as superseded preserves the previous value.
 */
export async function reclassifyStatusRow(
  db: Writer,
  row: StatusRow,
  values: {isElsewhere: number | null},
  now: string,
) {
  await insertDatedRow(db, 'status', {...row, id: newId(), supersededAt: now}, [])
  await db
    .updateTable('officialStatus')
    .set({...values, recordedAt: now})
    .where('id', '=', row.id)
    .execute()
}

/** Clears the `pending` flag of posting, salary or status rows whose effective date has arrived. */
export async function activatePendingHistoryRows(db: Writer, kind: OfficialHistoryKind, ids: string[]): Promise<void> {
  if (ids.length === 0) return
  await db.updateTable(officialHistoryTables[kind]).set({pending: 0}).where('id', 'in', ids).execute()
}

/** Records that the officials' postings before `since` were in the staff category that each of them then left. */
export async function saveFormerCategories(db: Writer, officials: readonly OfficialRow[], since: Day): Promise<void> {
  for (const [formerPersonnelType, rows] of Map.groupBy(officials, ({personnelType}) => personnelType))
    await inBatches(pluckIds(rows), (batch) =>
      db
        .updateTable('officialPosting')
        .set({formerPersonnelType})
        .where('officialId', 'in', batch)
        .where('formerPersonnelType', 'is', null)
        .where((where) => where('validFrom', 'is', null).or('validFrom', '<', since))
        .execute(),
    )
}

/** Makes a former staff category the current one again, so that a later correction applies to its postings too. */
export const clearFormerCategory = (db: Writer, {id, personnelType}: OfficialRow) =>
  db
    .updateTable('officialPosting')
    .set({formerPersonnelType: null})
    .where('officialId', '=', id)
    .where('formerPersonnelType', '=', personnelType)
    .execute()
