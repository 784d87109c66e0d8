// Reads the officials of a roster in batches, so that a large roster does not block other requests.
import {type Ability, cached, type Deps, yieldToEventLoop} from '#core'
import {pluckIds, readJson} from '#lib'
import {hiddenValue} from '#services/lists'
import {type Day, readNationalId} from '#thai'
import {createDegreeMatcher} from '../entry/degree-search.ts'
import type {AsOfAndKnownDates} from '../entry/entry.ts'
import {loadOrderedReasons, loadStatusesOfLeavers} from '../movement/movement.store.ts'
import {findMovementReason, listServiceChanges} from '../movement/movement.ts'
import {
  buildPastOfficialListQuery,
  chooseOfficialListStrategy,
  loadOfficialListPage,
  withPastNames,
} from '../official/list/list.read.ts'
import {applyFilterToOfficialScope, parseOfficialListFilter, resolveOfficialScope} from '../official/list/list.ts'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {loadTransfersSince} from '../official/moment/moment.transfers.store.ts'
import {tryDecryptNationalId} from '../official/official-row.ts'
import {atWorkStatus, inServiceStatusFilterValue, studyLeaveStatus} from '../official/official-status.ts'
import {type OfficialListCursor, officialListColumns} from '../official/search/index.ts'
import {listFutureEntrants} from '../official/staff.store.ts'
import {loadOfficialsOnStudyLeave} from '../official/study-leave.store.ts'
import {listServiceBreaks} from '../official/tenure/index.ts'
import {applyExpectedOrders, loadOrdersOverlay} from '../order/ordered-future.store.ts'
import {findTrainingRecordsBegin, isBeforeTrainingRecords} from '../records-begin.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  createFieldCheck,
  type FileColumnName,
  fileColumns,
  isFileColumn,
  type RosterCellContext,
  type RosterValue,
  readRosterCell,
} from './columns.ts'
import {listFileFilterColumns, type RosterFilter} from './roster.filter.ts'
import {
  loadDegreesOnDate,
  loadFieldsOnDate,
  loadLastTrainingDays,
  loadPostingsUpToDate,
  loadRosterBatch,
  loadStoredFields,
  type RosterQuery,
  type RosterRow,
  readsAllOfficials,
  rosterBatchSize,
} from './roster.store.ts'

/** `values` has the file columns that were asked for. `entersOn` is set if the entry date is still to come. */
export type StaffRow = RosterRow & {values?: Partial<Record<FileColumnName, RosterValue>>; entersOn?: Day}

type FileReader = {
  deps: Deps
  ability: Ability
  moment: AsOfAndKnownDates | null
  today: Day
  may: RosterCellContext['may']
}

const none: readonly never[] = []

/** Replaces the salary and the date of the position with those of another day. */
async function applyDatedFields({db}: Deps, rows: readonly StaffRow[], names: readonly FileColumnName[], day: Day) {
  const read = listReadFields(names)
  const fields = (['salary', 'positionSince'] as const).filter((field) => read.includes(field))
  if (fields.length === 0) return
  const ids = pluckIds(rows)
  if (!(await loadOrdersOverlay(db, day))) {
    const dated = await loadFieldsOnDate(db, ids, fields, day)
    for (const row of rows) Object.assign(row, dated.get(row.id))
    return
  }
  const salaries = await loadDatedRowsInForce(db, 'officialSalary', ids, day)
  const postings = await loadDatedRowsInForce(db, 'officialPosting', ids, day)
  await applyExpectedOrders(db, day, salaries, postings)
  for (const row of rows) {
    row.salary = (salaries.get(row.id)?.salary ?? null) as number | null
    row.positionSince = (postings.get(row.id)?.positionSince ?? null) as Day | null
  }
}

/** Calculates the named columns into the rows of one batch, which must not be shared with another caller. */
async function fillValues(reader: FileReader, rows: readonly StaffRow[], names: readonly FileColumnName[]) {
  if (names.length === 0 || rows.length === 0) return
  const {deps, ability, moment, may, today} = reader
  const {db} = deps
  const day = moment?.asOf ?? today
  const ids = pluckIds(rows)
  const needs = new Set(names.map((name) => fileColumns[name].needs))
  const degrees = needs.has('degrees') ? await loadDegreesOnDate(db, ids, day) : null
  const statuses = needs.has('statuses') ? await loadStatusesOfLeavers(db, day) : null
  const trainings = needs.has('trainings') ? await loadLastTrainingDays(db, ids, day) : null
  const postings = needs.has('postings') ? await loadPostingsUpToDate(db, ids, day) : null
  const ordered = names.includes('leavingReason') ? await loadOrderedReasons(db, ability) : new Map()
  if (moment) await applyDatedFields(deps, rows, names, day)
  const facts: RosterCellContext = {
    day,
    may,
    degrees: ({id}) => degrees?.get(id) ?? none,
    breaks: ({id, enteredOn}) => (statuses?.has(id) ? listServiceBreaks(enteredOn, statuses.get(id) ?? none) : none),
    departure({id, enteredOn}) {
      const last = listServiceChanges(enteredOn, statuses?.get(id) ?? none).at(-1)
      return last?.direction === 'left' ? last : null
    },
    reason: (row, departure) => findMovementReason(row, departure, ordered, ability),
    lastTrainedOn: ({id}) => trainings?.get(id) ?? null,
    isTrainingUnknown:
      names.includes('trainedInYear') &&
      isBeforeTrainingRecords(day, await findTrainingRecordsBegin(deps, today), today),
    postings: ({id}) => postings?.get(id) ?? none,
    nationalId: (row) => tryDecryptNationalId(deps.keys, row),
  }
  for (const row of rows) {
    row.values = {}
    for (const name of names) row.values[name] = readRosterCell(name, row, facts)
  }
}

