import type {Caller, Deps, Tx} from '#core'
import {conflict, invalidField, notFound, readJson} from '#lib'
import type {ParsedTable} from '#lib/tables'
import {buildUnitColumnAllowedValues, loadImportUnits} from '#modules/personnel'
import {deleteUploadedFile, type ImportHandler, type ImportParameters, type UploadReference} from '#services/imports'
import {agenciesById} from '../../agencies.ts'
import {recountYearAuditableAreas} from '../../audit-year.store.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import type {UniverseImportTable} from '../../tables.ts'
import {buildAuditableColumns, buildNewAuditableRow, requireEditableUniverseYear} from './auditable.actions.ts'
import {auditables, listYearAuditables} from './auditable.store.ts'
import {auditableIdentityKey, universePath} from './auditable.ts'
import {maxUniverseImportRows} from './universe-columns.ts'
import {
  deleteUniverseImport,
  insertUniverseImport,
  lockUniverseImport,
  updateUniverseImport,
  visibleUniverseImport,
} from './universe-import.store.ts'
import {buildUniverseImportDefinition, parseUniverseTable, type UniverseImportRow} from './universe-reading.ts'

/** Builds an import event. The event belongs to the audit unit, because the import record is temporary. */
const buildImportEvent = (verb: string, {unitId}: UniverseImportTable) => ({
  type: `audit.universe-import.${verb}`,
  subject: 'AuditUnit',
  subjectId: unitId,
  unitId,
})

export const parseUniverseImportRows = ({content}: Pick<UniverseImportTable, 'content'>): UniverseImportRow[] =>
  readJson<UniverseImportRow[]>(content)

export const countUniverseImportOutcomes = (rows: readonly UniverseImportRow[]) => ({
  new: rows.filter(({outcome}) => outcome === 'new').length,
  same: rows.filter(({outcome}) => outcome === 'same').length,
  refused: rows.filter(({outcome}) => outcome === 'refused').length,
})

/** The maximum size of an import's preview, which is stored in one database row. */
const maxPreviewBytes = 12 * 1024 * 1024

/**
 * Builds the definition of the spreadsheet import for the audit universe.
 * @throws Refusal forbidden
 */
export async function buildUniverseImport(
  {db}: Deps,
  {ability}: Caller,
  {year}: ImportParameters,
): Promise<ImportHandler> {
  const {id: unitId} = await requireOwnAuditUnit(db, ability, 'draft', 'Auditable')
  const units = await loadImportUnits(db)
  return {
    office: {area: 'audit', unitId},
    from: {label: 'audit.import.title', href: `${universePath}/import?year=${year}`},
    form: {
      ...buildUniverseImportDefinition(buildUnitColumnAllowedValues(units).unit),
      target: {fiscalYear: Number(year)},
    },
    async take(tx, taken, table) {
      await saveImport(tx, {...taken, unitId, year: Number(year)}, table)
      return {location: `${universePath}/imports/${taken.id}`}
    },
  }
}

type UploadedTable = UploadReference & {unitId: string; year: number}

/**
 * Stores the parsed rows of a spreadsheet, so that the user can preview them before importing.
 * @throws Refusal conflict; invalid at `file`
 */
async function saveImport(tx: Tx, {id, name, again, unitId, year}: UploadedTable, table: ParsedTable): Promise<void> {
  const before = again ? await lockPendingImport(tx, id) : null
  await requireEditableUniverseYear(tx, unitId, year)
  const known = new Map(
    (await listYearAuditables(tx.db, unitId, year)).map((each) => [auditableIdentityKey(each), each]),
  )
  const rows = parseUniverseTable(table, await agenciesById(tx.db), known)
  const content = JSON.stringify(rows)
  if (Buffer.byteLength(content) > maxPreviewBytes) throw fileTooLarge()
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
  tx.record({...buildImportEvent('read', row), after: {file: row.fileName, fiscalYear: year, rows: rows.length}})
}

const fileTooLarge = () =>
  invalidField('file', 'audit.import.tooMuch', {most: maxUniverseImportRows.toLocaleString('en')})

async function lockPendingImport(tx: Tx, id: string): Promise<UniverseImportTable> {
  const seen = await visibleUniverseImport(tx.db, tx.ability, id)
  const row = seen && (await lockUniverseImport(tx.db, id))
  if (!row) throw notFound()
  if (row.state === 'applied') throw conflict('audit.import.appliedAlready')
  return row
}

/**
 * Validates an import against the current records, and builds the areas that it adds. Areas that were added since the
 * file was read are skipped.
 * @throws Refusal conflict
 */
export async function prepareUniverseImport(tx: Tx, id: string, version: number | null) {
  const row = await lockPendingImport(tx, id)
  if (version !== null && version !== row.version) throw conflict('table.problem.readMeanwhile')
  const basis = await requireEditableUniverseYear(tx, row.unitId, row.fiscalYear)
  const open = await agenciesById(tx.db)
  const known = new Set((await listYearAuditables(tx.db, row.unitId, row.fiscalYear)).map(auditableIdentityKey))
  const fresh = parseUniverseImportRows(row).flatMap((each) => {
    if (each.outcome !== 'new' || known.has(auditableIdentityKey(each.input))) return []
    const agency = open.get(each.input.agencyId)
    if (!agency || agency.closedOn !== null) throw conflict('audit.import.agencyGone')
    return [buildNewAuditableRow(row.unitId, row.fiscalYear, buildAuditableColumns(each.input, agency, basis))]
  })
  return {row, fresh}
}

/** Adds all of an import's new areas to the year, or none. */
export async function applyUniverseImport(tx: Tx, id: string, version: number | null): Promise<{count: number}> {
  const {row, fresh} = await prepareUniverseImport(tx, id, version)
  await auditables.insertAll(tx, fresh)
  await recountYearAuditableAreas(tx.db, row.unitId, row.fiscalYear)
  await updateUniverseImport(tx.db, row, {state: 'applied'})
  tx.record({...buildImportEvent('applied', row), after: {fiscalYear: row.fiscalYear, created: fresh.length}})
  return {count: fresh.length}
}

export async function discardUniverseImport(tx: Tx, id: string): Promise<void> {
  const row = await lockPendingImport(tx, id)
  tx.require('draft', 'Auditable', row)
  await deleteUploadedFile(tx, id)
  await deleteUniverseImport(tx.db, id)
  tx.record({...buildImportEvent('discarded', row), before: {file: row.fileName}})
}
