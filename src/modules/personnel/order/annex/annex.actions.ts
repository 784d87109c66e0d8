// Adds many people to a draft from a workbook. The workbook is read and checked again each time somebody looks at it,
// because the register may have changed meanwhile.

import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, type Keys, orNotFound} from '#lib'
import {
  buildAllowedValuesMatcher,
  type Column,
  type ColumnAllowedValues,
  formatRowPositions,
  type ImportTableDefinition,
  type ParsedTable,
} from '#lib/tables'
import {addRowNote, hashQuestionKey, type ImportHandler, type ImportParameters} from '#services/imports'
import {cleanText} from '#thai'
import {loadImportUnits} from '../../workbook/import-units.store.ts'
import {type ListImportColumns, maxListImportRows, type RowProblem} from '../../workbook/list-import.ts'
import {splitNameAndNationalId} from '../../workbook/name-parts.ts'
import {findUploaderOffice} from '../../workbook/office.ts'
import {alternativePersonnelHeadings} from '../../workbook/officials-form.ts'
import {
  positionLevelVocabulary,
  positionTypeAllowedValues,
  splitLevelFromPositionTitle,
} from '../../workbook/position-vocabulary.ts'
import type {ImportUnit} from '../../workbook/unit-lookup.ts'
import {buildUnitColumnAllowedValues} from '../../workbook/unit-vocabulary.ts'
import {
  lastOrderLineNumber,
  type OrderLineContext,
  requireOrderLineAction,
  rewriteOrderLine,
} from '../line/line.actions.ts'
import {planOrderLines} from '../line/line.plan.ts'
import type {OrderLineInput} from '../line/line.ts'
import type {OrderLineWarning} from '../line/line.warnings.ts'
import {lockDraftOrder} from '../order.actions.ts'
import {insertOrderLines, listOrderLines, orders, resolveOrderAction} from '../order.store.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {
  type AnnexField,
  type AnnexRow,
  annexesPath,
  annexHeadings,
  formatAnnexRowName,
  getAnnexColumnsForAction,
  orderMessageToAnnexProblem,
  type ParsedAnnexField,
  readAnnexRow,
  toAnnexCellProblem,
} from './annex.ts'
import {createAnnexOfficialFinder} from './people.store.ts'

type ColumnSpec = Omit<Column<ParsedAnnexField>, 'field' | 'heading'>

const office = '(?:หน่วยงาน|ส่วนราชการ|สังกัด)'
const post = '(?:ชื่อ)?ตำแหน่ง(?:ในสายงาน|(?:และ)?ระดับ)?'
const place = `${office}(?:และ)?${post}|${post}(?:และ)?${office}`
const newMarker =
  '(?:ใหม่|(?:ที่|หลัง)(?:ได้รับ|ให้|รับ|ไป)?(?:การ)?(?:ย้าย|โอน|เลื่อน|(?:บรรจุและ)?แต่งตั้ง|บรรจุ|ช่วยราชการ)(?:ไป|ใหม่)?)'

/**
 * Builds the patterns that recognise the heading of a column such as 'new position' in an order's annex workbook.
 * Annexes show old and new values side by side, so the heading, or the heading above it, must say 'new'. For a plain
 * heading such as 'position', the import asks the user.
 */
const newValueHeadings = (what: string, ...others: string[]) => ({
  also: [new RegExp(`^(?:${what})${newMarker}$|^(?:${place}|${post}|${office})?${newMarker}(?:${what})$`), ...others],
  perhaps: new RegExp(`^(?:${what})$`),
})

const beginsPost = /(?<!\S)(?:นัก|เจ้า|นาย|ผู้|หัวหน้า|พนักงาน|ปลัด(?!กระทรวง)|นิติกร|พยาบาล|เภสัชกร|ทันตแพทย์|วิศวกร)/
const beginsUnit = /(?<!\S)(?:สำนัก|สนง|ที่ทำการ|ที่ว่าการ|กลุ่ม|ฝ่าย|หน่วย|ศูนย์|กอง|กรม|กระทรวง|โรงพยาบาล)/

