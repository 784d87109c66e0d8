// The duties of a Provincial Office by group, in the words of the office. Offered when the audit universe is filled.
import type {Agency} from '../../agencies.ts'
import {sameness} from './auditable.ts'
import table from './office-duties.json' with {type: 'json'}

/** All duties, as suggestions for a text field. */
export const dutyNames: readonly string[] = table.groups.flatMap(({duties}) => duties)

export const dutyGroupKeys: readonly string[] = table.groups.map(({key}) => key)

type OfficeDuty = {
  /** The value in the form: the group and the position within it. */
  key: string
  name: string
  /** Whether the year has it already. */
  there: boolean
}

export type DutyGroup = {key: string; agency: Agency; duties: OfficeDuty[]}

type Known = {agencyId: string; kind: string; name: string}

/**
 * Each duty with the unit that carries it out: the group, or the office itself if it does not have that group (any
 * more). Empty if there is no Provincial Office. `known`: the items in the universe of the year.
 */
export function officeDuties(agencies: readonly Agency[], known: readonly Known[]): DutyGroup[] {
  const units = agencies.filter(({ofProvincialOffice, closedOn}) => ofProvincialOffice && closedOn === null)
  const office = units.find(({officeId, id}) => officeId === id)
  if (!office) return []
  const here = new Set(known.map(sameness))
  return table.groups.map(({key, unit, duties}) => {
    const agency = units.find(({plainName}) => plainName === unit) ?? office
    return {
      key,
      agency,
      duties: duties.map((name, at) => ({
        key: `${key}-${at + 1}`,
        name,
        there: here.has(sameness({agencyId: agency.id, kind: 'duty', name})),
      })),
    }
  })
}