const listReadFields = (names: readonly FileColumnName[]): (keyof RosterRow)[] =>
  names.length > 0 ? ['unitToday', ...names.flatMap((name) => fileColumns[name].reads)] : []

/** Returns the rows with the values of the named file columns. */
export async function withRosterValues(
  request: Omit<FileReader, 'may'>,
  rows: readonly StaffRow[],
  columnNames: readonly string[],
): Promise<readonly StaffRow[]> {
  const names = columnNames.filter(isFileColumn)
  if (names.length === 0) return rows
  const reader = {...request, may: createFieldCheck(request.ability)}
  const filled: StaffRow[] = []
  for (let start = 0; start < rows.length; start += rosterBatchSize) {
    const batch = rows.slice(start, start + rosterBatchSize)
    const stored = await loadStoredFields(request.deps.db, pluckIds(batch), listReadFields(names))
    const copies = batch.map((row) => ({...row, ...stored.get(row.id)}))
    await fillValues(reader, copies, names)
    filled.push(...copies)
  }
  return filled
}

/** A value that is hidden from the reader passes no filter, because a match would reveal it. */
function createFileFilter({degree, notTrainedSince, inLevelBefore}: RosterFilter) {
  const hasDegree = degree ? createDegreeMatcher(degree) : null
  const isBefore = (value: RosterValue | undefined, day: Day) => value !== hiddenValue && String(value ?? '') < day
  return ({values = {}, positionLevel}: StaffRow): boolean =>
    (!hasDegree || (typeof values.degrees === 'string' && hasDegree(values.degrees))) &&
    (!notTrainedSince || isBefore(values.lastTrainedOn, notTrainedSince)) &&
    // Staff without a level have no date either, but are waiting for no promotion.
    (!inLevelBefore || (positionLevel !== null && isBefore(values.levelSince, inLevelBefore)))
}

/** The fields that a table needs for each of the columns about positions. */
const positionFields: Record<string, readonly (keyof RosterRow)[]> = {
  name: ['nameWithoutTitle'],
  positionTitle: ['positionTitle'],
  type: ['personnelType', 'positionType'],
  level: ['personnelType', 'positionType', 'positionLevel'],
  positionNumber: ['positionNumber'],
  agency: ['unitId'],
  unit: ['unitId'],
  kind: ['personnelType'],
  status: ['status'],
}

export const isStudyLeaveFilter = ({indexed: {only}}: RosterFilter): boolean =>
  only.status === atWorkStatus || only.status === studyLeaveStatus

/** On a future date, those who retire by then are not in service, even without an order. */
export const excludesRetirees = ({indexed, moment}: RosterFilter, today: Day): boolean =>
  indexed.only.status === inServiceStatusFilterValue && (moment?.asOf ?? today) > today

export type RosterRequest = {
  filter: RosterFilter
  action: 'read' | 'export'
  /**
   * Whether the rows are shown only as totals. They then have no order, and lack what no column needs. For a past date, they include those
   * who have since moved out of the reader's units.
   */
  isTable: boolean
}

/**
 * Builds the query. The officials must be in `units` today, except for `movedOut`, who have moved away since the
 * roster's date and are counted nevertheless.
 */
