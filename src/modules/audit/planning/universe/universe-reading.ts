// Parses a spreadsheet of the audit universe: the accepted values of its columns, and the outcome of each row.

import {translator} from '#core'
import {
  buildAllowedValuesMatcher,
  type ColumnAllowedValues,
  cleanCell,
  decodeRowPosition,
  type ImportTableDefinition,
  type ParsedTable,
  type TableRow,
} from '#lib/tables'
import {
  addAlreadyExistsRowNote,
  type ColumnProblem,
  collectColumnProblems,
  listDifferingFields,
} from '#services/imports'
import {rowSchema} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import type {Agency} from '../../agencies.ts'
import {budgetSources} from '../plan/planning-basis.ts'
import {type AuditableInput, auditableFields, validateAuditableBudget} from './auditable.fields.ts'
import {auditableIdentityKey, auditableKinds} from './auditable.ts'
import {
  followedUpFindingsColumn,
  maxUniverseImportRows,
  type UniverseField,
  universeColumns,
} from './universe-columns.ts'

const columnsRead = [...universeColumns, followedUpFindingsColumn]

/** One row of an import, with either its parsed values or its validation errors. */
export type UniverseImportRow = {row: number; sheet?: string; name: string; agency: string} & (
  | {outcome: 'new' | 'same'; input: AuditableInput}
  | {outcome: 'refused'; problems: ColumnProblem[]}
)

/**
 * Builds the accepted values of an import column from their Thai and English labels, because an export can be in either
 * language.
 */
export const buildBilingualAllowedValues = (key: string, values: readonly string[]): ColumnAllowedValues =>
  buildAllowedValuesMatcher(
    key,
    values.map((value) => ({
      value,
      label: translator('th')(`${key}.${value}`),
      also: [translator('en')(`${key}.${value}`)],
    })),
  )

export function buildUniverseImportDefinition(units: ColumnAllowedValues): ImportTableDefinition<UniverseField> {
  /**
   * Finds the unit named in the sheet's agency column. Several offices may have a sub-unit (group) of the same name.
   * The cell must then name the office too, because the sheet has no separate column for groups.
   */
  const read: ColumnAllowedValues['read'] = (name, within) => {
    const unit = units.read(name, within)
    const isSeveral = typeof unit !== 'string' && unit.problem.key === 'workbook.unit.several'
    return isSeveral ? {problem: {key: 'audit.import.agencySeveral', values: {name}}, hint: null} : unit
  }
  const labels: Partial<Record<UniverseField, ColumnAllowedValues>> = {
    agencyId: {...units, read},
    // A spreadsheet may group its rows under subheadings. These can name the agency, but are never read as the type of
    // auditable area. If the sheet gives no types, the user is asked to choose one for all rows.
    kind: {...buildBilingualAllowedValues('audit.auditable.kind', auditableKinds), inLine: () => []},
    budgetSource: buildBilingualAllowedValues('audit.source', budgetSources),
  }
  const columns = columnsRead.map((column) => ({...column, kind: labels[column.field] ?? column.kind}))
  return {name: 'universe', maxRows: maxUniverseImportRows, columns}
}

/** Reads an amount from a cell, rounding a numeric value such as a formula's result to whole satang. */
const readAmount = ({values, written}: TableRow, field: UniverseField) =>
  typeof written[field] === 'number' ? written[field].toFixed(2) : values[field]

/**
 * Returns how many of a spreadsheet row's `open` audit findings are not tracked in Mukda. `followed` is the cell text
 * that gives the number that are tracked.
 */
const countUntrackedFindings = (open: number, followed = ''): number =>
  /^\d+$/.test(followed) ? Math.max(0, open - Number(followed)) : open

const auditableRow = rowSchema(auditableFields, validateAuditableBudget)

const duplicateRowProblem = {field: 'name', message: {key: 'audit.import.twice'}}

/**
 * Validates each row of a spreadsheet and classifies it as new, existing or rejected. `known` holds the year's existing
 * areas, keyed by `auditableIdentityKey`.
 */
export function parseUniverseTable(
  {rows, reading}: ParsedTable<UniverseField>,
  agencies: ReadonlyMap<string, Agency>,
  known: ReadonlyMap<string, object>,
): UniverseImportRow[] {
  const seen = new Set<string>()
  return rows.map((row) => {
    const {values, written} = row
    const agency = agencies.get(values.agencyId ?? '')?.name ?? cleanCell(written.agencyId)
    const payload = {...decodeRowPosition(row.place, reading.sheets), name: cleanCell(written.name), agency}
    const amounts = {budget: readAmount(row, 'budget'), disbursed: readAmount(row, 'disbursed')}
    const {data, error} = auditableRow.safeParse({...values, ...amounts})
    const problems = collectColumnProblems(
      row,
      columnsRead,
      error ? zodErrorToFieldErrors(error) : seen.has(auditableIdentityKey(data)) ? [duplicateRowProblem] : [],
    )
    if (!data || problems.length > 0) return {...payload, outcome: 'refused', problems}
    const input = {
      ...data,
      openFindings: data.openFindings && countUntrackedFindings(data.openFindings, values.followed),
    }
    seen.add(auditableIdentityKey(input))
    const stored = known.get(auditableIdentityKey(input))
    if (stored)
      addAlreadyExistsRowNote(
        reading,
        {place: row.place, name: payload.name},
        columnsRead,
        listDifferingFields({...input, name: null}, stored),
      )
    return {...payload, outcome: stored ? 'same' : 'new', input}
  })
}
