// A sheet with the national ID and only some of the other columns updates existing files. It adds no official, and
// says nothing about the officials whom it does not list.
import type {Deps} from '#core'
import {type CellProblem, isBlankOrDash, listUnansweredImportQuestions} from '#lib/tables'
import {loadOfficialsByBlindIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import {
  isWorkbookUnreadable,
  type OfficialsWorkbookParseResult,
  type ParsedOfficial,
  type ParsedOfficialRow,
} from '../workbook/reading.ts'
import type {ImportUnitLookup} from './import-directory.ts'
import {formatImportedName, type RejectedRow} from './import-plan.ts'

const idHeading = personnelColumnHeading('nationalId')

/** A file that lacks no more required columns than this may be meant as a whole workbook, to add officials. */
const maxOverlookedColumns = 2

/**
 * Reads a file as a whole personnel workbook or, if it lacks required columns, as a sheet of updates. A nearly whole
 * workbook that lists no known official is still refused for its headings, because it can update nothing.
 */
export async function readWorkbookOrUpdates(
  {db, keys}: Pick<Deps, 'db' | 'keys'>,
  parse: (isUpdate: boolean) => Promise<OfficialsWorkbookParseResult>,
): Promise<OfficialsWorkbookParseResult> {
  const whole = await parse(false)
  if (!isWorkbookUnreadable(whole) || whole.problems.some(({column}) => ['', idHeading].includes(column))) return whole
  const updates = await parse(true)
  if (whole.problems.length > maxOverlookedColumns) return refuseIfOnlyIds(updates)
  const indexes = updates.rows.map(({official}) => nationalIdIndex(keys, official.nationalId))
  const known = (await loadOfficialsByBlindIndex(db, indexes)).size
  if (known === 0) return whole
  if (known === indexes.length) return updates
  // Answers about the missing columns can make the workbook whole, so that it adds the other people too.
  const questions = [...updates.table.questions, ...listUnansweredImportQuestions(whole.table)]
  updates.table.questions = [...new Map(questions.map((each) => [each.id, each])).values()]
  return updates
}

function refuseIfOnlyIds(updates: OfficialsWorkbookParseResult): OfficialsWorkbookParseResult {
  const hasOtherColumn = updates.table.questions.some(
    ({samples, answer}) => samples && answer !== null && !['nationalId', 'unread'].includes(answer),
  )
  if (hasOtherColumn || isWorkbookUnreadable(updates)) return updates
  const problem = {key: 'import.onlyIds.problem'}
  const problems = [{row: 1, column: idHeading, value: '', problem, hint: {key: 'import.onlyIds.hint'}}]
  return {read: 0, rows: [], refused: [], warnings: [], problems, table: {...updates.table, problems}}
}

const rejectRow = ({row, official}: ParsedOfficialRow, problem: Omit<CellProblem, 'row'>): RejectedRow => ({
  outcome: 'refused',
  row,
  nationalId: official.nationalId,
  name: formatImportedName(official),
  warnings: [],
  problems: [{row, ...problem}],
})

/**
 * Completes a row of a sheet of updates from the official's file, and finds its group in the official's office. Any
 * other row is returned as it is.
 */
export function completeUpdateRow(
  read: ParsedOfficialRow,
  stored: OfficialRow | null,
  {officeOf, readGroup}: ImportUnitLookup,
): ParsedOfficialRow | RejectedRow {
  if (!read.update) return read
  const {absent, group} = read.update
  if (!stored) {
    const columns = absent.map(personnelColumnHeading).join(', ')
    return rejectRow(read, {
      column: idHeading,
      value: read.official.nationalId,
      problem: {key: 'import.refused.unknown'},
      hint: {key: 'import.refused.unknownHint', values: {columns}},
    })
  }
  const official: ParsedOfficial = {...read.official}
  for (const field of ['title', 'firstName', 'surname'] as const) official[field] ||= stored[field]
  // Without a column of titles, a first name that only begins like a title, such as นางนวล, has been taken apart.
  if (stored.firstName === official.title + official.firstName)
    Object.assign(official, {title: stored.title, firstName: stored.firstName})
  if (group === undefined) return {...read, official}
  const office = officeOf(stored.unitId) ?? stored.unitId
  const unitId = isBlankOrDash(group) ? office : readGroup(group, office)
  if (typeof unitId === 'string')
    return {...read, official: {...official, unitId}, present: [...read.present, 'unitId']}
  const {problem, hint} = unitId
  return rejectRow({...read, official}, {column: personnelColumnHeading('group'), value: group, problem, hint})
}
