// Finds possible duplicate personnel files, and reads and writes the rows of all modules that refer to an official, as
// listed in `references.ts`.

import {sql} from 'kysely'
import {
  type Ability,
  asUntypedDatabase,
  type Reader,
  rowById,
  runQueryWithCache,
  type TableName,
  visible,
  type Writer,
} from '#core'
import {sortKey} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import {cascadeDeleteChildTables, columnsReferencingOfficials, type OfficialReference} from './references.ts'

export type NameAndBirthDate = Pick<OfficialRow, 'firstName' | 'surname' | 'birthDate'>

/** Returns a key that is equal for people with the same name and birth date, ignoring their title. */
export const buildNameAndBirthDateKey = ({firstName, surname, birthDate}: NameAndBirthDate): string =>
  `${sortKey(firstName, surname)} ${birthDate}`

/**
 * Finds all files with the same name and birth date as any of these people, grouped by `buildNameAndBirthDateKey`. It applies
 * no permission filter.
 */
export async function findFilesByNameAndBirthDate(
  db: Reader,
  people: readonly NameAndBirthDate[],
): Promise<Map<string, OfficialRow[]>> {
  if (people.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .selectAll()
    .where('sortKey', 'in', [...new Set(people.map(({firstName, surname}) => sortKey(firstName, surname)))])
    .where('birthDate', 'in', [...new Set(people.map(({birthDate}) => birthDate))])
    .execute()
  return Map.groupBy(rows as OfficialRow[], buildNameAndBirthDateKey)
}

const maxListed = 100

const selectMergeableFiles = (db: Reader, ability: Ability) =>
  db.selectFrom('official').where(visible(ability, 'erase', 'Official', 'official'))

/** The other files with this name or this birthday. */
export const findFilesSharingNameOrBirthDate = async (
  db: Reader,
  ability: Ability,
  {id, sortKey, birthDate}: OfficialRow,
) =>
  (await selectMergeableFiles(db, ability)
    .selectAll()
    .where('id', '<>', id)
    .where((where) => where.or({sortKey, birthDate}))
    .orderBy('id')
    .limit(maxListed)
    .execute()) as OfficialRow[]

/** The files that share both name and birthday, in groups, each with the oldest file first. */
export async function listPossibleDuplicateFileGroups(db: Reader, ability: Ability): Promise<OfficialRow[][]> {
  const shared = selectMergeableFiles(db, ability)
    .select('sortKey')
    .groupBy(['sortKey', 'birthDate'])
    .having(({fn}) => fn.countAll(), '>', 1)
  const keys = (await runQueryWithCache(db, shared.orderBy('sortKey').limit(maxListed))).map((row) => row.sortKey)
  const rows = await selectMergeableFiles(db, ability)
    .selectAll()
    .where('sortKey', 'in', ['', ...keys])
    .orderBy('sortKey')
    .orderBy('id')
    .execute()
  return [...Map.groupBy(rows as OfficialRow[], buildNameAndBirthDateKey).values()].filter((group) => group.length > 1)
}

/** The ids of the dated rows that orders wrote for these officials. */
export async function findRowIdsWrittenByOrders(db: Reader, officialIds: string[]): Promise<Set<string>> {
  const lines = db.selectFrom('personnelOrderLine').select(['id', 'backId']).where('officialId', 'in', officialIds)
  return new Set((await lines.execute()).flatMap(({id, backId}) => [id, backId]))
}

/** Lists the IDs of the documents attached to an official's personnel file or to any entry in it. */
export async function listOfficialDocumentIds(db: Reader, officialId: string): Promise<string[]> {
  const entries = db.selectFrom('officialEntry').select('entryId').where('officialId', '=', officialId)
  const files = db
    .selectFrom('file')
    .select('id')
    .where((where) => where('subjectId', '=', officialId).or('subjectId', 'in', entries))
  return (await files.execute()).map(({id}) => id)
}

export const findOfficialAccountId = async (db: Reader, officialId: string): Promise<string | undefined> =>
  (await db.selectFrom('account').select('id').where('officialId', '=', officialId).executeTakeFirst())?.id

/** Lists the former files that were merged into these officials' files. It applies no permission filter. */
export const listFilesMergedInto = (db: Reader, officialIds: string[]) =>
  db
    .selectFrom('formerFile')
    .selectAll()
    .where('officialId', 'in', ['', ...officialIds])
    .orderBy('id')
    .execute()

/**
 * Lists the rows of the entries that repeat an entry of the other file. Of two identical entries, the one that has an
 * attachment or was written by an order stays.
 */
export async function listRepeatedEntryRowIds(db: Reader, keptId: string, otherId: string): Promise<string[]> {
  const rows = await db
    .selectFrom('officialEntry as entry')
    .select(['id', 'officialId', 'kind', 'validFrom', 'validTo', 'details'])
    .select(({exists, or, selectFrom}) =>
      or([
        exists(selectFrom('file').select('file.id').whereRef('file.subjectId', '=', 'entry.entryId')),
        exists(selectFrom('personnelOrderLine as line').select('line.id').whereRef('line.id', '=', 'entry.entryId')),
      ]).as('isNeeded'),
    )
    .where('officialId', 'in', [keptId, otherId])
    .where('supersededAt', 'is', null)
    .orderBy('id')
    .execute()
  const groups = Map.groupBy(rows, ({kind, validFrom, validTo, details}) => [kind, validFrom, validTo, details].join())
  return [...groups.values()].flatMap((same) => {
    const pair = [otherId, keptId].flatMap((id) => same.find(({officialId}) => officialId === id) ?? [])
    return (pair.length === 2 && pair.find(({isNeeded}) => !Number(isNeeded))?.id) || []
  })
}

export const findMergedOrVoidedFile = (db: Reader, id: string) => rowById(db, 'formerFile', id)

type Row = Record<string, unknown>

/**
 * The database rows that prevent merging or voiding a personnel file (`refused`), and the rows that would be deleted
 * (`dropped`). References from records that may be secret are never listed.
 */
export type FileMergeOrVoidObstacles = {
  refused: {group: OfficialReference['group']; why: 'both' | 'appendOnly' | 'used'}[]
  dropped: {reference: OfficialReference; row: Row}[]
}

const findReferencingRows = (
  db: Reader,
  {table, column = ''}: {table: TableName; column?: string},
  id: unknown,
): Promise<Row[]> =>
  asUntypedDatabase(db)
    .selectFrom(table as 'any')
    .selectAll()
    .where(column, '=', id)
    .execute()

const isUnfinished = ({unfinished}: OfficialReference, row: Row): boolean =>
  unfinished !== undefined && Object.entries(unfinished).every(([column, value]) => row[column] === value)

export async function findMergerObstacles(
  db: Reader,
  keptId: string,
  otherId: string,
): Promise<FileMergeOrVoidObstacles> {
  const found: FileMergeOrVoidObstacles = {refused: [], dropped: []}
  for (const reference of columnsReferencingOfficials) {
    const {group, onePer, ifBoth, appendOnly} = reference
    const others = onePer || appendOnly ? await findReferencingRows(db, reference, otherId) : []
    if (appendOnly && others.length > 0) found.refused.push({group, why: 'appendOnly'})
    if (!onePer || others.length === 0) continue
    for (const kept of await findReferencingRows(db, reference, keptId)) {
      const other = others.find((row) => onePer.every((column) => row[column] === kept[column]))
      if (!other) continue
      const row = [other, kept].find((each) => isUnfinished(reference, each)) ?? (ifBoth === 'keep' && other)
      if (row) found.dropped.push({reference, row})
      else found.refused.push({group, why: 'both'})
    }
  }
  return found
}

export async function findVoidingObstacles(db: Reader, id: string): Promise<FileMergeOrVoidObstacles> {
  const found: FileMergeOrVoidObstacles = {refused: [], dropped: []}
  for (const reference of columnsReferencingOfficials.filter(
    ({group}) => !['file', 'cleared', 'uncleared'].includes(group),
  ))
    for (const row of await findReferencingRows(db, reference, id))
      if (isUnfinished(reference, row)) found.dropped.push({reference, row})
      else found.refused.push({group: reference.group, why: 'used'})
  return found
}

const deleteReferencingRows = (db: Writer, table: TableName, column: string, id: unknown) =>
  asUntypedDatabase(db)
    .deleteFrom(table as 'any')
    .where(column, '=', id)
    .execute()

async function deleteDependents(db: Writer, table: TableName, {id}: Row): Promise<void> {
  for (const dependent of cascadeDeleteChildTables[table] ?? []) {
    for (const row of await findReferencingRows(db, dependent, id)) await deleteDependents(db, dependent.table, row)
    await deleteReferencingRows(db, dependent.table, dependent.column ?? '', id)
  }
}

/**
 * Deletes the rows that are discarded when a personnel file is merged into another or voided, together with their child
 * rows. Not every table has an ID column, so a row is matched by its official and the key columns in `onePer`.
 */
export async function deleteRowsOnFileMergeOrVoid(
  db: Writer,
  dropped: FileMergeOrVoidObstacles['dropped'],
): Promise<void> {
  for (const {reference, row} of dropped.toReversed()) {
    const {table, column, onePer = ['id']} = reference
    await deleteDependents(db, table, row)
    await asUntypedDatabase(db)
      .deleteFrom(table as 'any')
      .where((where) => where.and(Object.fromEntries([column, ...onePer].map((name) => [name, row[name]]))))
      .execute()
  }
}

function replaceReference(db: Writer, {table, column, inText}: OfficialReference, from: string, to: string | null) {
  const rows = asUntypedDatabase(db).updateTable(table as 'any')
  return inText
    ? rows
        .set(column, sql`replace(${sql.ref(column)}, ${from}, ${to})`)
        .where(column, 'like', `%${from}%`)
        .execute()
    : rows.set(column, to).where(column, '=', from).execute()
}

/** Points all references to the official `from` at the official `to`, and deletes `from`. */
export async function moveOfficialReferences(db: Writer, from: string, to: string): Promise<void> {
  for (const reference of columnsReferencingOfficials)
    if (!reference.appendOnly) await replaceReference(db, reference, from, to)
  await deleteReferencingRows(db, 'official', 'id', from)
}

/**
 * Deletes an official with the rows of their personnel file. The file's documents must be removed first. If exactly one
 * other file has the same name and birth date, the silent references pass to it, as they would in a merger.
 */
export async function deleteOfficialWithFile(db: Writer, row: OfficialRow): Promise<void> {
  const {id} = row
  const namesakes = (await findFilesByNameAndBirthDate(db, [row])).get(buildNameAndBirthDateKey(row)) ?? []
  const [other, third] = namesakes.filter((each) => each.id !== id)
  const otherId = other && !third ? other.id : null
  for (const reference of columnsReferencingOfficials) {
    if (reference.group === 'cleared' || (reference.group === 'uncleared' && otherId))
      await replaceReference(db, reference, id, otherId)
    if (reference.group === 'file') await deleteReferencingRows(db, reference.table, reference.column, id)
  }
  await deleteReferencingRows(db, 'official', 'id', id)
}
