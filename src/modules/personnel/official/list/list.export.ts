// Exports the register as a personnel workbook. Importing it again without changes changes nothing.

import {type Ability, type Caller, canSome, type Deps, translator} from '#core'
import {forbidden} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {type Sheet, type SheetOf, takeSheet} from '#services/lists'
import {type Day, formatDay, type Lang, readNationalId} from '#thai'
import type {Moment} from '../../entry/entry.ts'
import {importDirectory} from '../../import/import-directory.ts'
import type {UnitNames} from '../../import/import-row.ts'
import {type Directory, exportEvent, unitDirectory} from '../../unit/unit-directory.ts'
import {type ColumnField, columns, headingOf} from '../../workbook/columns.ts'
import {readMoment} from '../moment/moment.page.ts'
import {nationalIdIndex, type OfficialValues, readableNationalId} from '../official-row.ts'
import {statusOf} from '../official-status.ts'
import {officialByIndex, type Place} from '../search/index.ts'
import {type Chosen, exportedOfficials, exportedOn, valuesOn} from './export.store.ts'
import {countToExport, questionOn, readStrategy} from './list.read.ts'
import {type Filter, narrow, type Query, readFilter, scopeOf, unitsWithin} from './list.ts'

export const exportForms = ['xlsx', 'csv'] as const

/** `query` holds the filters of the list, as in its address; without it everybody is exported. */
type ListQuery = {asOf: Day; query?: Query; lang?: Lang; moment?: Moment | null}

/**
 * The officials that the caller may export, in name order, as of a day. The trail records how many.
 * @throws Refusal forbidden
 */
export async function exportOfficials(deps: Deps, caller: Caller, params: ListQuery) {
  const taken = await takeSheet(deps, caller, await officialsOf(deps, caller, params), {form: 'xlsx'})
  return taken as NonNullable<typeof taken>
}

/** Builds the export sheet of the staff list, as of today or of the past date that the list shows. */
export const officialsSheet: SheetOf = async (deps, caller, params) => {
  const {moment} = readMoment(params.query, deps.clock.today())
  return officialsOf(deps, caller, {...params, asOf: moment?.asOf ?? deps.clock.today(), moment})
}

async function officialsOf(
  deps: Deps,
  caller: Caller,
  {asOf, query = {}, lang = 'th', moment = null}: ListQuery,
): Promise<Sheet> {
  const {ability} = caller
  if (!canSome(ability, 'export', 'Official')) throw forbidden()
  const filter = readFilter(query)
  const directory = await unitDirectory(deps.db)
  const t = translator(lang)
  return {
    name: `${t('personnel.official.list.title')} ${formatDay(asOf, lang, 'short')}`,
    sheet: 'บุคลากร',
    headings: columns.map(({field}) => headingOf(field)),
    rows: moment ? rowsThen(deps, caller, filter, directory, moment) : rowsOf(deps, caller, filter, directory, asOf),
    count: filter.text === '' && moment === null ? await countToExport(deps.db, ability, {filter, directory}) : null,
    eventOf: exportedBy(ability, filter.unit, directory, {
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
export function exportedBy(
  ability: Ability,
  unit: string,
  directory: Directory,
  params: Record<string, unknown> = {},
): Sheet['eventOf'] {
  const unitId = unitOf(ability, unit, directory)
  return exportEvent('personnel.official.exported', unitId, params)
}

async function* rowsOf(deps: Deps, caller: Caller, filter: Filter, directory: Directory, asOf: Day) {
  const chosen = await chosenBy(deps, caller.ability, filter, directory)
  const {namesOf} = await importDirectory(deps.db, caller.ability)
  for await (const some of officialsOn(deps, caller, chosen, asOf))
    for (const {row, values} of some) yield rowOf(readableNationalId(deps.keys, row) ?? '', values, namesOf)
}

/** The officials at a past moment, as the list shows them. */
async function* rowsThen(deps: Deps, caller: Caller, filter: Filter, directory: Directory, moment: Moment) {
  const {ability} = caller
  const chosen = await questionOn(deps.db, scopeOf(ability, 'export'), filter, directory)
  const {namesOf} = await importDirectory(deps.db, ability)
  for (let from: Place | null = null; ; ) {
    const {officials, last} = await exportedOn(deps.db, ability, chosen, moment, from)
    if (!last) return
    from = last
    for (const {row, values} of officials) yield rowOf(readableNationalId(deps.keys, row) ?? '', values, namesOf)
  }
}

/** What the list shows for the same filter, limited to those who may be exported. */
async function chosenBy({db, keys}: Deps, ability: Ability, filter: Filter, directory: Directory): Promise<Chosen> {
  const scope = scopeOf(ability, 'export')
  const narrowed = narrow(scope, filter, directory)
  const id = readNationalId(filter.text)
  const holder = id.ok ? await officialByIndex(db, nationalIdIndex(keys, id.id)) : undefined
  if (!holder) return {...narrowed, ...(await readStrategy(db, scope, filter, narrowed))}
  const within = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  return {units: [], own: {id: holder.id, within}, only: filter.only, text: '', wide: false}
}

function unitOf(ability: Ability, unit: string, directory: Directory): string {
  if (directory.has(unit)) return unit
  const {units} = scopeOf(ability, 'export')
  const reached = units === null ? null : new Set(units)
  return [...directory.keys()].find((id) => reached?.has(id) ?? true) ?? ''
}

/** Everybody who had entered service by this day, with what was true then. */
async function* officialsOn({db, clock}: Deps, {ability}: Caller, chosen: Chosen, day: Day) {
  const isToday = day === clock.today()
  for (let from: Place | null = null; ; ) {
    const {rows, last} = await exportedOfficials(db, ability, chosen, from)
    if (!last) return
    from = last
    if (isToday) yield rows.map((row) => ({row, values: row as OfficialValues}))
    else yield await valuesOn(db, rows, day)
  }
}

function rowOf(nationalId: string, official: OfficialValues, namesOf: UnitNames): WrittenCell[] {
  const unit = namesOf(official.unitId)
  const day = (value: Day | null): WrittenCell => (value === null ? null : {date: value})
  const cells: Record<ColumnField, WrittenCell> = {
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
    status: statusOf(official),
  }
  return columns.map(({field}) => cells[field])
}
