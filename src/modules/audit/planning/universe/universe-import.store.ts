import {type Ability, cached, lockRow, type Reader, visible, type Writer} from '#core'
import {agenciesById} from '../../agencies.ts'
import type {AuditableTable, UniverseImportTable} from '../../tables.ts'
import {listYearAuditables} from './auditable.store.ts'
import {auditableIdentityKey} from './auditable.ts'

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

export const lockUniverseImport = (db: Writer, id: string): Promise<UniverseImportTable | undefined> =>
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

/**
 * Lists the previous year's auditable areas that have not been copied to or entered in this year, except those of
 * closed agencies.
 */
export async function listUncopiedLastYearAuditables(
  db: Reader,
  unitId: string,
  year: number,
): Promise<AuditableTable[]> {
  const known = await agenciesById(db)
  const here = await listYearAuditables(db, unitId, year)
  const taken = new Set(here.flatMap((row) => [auditableIdentityKey(row), ...(row.copiedFrom ? [row.copiedFrom] : [])]))
  const before = await listYearAuditables(db, unitId, year - 1)
  return before.filter(
    (row) => known.get(row.agencyId)?.closedOn === null && !taken.has(row.id) && !taken.has(auditableIdentityKey(row)),
  )
}

export const hasUncopiedLastYearAuditables = cached(
  async (db, unitId: string, year: number) => (await listUncopiedLastYearAuditables(db, unitId, year)).length > 0,
)
