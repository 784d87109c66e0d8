// Matches each workbook row to an official whom the importing user may see, and checks the row against that official's
// personnel file.
import {type Ability, can, inBatches, type Reader, yieldToEventLoop} from '#core'
import {type Keys, type Message, pluckIds} from '#lib'
import {type CellProblem, formatRowPositions, type ImportRemark} from '#lib/tables'
import type {Day} from '#thai'
import {buildNameAndBirthDateKey, findFilesByNameAndBirthDate} from '../duplicate/duplicate.store.ts'
import {loadFormerNationalIds} from '../duplicate/former-file.ts'
import {buildPossibleDuplicateWarning} from '../duplicate/namesake.ts'
import {loadOfficialDegrees, resolveEducationToStore} from '../entry/education.ts'
import {loadOfficialsByBlindIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow, recalculateOfficialColumns} from '../official/official-row.ts'
import {isDepartedStatus, leftServiceStatus} from '../official/official-status.ts'
import {loadOverseers} from '../official/overseer.store.ts'
import {findUnusualOfficialValues} from '../official/unusual.ts'
import {type AppliedOrderLine, listAppliedOrderLines} from '../order/list/list.store.ts'
import {formatOrderNumber} from '../order/order.ts'
import {findOrderThatSetValue} from '../order/ordered-values.ts'
import {type PersonnelColumnField, personnelColumnHeading} from '../workbook/columns.ts'
import type {OfficialsWorkbookParseResult, ParsedOfficialRow} from '../workbook/reading.ts'
import type {FieldChange} from './import.ts'
import {rejectDatesOutOfOrder} from './import-dates.ts'
import type {ImportUnitLookup} from './import-directory.ts'
import type {SuspiciousImportValueChecker} from './import-doubts.ts'
import {pickChangedValues} from './import-effect.ts'
import {buildMissingOfficialRemarks, listMissingOfficialIds} from './import-missing.ts'
import {
  formatImportedName,
  type ImportRowPlan,
  planImportRow,
  rejectOwnRecordChange,
  rejectTakenNationalId,
} from './import-plan.ts'
import {createPositionNumberChecker} from './import-posts.ts'
import {hasChangesRequiringPersonnelOrder, listChangedCells, type WorkbookUnitNameLookup} from './import-row.ts'
import {completeUpdateRow} from './import-update.ts'
import {importValueToPlainText} from './import-value.ts'

/**
 * Rejects imported rows that would overwrite a value set by a personnel order, or end an oversight officer's role. A
 * workbook is often older than the latest orders, and only another order may undo one. No query runs unless a row
 * changes one of the fields involved.
 */
async function rejectOrderConflicts(
  db: Reader,
  planned: ImportRowPlan<OfficialRow>[],
  namesOf: WorkbookUnitNameLookup,
  today: string,
): Promise<ImportRowPlan<OfficialRow>[]> {
  const ids = planned.flatMap((row) =>
    row.outcome === 'changed' && row.changes.some(isGuarded) ? [row.stored.id] : [],
  )
  if (ids.length === 0) return planned
  const lines = Map.groupBy(await listAppliedOrderLines(db, ids), ({officialId}) => officialId)
  const {atStake} = await loadOverseers(db, today)
  return planned.map((row) => {
    if (row.outcome !== 'changed') return row
    const problems = row.changes.filter(isGuarded).flatMap((change) => {
      const order = isControlledByOrders(change) && findOrderThatSetValue(change, lines.get(row.stored.id) ?? [])
      if (order) return buildCellProblems(row.row, change, describeOrderConflict(order), namesOf)
      // Check whether this change would end one of the official's roles. Apply changes to the birth date and the first
      // appointment date together, because both affect when retirement ends a role.
      const next = {
        ...row.stored,
        ...pickChangedValues(affectsRetirement(change) ? row.changes.filter(affectsRetirement) : [change], 'after'),
      }
      const role = atStake(row.stored, {...next, ...recalculateOfficialColumns(row.stored, next)})
      if (!role) return []
      const problem = {key: 'official.overseer.follows', values: {role}}
      return buildCellProblems(row.row, change, {problem, hint: {key: 'official.overseer.notByImport'}}, namesOf)
    })
    if (problems.length === 0) return row
    const {nationalId, warnings, stored} = row
    return {outcome: 'refused', row: row.row, nationalId, warnings, name: formatImportedName(stored), problems}
  })
}

