// Helpers for selecting an audited agency's name in SQL. The query must join the `unit` table twice: the agency under
// the alias `agency`, and its parent unit under the alias `above`.
import {type Expression, sql} from 'kysely'
import type {Reader} from '#core'
import {isSubunitWithinOffice, unitNameOn} from '#modules/personnel'
import type {Day} from '#thai'

export const agencyColumns = [
  'agency.name as unitName',
  'agency.kind as unitKind',
  'agency.closedOn as agencyClosedOn',
  'above.name as aboveName',
] as const

/**
 * Selects the agency columns with the names valid on a date, so that renaming an agency does not change old records.
 */
export const selectAgencyColumnsAsOf = (day: string | Expression<unknown>) =>
  [
    unitNameOn('agency', day).as('unitName'),
    'agency.kind as unitKind',
    'agency.closedOn as agencyClosedOn',
    unitNameOn('above', day).$castTo<string | null>().as('aboveName'),
  ] as const

/**
 * The SQL columns that describe an engagement's audited agency. They give the agency's current name while letters are
 * still being sent to it. Once the report is decided or the engagement ends, they give the name it had on that date.
 */
export const engagementAgencyColumns = selectAgencyColumnsAsOf(
  sql`coalesce(engagement.report_decided_on, engagement.closed_on, engagement.cancelled_on)`,
)

type Joined = {unitName: string; unitKind: string; aboveName: string | null}

/**
 * Replaces a query row's joined unit columns with a single `agencyName`. For a work group (a subdivision of an office),
 * the office's name is appended.
 */
export const withAgencyName = <R extends Joined>({unitName, unitKind, aboveName, ...row}: R) => ({
  ...row,
  agencyName: isSubunitWithinOffice({kind: unitKind}) && aboveName ? `${unitName} ${aboveName}` : unitName,
})

/** Returns the names that agencies bore on a day, by id. */
export async function loadAgencyNamesAsOf(db: Reader, ids: string[], day: Day): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('unit as agency')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select('agency.id')
    .select(selectAgencyColumnsAsOf(day))
    .where('agency.id', 'in', [...new Set(ids)])
    .execute()
  return new Map(rows.map((row) => [row.id, withAgencyName(row).agencyName]))
}
