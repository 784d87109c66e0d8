// Reads the units of a province from a table, with the unit that each belongs to and the one it reports to.
import {type Message, type Problem, Refusal} from '#lib'
import {sheetLimits} from '#lib/sheets'
import {parseCsvSheets} from '#lib/sheets/parse'
import {cleanCell, formatRowPositions, type ParsedTable, readTable, type TableRow} from '#lib/tables'
import {arabicDigits, cleanText} from '#thai'
import {type Unit, type UnitKind, unitKinds} from './unit.ts'
import {type UnitImportField, unitImportFormat} from './unit-table-form.ts'

/**
 * A line of the table. `parent` and `reportsTo` are names of units in the table or else in the register. Without a
 * `parent` the unit is at the top; without `reportsTo` it reports to its parent.
 */
export type UnitImportRow = {
  name: string
  abbreviation: string | null
  parent: string | null
  reportsTo: string | null
  ministry: string
  kind: UnitKind
}

type NumberedUnitRow = UnitImportRow & {row: number}
type RowProblemAt = {row: number; reason: string; values?: Message['values']; other?: number}

/**
 * Validates the rows of a unit import, and sorts them so that each unit follows the units that it belongs or reports
 * to.
 * @throws Refusal invalid for duplicate units or abbreviations, unknown or ambiguous parents, and cycles. Each error's
 * `field` is its row number.
 */
export function parseUnitImportRows(
  {rows, reading: {sheets}}: ParsedTable<UnitImportField>,
  known: readonly Unit[],
): UnitImportRow[] {
  const items = rows.map(rowOf)
  const problems = [
    ...rows.flatMap((row) => [...wrongCells(row)]),
    ...findDuplicates(items),
    ...unknownUnits(items, known),
  ]
  if (problems.length > 0) throw refusal(problems, sheets)
  return sortParentsFirst(items, sheets).map(({row: _, ...line}) => line)
}

/**
 * Parses a province's units from a CSV file that needs no clarification from a user, such as the file shipped with
 * Mukda. The parser requires `today`, but any value works because the file contains no dates.
 */
export const parseUnitsCsv = (bytes: Uint8Array): UnitImportRow[] =>
  parseUnitImportRows(readTable(parseCsvSheets(bytes, sheetLimits), unitImportFormat, {today: '2000-01-01'}), [])

const rowOf = ({place, values}: TableRow<UnitImportField>): NumberedUnitRow => ({
  row: place,
  name: values.name ?? '',
  abbreviation: values.abbreviation || null,
  parent: values.parent || null,
  reportsTo: values.reports_to || null,
  ministry: values.ministry ?? '',
  kind: values.kind as UnitKind,
})

const maxCellLength = 255

function* wrongCells({place: row, values, written, problems}: TableRow<UnitImportField>): Generator<RowProblemAt> {
  for (const {field, heading: column} of unitImportFormat.columns) {
    const text = values[field] ?? ''
    const value = cleanCell(written[field])
    if (field === 'kind' && text === '') yield {row, reason: 'kind', values: {kind: value, kinds: unitKinds.join(', ')}}
    else if (problems.some((each) => each.column === column)) yield {row, reason: 'cell', values: {column, value}}
    else if (text.length > maxCellLength) yield {row, reason: 'tooLong', values: {column, longest: maxCellLength}}
    else if (text === '' && (field === 'name' || field === 'ministry')) yield {row, reason: `${field}Missing`}
  }
}

const identity = ({name, parent}: NumberedUnitRow): string =>
  `${normaliseUnitName(name)} < ${normaliseUnitName(parent ?? '')}`

/** Normalises a unit name for comparison by removing whitespace and converting Thai digits. */
export const normaliseUnitName = (text: string): string => arabicDigits(cleanText(text)).replace(/\s/g, '')

/**
 * Creates a lookup of registered units by name or abbreviation. Closed units are returned only if no open unit matches.
 */
