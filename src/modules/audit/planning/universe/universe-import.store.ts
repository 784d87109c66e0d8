import {type Ability, lockRow, type Reader, visible, type Writer} from '#core'
import type {UniverseImportTable} from '../../tables.ts'

export const visibleUniverseImport = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<UniverseImportTable | undefined> =>
  db
    .selectFrom('universeImport')
    .selectAll()
    .where('universeImport.id', '=', id)
    .where(visible(ability, 'read', 'UniverseImport', 'universeImport'))
    .executeTakeFirst()

export const lockedUniverseImport = (db: Writer, id: string): Promise<UniverseImportTable | undefined> =>
  lockRow(db, db.selectFrom('universeImport').selectAll().where('id', '=', id)).executeTakeFirst()

export const insertUniverseImport = (db: Writer, row: UniverseImportTable) =>
  db.insertInto('universeImport').values(row).execute()

export const updateUniverseImport = (
  db: Writer,
  {id, version}: UniverseImportTable,
  changes: Partial<UniverseImportTable>,
) =>
  db
    .updateTable('universeImport')
    .set({...changes, version: version + 1})
    .where('id', '=', id)
    .execute()

export const deleteUniverseImport = (db: Writer, id: string) =>
  db.deleteFrom('universeImport').where('id', '=', id).execute()