/**
 * Splits a cell into office and position, in either order. If no keyword marks the position, the last line is taken as
 * the position.
 */
function splitOfficeAndPosition(cell: string, unit: ColumnAllowedValues) {
  const text = cell
    .split(/[\r\n/]/)
    .map(cleanText)
    .filter(Boolean)
    .join('\n')
  let from = text.search(beginsPost)
  if (from < 0 && typeof unit.read(cleanText(text), '') !== 'string') from = text.lastIndexOf('\n')
  const [title = ''] = from < 0 ? [] : text.slice(from).split(beginsUnit)
  return {toUnitId: text.replace(title, ' '), toPositionTitle: title}
}

const splitTitle: NonNullable<ColumnSpec['split']> = (text, beside) => {
  const parts = splitLevelFromPositionTitle(text, beside('toPositionLevel'))
  return parts && {toPositionTitle: parts.title, toPositionLevel: parts.level}
}

/** Wraps a cell splitter so that `คงเดิม` ('unchanged') and similar wording is read as an empty cell. */
const treatUnchangedAsEmpty =
  (field: ParsedAnnexField, split: ColumnSpec['split']): NonNullable<ColumnSpec['split']> =>
  (text, beside) =>
    /^\(?(?:คง|ตาม|เหมือน|เท่า|ตำแหน่ง|สังกัด|เลขที่|อัตรา|ระดับ)*เดิม\)?$/.test(cleanText(text))
      ? {[field]: ''}
      : (split?.(text, beside) ?? null)

const consentLabels = buildAllowedValuesMatcher('consent', [
  {value: 'yes', label: 'มี', also: ['ยินยอม', '✓', '/']},
  {value: 'no', label: 'ไม่มี', also: ['ไม่ยินยอม']},
])

export function buildOrderAnnexImportFormat(
  {headings, required}: ListImportColumns<AnnexField>,
  units: readonly ImportUnit[],
): ImportTableDefinition<ParsedAnnexField> {
  const {unit} = buildUnitColumnAllowedValues(units)
  const specs: Record<AnnexField, ColumnSpec> = {
    nationalId: {kind: 'nationalId', key: true, also: alternativePersonnelHeadings.nationalId},
    name: {
      kind: 'text',
      key: true,
      also: [...alternativePersonnelHeadings.wholeName, 'ชื่อ', ...alternativePersonnelHeadings.firstName],
      split: splitNameAndNationalId,
    },
    otherOffice: {
      kind: 'term',
      ...('toUnitId' in headings ? {also: ['ย้ายมาจาก', 'สังกัดเดิม']} : newValueHeadings(office, 'ย้ายไป')),
    },
    toUnitId: {kind: unit, ...newValueHeadings(office, 'ย้ายไป', 'ไปช่วยราชการที่')},
    toPositionTitle: {
      kind: 'term',
      ...newValueHeadings(post),
      ...('toPositionLevel' in headings && {split: splitTitle}),
    },
    toPositionNumber: {kind: 'code', ...newValueHeadings('เลข(?:ที่)?ตำแหน่ง|(?:ตำแหน่ง)?เลขที่')},
    toPositionType: {kind: positionTypeAllowedValues, ...newValueHeadings('ประเภท(?:ตำแหน่ง)?|ตำแหน่งประเภท')},
    toPositionLevel: {
      kind: positionLevelVocabulary,
      within: 'toPositionType',
      ...newValueHeadings('(?:ประเภท(?:และ)?)?ระดับ(?:ตำแหน่ง)?'),
    },
    toSalary: {kind: 'money', ...newValueHeadings('(?:อัตรา)?(?:เงินเดือน|ค่าจ้าง|ค่าตอบแทน)(?!ที่.*เลื่อน)', 'ให้ได้รับเงินเดือน')},
    toDepartment: {kind: 'term', ...newValueHeadings('กรม')},
    toRegisterKeeper: {kind: 'term', ...newValueHeadings('ผู้เก็บทะเบียนประวัติ')},
    toPayer: {kind: 'term', ...newValueHeadings('ผู้เบิกจ่าย(?:เงินเดือน)?')},
    untilOn: {kind: 'day', ...newValueHeadings('(?:วัน|วันที่)?สิ้นสุด(?:สัญญา(?:จ้าง)?)?', 'จนถึงวันที่', 'ถึง')},
    contractNumber: {kind: 'code', ...newValueHeadings('เลขที่สัญญา(?:จ้าง)?|สัญญา(?:จ้าง)?เลขที่')},
    consent: {kind: consentLabels, also: ['ความยินยอม', 'การยินยอม']},
  }
  const own = (Object.keys(headings) as AnnexField[]).map((field) => ({
    field,
    heading: headings[field],
    needed: required.includes(field),
    ...specs[field],
    ...(field.startsWith('to') && {split: treatUnchangedAsEmpty(field, specs[field].split)}),
  }))
  const others: Column<ParsedAnnexField>[] = [
    {field: 'surname', heading: 'นามสกุล', also: alternativePersonnelHeadings.surname, kind: 'text', key: true},
  ]
  if ('toUnitId' in headings)
    others.push({
      field: 'toPlace',
      heading: 'หน่วยงานและตำแหน่งใหม่',
      ...newValueHeadings(place),
      kind: 'text',
      gives: ['toUnitId', 'toPositionTitle'],
      split: (text) => splitOfficeAndPosition(text, unit),
    })
  return {
    name: 'annex',
    people: true,
    maxRows: maxListImportRows,
    columns: [...own.slice(0, 2), ...others, ...own.slice(2)],
  }
}

