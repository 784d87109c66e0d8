// The name of a row's agency, for queries that join the unit as `agency` and the unit above it as `above`.
import {type Expression, sql} from 'kysely'
import {isGroup, unitNameOn} from '#modules/personnel'

export const agencyColumns = [
  'agency.name as unitName',
  'agency.kind as unitKind',
  'agency.closedOn as agencyClosedOn',
  'above.name as aboveName',
] as const

/** With the names of a day, so that an old record does not follow a renaming. */
export const agencyColumnsOn = (day: string | Expression<unknown>) =>
  [
    unitNameOn('agency', day).as('unitName'),
    'agency.kind as unitKind',
    'agency.closedOn as agencyClosedOn',
    unitNameOn('above', day).$castTo<string | null>().as('aboveName'),
  ] as const

/** An engagement follows a renaming while letters still go to its agency. */
export const engagementAgencyColumns = agencyColumnsOn(
  sql`coalesce(engagement.report_decided_on, engagement.closed_on, engagement.cancelled_on)`,
)

type Joined = {unitName: string; unitKind: string; aboveName: string | null}

/** Adds the name of the agency. That of a group includes its office. */
export const withAgency = <R extends Joined>({unitName, unitKind, aboveName, ...row}: R) => ({
  ...row,
  agencyName: isGroup({kind: unitKind}) && aboveName ? `${unitName} ${aboveName}` : unitName,
})
