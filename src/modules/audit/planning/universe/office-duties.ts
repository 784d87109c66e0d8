// The duties of each group in a Provincial Office, in the office's own wording. They are offered as auditable areas for
// the audit universe.
import type {Agency} from '../../agencies.ts'
import {auditableIdentityKey} from './auditable.ts'
import table from './office-duties.json' with {type: 'json'}

/** The names of all duties of the Provincial Office, offered as suggestions in a text field. */
export const officeDutyNames: readonly string[] = table.groups.flatMap(({duties}) => duties)

export const officeDutyGroupKeys: readonly string[] = table.groups.map(({key}) => key)

type OfficeDuty = {
  /** The duty's form value, made of its group's key and its position in the group. */
  key: string
  name: string
  /** Whether this duty is already one of the year's auditable areas. */
  there: boolean
}

export type OfficeDutyGroup = {key: string; agency: Agency; duties: OfficeDuty[]}

type ExistingArea = {agencyId: string; kind: string; name: string}

/**
 * Lists the office's duties by group, each group with the responsible unit. The office itself is responsible if it has
 * no such group. Returns an empty list if there is no Provincial Office. `known` holds the areas already in the year's
 * audit universe.
 */
export function listOfficeDutyGroups(agencies: readonly Agency[], known: readonly ExistingArea[]): OfficeDutyGroup[] {
  const units = agencies.filter(({ofProvincialOffice, closedOn}) => ofProvincialOffice && closedOn === null)
  const office = units.find(({officeId, id}) => officeId === id)
  if (!office) return []
  const here = new Set(known.map(auditableIdentityKey))
  return table.groups.map(({key, unit, duties}) => {
    const agency = units.find(({plainName}) => plainName === unit) ?? office
    return {
      key,
      agency,
      duties: duties.map((name, at) => ({
        key: `${key}-${at + 1}`,
        name,
        there: here.has(auditableIdentityKey({agencyId: agency.id, kind: 'duty', name})),
      })),
    }
  })
}
