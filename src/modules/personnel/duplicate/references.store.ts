// Reads and writes the rows of all modules that name an official, by the list in `references.ts`.
import {sql} from 'kysely'
import {anyTable, type Reader, type Table, type Writer} from '#core'
import {dependents, type Reference, references} from './references.ts'

type Row = Record<string, unknown>

/** Rows that prevent a merger or a voiding, and rows that it deletes. No row of a silent reference is among them. */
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

/** A row is found by its official and period, because not every table has an id. */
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

/** Gives everything of one official to another, and deletes him. */
export async function moveReferences(db: Writer, from: string, to: string): Promise<void> {
  for (const reference of references) if (!reference.appendOnly) await rename(db, reference, from, to)
  await deleteNaming(db, 'official', 'id', from)
}

/** Deletes an official with his file. Its documents must have been removed. */
export async function deleteWithFile(db: Writer, id: string): Promise<void> {
  for (const reference of references) {
    if (reference.group === 'cleared') await rename(db, reference, id, null)
    if (reference.group === 'file') await deleteNaming(db, reference.table, reference.column, id)
  }
  await deleteNaming(db, 'official', 'id', id)
}