async function prepareQuery({db}: Deps, ability: Ability, {filter, action, isTable}: RosterRequest, today: Day) {
  const {moment, indexed} = filter
  const directory = await unitDirectory(db, moment?.asOf)
  const scope = {...resolveOfficialScope(ability, action), own: null}
  const {personnelType: kind, positionType: type, positionLevel: level} = indexed.only
  // The stored status does not show study leave.
  const status = isStudyLeaveFilter(filter) ? inServiceStatusFilterValue : indexed.only.status
  const q = readNationalId(indexed.text).ok ? '' : indexed.text
  const stored = parseOfficialListFilter({q, unit: indexed.unit, kind, type, level, status})
  if (!moment) {
    const narrowed = applyFilterToOfficialScope(scope, stored, directory)
    const strategy = await chooseOfficialListStrategy(db, scope, stored, narrowed)
    return {
      question: {...narrowed, ...strategy, within: null} satisfies RosterQuery,
      movedOut: [],
      units: narrowed.units,
    }
  }
  // A search by text matches today's position, which the former agency must not learn in this way.
  const countsMovedOut = isTable && moment.asOf < today && indexed.text === ''
  const movedOut = countsMovedOut ? (await loadTransfersSince(db, scope.units, moment.asOf)).movedOut : []
  const past = await buildPastOfficialListQuery(db, scope, stored, directory, moment.asOf)
  const units = past.units && [...new Set([...past.units, ...movedOut.map(({unitToday}) => unitToday)])]
  return {question: {...past, units}, movedOut, units: scope.units}
}

async function readRows(deps: Deps, ability: Ability, request: RosterRequest, columnNames: string[], today: Day) {
  const {filter, isTable} = request
  const {moment, indexed} = filter
  const day = moment?.asOf ?? today
  const {question, movedOut, units} = await prepareQuery(deps, ability, request, today)
  const reader = {deps, ability, moment, today, may: createFieldCheck(ability)}
  const names = [...new Set([...columnNames.filter(isFileColumn), ...listFileFilterColumns(filter)])]
  const byLeave = isStudyLeaveFilter(filter)
  const byRetirement = excludesRetirees(filter, today)
  const fields: (keyof RosterRow)[] = [
    'unitToday',
    ...(isTable ? [] : ([...Object.keys(officialListColumns), 'nameKey'] as (keyof RosterRow)[])),
    ...columnNames.flatMap((name) => positionFields[name] ?? []),
    ...listReadFields(names),
    ...(byRetirement ? (['retiresOn'] as const) : []),
    ...(byLeave ? (['status'] as const) : []),
  ]
  const studying = await loadOfficialsOnStudyLeave(deps.db, day)
  const entrants = new Map(moment ? [] : (await listFutureEntrants(deps.db, today)).map((it) => [it.id, it.enteredOn]))
  const formerUnits = new Map(movedOut.map(({id, unitId}) => [id, unitId]))
  const ownUnits = units && new Set(units)
  const holders = readNationalId(indexed.text).ok
    ? pluckIds((await loadOfficialListPage(deps, ability, {q: indexed.text})).rows)
    : null

  function complete(row: StaffRow): void {
    const entersOn = entrants.size > 0 && entrants.get(row.id)
    if (entersOn) row.entersOn = entersOn
    if (row.status === atWorkStatus && studying.has(row.id)) row.status = studyLeaveStatus
    // The fields of somebody who has moved out are checked against the former unit.
    if (formerUnits.size > 0) row.unitToday = formerUnits.get(row.id) ?? row.unitToday
  }

  const isListed = (row: StaffRow): boolean =>
    !(row.entersOn && indexed.only.status) &&
    !(byLeave && row.status !== indexed.only.status) &&
    !(byRetirement && row.retiresOn !== null && row.retiresOn <= day) &&
    (ownUnits?.has(row.unitToday) ?? true) &&
    (holders?.includes(row.id) ?? true)

  const passes = createFileFilter(filter)
  const all: StaffRow[] = []
  for (let from: OfficialListCursor | null | undefined = null; from !== undefined; await yieldToEventLoop()) {
    const read: StaffRow[] = await loadRosterBatch(deps.db, question, moment, fields, from)
    read.forEach(complete)
    const listed = read.filter(isListed)
    await fillValues(reader, listed, names)
    const rows = listed.filter(passes)
    const mayKnow = (row: StaffRow) => reader.may(row, 'formerNames')
    all.push(...(moment && !isTable ? await withPastNames(deps.db, rows, moment, mayKnow) : rows))
    from = read[rosterBatchSize - 1]
  }
  if (isTable || !readsAllOfficials(question)) return all
  return all.sort((one, other) => (one.nameKey === other.nameKey ? 0 : one.nameKey < other.nameKey ? -1 : 1))
}

const readCachedRows = cached((_, deps: Deps, ability: Ability, request: string, names: string[], today: Day) =>
  readRows(deps, ability, readJson<RosterRequest>(request), names, today),
)

/**
 * Reads all officials of a roster in name order, with the values of the named columns. The reader's own file is among
 * them only if it belongs to one of the reader's units.
 */
export const readRoster = (deps: Deps, ability: Ability, request: RosterRequest, names: string[], today: Day) =>
  readCachedRows(deps.db, deps, ability, JSON.stringify(request), names.toSorted(), today)
