// Compares the rows of a DPIS or SEIS export with the personnel register.

import {formatCellAsText} from '#lib/sheets'
import {type CellProblem, type ImportTableDefinition, isBlankOrDash, type TableRow} from '#lib/tables'
import {type Day, isSameNormalisedText, normaliseIdentifierNumber, readNationalId} from '#thai'
import {type OfficialRow, readOfficialField} from '../official/official-row.ts'
import {inferPositionTypeFromLevel} from '../position/position-level.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {type PersonnelColumnField, personnelColumnHeading} from '../workbook/columns.ts'
import {
  alternativePersonnelHeadings,
  buildPersonnelImportFormat,
  type PersonnelImportField,
} from '../workbook/officials-form.ts'
import {canStaffCategoryHaveLevel} from '../workbook/position-vocabulary.ts'
import {type CellParseResult, validCell} from '../workbook/read-cell.ts'
import {readFirstNameCell, readNationalIdCell, readSurnameCell, readTitleCell} from '../workbook/read-person.ts'
import {readLevelCell, readPositionTypeCell, readSalaryCell} from '../workbook/read-position.ts'
import {createRowCellReader} from '../workbook/row-cells.ts'
import type {ImportUnit} from '../workbook/unit-lookup.ts'

export const maxComparedRows = 10_000

/**
 * The fields that are compared. `positionLevel` combines position type and level, such as `วิชาการ ชำนาญการ`, because
 * neither can change alone.
 */
export const comparedFields = [
  'title',
  'firstName',
  'surname',
  'birthDate',
  'enteredOn',
  'personnelType',
  'positionNumber',
  'positionTitle',
  'positionLevel',
  'positionSince',
  'unitId',
  'salary',
  'education',
  'status',
] as const
export type ComparedField = (typeof comparedFields)[number]

export const isComparedField = (about: string): about is ComparedField =>
  comparedFields.some((field) => field === about)

/**
 * The headings of an export's status column. DPIS exports status codes, whose meaning the user is asked once. `สถานภาพ`
 * is excluded because in DPIS it means marital status.
 */
const statusHeadings = {
  perhaps: /^perstatus$/,
  also: alternativePersonnelHeadings.status.filter((heading) => heading !== 'สถานภาพ'),
}

/**
 * Defines the columns of a DPIS or SEIS export. They follow the personnel workbook, but only the national ID is
 * required.
 */
export function buildComparisonImportFormat(
  units: readonly ImportUnit[],
  today: Day,
): ImportTableDefinition<PersonnelImportField> {
  const {columns, ...form} = buildPersonnelImportFormat(units, today)
  return {
    ...form,
    maxRows: maxComparedRows,
    columns: columns
      .filter(({field}) => field !== 'phone' && field !== 'email')
      .map((column) => ({
        ...column,
        needed: column.field === 'nationalId',
        ...(column.field === 'status' && statusHeadings),
      })),
  }
}

/**
 * An official's field values as strings, for comparison with an external system's export. Dates are `YYYY-MM-DD`, pay
 * is in satang, and an empty value is ''.
 */
export type ComparedValues = Partial<Record<ComparedField, string>>

/**
 * A parsed row of a DPIS or SEIS export. `values` omits missing and unreadable cells. A row that is not `sound`, for
 * example with an invalid national ID, is not compared.
 */
export type ExternalOfficialRow = {
  place: number
  nationalId: string | null
  sound: boolean
  values: ComparedValues
  problems: CellProblem[]
}

export function parseExternalOfficialRow(row: TableRow<PersonnelImportField>): ExternalOfficialRow {
  const {cell, has, take, problems} = createRowCellReader(row)
  const of = (
    field: PersonnelColumnField,
    read: (text: string) => CellParseResult<string | number | null> = validCell,
  ) => {
    const value = has(field) ? take(field, isBlankOrDash(cell(field)) ? validCell('') : read(cell(field))) : undefined
    return value === undefined ? undefined : String(value ?? '')
  }
  const title = of('title', (text) => readTitleCell(text, ''))
  function level(): string | undefined {
    if (!has('positionLevel') || !canStaffCategoryHaveLevel(cell('personnelType'))) return
    const written = take('positionType', readPositionTypeCell(cell('positionType')))
    const read = take('positionLevel', readLevelCell(cell('positionLevel'), written ?? null))
    return read
      ? `${written ?? read.type ?? inferPositionTypeFromLevel(read.level) ?? ''} ${read.level}`
      : read === null
        ? ''
        : undefined
  }
  const values: ComparedValues = Object.fromEntries(
    Object.entries({
      title,
      firstName: of('firstName', (text) => readFirstNameCell(text, title || null)),
      surname: of('surname', readSurnameCell),
      birthDate: of('birthDate'),
      enteredOn: of('enteredOn'),
      personnelType: of('personnelType') || undefined,
      positionNumber: of('positionNumber', (text) => validCell(normaliseIdentifierNumber(text))),
      positionTitle: of('positionTitle'),
      positionLevel: level(),
      positionSince: of('positionSince'),
      unitId: cell('group') || of('unit') || undefined,
      salary: of('salary', readSalaryCell),
      education: of('education'),
      status: of('status') || undefined,
    }).filter(([, value]) => value !== undefined),
  )
  const id = readNationalId(cell('nationalId') || formatCellAsText(row.written.nationalId))
  if (!id.ok && !row.alone) take('nationalId', readNationalIdCell(cell('nationalId')))
  const sound = id.ok && !row.alone && !problems.some(({column}) => column === personnelColumnHeading('nationalId'))
  return {place: row.place, nationalId: id.ok ? id.id : null, sound, values, problems}
}

export const readComparedRegisterValue = (row: OfficialRow, field: ComparedField): string =>
  field === 'positionLevel'
    ? row.positionLevel
      ? `${row.positionType} ${row.positionLevel}`
      : ''
    : String(readOfficialField(row, field) ?? '')

/**
 * Whether the register's value (`ours`) matches the export's (`theirs`). An office matches any group within it, and a
 * level without a position type, such as ต้น, matches any type.
 */
export function matchesExternalValue(
  field: ComparedField,
  ours: string,
  theirs: string,
  directory: UnitDirectory,
): boolean {
  if (field === 'unitId') return ours === theirs || directory.get(ours)?.officeId === theirs
  if (field === 'positionLevel' && theirs.startsWith(' ')) return ours.endsWith(theirs)
  if (field === 'positionNumber') return normaliseIdentifierNumber(ours) === theirs
  // Accept a match on the level of education alone. The national personnel system (DPIS) may store just the level,
  // whereas Mukda's value continues with the name of the degree.
  if (field === 'education' && ours.startsWith(`${theirs} `)) return true
  return ours === theirs || isSameNormalisedText(ours, theirs)
}

export const listExportDifferences = (row: OfficialRow, values: ComparedValues, directory: UnitDirectory) =>
  comparedFields.flatMap((about) => {
    const ours = readComparedRegisterValue(row, about)
    const theirs = values[about]
    return theirs === undefined || matchesExternalValue(about, ours, theirs, directory) ? [] : [{about, ours, theirs}]
  })
