import type {Caller, Deps, Tx} from '#core'
import {conflict, invalidField, notFound, readJson} from '#lib'
import type {Table} from '#lib/tables'
import {unitDirectory, unitsFor, unitVocabularies} from '#modules/personnel'
import {type About, dropTable, type Intake, type Taken} from '#services/imports'
import {agenciesById} from '../../agencies.ts'
import {countYear} from '../../audit-year.store.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import type {UniverseImportTable} from '../../tables.ts'
import {columnsOf, newRow, openYear} from './auditable.actions.ts'
import {auditables, auditablesOfYear} from './auditable.store.ts'
import {sameness, universePath} from './auditable.ts'
import {mostRows} from './universe-columns.ts'
import {
  deleteUniverseImport,
  insertUniverseImport,
  lockedUniverseImport,
  updateUniverseImport,
  visibleUniverseImport,
} from './universe-import.store.ts'
import {readUniverse, type UniverseRow, universeForm} from './universe-reading.ts'

/** Builds an import event. The event belongs to the audit unit, because the import record is temporary. */
const eventOf = (verb: string, {unitId}: UniverseImportTable) => ({
  type: `audit.universe-import.${verb}`,
  subject: 'AuditUnit',
  subjectId: unitId,
  unitId,
})

export const rowsOf = ({content}: Pick<UniverseImportTable, 'content'>): UniverseRow[] =>
  readJson<UniverseRow[]>(content)

export const countRows = (rows: readonly UniverseRow[]) => ({
  new: rows.filter(({outcome}) => outcome === 'new').length,
  same: rows.filter(({outcome}) => outcome === 'same').length,
  refused: rows.filter(({outcome}) => outcome === 'refused').length,
})

/** The maximum size of an import's preview, which is stored in one database row. */
const mostBytes = 12 * 1024 * 1024

/**
 * Builds the definition of the spreadsheet import for the audit universe.
 * @throws Refusal forbidden
 */
export async function universeIntake({db}: Deps, {ability}: Caller, {year}: About): Promise<Intake> {
  const {id: unitId} = await ownAuditUnit(db, ability, 'draft', 'Auditable')
  const units = unitsFor((await unitDirectory(db)).values(), () => true)
  return {
    office: {area: 'audit', unitId},
    from: {label: 'audit.import.title', href: `${universePath}/import?year=${year}`},
    form: {...universeForm(unitVocabularies(units).unit), target: {fiscalYear: Number(year)}},
    async take(tx, taken, table) {
      await saveImport(tx, {...taken, unitId, year: Number(year)}, table)
      return {location: `${universePath}/imports/${taken.id}`}
    },
  }
}

type Sent = Taken & {unitId: string; year: number}

/**
 * Stores the parsed rows of a spreadsheet, so that the user can preview them before importing.
 * @throws Refusal conflict; invalid at `file`
 */
async function saveImport(tx: Tx, {id, name, again, unitId, year}: Sent, table: Table): Promise<void> {
  const before = again ? await importFor(tx, id) : null
  await openYear(tx, unitId, year)
  const known = new Map((await auditablesOfYear(tx.db, unitId, year)).map((each) => [sameness(each), each]))
  const rows = readUniverse(table, await agenciesById(tx.db), known)
  const content = JSON.stringify(rows)
  if (Buffer.byteLength(content) > mostBytes) throw tooMuch()
  const row: UniverseImportTable = {
    id,
    unitId,
    fiscalYear: year,
    fileName: name.slice(0, 200),
    content,
    state: 'read',
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
    version: 1,
  }
  if (before) await updateUniverseImport(tx.db, before, {content})
  else await insertUniverseImport(tx.db, row)
  tx.record({...eventOf('read', row), after: {file: row.fileName, fiscalYear: year, rows: rows.length}})
}

const tooMuch = () => invalidField('file', 'audit.import.tooMuch', {most: mostRows.toLocaleString('en')})

async function importFor(tx: Tx, id: string): Promise<UniverseImportTable> {
  const seen = await visibleUniverseImport(tx.db, tx.ability, id)
  const row = seen && (await lockedUniverseImport(tx.db, id))
  if (!row) throw notFound()
  if (row.state === 'applied') throw conflict('audit.import.appliedAlready')
  return row
}

/** Adds all of an import's new areas to the year, or none. Areas that were added since the preview are skipped. */
export async function applyImport(tx: Tx, id: string, version: number | null): Promise<{count: number}> {
  const row = await importFor(tx, id)
  if (version !== null && version !== row.version) throw conflict('table.problem.readMeanwhile')
  const basis = await openYear(tx, row.unitId, row.fiscalYear)
  const open = await agenciesById(tx.db)
  const known = new Set((await auditablesOfYear(tx.db, row.unitId, row.fiscalYear)).map(sameness))
  const fresh = rowsOf(row).flatMap((each) => {
    if (each.outcome !== 'new' || known.has(sameness(each.input))) return []
    const agency = open.get(each.input.agencyId)
    if (!agency || agency.closedOn !== null) throw conflict('audit.import.agencyGone')
    return [newRow(row.unitId, row.fiscalYear, columnsOf(each.input, agency, basis))]
  })
  await auditables.insertAll(tx, fresh)
  await countYear(tx.db, row.unitId, row.fiscalYear)
  await updateUniverseImport(tx.db, row, {state: 'applied'})
  tx.record({...eventOf('applied', row), after: {fiscalYear: row.fiscalYear, created: fresh.length}})
  return {count: fresh.length}
}

export async function discardImport(tx: Tx, id: string): Promise<void> {
  const row = await importFor(tx, id)
  tx.require('draft', 'Auditable', row)
  await dropTable(tx, id)
  await deleteUniverseImport(tx.db, id)
  tx.record({...eventOf('discarded', row), before: {file: row.fileName}})
}
