import {type Ability, lockRow, type Reader, visible, type Writer} from '#core'
import {cacheFor} from '#lib'
import {agenciesById} from '../../agencies.ts'
import type {AuditableTable, UniverseImportTable} from '../../tables.ts'
import {auditablesOfYear} from './auditable.store.ts'
import {sameness} from './auditable.ts'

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

// Finds what a year's universe can still copy from the previous year.

/** Items of the previous year that this year does not have, copied or typed. Items of closed agencies are left out. */
export async function leftToCopy(
  db: Reader,
  ability: Ability,
  unitId: string,
  year: number,
): Promise<AuditableTable[]> {
  const known = await agenciesById(db, ability)
  const here = await auditablesOfYear(db, unitId, year)
  const taken = new Set(here.flatMap((row) => [sameness(row), ...(row.copiedFrom ? [row.copiedFrom] : [])]))
  const before = await auditablesOfYear(db, unitId, year - 1)
  return before.filter(
    (row) => known.get(row.agencyId)?.closedOn === null && !taken.has(row.id) && !taken.has(sameness(row)),
  )
}

/** Cached for each directory of agencies until one of the two years changes. */
const cache = cacheFor<object, Promise<boolean>>(50)

type Year = {fiscalYear: number; things: number; stamp: number}

/** Whether there is anything left to copy. Read again only when that may have changed. */
export async function someLeftToCopy(
  db: Reader,
  ability: Ability,
  unitId: string,
  {years, year}: {years: readonly Year[]; year: Year},
): Promise<boolean> {
  const before = years.find(({fiscalYear}) => fiscalYear === year.fiscalYear - 1)
  if (before === undefined || before.things === 0) return false
  const agencies = await agenciesById(db, ability)
  const key = `${unitId} ${year.fiscalYear} ${before.stamp} ${year.stamp}`
  return cache(agencies, key, async () => (await leftToCopy(db, ability, unitId, year.fiscalYear)).length > 0)
}