export function createRegisteredUnitFinder(known: readonly Unit[]): (name: string) => Unit[] {
  const names = Map.groupBy(known, ({name}) => normaliseUnitName(name))
  const abbreviations = Map.groupBy(known, ({abbreviation}) => normaliseUnitName(abbreviation ?? ''))
  return (name) => {
    const all = names.get(normaliseUnitName(name)) ?? abbreviations.get(normaliseUnitName(name)) ?? []
    const open = all.filter(({closedOn}) => closedOn === null)
    return open.length > 0 ? open : all
  }
}

/** Finds repeated lines. Units may share a name if their parents differ, but abbreviations must be unique. */
function findDuplicates(rows: readonly NumberedUnitRow[]): RowProblemAt[] {
  const problems: RowProblemAt[] = []
  const names = new Map<string, number>()
  const abbreviations = new Map<string, number>()
  for (const item of rows) {
    const {row, name, abbreviation} = item
    const before = names.get(identity(item))
    if (before !== undefined && name !== '') problems.push({row, reason: 'nameTwice', values: {name}, other: before})
    names.set(identity(item), row)
    if (abbreviation === null) continue
    const other = abbreviations.get(normaliseUnitName(abbreviation))
    if (other !== undefined) problems.push({row, reason: 'abbreviationTwice', values: {abbreviation}, other})
    abbreviations.set(normaliseUnitName(abbreviation), row)
  }
  return problems
}

/** Groups the imported rows by unit name. A parent's name must match exactly one row. */
function byName(rows: readonly NumberedUnitRow[]): Map<string, NumberedUnitRow[]> {
  return Map.groupBy(rows, ({name}) => normaliseUnitName(name))
}

function unknownUnits(rows: readonly NumberedUnitRow[], known: readonly Unit[]): RowProblemAt[] {
  const inRegister = createRegisteredUnitFinder(known)
  const named = byName(rows)
  return rows.flatMap(({row, parent, reportsTo}) =>
    [parent, reportsTo].flatMap((name): RowProblemAt[] => {
      if (name === null) return []
      const count = (named.get(normaliseUnitName(name)) ?? inRegister(name)).length
      if (count === 1) return []
      return [{row, reason: count === 0 ? 'parentUnknown' : 'parentSeveral', values: {name}}]
    }),
  )
}

/**
 * Sorts imported units so that parents come before their children.
 * @throws Refusal if the `parent` links or the `reportsTo` links form a cycle
 */
function sortParentsFirst(rows: readonly NumberedUnitRow[], sheets: readonly string[]): NumberedUnitRow[] {
  const named = byName(rows)
  const rowOf = (name: string | null) => (name === null ? null : (named.get(normaliseUnitName(name))?.[0] ?? null))
  const parentOf = ({parent}: NumberedUnitRow) => rowOf(parent)
  const superiorOf = ({parent, reportsTo}: NumberedUnitRow) => rowOf(reportsTo ?? parent)
  const circular = rows.filter(
    (each) => isCircular(each, parentOf, rows.length) || isCircular(each, superiorOf, rows.length),
  )
  if (circular.length > 0)
    throw refusal(
      circular.map(({row, name}) => ({row, reason: 'circle', values: {name}})),
      sheets,
    )
  const depth = (each: NumberedUnitRow): number => {
    const parent = parentOf(each)
    return parent ? depth(parent) + 1 : 0
  }
  return rows.toSorted((one, other) => depth(one) - depth(other))
}

function isCircular(
  row: NumberedUnitRow,
  above: (row: NumberedUnitRow) => NumberedUnitRow | null,
  maxSteps: number,
): boolean {
  let current = above(row)
  for (let step = 0; current && step < maxSteps; step += 1) {
    if (current === row) return true
    current = above(current)
  }
  return false
}

function refusal(rowProblems: readonly RowProblemAt[], sheets: readonly string[]): Refusal {
  const problems: Problem[] = rowProblems.map(({row, reason, values, other = row}) => ({
    field: formatRowPositions([row], sheets),
    message: {
      key: `workbook.units.${reason}`,
      values: {...values, line: formatRowPositions([row], sheets), row: formatRowPositions([other], sheets)},
    },
  }))
  return new Refusal('invalid', {key: 'workbook.units.refused', values: {count: problems.length}}, problems)
}
