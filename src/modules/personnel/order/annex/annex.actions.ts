// Adds many people to a draft from a workbook. The workbook is read and checked again each time somebody looks at it,
// because the register may have changed meanwhile.
import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, type Keys, orNotFound} from '#lib'
import {type Column, rowsNamed, type Table, type TableForm, type Vocabulary, vocabularyOf} from '#lib/tables'
import {type About, type Intake, markOf, noteRow} from '#services/imports'
import {cleanText} from '#thai'
import {allUnits} from '../../unit/unit.store.ts'
import {type Columns, mostRows, type RowProblem} from '../../workbook/listed.ts'
import {nameAndId} from '../../workbook/name-parts.ts'
import {officeOfSender} from '../../workbook/office.ts'
import {everydayHeadings as everyday} from '../../workbook/officials-form.ts'
import {levelLabels, levelOffTitle, typeLabels} from '../../workbook/position-words.ts'
import type {Unit} from '../../workbook/unit-lookup.ts'
import {unitsFor, unitVocabularies} from '../../workbook/unit-words.ts'
import {problemsOfLines} from '../effect/effect.ts'
import {actionOfLines, lastPlace, problemsOfInput, rowsOfLines, type Sight} from '../line/line.actions.ts'
import type {LineInput} from '../line/line.ts'
import {type LineWarning, lineWarnings} from '../line/line.warnings.ts'
import {draftOf} from '../order.actions.ts'
import {actionOf, insertLines, linesOf, officialsByIds, orders} from '../order.store.ts'
import {undoes} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {
  type AnnexField,
  type AnnexRow,
  annexColumns,
  annexesPath,
  annexHeadings,
  atCell,
  atOrderCell,
  nameIn,
  type ReadField,
  readAnnexRow,
} from './annex.ts'
import {annexPeople} from './people.store.ts'


type ColumnSpec = Omit<Column<ReadField>, 'field' | 'heading'>

const office = '(?:หน่วยงาน|ส่วนราชการ|สังกัด)'
const post = '(?:ชื่อ)?ตำแหน่ง(?:ในสายงาน|(?:และ)?ระดับ)?'
const place = `${office}(?:และ)?${post}|${post}(?:และ)?${office}`
const anew = '(?:ใหม่|(?:ที่|หลัง)(?:ได้รับ|ให้|รับ|ไป)?(?:การ)?(?:ย้าย|โอน|เลื่อน|(?:บรรจุและ)?แต่งตั้ง|บรรจุ|ช่วยราชการ)(?:ไป|ใหม่)?)'

/**
 * Builds the heading patterns for a column of new values. Annexes show old and new values side by side, so the heading
 * or its group must say 'new'; the user is asked about a heading that does not.
 */
const ofNew = (what: string, ...others: string[]) => ({
  also: [new RegExp(`^(?:${what})${anew}$|^(?:${place}|${post}|${office})?${anew}(?:${what})$`), ...others],
  perhaps: new RegExp(`^(?:${what})$`),
})

const beginsPost = /(?<!\S)(?:นัก|เจ้า|นาย|ผู้|หัวหน้า|พนักงาน|ปลัด(?!กระทรวง)|นิติกร|พยาบาล|เภสัชกร|ทันตแพทย์|วิศวกร)/
const beginsUnit = /(?<!\S)(?:สำนัก|สนง|ที่ทำการ|ที่ว่าการ|กลุ่ม|ฝ่าย|หน่วย|ศูนย์|กอง|กรม|กระทรวง|โรงพยาบาล)/

/**
 * Splits a cell into office and position, in either order. If no keyword marks the position, the last line is taken as
 * the position.
 */
function splitPlace(cell: string, unit: Vocabulary) {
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
  const parts = levelOffTitle(text, beside('toPositionLevel'))
  return parts && {toPositionTitle: parts.title, toPositionLevel: parts.level}
}

/** Wraps a cell splitter so that `คงเดิม` ('unchanged') and similar wording is read as an empty cell. */
const unlessAsBefore =
  (field: ReadField, split: ColumnSpec['split']): NonNullable<ColumnSpec['split']> =>
  (text, beside) =>
    /^\(?(?:คง|ตาม|เหมือน|เท่า|ตำแหน่ง|สังกัด|เลขที่|อัตรา|ระดับ)*เดิม\)?$/.test(cleanText(text))
      ? {[field]: ''}
      : (split?.(text, beside) ?? null)

const consentLabels = vocabularyOf('consent', [
  {value: 'yes', label: 'มี', also: ['ยินยอม', '✓', '/']},
  {value: 'no', label: 'ไม่มี', also: ['ไม่ยินยอม']},
])

