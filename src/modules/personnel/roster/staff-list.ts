// The staff list reads its usual page from an index. With further columns or filters it reads the page from a roster.
// This file translates between the address of the staff list and the choice of a roster.
import type {Ability} from '#core'
import {type Day, readNationalId} from '#thai'
import {withQuery} from '#web'
import {type Filter, fieldsOf} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'
import {anyStatus, inService} from '../official/official-status.ts'
import {type Choice, readChoice} from './choice.ts'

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
] as const satisfies (keyof Choice)[]

/** The staff list has a `level` of its own, which means the level without the position type. */
export const listParameter = (name: string): string => (name === 'level' ? 'rank' : name)

/** Returns the parameters of the staff list's address that only a roster can answer. */
export const readDetails = (query: Record<string, string>): [string, string][] =>
  detailFields.map(listParameter).flatMap((name): [string, string][] => (query[name] ? [[name, query[name]]] : []))

/**
 * Returns the choice that lists the same people as an address of the staff list. A choice can be saved, so it leaves
 * out a national ID that was searched for. @throws Refusal invalid
 */
export function choiceOfStaffList(query: Record<string, string>, filter: Filter, asOf: Day | null, ability: Ability) {
  const {status = anyStatus} = filter.only
  const own = fieldsOf(filter, ['status', ...(readNationalId(filter.text).ok ? ['q'] : [])])
  const details = Object.fromEntries(detailFields.map((name) => [name, query[listParameter(name)] ?? '']))
  const within = String(new URLSearchParams(own))
  return readChoice({...details, status: status === inService ? '' : status, asOf: asOf ?? '', within}, ability)
}

/** Returns the address at which the staff list shows a choice. */
export function staffListPath(choice: Choice): string {
  const {within, kind, status, asOf} = choice
  const details = detailFields.map((name) => [listParameter(name), choice[name]?.toString()])
  const own = Object.fromEntries(new URLSearchParams(within ?? ''))
  return withQuery(officialsPath, {...own, ...(kind && {kind}), status, asOf, ...Object.fromEntries(details)})
}
