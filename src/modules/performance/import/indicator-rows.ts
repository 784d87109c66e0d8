import {hasChangedFields} from '#core'
import {cleanCell, decodeRowPosition, type ParsedTable, type TableRow} from '#lib/tables'
import {collectColumnProblems} from '#services/imports'
import {formatIndicatorNumber} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {type IndicatorInput, indicatorFields} from '../indicator/indicator.fields.ts'
import {targetFieldNames, validateIndicatorTargets} from '../indicator/indicator.ts'
import {parseYearlyTargets} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {buildIndicatorImportColumns} from './columns.ts'
import {type AgreementImportRow, listClearedColumns, normaliseImportText, parseRowWithFields} from './read-rows.ts'

/**
 * An indicator parsed from a workbook row, in its database form. Fields for which the file has no column are absent.
 */
export type ImportedIndicator = Pick<IndicatorTable, 'name' | 'weight' | 'measure' | 'direction' | 'targets'> &
  Partial<Pick<IndicatorTable, 'dataSource' | 'evidence' | 'ownerOfficialId'>> & {owner: string | null}

/**
 * Returns true if the weights look like fractions of 1, such as 0.4, 0.3 and 0.3, that lost their percent format. The
 * tolerance allows for rounded thirds.
 */
function areFractions(rows: readonly TableRow[]): boolean {
  const total = rows.reduce((sum, {values}) => sum + (Number(values.weight) || 0), 0)
  return Math.abs(total - 1) < 0.025 && !rows.some(({written}) => /%|ร้อยละ/.test(cleanCell(written.weight)))
}

/** Parses each cell separately and keeps the valid values, so that all errors in a row can be reported at once. */
const parseValidCells = (cells: TableRow['values']): Partial<IndicatorInput> =>
  Object.fromEntries(
    Object.entries(indicatorFields).map(([name, {schema}]) => [name, schema.safeParse(cells[name]).data]),
  )

function inferDirection(typed: TableRow['values']) {
  const input = parseValidCells(typed)
  const [first = 0, ...rest] = targetFieldNames.flatMap((name) => input[name] ?? [])
  const last = rest.at(-1)
  return last === undefined ? undefined : last < first ? 'falling' : 'rising'
}

const problemIf = (condition: boolean, field: string, key: string) => (condition ? [{field, message: {key}}] : [])

/** Parses and validates the rows of an indicator workbook. Owners are resolved later, for all rows at once. */
export function parseIndicatorRows(
  {rows, reading}: ParsedTable,
  scale: AgreementScale,
  indicators: readonly IndicatorTable[],
) {
  const columns = buildIndicatorImportColumns(scale)
  const byName = new Map(indicators.map((each) => [normaliseImportText(each.name), each]))
  const seen = new Set<string>()
  const isFraction = areFractions(rows)
  return rows.map((row): AgreementImportRow<ImportedIndicator> => {
    const {values, written} = row
    const key = normaliseImportText(values.name ?? '')
    const before = byName.get(key)
    const stored = Object.fromEntries(
      (before ? parseYearlyTargets(before) : []).map((it, at) => [targetFieldNames[at], formatIndicatorNumber(it)]),
    )
    // Use the unit of measure as written, because a dash is a valid unit for a yes-or-no indicator.
    const typed = {...stored, ...values, measure: cleanCell(written.measure)}
    typed.direction ||= inferDirection(typed) ?? before?.direction
    const {data, problems: inCells} = parseRowWithFields(indicatorFields, typed)
    const problems = collectColumnProblems(row, columns, [
      ...problemIf(isFraction, 'weight', 'agreementImport.fractions'),
      ...problemIf(!typed.direction, 'direction', 'agreementImport.noDirection'),
      ...inCells,
      ...validateIndicatorTargets(parseValidCells(typed), scale),
      ...problemIf(seen.has(key), 'name', 'agreementImport.twice'),
    ])
    seen.add(key)
    const payload = {...decodeRowPosition(row.place, reading.sheets), name: cleanCell(written.name), problems}
    if (!data || problems.length > 0) return {...payload, outcome: 'refused', input: null}
    const {name, weight, measure, direction, dataSource, evidence, owner} = data
    const input = {
      ...{name, weight, measure, direction, owner},
      targets: JSON.stringify(targetFieldNames.flatMap((each) => data[each] ?? [])),
      ...('dataSource' in values && {dataSource}),
      ...('evidence' in values && {evidence}),
      ...('owner' in values && {ownerOfficialId: null}),
    }
    const emptied = listClearedColumns(row, columns, {
      ...stored,
      dataSource: before?.dataSource,
      evidence: before?.evidence,
      owner: before?.ownerOfficialId,
    })
    return {...payload, outcome: before ? 'changed' : 'new', input, emptied}
  })
}

/** Returns true if an imported indicator is identical to the stored indicator. */
export const isIndicatorUnchanged = (
  {owner: _, ...input}: ImportedIndicator,
  before: IndicatorTable | undefined,
): boolean => before !== undefined && !hasChangedFields(before, input)
