// The columns and filters that a user has chosen for a roster, as form fields and as URL query parameters.

import type {Ability, Translate} from '#core'
import type {Problem} from '#lib'
import {type ColumnValue, hiddenValue} from '#services/lists'
import {field, type Input, type Option, parseFields} from '#web'
import {optionalText} from '#web/fields'
import {createDegreeMatcher} from '../entry/degree-search.ts'
import {educationLevels} from '../entry/education.ts'
import {parseOfficialListFilter, resolveOfficialScope} from '../official/list/list.ts'
import {formatPositionLevel, personnelTypes} from '../official/official.ts'
import {allStatusesFilterValue, officialStatuses} from '../official/official-status.ts'
import {sexes} from '../official/sex.ts'
import {levelsByPositionType, positionTypes} from '../position/position-level.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {
  canReadRosterColumn,
  formatRosterValue,
  notApplicablePositionLevel,
  type RosterColumnName,
  rosterColumnNames,
} from './columns.ts'
import type {RosterRow} from './roster.store.ts'

/** The filter value that selects officials for whom a column has no recorded value. */
export const unrecordedFilterValue = 'unrecorded'

const levels = positionTypes.flatMap((type) =>
  levelsByPositionType[type].map((level) => formatPositionLevel(type, level) ?? level),
)

/** The possible values of each fixed-choice column, in display order. */
export const rosterFilterValues = {
  kind: personnelTypes,
  level: [...levels, notApplicablePositionLevel, unrecordedFilterValue],
  sex: [...sexes, unrecordedFilterValue],
  educationLevel: [...educationLevels, 'other', unrecordedFilterValue],
  status: [allStatusesFilterValue, ...officialStatuses],
} satisfies Partial<Record<RosterColumnName, readonly string[]>>

const optional = {optional: true} as const
const all = {...optional, blank: 'list.all'} as const
const years = field.integer(0, 150, optional)

/** The form fields for a roster's columns and filters. `buildRosterFormWidgets` supplies their options. */
export const rosterColumnAndFilterFields = {
  columns: field.checkboxes(rosterColumnNames, 'roster.field', {...optional, help: true}),
  agency: field.reference(all),
  kind: field.select(rosterFilterValues.kind, '', all),
  level: field.select(rosterFilterValues.level, '', all),
  sex: field.select(rosterFilterValues.sex, '', all),
  educationLevel: field.select(rosterFilterValues.educationLevel, '', all),
  degree: field.text(100, {...optional, help: true}),
  status: field.select(rosterFilterValues.status, '', {...optional, blank: 'roster.inService'}),
  ageFrom: years,
  ageTo: years,
  serviceFrom: years,
  serviceTo: years,
  retiresOnFrom: field.date(optional),
  retiresOnTo: field.date(optional),
  notTrainedSince: field.date(optional),
  inLevelBefore: field.date(optional),
  asOf: field.date({...optional, help: true}),
  within: field.hidden(optionalText(8000)),
}

export type RosterOptionsInput = Input<typeof rosterColumnAndFilterFields>

/** Parses `within`, the query string of the search and filters carried over from the staff list. */
export const parseRosterStaffListFilter = (within: string) =>
  parseOfficialListFilter(Object.fromEntries(new URLSearchParams(within)))

export const rosterEqualityFilters = ['agency', 'kind', 'level', 'sex', 'educationLevel', 'status'] as const
export const rosterRangeFilters = ['age', 'service', 'retiresOn'] as const

/** The filters that find the officials whose date in a column is before a given day, or who have no such date. */
export const rosterBeforeFilters = [
  {name: 'notTrainedSince', column: 'lastTrainedOn'},
  {name: 'inLevelBefore', column: 'levelSince'},
] as const

/** The default columns. The national ID and salary are shown only on request. */
const defaultColumns: RosterColumnName[] = ['positionTitle', 'level', 'agency', 'age', 'service', 'retiresOn']

export const listDefaultRosterColumns = (ability: Ability): RosterColumnName[] =>
  defaultColumns.filter((name) => canReadRosterColumn(ability, name))

export const validateRosterRanges = (choice: Partial<RosterOptionsInput>): Problem[] =>
  rosterRangeFilters.flatMap((name) => {
    const from = choice[`${name}From`] ?? null
    const to = choice[`${name}To`] ?? null
    return from !== null && to !== null && to < from ? {field: `${name}To`, message: {key: 'roster.backwards'}} : []
  })

