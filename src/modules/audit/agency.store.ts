// The name of a row's agency, for queries that join the unit as `agency` and the unit above it as `above`.
import {isGroup} from '#modules/personnel'

export const agencyColumns = [
  'agency.name as unitName',
  'agency.kind as unitKind',
  'agency.closedOn as agencyClosedOn',
  'above.name as aboveName',
] as const

type Joined = {unitName: string; unitKind: string; aboveName: string | null}

/**
 * Adds the name of the agency: its present one, or its last one if it is closed. The name of a group includes its
 * office.
 */
export const withAgency = <R extends Joined>({unitName, unitKind, aboveName, ...row}: R) => ({
  ...row,
  agencyName: isGroup({kind: unitKind}) && aboveName ? `${unitName} ${aboveName}` : unitName,
})