export function annexForm({headings, required}: Columns<AnnexField>, units: readonly Unit[]): TableForm<ReadField> {
  const {unit} = unitVocabularies(units)
  const specs: Record<AnnexField, ColumnSpec> = {
    nationalId: {kind: 'nationalId', key: true, also: everyday.nationalId},
    name: {kind: 'text', key: true, also: [...everyday.wholeName, 'ชื่อ', ...everyday.firstName], split: nameAndId},
    otherOffice: {kind: 'term', ...('toUnitId' in headings ? {also: ['ย้ายมาจาก', 'สังกัดเดิม']} : ofNew(office, 'ย้ายไป'))},
    toUnitId: {kind: unit, ...ofNew(office, 'ย้ายไป', 'ไปช่วยราชการที่')},
    toPositionTitle: {kind: 'term', ...ofNew(post), ...('toPositionLevel' in headings && {split: splitTitle})},
    toPositionNumber: {kind: 'code', ...ofNew('เลข(?:ที่)?ตำแหน่ง|(?:ตำแหน่ง)?เลขที่')},
    toPositionType: {kind: typeLabels, ...ofNew('ประเภท(?:ตำแหน่ง)?|ตำแหน่งประเภท')},
    toPositionLevel: {kind: levelLabels, within: 'toPositionType', ...ofNew('(?:ประเภท(?:และ)?)?ระดับ(?:ตำแหน่ง)?')},
    toSalary: {kind: 'money', ...ofNew('(?:อัตรา)?(?:เงินเดือน|ค่าจ้าง|ค่าตอบแทน)(?!ที่.*เลื่อน)', 'ให้ได้รับเงินเดือน')},
    toDepartment: {kind: 'term', ...ofNew('กรม')},
    toRegisterKeeper: {kind: 'term', ...ofNew('ผู้เก็บทะเบียนประวัติ')},
    toPayer: {kind: 'term', ...ofNew('ผู้เบิกจ่าย(?:เงินเดือน)?')},
    untilOn: {kind: 'day', ...ofNew('(?:วัน|วันที่)?สิ้นสุด(?:สัญญา(?:จ้าง)?)?', 'จนถึงวันที่', 'ถึง')},
    contractNumber: {kind: 'code', ...ofNew('เลขที่สัญญา(?:จ้าง)?|สัญญา(?:จ้าง)?เลขที่')},
    consent: {kind: consentLabels, also: ['ความยินยอม', 'การยินยอม']},
  }
  const own = (Object.keys(headings) as AnnexField[]).map((field) => ({
    field,
    heading: headings[field],
    needed: required.includes(field),
    ...specs[field],
    ...(field.startsWith('to') && {split: unlessAsBefore(field, specs[field].split)}),
  }))
  const others: Column<ReadField>[] = [
    {field: 'surname', heading: 'นามสกุล', also: everyday.surname, kind: 'text', key: true},
  ]
  if ('toUnitId' in headings)
    others.push({
      field: 'toPlace',
      heading: 'หน่วยงานและตำแหน่งใหม่',
      ...ofNew(place),
      kind: 'text',
      gives: ['toUnitId', 'toPositionTitle'],
      split: (text) => splitPlace(text, unit),
    })
  return {name: 'annex', people: true, mostRows, columns: [...own.slice(0, 2), ...others, ...own.slice(2)]}
}

export const annexSubject = 'OrderAnnex'

/**
 * The rows of an annex workbook, grouped by outcome. `present` holds rows that are already in the draft unchanged. Each
 * `row` is a row's position in the workbook.
 */
export type CheckedAnnex = {
  accepted: TakenRow[]
  present: TakenRow[]
  refused: {row: number; name: string; problems: RowProblem[]}[]
}
export type TakenRow = {row: number; name: string; line: OrderLineTable; warning: LineWarning | undefined}

/**
 * Validates each row of an annex, with the checks for a manually added entry and those for an order before submission.
 */
