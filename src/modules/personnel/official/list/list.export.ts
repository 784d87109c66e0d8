// Exports the register as a personnel workbook. Importing it again without changes changes nothing.

import {type Ability, type Caller, canSome, type Deps, type NewEvent, translator} from '#core'
import {forbidden, invalid, pluckIds} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {
  arrangeListRows,
  buildListRequest,
  exportSheetFile,
  isColumnFilterParameter,
  type SpreadsheetExport,
  type SpreadsheetExportLoader,
  type SpreadsheetExportParams,
} from '#services/lists'
import {type Day, formatDay, type Lang, readNationalId} from '#thai'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'
import {createWorkbookUnitNameLookup} from '../../import/import-directory.ts'
import type {WorkbookUnitNameLookup} from '../../import/import-row.ts'
import {readRosterFilter} from '../../roster/roster.filter.ts'
import {excludesRetirees} from '../../roster/roster.read.ts'
import {buildRosterSource} from '../../roster/roster.source.ts'
import {createUnitExportEventBuilder, type UnitDirectory, unitDirectory} from '../../unit/unit-directory.ts'
import {type PersonnelColumnField, personnelColumnHeading, personnelWorkbookColumns} from '../../workbook/columns.ts'
import {requireAsOfDates} from '../moment/moment.page.ts'
import {nationalIdIndex, type OfficialValues, tryDecryptNationalId} from '../official-row.ts'
import {resolveOfficialStatus} from '../official-status.ts'
import {findOfficialByBlindIndex, type OfficialListCursor} from '../search/index.ts'
import {
  loadOfficialExportBatch,
  loadOfficialValuesOnDate,
  loadPastOfficialExportBatch,
  type OfficialExportSelection,
} from './export.store.ts'
import {
  buildPastOfficialListQuery,
  chooseOfficialListStrategy,
  countExportableOfficials,
  listMovedOutNotes,
} from './list.read.ts'
import {
  applyFilterToOfficialScope,
  listUnitAndSubunitIds,
  type OfficialListFilter,
  type OfficialListParams,
  parseOfficialListFilter,
  resolveOfficialScope,
} from './list.ts'

export const officialExportFormats = ['xlsx', 'csv'] as const

/**
 * The options for exporting the list of officials. `query` holds the filters from the list's URL. Without it, the
 * export is unfiltered.
 */
type ListQuery = {asOf: Day; query?: OfficialListParams; lang?: Lang; moment?: AsOfAndKnownDates | null}

/**
 * The officials that the caller may export, in name order, as of a day. The trail records how many.
 * @throws Refusal forbidden
 */
export async function exportOfficials(deps: Deps, caller: Caller, params: ListQuery) {
  const taken = await exportSheetFile(deps, caller, await buildSheet(deps, caller, params), {form: 'xlsx'})
  return taken as NonNullable<typeof taken>
}

/** Builds the export sheet of the staff list, as of today or of the past date that the list shows. */
export const officialsSheet: SpreadsheetExportLoader = async (deps, caller, params) => {
  const {ability} = caller
  if (!canSome(ability, 'export', 'Official')) throw forbidden()
  const {query, lang} = params
  const moment = requireAsOfDates(query, deps.clock.today())
  const asOf = moment?.asOf ?? deps.clock.today()
  const ids = await selectOfficialIds(deps, caller, params)
  // The ids stand for the filter by status too, because the stored status does not show study leave.
  return buildSheet(deps, caller, {lang, query: ids ? {...query, status: ''} : query, asOf, moment}, ids)
}

/** Returns the officials whom the page selects, or null if the index of names can apply its filters. */
async function selectOfficialIds(deps: Deps, caller: Caller, {query, lang}: SpreadsheetExportParams) {
  const request = buildListRequest(deps, caller, {query, lang, purpose: 'export'})
  const {filter, problems} = readRosterFilter(query, caller.ability, request.today)
  if (problems.length > 0) throw invalid(problems)
  const {source, isIndexed} = await buildRosterSource(request, filter, false)
  const selections = Object.entries(query).filter(([name, value]) => value && isColumnFilterParameter(name))
  if (isIndexed && selections.length === 0 && !excludesRetirees(filter, request.today)) return null
  return new Set(pluckIds((await arrangeListRows(source, Object.fromEntries(selections), '', request)).rows))
}

async function buildSheet(
  deps: Deps,
  caller: Caller,
  {asOf, query = {}, lang = 'th', moment = null}: ListQuery,
  ids: ReadonlySet<string> | null = null,
): Promise<SpreadsheetExport> {
  const {ability} = caller
  if (!canSome(ability, 'export', 'Official')) throw forbidden()
  const filter = parseOfficialListFilter(query)
  const directory = await unitDirectory(deps.db, asOf)
  const t = translator(lang)
  return {
    name: `${t('personnel.official.list.exportName')} ${formatDay(asOf, lang, 'short')}`,
    sheet: 'บุคลากร',
    headings: personnelWorkbookColumns.map(({field}) => personnelColumnHeading(field)),
    notes: moment ? await listMovedOutNotes(deps.db, ability, asOf, t) : [],
    rows: toWorkbookRows(
      deps,
      directory,
      moment ? pastRows(deps, caller, filter, directory, moment) : rowsOf(deps, caller, filter, directory, asOf),
      ids,
    ),
    count:
      filter.text === '' && moment === null && ids === null
        ? await countExportableOfficials(deps.db, ability, {filter, directory}, deps.clock.today())
        : null,
    eventOf: createOfficialExportEventBuilder(ability, filter.unit, directory, {
      day: asOf,
      ...(moment?.knownOn ? {knownOn: moment.knownOn} : {}),
      ...filter.only,
    }),
  }
}

