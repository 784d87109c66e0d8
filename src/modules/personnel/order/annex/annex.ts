// The annex of an order (บัญชีแนบท้าย) as a workbook, with one row of changes per official.

import type {Message, Problem} from '#lib'
import {cleanCell, type TableRow} from '#lib/tables'
import {rowSchema} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import {inferPositionTypeFromLevel, type PositionType, readPositionLevel} from '../../position/position-level.ts'
import {type ListImportColumns, mergeRowProblems, type RowProblem} from '../../workbook/list-import.ts'
import {contractRenewalLineFields, orderLineFields, validateLineTypeAndLevel} from '../line/line.fields.ts'
import type {OrderLineInput} from '../line/line.ts'
import {type OrderAction, orderPath} from '../order.ts'
import {buildRenewalOrderLine} from '../renewal/renewal.ts'

export const annexesPath = (orderId: string): string => `${orderPath(orderId)}/annexes`

export const annexHeadings = {
  nationalId: 'เลขประจำตัวประชาชน',
  name: 'ชื่อและนามสกุล',
  otherOffice: 'หน่วยงานนอกจังหวัด',
  toUnitId: 'หน่วยงานใหม่',
  toPositionTitle: 'ตำแหน่งใหม่',
  toPositionNumber: 'เลขที่ตำแหน่งใหม่',
  toPositionType: 'ประเภทตำแหน่งใหม่',
  toPositionLevel: 'ระดับใหม่',
  toSalary: 'เงินเดือนใหม่',
  toDepartment: 'กรมที่รับโอน',
  toRegisterKeeper: 'ผู้เก็บทะเบียนประวัติใหม่',
  toPayer: 'ผู้เบิกจ่ายเงินเดือนใหม่',
  untilOn: 'ถึงวันที่',
  contractNumber: 'เลขที่สัญญาใหม่',
  consent: 'หนังสือยินยอม',
} as const
export type AnnexField = keyof typeof annexHeadings

const postingColumns: AnnexField[] = [
  'toUnitId',
  'toPositionTitle',
  'toPositionNumber',
  'toPositionType',
  'toPositionLevel',
  'toSalary',
  'consent',
]

/**
 * The columns of an order's annex workbook for each personnel action. `says` lists the columns, and `needs` lists those
 * that must be filled in. Orders that appoint an acting official have no workbook, because their entries are added one
 * by one.
 */
const columnsByAction: Partial<Record<OrderAction, {says: AnnexField[]; needs: AnnexField[]}>> = {
  instate: {says: postingColumns, needs: []},
  relocate: {says: postingColumns, needs: []},
  transfer: {says: [...postingColumns, 'toDepartment', 'toRegisterKeeper', 'toPayer'], needs: []},
  'move-out': {says: ['otherOffice'], needs: ['otherOffice']},
  'move-in': {says: ['otherOffice', ...postingColumns], needs: []},
  promote: {says: postingColumns, needs: ['toPositionLevel']},
  'probation-passed': {says: [], needs: []},
  'probation-failed': {says: [], needs: []},
  second: {says: ['toUnitId', 'toPositionTitle', 'untilOn', 'consent'], needs: ['untilOn']},
  salary: {says: ['toSalary'], needs: ['toSalary']},
  resign: {says: [], needs: []},
  retire: {says: [], needs: []},
  'end-contract': {says: [], needs: []},
  renew: {says: ['untilOn', 'contractNumber'], needs: ['untilOn']},
}

/**
 * Returns the spreadsheet columns for importing an order's annex (its list of officials). Returns null if orders with
 * this action have no annex.
 */
export function getAnnexColumnsForAction(action: OrderAction): ListImportColumns<AnnexField> | null {
  const fields = columnsByAction[action]
  if (!fields) return null
  const headings = (['nationalId', 'name', ...fields.says] as const).map((field) => [field, annexHeadings[field]])
  return {headings: Object.fromEntries(headings), required: ['name', ...fields.needs]}
}

/** All columns recognised in an annex, including two that offices use but the example workbook omits. */
export type ParsedAnnexField = AnnexField | 'surname' | 'toPlace'
export type AnnexRow = TableRow<ParsedAnnexField>
export type AnnexOfficialFinder = (nationalId: string, name: string) => {id: string} | RowProblem

export const formatAnnexRowName = ({values: {name, surname}}: AnnexRow): string =>
  [name, surname].filter(Boolean).join(' ')

const newLine = rowSchema(orderLineFields, validateLineTypeAndLevel)
const renewalLine = rowSchema(contractRenewalLineFields).transform(buildRenewalOrderLine)

/** Reads a row as a line of the order, or returns everything that is wrong with it. */
export function readAnnexRow(action: OrderAction, row: AnnexRow, personNamed: AnnexOfficialFinder) {
  const {values, written} = row
  const found: RowProblem[] = []
  const person = personNamed(values.nationalId ?? '', formatAnnexRowName(row))
  if ('problem' in person && !row.problems.some(({column}) => column === annexHeadings.nationalId)) found.push(person)
  const input = {...values, officialId: 'id' in person ? person.id : 'x'}
  // In the consent column a dash means 'no', whereas an empty cell means unknown.
  if (cleanCell(written.consent) === '-') input.consent = 'no'
  if (values.toPositionLevel) {
    const read = readPositionLevel(values.toPositionLevel, (values.toPositionType || null) as PositionType | null)
    if (read.ok) input.toPositionLevel = read.level
    else found.push({column: annexHeadings.toPositionLevel, problem: read.problem, todo: read.hint})
    if (read.ok && !inferPositionTypeFromLevel(read.level)) input.toPositionType ||= read.type ?? ''
  }
  const read = action === 'renew' ? renewalLine.safeParse(input) : newLine.safeParse(input)
  const problems = mergeRowProblems(row, [
    ...found,
    ...(read.success ? [] : zodErrorToFieldErrors(read.error).map(toAnnexCellProblem)),
  ])
  return problems.length === 0 && read.success ? {given: read.data as OrderLineInput} : {problems}
}

/** Converts a form field's problem to a problem in the corresponding annex column. */
export const toAnnexCellProblem = ({field, message}: Problem): RowProblem => ({
  column: annexHeadings[field === 'officialId' ? 'name' : (field as AnnexField)] ?? annexHeadings.name,
  problem: message,
  todo: null,
})

/** Maps order validation messages to the annex column they concern. Other problems are shown in the name column. */
const columnByMessage: readonly [RegExp, AnnexField][] = [
  [/salary/i, 'toSalary'],
  [/until|endsBefore|contractRuns|farAhead/, 'untilOn'],
  [/officeMissing/, 'otherOffice'],
  [/placeMissing/, 'toUnitId'],
  [/problem\.level/, 'toPositionLevel'],
  [/problem\.post/, 'toPositionNumber'],
]

export const orderMessageToAnnexProblem = (message: Message): RowProblem => {
  const [, field = 'name'] = columnByMessage.find(([pattern]) => pattern.test(message.key)) ?? []
  return toAnnexCellProblem({field, message})
}
