// Parses a workbook of staff positions. Each row yields either a position to add, or a list of its errors with hints on
// how to fix them.

import type {Message, Problem} from '#lib'
import {cleanCell, formatRowPositions, type ImportRowNote, type ParsedTable, type TableRow} from '#lib/tables'
import {type Day, toIdentifierComparisonKey} from '#thai'
import {rowSchema} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import {type ListImportColumns, mergeRowProblems, type RowProblem} from '../workbook/list-import.ts'
import {newPositionFields, type PositionInput, validatePositionLevels} from './position.fields.ts'
import {positionsPath} from './position.ts'
import {inferPositionTypeFromLevel, positionTypes, readPositionLevel} from './position-level.ts'

export const positionImportsPath = `${positionsPath}/imports`
export const positionImportPath = (id: string): string => `${positionImportsPath}/${id}`
export const createPositionsFromOfficialsPath = `${positionsPath}/from-officials`
export const applyPositionImportJobName = 'personnel.apply-positions'

export const positionImportHeadings = {
  kind: 'ประเภทบุคลากร',
  number: 'เลขที่ตำแหน่ง',
  title: 'ชื่อตำแหน่ง',
  positionType: 'ประเภทตำแหน่ง',
  levelLow: 'ระดับต่ำสุด',
  levelHigh: 'ระดับสูงสุด',
  unitId: 'หน่วยงาน',
  ministry: 'กระทรวง',
  department: 'กรม',
  administration: 'ราชการส่วน',
  registerKeeper: 'ผู้เก็บทะเบียนประวัติ',
  payer: 'ผู้เบิกจ่ายเงินเดือน',
  since: 'มีผลตั้งแต่',
} as const
export type PositionImportField = keyof typeof positionImportHeadings
export type ParsedPositionField = PositionImportField | 'group'
export const positionImportFields = Object.keys(positionImportHeadings) as PositionImportField[]
export const positionImportColumns: ListImportColumns<PositionImportField> = {
  headings: positionImportHeadings,
  required: ['kind', 'number', 'title', 'unitId', 'ministry', 'department'],
}

export type NewImportedPosition = PositionInput & {since: Day | null}
export type AcceptedPositionRow = {row: number; post: NewImportedPosition; unit: string}
export type RejectedPositionRow = {row: number; number: string; title: string; problems: RowProblem[]}

/**
 * The stored preview of a position import. Each `row` is a row's position in the workbook; previews from earlier
 * releases have no `sheets`.
 */
export type PositionImportPreview = {accepted: AcceptedPositionRow[]; refused: RejectedPositionRow[]; sheets?: string[]}

/** What is needed besides the file: the names of units, and the numbers in use. */
export type PositionImportContext = {
  unitName(id: string): string
  isUsed(post: Pick<PositionInput, 'kind' | 'department' | 'number'>): boolean
  /** Whether the register already has this position with the same values. */
  isKnown?(post: PositionInput): boolean
}

export const positionIdentityKey = ({
  kind,
  department,
  number,
}: {
  kind: string
  department: string
  number: string
}): string => [kind, department, toIdentifierComparisonKey(number)].join('\n')

/** Converts a workbook row to the input of the position form, inferring a missing position type from the level. */
function formInputOf({values}: TableRow<ParsedPositionField>) {
  const input = {...values, unitId: values.group || values.unitId}
  for (const field of ['levelLow', 'levelHigh'] as const) {
    const type = positionTypes.find((each) => each === input.positionType) ?? null
    const read = readPositionLevel(values[field] ?? '', type)
    if (!read.ok) continue
    input[field] = read.level
    input.positionType ||= read.type ?? inferPositionTypeFromLevel(read.level) ?? ''
  }
  return input
}

const newPosition = rowSchema(newPositionFields, validatePositionLevels)

/** Separates posts to add from rows with problems. If two rows have the same number, the second is wrong. */
export function checkPositionRows(
  {rows, reading: {sheets}}: Pick<ParsedTable<ParsedPositionField>, 'rows'> & {reading: {sheets: string[]}},
  context: PositionImportContext,
  today: Day,
): PositionImportPreview & {known: ImportRowNote[]} {
  const known: ImportRowNote[] = []
  const accepted: AcceptedPositionRow[] = []
  const refused: RejectedPositionRow[] = []
  const seen = new Map<string, number>()
  for (const each of rows) {
    const {place: row, written} = each
    const read = newPosition.safeParse(formInputOf(each))
    const problems = mergeRowProblems(
      each,
      read.success || each.alone ? [] : zodErrorToFieldErrors(read.error).map(rowProblem),
    )
    const {since} = read.success ? read.data : {since: null}
    if (since !== null && since > today)
      problems.push(rowProblem({field: 'since', message: {key: 'position.problem.dayAhead', values: {today}}}))
    if (read.success && problems.length === 0 && context.isKnown?.(read.data)) {
      known.push({place: row, name: `${read.data.number} ${read.data.title}`})
      continue
    }
    if (read.success) {
      const key = positionIdentityKey(read.data)
      const before = seen.get(key)
      if (before !== undefined) problems.push(numberProblem('twice', {row: formatRowPositions([before], sheets)}))
      else if (context.isUsed(read.data)) problems.push(numberProblem('used', {number: read.data.number}))
      else seen.set(key, row)
    }
    if (read.success && problems.length === 0)
      accepted.push({row, post: read.data, unit: context.unitName(read.data.unitId)})
    else refused.push({row, number: cleanCell(written.number), title: cleanCell(written.title), problems})
  }
  return {accepted, refused, sheets, known}
}

const numberProblem = (why: 'twice' | 'used', values: Message['values']): RowProblem => ({
  column: positionImportHeadings.number,
  problem: {key: `positionImport.problem.${why}`, values},
  todo: {key: `positionImport.todo.${why}`},
})

const rowProblem = ({field, message}: Problem): RowProblem => ({
  column: positionImportHeadings[field as PositionImportField] ?? '',
  problem: message,
  todo: {key: `positionImport.todo.${todoOf(field, message.key)}`},
})

function todoOf(field: string, key: string): string {
  if (key === 'form.required') return 'fill'
  if (['positionType', 'levelLow', 'levelHigh', 'since', 'kind', 'administration'].includes(field)) return field
  return 'correct'
}
