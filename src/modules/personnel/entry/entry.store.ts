import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, cachedQuery, inBatches, insertMany, type Reader, readInBatches, visible, type Writer} from '#core'
import {readJson} from '#lib'
import {type Day, endOfTime} from '#thai'
import type {PersonnelFileEntryTable} from '../tables.ts'
import type {EntryDetails, PersonnelEntry} from './entry.ts'
import {entryKinds, findEntryKind} from './entry-kind.ts'

const parseEntryRow = (row: PersonnelFileEntryTable): PersonnelEntry => ({
  ...row,
  details: readJson<EntryDetails>(row.details),
})

/**
 * Lists an official's entries of the given types that start by `until`, in recording order and including superseded
 * rows. Later name changes are included too, because they reveal the earlier name. The caller must check which types
 * the user may see.
 */
export async function listOfficialEntries(
  db: Reader,
  officialId: string,
  kinds: readonly string[],
  until: Day = endOfTime,
): Promise<PersonnelEntry[]> {
  if (kinds.length === 0) return []
  const rows = await queryStartedEntries(db, {officialId, until})
  const erased = rows.flatMap(({kind, removed, entryId}) =>
    removed === 1 && findEntryKind(kind)?.erased ? [entryId] : [],
  )
  return rows
    .filter(({kind, entryId}) => kinds.includes(kind) && !erased.includes(entryId))
    .map(parseEntryRow)
    .sort((a, b) => (a.id < b.id ? -1 : 1))
}

/**
 * Loads an official's entries of all types, because an official has so few that this is faster than filtering by type
 * in SQL.
 */
const queryStartedEntries = cachedQuery((db: Reader, {officialId, until}: {officialId: string; until: Day}) =>
  db
    .selectFrom('officialEntry')
    .selectAll()
    .where('officialId', '=', officialId)
    .where(sql<SqlBool>`(coalesce(valid_from, '') <= ${until} or kind = 'name')`),
)

/** The contracts of each of these officials, without superseded versions, sorted by start date. */
export const loadContractEntries = (db: Reader, officialIds: string[]) =>
  loadValidEntriesByOfficial(db, officialIds, 'contract')

/** Loads the valid entries of one type for these officials, grouped by official ID and sorted by start date. */
export async function loadValidEntriesByOfficial(
  db: Reader,
  officialIds: string[],
  kind: string,
): Promise<Map<string, PersonnelEntry[]>> {
  const rows = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialEntry')
      .selectAll()
      .where('officialId', 'in', batch)
      .where('kind', '=', kind)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom'),
  )
  return Map.groupBy(rows.map(parseEntryRow), ({officialId}) => officialId)
}

/** The valid entries of one kind that begin on a day, for all these officials. */
export async function listEntriesStartingOn(
  db: Reader,
  officialIds: string[],
  kind: string,
  validFrom: string,
): Promise<PersonnelEntry[]> {
  const rows = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialEntry')
      .selectAll()
      .where('officialId', 'in', batch)
      .where('kind', '=', kind)
      .where('validFrom', '=', validFrom)
      .where('supersededAt', 'is', null),
  )
  return rows.map(parseEntryRow)
}

/** Finds the current version of an entry in an official's personnel file, ignoring superseded versions. */
export async function findCurrentEntry(
  db: Reader,
  officialId: string,
  kind: string,
  entryId: string,
): Promise<PersonnelEntry | undefined> {
  const row = await db
    .selectFrom('officialEntry')
    .selectAll()
    .where('entryId', '=', entryId)
    .where('officialId', '=', officialId)
    .where('kind', '=', kind)
    .where('supersededAt', 'is', null)
    .executeTakeFirst()
  return row && parseEntryRow(row)
}

/** Returns those of the given entry IDs that still have a valid row. */
export async function filterValidEntryIds(db: Reader, entryIds: string[]): Promise<Set<string>> {
  const rows = await readInBatches(entryIds, (batch) =>
    db.selectFrom('officialEntry').select('entryId').where('entryId', 'in', batch).where('supersededAt', 'is', null),
  )
  return new Set(rows.map(({entryId}) => entryId))
}

/** Returns those of the given entry IDs that an order wrote. Such an entry has the same ID as the order's line. */
export async function findEntryIdsWrittenByOrders(db: Reader, entryIds: string[]): Promise<Set<string>> {
  const lines = db
    .selectFrom('personnelOrderLine')
    .select('id')
    .where('id', 'in', ['', ...entryIds])
  return new Set((await lines.execute()).map(({id}) => id))
}

