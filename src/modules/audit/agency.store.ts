// The name of a row's agency, for queries that join the unit as `agency` and the unit above it as `above`.
import {type Expression, sql} from 'kysely'
import type {Reader} from '#core'
import {isGroup, unitNameOn} from '#modules/personnel'
import type {Day} from '#thai'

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

/** Returns the names that agencies bore on a day, by id. */
export async function agencyNamesOn(db: Reader, ids: string[], day: Day): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('unit as agency')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select('agency.id')
    .select(agencyColumnsOn(day))
    .where('agency.id', 'in', [...new Set(ids)])
    .execute()
  return new Map(rows.map((row) => [row.id, withAgency(row).agencyName]))
}

/** Gives a record's agency the name that it bore on the day of a signed paper. Without a day the record stays as it is. */
export async function withAgencyNameOn<R extends {agencyId: string; agencyName: string}>(
  db: Reader,
  row: R,
  day: Day | null,
): Promise<R> {
  const agencyName = day && (await agencyNamesOn(db, [row.agencyId], day)).get(row.agencyId)
  return agencyName ? {...row, agencyName} : row
}
