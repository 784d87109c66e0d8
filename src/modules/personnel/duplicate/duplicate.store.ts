// Finds possible duplicate personnel files, and reads and writes the rows of all modules that refer to an official, as
// listed in `references.ts`.

import {sql} from 'kysely'
import {type Ability, anyTable, cachedRows, type Reader, rowById, type Table, visible, type Writer} from '#core'
import {sortKey} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import {dependents, type Reference, references} from './references.ts'

export type Person = Pick<OfficialRow, 'firstName' | 'surname' | 'birthDate'>

/** Returns a key that is equal for people with the same name and birth date, ignoring their title. */
export const personKey = ({firstName, surname, birthDate}: Person): string =>
  `${sortKey(firstName, surname)} ${birthDate}`

/**
 * Finds all files with the same name and birth date as any of these people, grouped by `buildNamesakeKey`. It applies
 * no permission filter.
 */
export async function namesakesOf(db: Reader, people: readonly Person[]): Promise<Map<string, OfficialRow[]>> {
  if (people.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .selectAll()
    .where('sortKey', 'in', [...new Set(people.map(({firstName, surname}) => sortKey(firstName, surname)))])
    .where('birthDate', 'in', [...new Set(people.map(({birthDate}) => birthDate))])
    .execute()
  return Map.groupBy(rows as OfficialRow[], personKey)
}

const mostListed = 100

const closable = (db: Reader, ability: Ability) =>
  db.selectFrom('official').where(visible(ability, 'erase', 'Official', 'official'))

/** The other files with this name or this birthday. */
export const filesLike = async (db: Reader, ability: Ability, {id, sortKey, birthDate}: OfficialRow) =>
  (await closable(db, ability)
    .selectAll()
    .where('id', '<>', id)
    .where((where) => where.or({sortKey, birthDate}))
    .orderBy('id')
    .limit(mostListed)
    .execute()) as OfficialRow[]

/** The files that share both name and birthday, in groups, each with the oldest file first. */
export async function allNamesakes(db: Reader, ability: Ability): Promise<OfficialRow[][]> {
  const shared = closable(db, ability)
    .select('sortKey')
    .groupBy(['sortKey', 'birthDate'])
    .having(({fn}) => fn.countAll(), '>', 1)
  const keys = (await cachedRows(db, shared.orderBy('sortKey').limit(mostListed))).map((row) => row.sortKey)
  const rows = await closable(db, ability)
    .selectAll()
    .where('sortKey', 'in', ['', ...keys])
    .orderBy('sortKey')
    .orderBy('id')
    .execute()
  return [...Map.groupBy(rows as OfficialRow[], personKey).values()].filter((group) => group.length > 1)
}

/** The ids of the dated rows that orders wrote for these officials. */
export async function rowsOrdered(db: Reader, officialIds: string[]): Promise<Set<string>> {
  const lines = db.selectFrom('personnelOrderLine').select(['id', 'backId']).where('officialId', 'in', officialIds)
  return new Set((await lines.execute()).flatMap(({id, backId}) => [id, backId]))
}

/** The documents of a file and of its entries. */
export async function documentIdsOf(db: Reader, officialId: string): Promise<string[]> {
  const entries = db.selectFrom('officialEntry').select('entryId').where('officialId', '=', officialId)
  const files = db
    .selectFrom('file')
    .select('id')
    .where((where) => where('subjectId', '=', officialId).or('subjectId', 'in', entries))
  return (await files.execute()).map(({id}) => id)
}

export const accountIdOf = async (db: Reader, officialId: string): Promise<string | undefined> =>
  (await db.selectFrom('account').select('id').where('officialId', '=', officialId).executeTakeFirst())?.id

/** Lists the former files that were merged into these officials' files. It applies no permission filter. */
export const mergedInto = (db: Reader, officialIds: string[]) =>
  db
    .selectFrom('formerFile')
    .selectAll()
    .where('officialId', 'in', ['', ...officialIds])
    .orderBy('id')
    .execute()

export const formerFileById = (db: Reader, id: string) => rowById(db, 'formerFile', id)


type Row = Record<string, unknown>

/**
 * The rows that prevent a merger or voiding (`refused`), and those that it deletes (`dropped`). References in the
 * `cleared` and `uncleared` groups, which may be secret, never appear.
 */
export type Obstacles = {
  refused: {group: Reference['group']; why: 'both' | 'appendOnly' | 'used'}[]
  dropped: {reference: Reference; row: Row}[]
}

const rowsNaming = (db: Reader, {table, column = ''}: {table: Table; column?: string}, id: unknown): Promise<Row[]> =>
  anyTable(db)
    .selectFrom(table as 'any')
    .selectAll()
    .where(column, '=', id)
    .execute()

const isUnfinished = ({unfinished}: Reference, row: Row): boolean =>
  unfinished !== undefined && Object.entries(unfinished).every(([column, value]) => row[column] === value)

export async function obstaclesToMerger(db: Reader, keptId: string, otherId: string): Promise<Obstacles> {
  const found: Obstacles = {refused: [], dropped: []}
  for (const reference of references) {
    const {group, onePer, ifBoth, appendOnly} = reference
    const others = onePer || appendOnly ? await rowsNaming(db, reference, otherId) : []
    if (appendOnly && others.length > 0) found.refused.push({group, why: 'appendOnly'})
    if (!onePer || others.length === 0) continue
    for (const kept of await rowsNaming(db, reference, keptId)) {
      const other = others.find((row) => onePer.every((column) => row[column] === kept[column]))
      if (!other) continue
      const row = [other, kept].find((each) => isUnfinished(reference, each)) ?? (ifBoth === 'keep' && other)
      if (row) found.dropped.push({reference, row})
      else found.refused.push({group, why: 'both'})
    }
  }
  return found
}

export async function obstaclesToVoiding(db: Reader, id: string): Promise<Obstacles> {
  const found: Obstacles = {refused: [], dropped: []}
  for (const reference of references.filter(({group}) => !['file', 'cleared', 'uncleared'].includes(group)))
    for (const row of await rowsNaming(db, reference, id))
      if (isUnfinished(reference, row)) found.dropped.push({reference, row})
      else found.refused.push({group: reference.group, why: 'used'})
  return found
}

const deleteNaming = (db: Writer, table: Table, column: string, id: unknown) =>
  anyTable(db)
    .deleteFrom(table as 'any')
    .where(column, '=', id)
    .execute()

async function deleteDependents(db: Writer, table: Table, {id}: Row): Promise<void> {
  for (const dependent of dependents[table] ?? []) {
    for (const row of await rowsNaming(db, dependent, id)) await deleteDependents(db, dependent.table, row)
    await deleteNaming(db, dependent.table, dependent.column ?? '', id)
  }
}

/**
 * Deletes the rows that a merger or voiding drops, with their dependents. A row is identified by its official and its
 * `onePer` columns, because not every table has an ID.
 */
export async function deleteDropped(db: Writer, dropped: Obstacles['dropped']): Promise<void> {
  for (const {reference, row} of dropped.toReversed()) {
    const {table, column, onePer = ['id']} = reference
    await deleteDependents(db, table, row)
    await anyTable(db)
      .deleteFrom(table as 'any')
      .where((where) => where.and(Object.fromEntries([column, ...onePer].map((name) => [name, row[name]]))))
      .execute()
  }
}

function rename(db: Writer, {table, column, inText}: Reference, from: string, to: string | null) {
  const rows = anyTable(db).updateTable(table as 'any')
  return inText
    ? rows
        .set(column, sql`replace(${sql.ref(column)}, ${from}, ${to})`)
        .where(column, 'like', `%${from}%`)
        .execute()
    : rows.set(column, to).where(column, '=', from).execute()
}

/** Points all references to the official `from` at the official `to`, and deletes `from`. */
export async function moveReferences(db: Writer, from: string, to: string): Promise<void> {
  for (const reference of references) if (!reference.appendOnly) await rename(db, reference, from, to)
  await deleteNaming(db, 'official', 'id', from)
}

/** Deletes an official with the rows of their personnel file. The file's documents must be removed first. */
export async function deleteWithFile(db: Writer, id: string): Promise<void> {
  for (const reference of references) {
    if (reference.group === 'cleared') await rename(db, reference, id, null)
    if (reference.group === 'file') await deleteNaming(db, reference.table, reference.column, id)
  }
  await deleteNaming(db, 'official', 'id', id)
}