/**
 * Whether an imported change touches a field that is set by personnel orders. The position's start date counts too,
 * because changing it would replace the history row that an order created.
 */
const isControlledByOrders = (change: FieldChange): boolean =>
  hasChangesRequiringPersonnelOrder([change]) || (change.field === 'positionSince' && change.before !== null)

const affectsRetirement = ({field}: FieldChange): boolean => field === 'birthDate' || field === 'enteredOn'
const isGuarded = (change: FieldChange): boolean => isControlledByOrders(change) || affectsRetirement(change)

function describeOrderConflict(order: AppliedOrderLine) {
  const day = order.effectiveOn
  // A user who reads this import may not be allowed to know of a secret order.
  const number = order.secret === 1 ? null : formatOrderNumber(order)
  const problem: Message =
    number === null
      ? {key: 'import.refused.orderedSecret', values: {day}}
      : {key: 'import.refused.ordered', values: {number, day}}
  return {problem, hint: {key: 'import.refused.orderedHint'}}
}

function buildCellProblems(
  row: number,
  change: FieldChange,
  why: Pick<CellProblem, 'problem' | 'hint'>,
  namesOf: WorkbookUnitNameLookup,
) {
  return listChangedCells([change], namesOf).map(({field, after}) => ({
    row,
    column: personnelColumnHeading(field),
    value: importValueToPlainText(field, after) ?? '',
    ...why,
  }))
}

type Row = ImportRowPlan<OfficialRow>

/**
 * Prevents the workbook's education column from duplicating or contradicting the degrees in a personnel file. Runs at
 * most one query.
 */
async function retainDegrees(db: Reader, planned: Row[]): Promise<Row[]> {
  const ids = planned.flatMap((row) =>
    row.outcome === 'changed' && row.values.education !== row.stored.education ? [row.stored.id] : [],
  )
  const degreesById = await loadOfficialDegrees(db, ids)
  return planned.map((row): Row => {
    if (row.outcome !== 'changed') return row
    const degrees = degreesById.get(row.stored.id)
    if (!degrees) return row
    const {education, problem} = resolveEducationToStore(row.stored.education, row.values.education, degrees)
    if (education === row.values.education) return row
    if (problem) row.warnings.push({row: row.row, column: personnelColumnHeading('education'), problem})
    const changes = row.changes.filter(({field}) => field !== 'education')
    return changes.length > 0 ? {...row, changes, values: {...row.values, education}} : {...row, outcome: 'unchanged'}
  })
}

export type PlannedImportRow = ImportRowPlan<OfficialRow> & {nationalIdIndex: string}

type MatchContext = {
  keys: Pick<Keys, 'index' | 'field'>
  ability: Ability
  directory: ImportUnitLookup
  reading: OfficialsWorkbookParseResult
  today: Day
  doubts: SuspiciousImportValueChecker
  onMissing(remarks: ImportRemark[]): unknown
}

const batchSize = 250

/**
 * Plans the outcome of each workbook row, in batches and in file order. Set `lock` if the transaction will write: the
 * matched officials then stay locked until it ends.
 */
