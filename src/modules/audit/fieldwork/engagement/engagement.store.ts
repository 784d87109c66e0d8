import {
  type Ability,
  cachedQuery,
  canAccessAllMatchingRows,
  entity,
  type Reader,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {engagementAgencyColumns, withAgencyName} from '../../agency.store.ts'
import {formatAgenciesBriefly} from '../agency/engagement-agency.ts'
import {engagementPath, stepDateColumns} from './engagement.ts'
import type {EngagementObjectiveTable, EngagementTable} from './tables.ts'

export const engagements = entity('engagement', {
  subject: 'Engagement',
  event: 'audit.engagement',
  name: 'title',
  page: {
    label: 'audit.record.engagement',
    table: 'engagement',
    href: engagementPath,
    routine: ['audit.hours.recorded', 'audit.hours.replaced'],
  },
  as: {kind: 'auditKind', state: 'engagementState', specialLetter: 'letter', noticeLetter: 'letter'},
  // Left out of the audit trail's changes: dates and reasons, which the event itself records, the link to the plan, and
  // the frozen report facts.
  unlogged: [
    ...stepDateColumns,
    'closedOn',
    'cancelledOn',
    'specialReason',
    'cancelReason',
    'planId',
    'planItemId',
    'atReport',
  ],
})

/**
 * The status history of engagements. Each change of status is recorded in the audit trail by the engagement's own
 * event.
 */
export const engagementSteps = withEvents('engagementStep', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  own: ['recordedAt', 'recordedByName'],
})

export const engagementObjectives = withEvents('engagementObjective', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  own: ['version'],
  known: ['objective'],
  unlogged: ['position'],
})

/** `agencyName` is that of the first audited agency, and `agencyCount` the number of all. */
export type EngagementRow = EngagementTable & {
  agencyName: string
  agencyClosedOn: string | null
  agencyCount?: number | null
}

export const formatEngagementAgencies = ({agencyName, agencyCount}: EngagementRow): string =>
  formatAgenciesBriefly(agencyName, Number(agencyCount ?? 1) - 1)

const withAgencies = (db: Reader) =>
  db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagement')
    .select(engagementAgencyColumns)
    .select(({selectFrom}) =>
      selectFrom('engagementAgency')
        .select(({fn}) => fn.countAll<number>().as('count'))
        .whereRef('engagementId', '=', 'engagement.id')
        .where('isAudited', '=', 1)
        .where('withdrawnOn', 'is', null)
        .as('agencyCount'),
    )

/**
 * Selects an engagement with `planYear`: the latest fiscal year whose approved plan includes the engagement, or null if
 * there is none.
 */
const withPlanYear = (db: Reader, id: string) =>
  withAgencies(db)
    .select((select) =>
      select
        .selectFrom('planItem')
        .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
        .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
        .select(({fn}) => fn.max('annualAuditPlan.fiscalYear').as('year'))
        .where('planItem.lineageId', '=', select.fn.coalesce('engagement.planItemId', 'engagement.id'))
        .where('planEdition.state', '=', 'approved')
        .as('planYear'),
    )
    .where('engagement.id', '=', id)

/**
 * Returns whether an engagement was opened for an item of an annual plan, but no currently approved plan includes that
 * item any more.
 */
export async function isDroppedFromPlan(db: Reader, id: string): Promise<boolean> {
  const row = await withPlanYear(db, id).executeTakeFirst()
  return row !== undefined && row.planItemId !== null && row.planYear === null
}

export async function findEngagementIncludingDestroyed(db: Reader, ability: Ability, id: string) {
  const row = await withPlanYear(db, id)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .executeTakeFirst()
  return row && withAgencyName(row)
}

/**
 * Loads an engagement that the user may read. Returns undefined for a destroyed engagement, so that none of its
 * subpages can be opened.
 */
export async function findVisibleEngagement(db: Reader, ability: Ability, id: string) {
  const row = await findEngagementIncludingDestroyed(db, ability, id)
  return row?.destroyedOn ? undefined : row
}

const headColumns = [
  'id',
  'unitId',
  'provinceId',
  'agencyId',
  'fiscalYear',
  'number',
  'title',
  'kind',
  'state',
] as const

/** The engagement columns that all its subpages display and that its permissions depend on. */
export type EngagementHeader = Pick<EngagementTable, (typeof headColumns)[number]>

/**
 * Loads only the header columns of an engagement that the user may read, without the long texts or the agency's name.
 */
export async function visibleEngagementHeader(
  db: Reader,
  ability: Ability,
  id: string,
): Promise<EngagementHeader | undefined> {
  const row = await db
    .selectFrom('engagement')
    .select(headColumns)
    .where('id', '=', id)
    .where('destroyedOn', 'is', null)
    .executeTakeFirst()
  return row && canAccessAllMatchingRows(ability, 'read', 'Engagement', {id, unitId: row.unitId}) ? row : undefined
}

/** Loads an engagement without a permission check, for generating documents. */
export async function engagementById(db: Reader, id: string): Promise<EngagementRow | undefined> {
  const row = await withAgencies(db).where('engagement.id', '=', id).executeTakeFirst()
  return row && withAgencyName(row)
}

/** Lists the engagements opened for a plan's items, except cancelled engagements. */
export const listPlanEngagements = (db: Reader, planId: string) =>
  db
    .selectFrom('engagement')
    .select(['id', 'planItemId', 'number', 'state', 'title'])
    .where('planId', '=', planId)
    .where('state', '<>', 'cancelled')
    .execute()

export async function nextEngagementNumber(db: Writer, unitId: string, fiscalYear: number): Promise<number> {
  const {last} = await db
    .selectFrom('engagement')
    .select(({fn}) => fn.max('number').as('last'))
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirstOrThrow()
  return (last ?? 0) + 1
}

export const listEngagementObjectives = (db: Reader, engagementId: string): Promise<EngagementObjectiveTable[]> =>
  db
    .selectFrom('engagementObjective')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .orderBy('position')
    .orderBy('id')
    .execute()

export type EngagementStart = Pick<EngagementTable, 'id' | 'kind' | 'startedOn'>

const starts = cachedQuery((db: Reader, {ids}: {ids: string[]}) =>
  db.selectFrom('engagement').select(['id', 'kind', 'startedOn']).where('id', 'in', ids),
)

/** Loads the type and start date of the given engagements, without a permission check. */
export const listEngagementStartDates = async (db: Reader, ids: string[]): Promise<EngagementStart[]> =>
  ids.length === 0 ? [] : starts(db, {ids})
