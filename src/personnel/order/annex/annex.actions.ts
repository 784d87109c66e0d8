// Adds many people to a draft from a workbook. The workbook is read and checked again each time somebody looks at it,
// because the register may have changed meanwhile.
import {storeFile} from '../../../platform/files/index.ts'
import type {Upload} from '../../../platform/http/context.ts'
import {conflict} from '../../../platform/refusal.ts'
import type {Keys} from '../../../platform/secrets.ts'
import {type Sheet, textOf} from '../../../platform/sheets/cell.ts'
import type {SheetKind} from '../../../platform/sheets/file-kind.ts'
import {keptUntil} from '../../../platform/table/sent/sent.actions.ts'
import type {Work} from '../../../platform/work.ts'
import {allUnits} from '../../unit/unit.store.ts'
import {listedRows, type RowProblem, sheetFile} from '../../workbook/listed-rows.ts'
import {listedUnits} from '../../workbook/listed-units.ts'
import {problemsOfLines} from '../effect/effect.ts'
import {actionOfLines, lastPlace, problemsOfGiven, rowsOfLines, type Sight} from '../line/line.actions.ts'
import type {GivenLine} from '../line/line.ts'
import {draftOf} from '../order.actions.ts'
import {insertLines, linesOf, officialsByIds, orders} from '../order.store.ts'
import {undoes} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {type AnnexRow, annexColumns, annexesAddress, annexHeadings, atCell, atOrderCell, readAnnexRow} from './annex.ts'
import {annexPeople} from './people.store.ts'

export const annexSubject = 'OrderAnnex'

/** `present`: rows that are in the draft already, exactly as written. */
export type CheckedAnnex = {
  headings: string[]
  accepted: TakenRow[]
  present: TakenRow[]
  refused: {row: number; name: string; cells: string[]; problems: RowProblem[]}[]
}
export type TakenRow = {row: number; name: string; line: OrderLineTable}

/** Checks each row like a line that is added by hand, and like an order before it is proposed. */
export async function checkAnnex(
  sight: Sight,
  keys: Pick<Keys, 'index'>,
  order: OrderTable,
  sheet: Sheet,
): Promise<CheckedAnnex> {
  const {db, ability} = sight
  const action = await actionOfLines(db, order)
  const columns = annexColumns(action)
  if (!columns) throw conflict('annex.problem.oneByOne')
  const rows = listedRows(sheet, columns)
  const context = {
    personNamed: await annexPeople(db, ability, keys, rows),
    unitNamed: listedUnits(await allUnits(db), () => true),
  }
  const checked: CheckedAnnex = {
    headings: (sheet.rows[0]?.cells ?? []).map((cell) => textOf(cell)),
    accepted: [],
    present: [],
    refused: [],
  }
  const refuse = ({row: {row, cells}, cells: {name}}: AnnexRow, problems: RowProblem[]) =>
    checked.refused.push({row, name, cells: cells.map((cell) => textOf(cell)), problems})
  const read: {row: AnnexRow; given: GivenLine}[] = []
  const seen = new Map<string, number>()
  for (const row of rows) {
    const {given, problems = []} = readAnnexRow(action, row, context)
    const before = given && seen.get(given.officialId)
    if (!given) refuse(row, problems)
    else if (before !== undefined) refuse(row, [twice(before)])
    else {
      seen.set(given.officialId, row.row.row)
      read.push({row, given})
    }
  }
  const lines = await linesOf(db, order.id)
  const inDraft = new Map(lines.map((line) => [line.officialId, line]))
  const given = read.map((each) => each.given)
  const ids = [...lines, ...given].map(({officialId}) => officialId)
  const officials = await officialsByIds(db, [...new Set(ids)])
  const problems = await problemsOfGiven(sight, lines, given, officials)
  const wanted = (await rowsOfLines(db, order, lastPlace(lines), given, officials)).map((line, at) => ({
    line,
    row: read[at]?.row as AnnexRow,
    problems: problems[at]?.map(atCell) ?? [],
  }))
  const isPresent = ({line}: {line: OrderLineTable}) => saysTheSame(line, inDraft.get(line.officialId))
  const fitting = wanted.filter((each) => each.problems.length === 0).map(({line}) => line)
  // the lines of a correction are checked on the day it takes effect
  const found = undoes(order.kind) ? [] : await problemsOfLines(db, order, [...lines, ...fitting], officials)
  const standing = new Map(found.map((each) => [each.lineId, each.problems.map(atOrderCell)]))
  for (const each of wanted) {
    const {row, line} = each
    const wrong = [...each.problems, ...(standing.get(line.id) ?? [])]
    const taken = {row: row.row.row, name: row.cells.name, line}
    if (isPresent(each)) checked.present.push(taken)
    else if (wrong.length > 0) refuse(row, wrong)
    else checked.accepted.push(taken)
  }
  checked.refused.sort((a, b) => a.row - b.row)
  return checked
}

const twice = (row: number): RowProblem => ({
  column: annexHeadings.name,
  problem: {key: 'annex.problem.twice', values: {row}},
  todo: {key: 'annex.todo.twice'},
})

const ownOfLine = new Set<string>(['id', 'backId', 'place'])

const saysTheSame = (line: OrderLineTable, other: OrderLineTable | undefined): boolean =>
  other !== undefined &&
  Object.entries(line).every(([name, value]) => ownOfLine.has(name) || value === other[name as keyof OrderLineTable])

/** Stores a workbook with its draft, encrypted and for a limited time. @returns the address of its page */
export async function keepAnnex(
  work: Work,
  keys: Keys,
  orderId: string,
  sent: Upload & {kind: SheetKind},
): Promise<string> {
  const {id: subjectId, unitId} = await draftOf(work, orderId)
  const expiresAt = await keptUntil(work)
  const place = {subject: annexSubject, subjectId, unitId}
  const id = await storeFile(work, {...sheetFile(sent), ...place, sealWith: keys, expiresAt})
  return `${annexesAddress(orderId)}/${id}`
}

/**
 * Adds the rows without problems to the draft.
 * @returns how many there were
 * @throws Refusal conflict when the order is no longer a draft, or when no row is free of problems
 */
export async function takeAnnex(work: Work, keys: Keys, orderId: string, sheet: Sheet): Promise<number> {
  const order = await draftOf(work, orderId)
  const {accepted} = await checkAnnex(work, keys, order, sheet)
  if (accepted.length === 0) throw conflict('annex.problem.nothing')
  const last = lastPlace(await linesOf(work.db, orderId))
  await insertLines(
    work.db,
    accepted.map(({line}, at) => ({...line, place: last + at + 1})),
  )
  orders.tell(work, order, 'lines-added', {after: {lines: accepted.length}})
  return accepted.length
}