/**
 * Creates the builder of the audit event for an export of officials. The event belongs to the filtered unit, or else to
 * the highest unit in the user's scope.
 */
export function createOfficialExportEventBuilder(
  ability: Ability,
  unit: string,
  directory: UnitDirectory,
  params: Record<string, unknown> = {},
): (count: number) => NewEvent {
  const unitId = unitOf(ability, unit, directory)
  return createUnitExportEventBuilder('personnel.official.exported', unitId, params)
}

async function* toWorkbookRows(
  {keys}: Deps,
  directory: UnitDirectory,
  officials: ReturnType<typeof rowsOf> | ReturnType<typeof pastRows>,
  ids: ReadonlySet<string> | null,
) {
  const namesOf = createWorkbookUnitNameLookup(directory)
  for await (const {row, values} of officials)
    if (ids?.has(row.id) ?? true) yield rowOf(tryDecryptNationalId(keys, row) ?? '', values, namesOf)
}

async function* rowsOf(deps: Deps, caller: Caller, filter: OfficialListFilter, directory: UnitDirectory, asOf: Day) {
  const chosen = await buildSelection(deps, caller.ability, filter, directory)
  for await (const some of officialsOn(deps, caller, chosen, asOf)) yield* some
}

/** Loads the officials to export when the staff list is viewed as of a past date. */
async function* pastRows(
  deps: Deps,
  caller: Caller,
  filter: OfficialListFilter,
  directory: UnitDirectory,
  moment: AsOfAndKnownDates,
) {
  const {ability} = caller
  const chosen = await buildPastOfficialListQuery(
    deps.db,
    resolveOfficialScope(ability, 'export'),
    filter,
    directory,
    moment.asOf,
  )
  for (let from: OfficialListCursor | null = null; ;) {
    const {officials, last} = await loadPastOfficialExportBatch(deps.db, ability, chosen, moment, from)
    if (!last) return
    from = last
    yield* officials
  }
}

/** Loads the officials who match the staff list's filter and whom the user may export. */
async function buildSelection(
  {db, keys}: Deps,
  ability: Ability,
  filter: OfficialListFilter,
  directory: UnitDirectory,
): Promise<OfficialExportSelection> {
  const scope = resolveOfficialScope(ability, 'export')
  const narrowed = applyFilterToOfficialScope(scope, filter, directory)
  const id = readNationalId(filter.text)
  const holder = id.ok ? await findOfficialByBlindIndex(db, nationalIdIndex(keys, id.id)) : undefined
  if (!holder) return {...narrowed, ...(await chooseOfficialListStrategy(db, scope, filter, narrowed))}
  const within = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  return {units: [], own: {id: holder.id, within}, only: filter.only, text: '', wide: false}
}

function unitOf(ability: Ability, unit: string, directory: UnitDirectory): string {
  if (directory.has(unit)) return unit
  const {units} = resolveOfficialScope(ability, 'export')
  const reached = units === null ? null : new Set(units)
  return [...directory.keys()].find((id) => reached?.has(id) ?? true) ?? ''
}

/** Loads all officials who had entered service by the date, with their posting, pay and status on that date. */
async function* officialsOn({db, clock}: Deps, {ability}: Caller, chosen: OfficialExportSelection, day: Day) {
  const isToday = day === clock.today()
  for (let from: OfficialListCursor | null = null; ;) {
    const {rows, last} = await loadOfficialExportBatch(db, ability, chosen, from)
    if (!last) return
    from = last
    const entered = chosen.only.status ? rows.filter(({enteredOn}) => enteredOn <= day) : rows
    if (isToday) yield entered.map((row) => ({row, values: row as OfficialValues}))
    else yield await loadOfficialValuesOnDate(db, rows, day)
  }
}

function rowOf(nationalId: string, official: OfficialValues, namesOf: WorkbookUnitNameLookup): ExportCellValue[] {
  const unit = namesOf(official.unitId)
  const day = (value: Day | null): ExportCellValue => (value === null ? null : {date: value})
  const cells: Record<PersonnelColumnField, ExportCellValue> = {
    nationalId,
    title: official.title,
    firstName: official.firstName,
    surname: official.surname,
    birthDate: day(official.birthDate),
    enteredOn: day(official.enteredOn),
    personnelType: official.personnelType,
    positionNumber: official.positionNumber,
    positionTitle: official.positionTitle,
    positionType: official.positionType,
    positionLevel: official.positionLevel,
    unit: unit?.office ?? null,
    group: unit?.group ?? null,
    salary: official.salary === null ? null : official.salary / 100,
    positionSince: day(official.positionSince),
    education: official.education,
    phone: official.phone,
    email: official.email,
    status: resolveOfficialStatus(official),
  }
  return personnelWorkbookColumns.map(({field}) => cells[field])
}
