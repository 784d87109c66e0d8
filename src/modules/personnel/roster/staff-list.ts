// A roster is a list of officials with user-chosen columns and filters. This file converts those choices to and from
// the staff list's URL. The staff list normally reads from an index, and switches to a roster query when extra columns
// or filters are chosen.

import type {Ability} from '#core'
import {invalidField} from '#lib'
import {isColumnFilterParameter} from '#services/lists'
import {type Day, readNationalId} from '#thai'
import {withQuery} from '#web'
import {type OfficialListFilter, officialFilterToParams} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue} from '../official/official-status.ts'
import {listDefaultRosterColumns, parseRosterColumnsAndFilters, type RosterOptionsInput} from './choice.ts'

/** The roster options (extra columns and filters) that the staff list supports in addition to its basic filters. */
const detailFields = [
  'columns',
  'agency',
  'level',
  'sex',
  'educationLevel',
  'degree',
  'ageFrom',
  'ageTo',
  'serviceFrom',
  'serviceTo',
  'retiresOnFrom',
  'retiresOnTo',
  'notTrainedSince',
  'inLevelBefore',
] as const satisfies (keyof RosterOptionsInput)[]

/**
 * Returns the staff list's query parameter for a roster filter. The names match, except that `level` becomes `rank`.
 * The staff list already uses `level` for a different filter, which ignores the position type.
 */
export const toStaffListParameter = (name: string): string => (name === 'level' ? 'rank' : name)

/**
 * Picks the staff list's query parameters that the basic list query cannot handle. These need the roster query, which
 * loads more details about each official.
 */
export const pickRosterParameters = (query: Record<string, string>): [string, string][] =>
  detailFields
    .map(toStaffListParameter)
    .flatMap((name): [string, string][] => (query[name] ? [[name, query[name]]] : []))

/**
 * Converts the staff list's URL parameters into the columns and filters of a roster (staff report) of the same
 * officials. A search for a national ID is dropped, so that the ID is not stored if the user saves the roster.
 * @throws Refusal invalid
 */
export function staffListToRosterOptions(
  query: Record<string, string>,
  filter: OfficialListFilter,
  asOf: Day | null,
  ability: Ability,
) {
  const {status, within} = toRosterFilters(filter)
  const details = Object.fromEntries(detailFields.map((name) => [name, query[toStaffListParameter(name)] ?? '']))
  return parseRosterColumnsAndFilters({...details, status, asOf: asOf ?? '', within}, ability)
}

/** Builds the roster options of a staff list that has no extra columns or filters. */
export function buildPlainRosterOptions(filter: OfficialListFilter, asOf: Day | null, ability: Ability) {
  const {status, within} = toRosterFilters(filter)
  return {status, asOf, within, columns: listDefaultRosterColumns(ability)}
}

function toRosterFilters(filter: OfficialListFilter) {
  const {status = allStatusesFilterValue} = filter.only
  const own = officialFilterToParams(filter, ['status', ...(readNationalId(filter.text).ok ? ['q'] : [])])
  return {status: status === inServiceStatusFilterValue ? '' : status, within: String(new URLSearchParams(own))}
}

/**
 * Returns the URL that shows the staff list with a roster's columns and filters. A roster without columns gets the
 * default ones.
 * @param query the roster's query parameters, as `toRosterQueryParams` makes them and a saved list stores them
 */
export function staffListPath(query: Record<string, string | number | null>, ability: Ability): string {
  const {within, kind, status, asOf} = query
  const details = Object.fromEntries(detailFields.map((name) => [toStaffListParameter(name), query[name]]))
  const columns = query.columns || listDefaultRosterColumns(ability).join(',')
  const own = Object.fromEntries(new URLSearchParams(String(within ?? '')))
  return withQuery(officialsPath, {...own, ...(kind && {kind}), status, asOf, ...details, columns})
}

/**
 * Returns whether the staff list's query has a filter that only a roster can apply.
 * @throws Refusal invalid: it has one, but asks for the register as it was known earlier, which no roster can show
 */
export function requireRosterFiltersApplicable(query: Record<string, string>, moment: {knownOn: Day | null} | null) {
  const hasFilter =
    pickRosterParameters(query).some(([name]) => name !== 'columns') ||
    Object.keys(query).some((name) => isColumnFilterParameter(name) && query[name])
  if (hasFilter && moment?.knownOn) throw invalidField('knownOn', 'roster.notAsKnown')
  return hasFilter
}