/**
 * Parses a roster's columns and filters from the URL's query parameters.
 * @throws Refusal `invalid`
 */
export function parseRosterColumnsAndFilters(query: Record<string, string>, ability: Ability): RosterOptionsInput {
  const columns = query.columns ? [...new Set(query.columns.split(','))] : listDefaultRosterColumns(ability)
  return parseFields(rosterColumnAndFilterFields, {...query, columns}, validateRosterRanges)
}

export const toRosterQueryParams = <Options extends Pick<RosterOptionsInput, 'columns'>>({
  columns,
  ...filters
}: Options) => ({
  ...filters,
  columns: columns.join(','),
})

type Filter = {name: RosterColumnName; passes(value: ColumnValue, row: RosterRow): boolean}

/**
 * Builds the row filters of a roster. A value hidden from the user matches no filter, because a match would reveal it.
 */
export function buildRosterFilters(choice: RosterOptionsInput): Filter[] {
  const equal = rosterEqualityFilters
    .filter((name) => choice[name] !== null && choice[name] !== allStatusesFilterValue)
    .map((name) => ({name, passes: (value: ColumnValue) => (value ?? unrecordedFilterValue) === choice[name]}))
  const between = rosterRangeFilters.flatMap((name) => {
    const from = choice[`${name}From`]
    const to = choice[`${name}To`]
    const passes = (value: ColumnValue) =>
      value !== null && value !== hiddenValue && value >= (from ?? value) && value <= (to ?? value)
    // `retiresOnFrom` and `retiresOnTo` select by the last day in service.
    return from === null && to === null ? [] : {name: name === 'retiresOn' ? ('lastDay' as const) : name, passes}
  })
  const before = rosterBeforeFilters.flatMap(({name, column}): Filter[] => {
    const day = choice[name]
    // Staff without a level have no date either, but are waiting for no promotion.
    const passes: Filter['passes'] = (value, row) =>
      value === null
        ? column !== 'levelSince' || row.positionLevel !== null
        : value !== hiddenValue && value < (day ?? '')
    return day ? [{name: column, passes}] : []
  })
  const hasDegree = choice.degree ? createDegreeMatcher(choice.degree) : null
  const degrees: Filter[] = hasDegree
    ? [{name: 'degrees', passes: (value) => typeof value === 'string' && hasDegree(value)}]
    : []
  return [...equal, ...between, ...before, ...degrees]
}

export const formatRosterFilterValue = (
  name: RosterColumnName,
  value: string,
  directory: UnitDirectory,
  t: Translate,
): string =>
  value === allStatusesFilterValue
    ? t('roster.anyStatus')
    : formatRosterValue(name, value === unrecordedFilterValue ? null : value, directory, t)

/** Returns the IDs of the offices in which the user may read officials' records. */
function agenciesOf(ability: Ability, directory: UnitDirectory): string[] {
  const reached = new Set((resolveOfficialScope(ability, 'read').units ?? []).map((id) => directory.get(id)?.officeId))
  return [...directory.keys()].filter((id) => reached.has(id))
}

/**
 * Builds the options of the roster form for this user. Fields about columns that the user may not read are null, which
 * hides them.
 */
export function buildRosterFormWidgets(ability: Ability, directory: UnitDirectory, t: Translate) {
  const offered = rosterColumnNames.filter((name) => canReadRosterColumn(ability, name))
  const values = {...rosterFilterValues, agency: agenciesOf(ability, directory)}
  const widgets: {[Name in keyof RosterOptionsInput]?: {options: Option[]} | null} = {
    ...(!offered.includes('degrees') && {degree: null}),
    columns: {options: offered.map((value) => ({value, label: t(`roster.field.${value}`)}))},
  }
  for (const name of rosterEqualityFilters) {
    const options = values[name].map((value) => ({value, label: formatRosterFilterValue(name, value, directory, t)}))
    widgets[name] = offered.includes(name) ? {options} : null
  }
  for (const name of rosterRangeFilters.filter((each) => !offered.includes(each))) {
    widgets[`${name}From`] = null
    widgets[`${name}To`] = null
  }
  for (const {name, column} of rosterBeforeFilters) if (!offered.includes(column)) widgets[name] = null
  return widgets
}