export async function* planImportRows(db: Reader, matching: MatchContext, lock = false) {
  const {keys, ability, directory, reading, today, doubts, onMissing} = matching
  const {rows, table} = reading
  const indexes: string[] = []
  await inBatches([...rows], async (batch) => {
    indexes.push(...batch.map(({official}) => nationalIdIndex(keys, official.nationalId)))
    await yieldToEventLoop()
  })
  // The people in a sheet of updates can be in any unit.
  const unitIds = new Set(reading.isUpdate ? pluckIds(directory.units) : rows.map(({official}) => official.unitId))
  const unread = reading.refused.map(({nationalId}) => nationalIdIndex(keys, nationalId.replace(/\D/g, '')))
  if (!reading.isUpdate)
    await onMissing(
      buildMissingOfficialRemarks(
        await listMissingOfficialIds(db, directory, {people: new Set(indexes.concat(unread)), unitIds}),
      ),
    )
  const checkPosts = await createPositionNumberChecker(
    db,
    ability,
    {
      sheets: table.sheets,
      people: new Map(rows.map((row, at) => [indexes[at] ?? '', row])),
      unitIds,
    },
    today,
  )
  const warnOfNamesakes = namesakeWarnings(db, ability, table.sheets)
  const formerIds = await loadFormerNationalIds(db, keys)
  for (let from = 0; from < rows.length; from += batchSize) {
    const piece = rows.slice(from, from + batchSize)
    const stored = await loadOfficialsByBlindIndex(db, indexes.slice(from, from + batchSize), lock)
    const compared = piece.map((read, at) =>
      planOne(read, stored.get(indexes[from + at] ?? '') ?? null, ability, directory, today),
    )
    const allowed = await rejectOrderConflicts(db, await retainDegrees(db, compared), directory.namesOf, today)
    const settled = await rejectDatesOutOfOrder(db, await doubts.settle(db, allowed, formerIds), today)
    const planned = (await checkPosts(settled)).map(
      (row, at): PlannedImportRow => ({...row, nationalIdIndex: indexes[from + at] ?? ''}),
    )
    await warnOfNamesakes(planned)
    yield planned
  }
}

function planOne(
  parsed: ParsedOfficialRow,
  stored: OfficialRow | null,
  ability: Ability,
  directory: ImportUnitLookup,
  today: Day,
): ImportRowPlan<OfficialRow> {
  if (stored && !can(ability, 'read', 'Official', stored)) return rejectTakenNationalId(parsed)
  const read = completeUpdateRow(parsed, stored, directory)
  if ('outcome' in read) return read
  const planned = planImportRow(read, stored, directory.officeOf)
  if (planned.outcome !== 'changed' && planned.outcome !== 'created') return planned
  if (stored && !can(ability, 'correct', 'Official', stored)) return rejectOwnRecordChange(read)
  // Skip the warnings that parsing the row has already produced.
  const warned = findUnusualOfficialValues(null, read.official, today, false).map(({field}) => field)
  for (const {field, message} of findUnusualOfficialValues(
    stored,
    'values' in planned ? planned.values : planned.official,
    today,
  ))
    if (!warned.includes(field))
      planned.warnings.push({row: read.row, column: personnelColumnHeading(field), problem: message})
  return planned
}

/**
 * Creates a function that warns of rows that would create a second personnel file for one person, or return someone to
 * service without an order. Call it with each batch of a workbook, in order.
 */
function namesakeWarnings(db: Reader, ability: Ability, sheets: readonly string[]) {
  const firstRows = new Map<string, number>()
  return async (planned: readonly Row[]): Promise<void> => {
    const stored = await findFilesByNameAndBirthDate(
      db,
      planned.flatMap((row) => (row.outcome === 'created' ? row.official : [])),
    )
    for (const row of planned) {
      if (row.outcome === 'changed' && row.stored.status === leftServiceStatus && !isDepartedStatus(row.values.status))
        warn(row, 'status', {key: 'duplicate.namesake.returns'})
      if (row.outcome !== 'created') continue
      const key = buildNameAndBirthDateKey(row.official)
      const first = firstRows.getOrInsert(key, row.row)
      const files = stored.get(key)
      if (first !== row.row)
        warn(row, 'surname', {key: 'duplicate.namesake.inFile', values: {row: formatRowPositions([first], sheets)}})
      else if (files) warn(row, 'surname', buildPossibleDuplicateWarning(ability, files))
    }
  }
}

const warn = ({row, warnings}: Row, field: PersonnelColumnField, problem: Message) =>
  warnings.push({row, column: personnelColumnHeading(field), problem})
