// Queries for completed engagements, used in quality assessments of an audit unit.
import type {Reader} from '#core'
import type {Day} from '#thai'
import {engagementAgencyColumns, withAgencyName} from '../../agency.store.ts'
import type {EngagementTable} from './tables.ts'

const columns = [
  'id',
  'unitId',
  'title',
  'fiscalYear',
  'number',
  'kind',
  'state',
  'reportDecidedOn',
  'closedOn',
  'destroyedOn',
] as const

/**
 * A summary of a completed engagement. `completedOn` is the date of the governor's decision on the report or, for
 * consulting, the closing date.
 */
export type CompletedEngagement = Pick<
  EngagementTable,
  'id' | 'unitId' | 'title' | 'fiscalYear' | 'number' | 'kind'
> & {
  state: EngagementTable['state']
  agencyName: string
  completedOn: Day | null
  destroyedOn: Day | null
}

const withAgencies = (db: Reader) =>
  db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(columns.map((column) => `engagement.${column}` as const))
    .select(engagementAgencyColumns)

type Row = Awaited<ReturnType<ReturnType<typeof withAgencies>['executeTakeFirstOrThrow']>>

const toCompletedEngagement = (row: Row): CompletedEngagement => {
  const {reportDecidedOn, closedOn, agencyClosedOn: _, ...rest} = withAgencyName(row)
  return {...rest, completedOn: reportDecidedOn ?? closedOn}
}

/**
 * Lists the engagements that an audit unit completed between two dates (inclusive), ordered by id. Cancelled and
 * destroyed engagements are excluded.
 */
export async function completedEngagements(
  db: Reader,
  unitId: string,
  from: Day,
  to: Day,
): Promise<CompletedEngagement[]> {
  const rows = await withAgencies(db)
    .where('engagement.unitId', '=', unitId)
    .where('engagement.state', '<>', 'cancelled')
    .where('engagement.destroyedOn', 'is', null)
    .where((where) =>
      where.or([where('engagement.reportDecidedOn', 'is not', null), where('engagement.closedOn', 'is not', null)]),
    )
    .orderBy('engagement.id')
    .execute()
  return rows
    .map(toCompletedEngagement)
    .filter(({completedOn}) => completedOn !== null && from <= completedOn && completedOn <= to)
}

/** Loads summaries of the given engagements, keyed by id, whether or not they are completed. */
export async function loadEngagementSummariesById(
  db: Reader,
  ids: readonly string[],
): Promise<Map<string, CompletedEngagement>> {
  if (ids.length === 0) return new Map()
  const rows = await withAgencies(db).where('engagement.id', 'in', ids).execute()
  return new Map(rows.map((row) => [row.id, toCompletedEngagement(row)]))
}