export async function checkAnnex(
  sight: Sight,
  keys: Pick<Keys, 'index'>,
  order: OrderTable,
  {rows, reading}: Table<ReadField>,
): Promise<CheckedAnnex> {
  const {db, ability} = sight
  const action = await actionOfLines(db, order)
  const personNamed = await annexPeople(db, ability, keys, rows)
  const checked: CheckedAnnex = {accepted: [], present: [], refused: []}
  const refuse = (row: AnnexRow, problems: RowProblem[]) =>
    checked.refused.push({row: row.place, name: nameIn(row), problems})
  const read: {row: AnnexRow; given: LineInput}[] = []
  const seen = new Map<string, number>()
  for (const row of rows) {
    const {given: input, problems = []} = readAnnexRow(action, row, personNamed)
    const person = input ? null : personNamed(row.values.nationalId ?? '', nameIn(row))
    if (person && 'problem' in person)
      noteRow(reading, 'unmatched', {place: row.place, name: nameIn(row), message: person.problem})
    const before = input && seen.get(input.officialId)
    if (!input) refuse(row, problems)
    else if (before !== undefined) refuse(row, [twice(rowsNamed([before], reading.sheets))])
    else {
      seen.set(input.officialId, row.place)
      read.push({row, given: input})
    }
  }
  const lines = await linesOf(db, order.id)
  const inDraft = new Map(lines.map((line) => [line.officialId, line]))
  const inputs = read.map((each) => each.given)
  const ids = [...lines, ...inputs].map(({officialId}) => officialId)
  const officials = await officialsByIds(db, [...new Set(ids)])
  const problems = await problemsOfInput(sight, lines, inputs, officials)
  const wanted = (await rowsOfLines(db, order, lastPlace(lines), inputs, officials)).map((line, at) => ({
    line,
    row: read[at]?.row as AnnexRow,
    problems: problems[at]?.map(atCell) ?? [],
  }))
  const isPresent = ({line}: {line: OrderLineTable}) => hasSameContent(line, inDraft.get(line.officialId))
  const fitting = wanted.filter((each) => each.problems.length === 0).map(({line}) => line)
  // the lines of a correction are checked on the day it takes effect
  const found = undoes(order.kind) ? [] : await problemsOfLines(db, order, [...lines, ...fitting], officials)
  const standing = new Map(found.map((each) => [each.lineId, each.problems.map(atOrderCell)]))
  const warnings = new Map((await lineWarnings(db, order, [...lines, ...fitting])).map((each) => [each.id, each]))
  for (const each of wanted) {
    const {row, line} = each
    const wrong = [...each.problems, ...(standing.get(line.id) ?? [])]
    const taken = {row: row.place, name: nameIn(row), line, warning: warnings.get(line.id)}
    if (isPresent(each)) checked.present.push(taken)
    else if (wrong.length > 0) refuse(row, wrong)
    else checked.accepted.push(taken)
  }
  for (const {row: place, name} of checked.present) noteRow(reading, 'known', {place, name})
  checked.refused.sort((a, b) => a.row - b.row)
  return checked
}

const twice = (row: string): RowProblem => ({
  column: annexHeadings.name,
  problem: {key: 'annex.problem.twice', values: {row}},
  todo: {key: 'annex.todo.twice'},
})

const ownOfLine = new Set<string>(['id', 'backId', 'place'])

const hasSameContent = (line: OrderLineTable, other: OrderLineTable | undefined): boolean =>
  other !== undefined &&
  Object.entries(line).every(([name, value]) => ownOfLine.has(name) || value === other[name as keyof OrderLineTable])

/**
 * Returns the annex columns for an order.
 * @throws Refusal `conflict` if this type of order does not accept a workbook
 */
export async function columnsOf(db: Reader, order: OrderTable) {
  const action = await actionOf(db, order)
  const columns = action && annexColumns(action)
  if (!columns) throw conflict('annex.problem.oneByOne')
  return columns
}

export async function formOf(db: Reader, order: OrderTable) {
  const units = unitsFor(await allUnits(db), () => true)
  return annexForm(await columnsOf(db, order), units)
}

/**
 * Builds the upload handler for an annex workbook, which is stored with its draft order.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the order is no longer a draft
 */
export async function annexIntake(
  {db}: Deps,
  {actor, ability}: Caller,
  {orderId = ''}: About,
): Promise<Intake<ReadField>> {
  const order = orNotFound(await orders.one(db, ability, orderId))
  if (!can(ability, 'draft', 'Order', order)) throw forbidden()
  if (order.state !== 'draft') throw conflict('order.problem.notADraft')
  return {
    office: await officeOfSender(db, actor),
    from: {label: 'annex.title', href: annexesPath(orderId)},
    keptWith: () => ({subject: annexSubject, subjectId: orderId, unitId: order.unitId}),
    form: await formOf(db, order),
    async take(tx, {id}) {
      await draftOf(tx, orderId)
      return {location: `${annexesPath(orderId)}/${id}`, flash: {key: 'annex.said.read'}}
    },
  }
}

/**
 * Calculates an annex's version from its parsed rows, because a colleague's saved import choice for another file can
 * change how this file is parsed.
 */
export function versionOf({rows}: Table<ReadField>): number {
  const read = rows.filter(({problems}) => problems.length === 0).map(({values}) => values)
  return 1 + (Number.parseInt(markOf(JSON.stringify(read)).slice(0, 12), 16) % 1_000_000)
}

/**
 * Adds the rows without problems to the draft.
 * @returns how many there were
 * @throws Refusal conflict when the order is no longer a draft, or when no row is free of problems
 */
export async function takeAnnex(tx: Tx, keys: Keys, orderId: string, table: Table<ReadField>): Promise<number> {
  const order = await draftOf(tx, orderId)
  const {accepted} = await checkAnnex(tx, keys, order, table)
  if (accepted.length === 0) throw conflict('annex.problem.nothing')
  const last = lastPlace(await linesOf(tx.db, orderId))
  await insertLines(
    tx.db,
    accepted.map(({line}, at) => ({...line, place: last + at + 1})),
  )
  orders.tell(tx, order, 'lines-added', {after: {lines: accepted.length}})
  return accepted.length
}