export const insertEntry = (db: Writer, {details, ...row}: PersonnelEntry) =>
  db
    .insertInto('officialEntry')
    .values({...row, details: JSON.stringify(details)})
    .execute()

/**
 * Inserts personnel file entries whose IDs the caller has chosen, as a personnel order does. An ID may have been used
 * before, by an entry that was withdrawn for correction. The new row then gets that entry's next version number.
 */
export const insertEntryVersions = (db: Writer, rows: PersonnelFileEntryTable[]) =>
  inBatches(rows, async (batch) => {
    const ids = batch.map(({entryId}) => entryId)
    const earlier = await db
      .selectFrom('officialEntry')
      .select(['entryId', 'version'])
      .where('entryId', 'in', ids)
      .orderBy('version')
      .execute()
    const last = new Map(earlier.map(({entryId, version}) => [entryId, version]))
    await insertMany(
      db,
      'officialEntry',
      batch.map((row) => ({...row, version: (last.get(row.entryId) ?? 0) + 1})),
    )
  })

/** Marks a row as superseded. @returns whether it was still valid */
export async function supersedeEntry(
  db: Writer,
  id: string,
  by: {at: string; name: string; removed?: {reason: string}},
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('officialEntry')
    .set({
      supersededAt: by.at,
      supersededByName: by.name,
      ...(by.removed ? {removed: 1, reason: by.removed.reason} : {}),
    })
    .where('id', '=', id)
    .where('supersededAt', 'is', null)
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Marks several entry rows, which the transaction has already read, as superseded. */
export const supersedeEntries = (db: Writer, ids: string[], by: {at: string; name: string}) =>
  db
    .updateTable('officialEntry')
    .set({supersededAt: by.at, supersededByName: by.name})
    .where('id', 'in', ids)
    .where('supersededAt', 'is', null)
    .execute()

/**
 * Builds the query for the IDs of the personnel file entries that the user may see, excluding family entries. Each
 * entry type requires permission to read a particular field of the official.
 */
export function visibleEntryIds(db: Reader, ability: Ability) {
  const allowed = entryKinds
    .filter(({narrow}) => !narrow)
    .map(
      ({name, reads}): Expression<SqlBool> =>
        sql<SqlBool>`(official_entry.kind = ${name} and ${visible(ability, 'read', 'Official', 'official', reads)})`,
    )
  return db
    .selectFrom('officialEntry')
    .innerJoin('official', 'official.id', 'officialEntry.officialId')
    .select('officialEntry.entryId as id')
    .where(sql<SqlBool>`(${sql.join(allowed, sql` or `)})`)
}

/** Builds the query for the IDs of the confidential family entries that the user may see. */
export const selectVisibleFamilyEntryIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('officialEntry')
    .innerJoin('official', 'official.id', 'officialEntry.officialId')
    .select('officialEntry.entryId as id')
    .where('officialEntry.kind', '=', 'family')
    .where(visible(ability, 'read', 'OfficialFamily', 'official'))

/** Loads the type of each entry, by entry ID. The audit trail uses the type as the entry's name. */
export async function loadEntryKindsById(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await readInBatches(ids, (batch) =>
    db.selectFrom('officialEntry').select(['entryId', 'kind']).where('entryId', 'in', batch).where('version', '=', 1),
  )
  return new Map(rows.map(({entryId, kind}) => [entryId, kind]))
}

/** Loads the name change entries of these officials, including superseded rows, grouped by official ID and unsorted. */
export async function loadNameChangeEntries(db: Reader, officialIds: string[]): Promise<Map<string, PersonnelEntry[]>> {
  const rows = await readInBatches(officialIds, (batch) =>
    db.selectFrom('officialEntry').selectAll().where('officialId', 'in', batch).where('kind', '=', 'name'),
  )
  return Map.groupBy(rows.map(parseEntryRow), ({officialId}) => officialId)
}

export const findEntryOwner = (db: Reader, entryId: string) =>
  db
    .selectFrom('officialEntry')
    .innerJoin('official', 'official.id', 'officialEntry.officialId')
    .select(['official.id', 'official.unitId', 'officialEntry.kind'])
    .where('officialEntry.entryId', '=', entryId)
    .executeTakeFirst()
