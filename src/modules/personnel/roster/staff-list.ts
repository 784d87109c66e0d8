// Converts between the staff list's URL and a roster choice. The staff list normally reads from an index, but uses a
// roster when extra columns or filters are chosen.
import type {Ability} from '#core'
import {type Day, readNationalId} from '#thai'
import {withQuery} from '#web'
import {type OfficialListFilter, officialFilterToParams} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'
import {anyStatus, inService} from '../official/official-status.ts'
import {parseRosterChoice, type RosterChoice} from './choice.ts'

/** The fields of a choice that the staff list has beside its own filters. */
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
] as const satisfies (keyof RosterChoice)[]

/**
 * Maps a roster field to its query parameter in the staff list. `level` becomes `rank`, because the staff list's own
 * `level` excludes the position type.
 */
export const toStaffListParameter = (name: string): string => (name === 'level' ? 'rank' : name)

/** Picks the staff list's query parameters that need a roster. */
export const pickRosterParameters = (query: Record<string, string>): [string, string][] =>
  detailFields
    .map(toStaffListParameter)
    .flatMap((name): [string, string][] => (query[name] ? [[name, query[name]]] : []))

/**
 * Returns the choice that lists the same people as an address of the staff list. A choice can be saved, so it leaves
 * out a national ID that was searched for. @throws Refusal invalid
 */
export function staffListToRosterChoice(
  query: Record<string, string>,
  filter: OfficialListFilter,
  asOf: Day | null,
  ability: Ability,
) {
  const {status = anyStatus} = filter.only
  const own = officialFilterToParams(filter, ['status', ...(readNationalId(filter.text).ok ? ['q'] : [])])
  const details = Object.fromEntries(detailFields.map((name) => [name, query[toStaffListParameter(name)] ?? '']))
  const within = String(new URLSearchParams(own))
  return parseRosterChoice({...details, status: status === inService ? '' : status, asOf: asOf ?? '', within}, ability)
}

/** Returns the address at which the staff list shows a choice. */
export function staffListPath(choice: RosterChoice): string {
  const {within, kind, status, asOf} = choice
  const details = detailFields.map((name) => [toStaffListParameter(name), choice[name]?.toString()])
  const own = Object.fromEntries(new URLSearchParams(within ?? ''))
  return withQuery(officialsPath, {...own, ...(kind && {kind}), status, asOf, ...Object.fromEntries(details)})
}