export const annexSubject = 'OrderAnnex'

/**
 * The rows of an annex workbook, grouped by outcome. `present` holds rows that are already in the draft unchanged. Each
 * `row` is a row's position in the workbook.
 */
export type AnnexValidationResult = {
  accepted: AcceptedAnnexRow[]
  present: AcceptedAnnexRow[]
  refused: {row: number; name: string; problems: RowProblem[]}[]
}
export type AcceptedAnnexRow = {row: number; name: string; line: OrderLineTable; warning: OrderLineWarning | undefined}

/**
 * Validates each row of an annex, with the checks for a manually added entry and those for an order before submission.
 */
export async function validateAnnexRows(
  sight: OrderLineContext,
  keys: Pick<Keys, 'index'>,
  order: OrderTable,
  {rows, reading}: ParsedTable<ParsedAnnexField>,
): Promise<AnnexValidationResult> {
  const {db, ability} = sight
  const action = await requireOrderLineAction(db, order)
  const personNamed = await createAnnexOfficialFinder(db, ability, keys, rows)
  const checked: AnnexValidationResult = {accepted: [], present: [], refused: []}
  const refuse = (row: AnnexRow, problems: RowProblem[]) =>
    checked.refused.push({row: row.place, name: formatAnnexRowName(row), problems})
  const read: {row: AnnexRow; given: OrderLineInput}[] = []
  const seen = new Map<string, number>()
  for (const row of rows) {
    const {given: input, problems = []} = readAnnexRow(action, row, personNamed)
    const person = input ? null : personNamed(row.values.nationalId ?? '', formatAnnexRowName(row))
    if (person && 'problem' in person)
      addRowNote(reading, 'unmatched', {place: row.place, name: formatAnnexRowName(row), message: person.problem})
    const before = input && seen.get(input.officialId)
    if (!input) refuse(row, problems)
    else if (before !== undefined) refuse(row, [duplicateRowProblem(formatRowPositions([before], reading.sheets))])
    else {
      seen.set(input.officialId, row.place)
      read.push({row, given: input})
    }
  }
  const inputs = read.map((each) => each.given)
  const planned = await planOrderLines(sight, order, await listOrderLines(db, order.id), inputs)
  for (const [at, {line, warning, isPresent, fieldProblems, problems}] of planned.entries()) {
    const row = read[at]?.row as AnnexRow
    const wrong = [...fieldProblems.map(toAnnexCellProblem), ...problems.map(orderMessageToAnnexProblem)]
    const taken = {row: row.place, name: formatAnnexRowName(row), line, warning}
    if (isPresent) checked.present.push(taken)
    else if (wrong.length > 0) refuse(row, wrong)
    else checked.accepted.push(taken)
  }
  for (const {row: place, name} of checked.present) addRowNote(reading, 'known', {place, name})
  checked.refused.sort((a, b) => a.row - b.row)
  return checked
}

