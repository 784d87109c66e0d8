// Reads the rows of the staff list, for the page, the workbooks and the API.
import {type NewEvent, recordReadAccess} from '#core'
import type {ListQuery, ListRequest, OpenedList} from '#services/lists'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {listMovedOutNotes, loadUsualOfficialListPage} from '../official/list/list.read.ts'
import {encodeOfficialListCursor, officialFilterToParams, resolveOfficialScope} from '../official/list/list.ts'
import {loadOfficialsOnStudyLeave} from '../official/study-leave.store.ts'
import {findTrainingRecordsBegin, isBeforeTrainingRecords} from '../records-begin.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {canReadRosterColumn, isFileColumn} from './columns.ts'
import {listRosterColumns} from './roster.columns.ts'
import {listFileFilterColumns, type RosterFilter} from './roster.filter.ts'
import {excludesRetirees, isStudyLeaveFilter, readRoster, type StaffRow, withRosterValues} from './roster.read.ts'
import {canListOfficials, rosterViewedEvent} from './roster.ts'

/** Reads one page from the index of names. */
export async function readIndexedStaffPage(
  {deps, ability}: ListRequest,
  {indexed, moment}: RosterFilter,
  position: ListQuery,
  limit: number,
) {
  const query = {...Object.fromEntries(officialFilterToParams(indexed)), ...position}
  const {rows, total, earlier, later} = await loadUsualOfficialListPage(deps, ability, query, moment, limit)
  const first = rows[0]
  const last = rows.at(-1)
  return {
    rows: rows as StaffRow[],
    total: total ?? (earlier || later ? null : rows.length),
    previous: earlier && first ? {before: encodeOfficialListCursor(first)} : null,
    next: later && last ? {after: encodeOfficialListCursor(last)} : null,
  }
}

async function listTrainingNotes({deps, today, t}: ListRequest, day: Day): Promise<string[]> {
  const beginsOn = await findTrainingRecordsBegin(deps, today)
  if (isBeforeTrainingRecords(day, beginsOn, today))
    return [beginsOn ? t('setting.records.before', {day: beginsOn}) : t('setting.records.notBegun')]
  const isPartial = beginsOn !== null && beginsOn > fiscalYearStart(fiscalYearOf(day))
  return [t('roster.note.trained', {day}), ...(isPartial ? [t('setting.records.partly', {day: beginsOn})] : [])]
}

/** Lists the caveats on the figures: approximate ages, the limits of another date, and those who have moved away. */
export async function listRosterNotes(request: ListRequest, filter: RosterFilter, columnNames: readonly string[]) {
  const {deps, ability, query, purpose, today, t} = request
  const day = filter.moment?.asOf ?? today
  return [
    ...(columnNames.includes('age') && !canReadRosterColumn(ability, 'birthDate') ? [t('roster.note.age')] : []),
    ...(columnNames.includes('trainedInYear') ? await listTrainingNotes(request, day) : []),
    ...(day !== today && columnNames.length > 0 ? [t('roster.note.undated')] : []),
    ...(excludesRetirees(filter, today) && columnNames.length > 0 ? [t('roster.note.ahead')] : []),
    // A table counts those who have moved away, so only a list of names lacks them.
    ...(day < today && (purpose === 'api' || !query.countBy) ? await listMovedOutNotes(deps.db, ability, day, t) : []),
  ]
}

/** @param isTable whether the rows are shown only as totals */
export async function buildRosterSource(request: ListRequest, filter: RosterFilter, isTable: boolean) {
  const {deps, caller, ability, today, lang, purpose} = request
  const {moment} = filter
  const day = moment?.asOf ?? today
  const directory = await unitDirectory(deps.db, moment?.asOf)
  const isExport = purpose === 'export'
  const action = isExport ? 'export' : 'read'
  const hasUnits = canListOfficials(ability)
  const filtered = listFileFilterColumns(filter)
  // The index holds only the status that is stored in the personnel file, which does not show study leave.
  const dependsOnLeave = isStudyLeaveFilter(filter) && (await loadOfficialsOnStudyLeave(deps.db, day)).size > 0

  function buildEvent(type: string, rows: number, columnNames: string[]): NewEvent {
    const {units} = resolveOfficialScope(ability, action)
    const unitId =
      [filter.indexed.unit, ...directory.keys()].find((id) => units?.includes(id) ?? directory.has(id)) ?? ''
    const rosterColumns = [...new Set([...columnNames, ...filtered])].filter((name) => name !== 'name')
    return {type, subject: 'Unit', subjectId: unitId, unitId, after: {rows, day, rosterColumns}}
  }

  const source = {
    columns: listRosterColumns(ability, directory, {lang, isExport, withFiles: hasUnits && !moment?.knownOn}),
    ...(hasUnits && {readAll: (names: string[]) => readRoster(deps, ability, {filter, action, isTable}, names, today)}),
    withDetails: (rows, names) => withRosterValues({deps, ability, moment, today}, rows, names),
    async recordRead({rows, columnNames}) {
      if (filtered.length === 0 && !columnNames.some(isFileColumn)) return
      const event = buildEvent(rosterViewedEvent, rows.length, columnNames)
      await recordReadAccess(deps, caller, async (tx) => tx.record(event))
    },
    exportEvents: ({rows, columnNames}) => buildEvent('personnel.official.exported', rows.length, columnNames),
  } satisfies OpenedList<StaffRow>
  /** `isIndexed` says whether the index of names can apply the list's own filters. */
  return {source, directory, isIndexed: !hasUnits || (filtered.length === 0 && !dependsOnLeave)}
}