const duplicateRowProblem = (row: string): RowProblem => ({
  column: annexHeadings.name,
  problem: {key: 'annex.problem.twice', values: {row}},
  todo: {key: 'annex.todo.twice'},
})

/**
 * Returns the annex columns for an order.
 * @throws Refusal `conflict` if this type of order does not accept a workbook
 */
export async function requireAnnexColumns(db: Reader, order: OrderTable) {
  const action = await resolveOrderAction(db, order)
  const columns = action && getAnnexColumnsForAction(action)
  if (!columns) throw conflict('annex.problem.oneByOne')
  return columns
}

export async function loadAnnexTableForm(db: Reader, order: OrderTable) {
  const units = await loadImportUnits(db)
  return buildOrderAnnexImportFormat(await requireAnnexColumns(db, order), units)
}

/**
 * Builds the upload handler for an annex workbook, which is stored with its draft order.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the order is no longer a draft
 */
export async function createOrderAnnexImportHandler(
  {db}: Deps,
  {actor, ability}: Caller,
  {orderId = ''}: ImportParameters,
): Promise<ImportHandler<ParsedAnnexField>> {
  const order = orNotFound(await orders.one(db, ability, orderId))
  if (!can(ability, 'draft', 'Order', order)) throw forbidden()
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return {
    office: await findUploaderOffice(db, actor),
    from: {label: 'annex.title', href: annexesPath(orderId)},
    keptWith: () => ({subject: annexSubject, subjectId: orderId, unitId: order.unitId}),
    form: await loadAnnexTableForm(db, order),
    async take(tx, {id}) {
      await lockDraftOrder(tx, orderId)
      return {location: `${annexesPath(orderId)}/${id}`, flash: {key: 'annex.said.read'}}
    },
  }
}

/**
 * Calculates a version number for an uploaded annex workbook, to detect changes between preview and import. It hashes
 * the parsed rows rather than the file, because shared import settings can change how the same file is parsed.
 */
export function calculateAnnexVersion({rows}: ParsedTable<ParsedAnnexField>): number {
  const read = rows.filter(({problems}) => problems.length === 0).map(({values}) => values)
  return 1 + (Number.parseInt(hashQuestionKey(JSON.stringify(read)).slice(0, 12), 16) % 1_000_000)
}

/**
 * Adds the rows without problems to the draft.
 * @returns how many there were
 * @throws Refusal conflict when the order is no longer a draft, or when no row is free of problems
 */
export async function importAnnexRows(
  tx: Tx,
  keys: Keys,
  orderId: string,
  table: ParsedTable<ParsedAnnexField>,
): Promise<number> {
  const order = await lockDraftOrder(tx, orderId)
  const {accepted} = await validateAnnexRows(tx, keys, order, table)
  if (accepted.length === 0) throw conflict('annex.problem.nothing')
  const lines = await listOrderLines(tx.db, orderId)
  const inDraft = new Map(lines.map((line) => [line.id, line]))
  for (const {line} of accepted) {
    const existing = inDraft.get(line.id)
    if (existing) await rewriteOrderLine(tx, order, existing, line)
  }
  const last = lastOrderLineNumber(lines)
  await insertOrderLines(
    tx.db,
    accepted.filter(({line}) => !inDraft.has(line.id)).map(({line}, at) => ({...line, place: last + at + 1})),
  )
  orders.tell(tx, order, 'lines-added', {after: {lines: accepted.length}})
  return accepted.length
}
