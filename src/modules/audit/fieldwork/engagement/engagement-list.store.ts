// Queries for the engagement list, its fiscal years, and the plan items that have no engagement yet.

import {sql} from 'kysely'
import {
  type Ability,
  buildConcatenatedQuery,
  cached,
  cachedConcatenatedQuery,
  forceIndexHint,
  isDatabaseServer,
  listPermissionRowFilters,
  type Reader,
  rawQuery,
  runConcatenatedQuery,
  visible,
} from '#core'
import {createObjectCache} from '#lib'
import {maxUnfinishedWorkItems} from '#web'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import type {PlanItemTable} from '../../tables.ts'
import {loadBriefAgencyFormatter} from '../agency/engagement-agency.store.ts'
import {formatAgenciesBriefly} from '../agency/engagement-agency.ts'
import {assuranceEngagementStates} from './engagement.ts'
import type {EngagementTable} from './tables.ts'

/** The date columns of an engagement's steps with their SQL names, last step first. */
const steps = {
  closedOn: 'closed_on',
  reportDecidedOn: 'report_decided_on',
  reportSubmittedOn: 'report_submitted_on',
  draftIssuedOn: 'draft_issued_on',
  fieldworkEndedOn: 'fieldwork_ended_on',
  startedOn: 'started_on',
  programmeApprovedOn: 'programme_approved_on',
  notifiedOn: 'notified_on',
} as const

type EngagementStep = keyof typeof steps
const engagementStepColumns = Object.keys(steps) as EngagementStep[]

const stepCaseBranches = engagementStepColumns.map((step) => `when ${steps[step]} is not null then '${step}'`)

const listColumns = {
  id: 'id',
  title: 'title',
  number: 'number',
  fiscalYear: 'fiscal_year',
  kind: 'kind',
  state: 'state',
  agencyId: 'agency_id',
  step: `case ${stepCaseBranches.join(' ')} end`,
  steppedOn: `coalesce(${Object.values(steps).join(', ')})`,
} as const

/** A row of the engagement list. `step` is the latest step taken, and `steppedOn` its date. */
export type ListedEngagement = Pick<
  EngagementTable,
  'id' | 'title' | 'number' | 'fiscalYear' | 'kind' | 'state' | 'agencyId'
> &
  ({step: EngagementStep; steppedOn: string} | {step: null; steppedOn: null})

/**
 * The filter of the engagement list. `officialId` selects engagements whose current team includes that official, and
 * `agencyId` those that audit that agency. With `isAllYears`, `year` is the current year and selects nothing.
 */
export type EngagementFilter = {year: number; isAllYears?: true; state?: string; officialId?: string; agencyId?: string}

type Condition = readonly [text: string, ...values: (string | number)[]]

/**
 * The SQL condition for the engagements that a user may read. `index` is an index hint, set if they all belong to one
 * unit.
 */
type AccessCondition = {condition: Condition; index: string}

const placeholders = (values: readonly string[]) => values.map(() => '?').join(', ')

const accessConditionCache = createObjectCache<Ability, AccessCondition>(20)

const getAccessCondition = (db: Reader, ability: Ability, units: readonly string[]): AccessCondition =>
  accessConditionCache(ability, `${isDatabaseServer(db)} ${units.join()}`, () =>
    buildAccessCondition(db, ability, units),
  )

/**
 * Builds the SQL condition for the engagements of the user's units and those that the user reviews as a peer.
 * @throws Error if the user's permissions depend on anything but unit ids and engagement ids
 */
function buildAccessCondition(db: Reader, ability: Ability, units: readonly string[]): AccessCondition {
  const found = listPermissionRowFilters(ability, 'read', 'Engagement')
  const other = found?.find(({field}) => field !== 'unitId' && field !== 'id')
  if (!found || other) throw new Error(`Engagement cannot be listed by ${other?.field ?? 'rules of another form'}`)
  const ids = found.flatMap(({field, values}) => (field === 'id' ? values : []))
  const [unit, ...more] = units
  if (unit !== undefined && more.length === 0 && ids.length === 0)
    return {condition: ['unit_id = ?', unit], index: forceIndexHint(db, 'engagement_in_year')}
  const either: Condition[] = [
    ...(units.length > 0 ? [[`unit_id in (${placeholders(units)})`, ...units] as const] : []),
    ...(ids.length > 0 ? [[`id in (${placeholders(ids)})`, ...ids] as const] : []),
  ]
  const text = either.map(([each]) => each).join(' or ')
  return {condition: [text === '' ? '1 = 0' : `(${text})`, ...either.flatMap(([, ...values]) => values)], index: ''}
}

const onTeam = `exists (select engagement_member.id from engagement_member
  where engagement_member.engagement_id = engagement.id and official_id = ? and to_day is null)`

const auditsAgency = `exists (select part.id from engagement_agency as part
  where part.engagement_id = engagement.id and part.agency_id = ? and is_audited = 1 and withdrawn_on is null)`

/**
 * Builds recursive SQL that lists a unit's distinct fiscal years with one index lookup per year. A plain `distinct`
 * would make the embedded database read every engagement. The database server makes this optimisation itself.
 */
const yearsSkipScanSql = (index: string) => `select year from (
  with recursive years (year) as (
    select max(fiscal_year) from engagement${index} where unit_id = ?
    union all
    select (select max(fiscal_year) from engagement${index} where unit_id = ? and fiscal_year < years.year)
    from years where years.year is not null
  ) select year from years) where year is not null`

/**
 * Builds the SQL query, with its parameters, that lists the fiscal years of the audit engagements that the user may
 * read.
 */
function buildYearsQuery(db: Reader, {condition: [where, ...values], index}: AccessCondition): Condition {
  if (index !== '' && !isDatabaseServer(db)) return [yearsSkipScanSql(index), ...values, ...values]
  return [`select distinct fiscal_year as year from engagement${index} where ${where}`, ...values]
}

const unopenedFrom = `annual_audit_plan join plan_edition on plan_edition.plan_id = annual_audit_plan.id
  join plan_item on plan_item.edition_id = plan_edition.id
  left join engagement as opened on opened.plan_item_id = plan_item.lineage_id and opened.state <> 'cancelled'`
/**
 * The SQL condition for items of the approved plan that have no engagement yet. Two kinds of item are excluded: those
 * that a later plan carries over or drops, and those that continue an unplanned audit from an earlier year, whose
 * engagement exists but is not linked by `planItemId`.
 */
const isUnopened = `plan_edition.state = 'approved' and opened.id is null
  and not exists (select 1 from engagement as special where special.id = plan_item.lineage_id)
  and not exists (select 1 from plan_item as later join plan_edition as its on its.id = later.edition_id
    where later.lineage_id = plan_item.lineage_id and its.state = 'approved'
    and later.carried_from_year > coalesce(plan_item.carried_from_year, 0))
  and not exists (select 1 from plan_drop join plan_edition as its on its.id = plan_drop.edition_id
    where plan_drop.lineage_id = plan_item.lineage_id and its.state = 'approved')`
const unopenedWhere = `annual_audit_plan.unit_id = ? and annual_audit_plan.fiscal_year = ? and ${isUnopened}`

/** Lists the items of all approved plans of a year that have no engagement yet, without checking permissions. */
export const listAllUnopenedPlanItems = cached((db: Reader, year: number) =>
  db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .select(['planItem.lineageId', 'planItem.what', 'planItem.months', 'planEdition.unitId', 'planEdition.planId'])
    .where(
      'planItem.id',
      'in',
      sql<string>`(select plan_item.id from ${sql.raw(unopenedFrom)} where annual_audit_plan.fiscal_year = ${year} and ${sql.raw(isUnopened)})`,
    )
    .orderBy('planItem.position')
    .execute(),
)

/**
 * Values for the whole list page, such as the number of plan items without an engagement (`unopened`). The query
 * repeats them in every row, to avoid extra round trips to the database.
 */
export type PageSummaryColumns = {years: string; unopened: number}

type PageCursor = {before: string | null; limit: number}

/**
 * Lists one page of a year's audit engagements that the user may read, newest first, with IDs below `before`. `units`
 * are the audit units that the user belongs to or oversees. The query also counts the planned audits of the unit
 * `planning` that have no engagement yet.
 */
export async function listEngagements(
  db: Reader,
  ability: Ability,
  units: readonly string[],
  {year, isAllYears, state, officialId, agencyId}: EngagementFilter,
  {before, limit, planning}: PageCursor & {planning: string | null},
): Promise<(ListedEngagement & PageSummaryColumns)[]> {
  const reached = getAccessCondition(db, ability, units)
  const {condition, index} = reached
  const conditions: Condition[] = [condition]
  if (!isAllYears) conditions.push(['fiscal_year = ?', year])
  if (state !== undefined) conditions.push(['state = ?', state])
  if (officialId !== undefined) conditions.push([onTeam, officialId])
  if (agencyId !== undefined) conditions.push([auditsAgency, agencyId])
  if (before !== null) conditions.push(['id < ?', before])
  const where = conditions.map(([text]) => text).join(' and ')
  const [years, ...ofYears] = buildYearsQuery(db, reached)
  const query = cachedConcatenatedQuery(`engagements|${isDatabaseServer(db)}|${limit}|${index}|${where}`, () => {
    const columns = {
      ...listColumns,
      years: `(select group_concat(year) from (${years}) as every)`,
      unopened: `(select count(*) from ${unopenedFrom} where ${unopenedWhere})`,
    }
    return buildConcatenatedQuery<ListedEngagement & PageSummaryColumns>(
      db,
      {columns, order: ['id'], numbers: ['number', 'fiscalYear', 'unopened']},
      (selected) => `select ${selected} from engagement${index} where ${where} order by id desc limit ${limit}`,
    )
  })
  const bindings = conditions.flatMap(([, ...values]) => values)
  return runConcatenatedQuery(db, query, [...ofYears, planning ?? '', year, ...bindings])
}

export const countEngagementsByState = (db: Reader, ability: Ability, year: number) =>
  db
    .selectFrom('engagement')
    .select(({fn}) => ['state', fn.countAll<number | string>().as('count')])
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where('fiscalYear', '=', year)
    .groupBy('state')
    .execute()

/**
 * Builds a query for the engagements of years before `year` that are carried over into that year's approved plan or, if
 * `isCarried` is false, that are not.
 */
function engagementsBefore(
  db: Reader,
  ability: Ability,
  {year, state, officialId, agencyId}: EngagementFilter,
  isCarried: boolean,
) {
  const teams = db.selectFrom('engagementMember').select('engagementId').where('toDay', 'is', null)
  const audited = db.selectFrom('engagementAgency').where('isAudited', '=', 1).where('withdrawnOn', 'is', null)
  const carried = db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select('planItem.lineageId')
    .where('annualAuditPlan.fiscalYear', '=', year)
    .where('planEdition.state', '=', 'approved')
    .where('planItem.carriedFromYear', 'is not', null)
  return db
    .selectFrom('engagement')
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .where('engagement.fiscalYear', '<', year)
    .where(sql<string>`coalesce(engagement.plan_item_id, engagement.id)`, isCarried ? 'in' : 'not in', carried)
    .$if(state !== undefined, (query) => query.where('engagement.state', '=', state as EngagementTable['state']))
    .$if(officialId !== undefined, (query) =>
      query.where('engagement.id', 'in', teams.where('officialId', '=', officialId ?? '')),
    )
    .$if(agencyId !== undefined, (query) =>
      query.where('engagement.id', 'in', audited.select('engagementId').where('agencyId', '=', agencyId ?? '')),
    )
}

/**
 * Lists the engagements of earlier years that were carried over into this year's plan. A planned engagement that was
 * cancelled is excluded, because its plan item is then listed again as not yet started.
 */
export const listCarriedOverEngagements = (db: Reader, ability: Ability, filter: EngagementFilter) =>
  engagementsBefore(db, ability, filter, true)
    .select(['id', 'title', 'number', 'kind', 'state', 'agencyId', 'reportSubmittedOn', 'fiscalYear as carriedFrom'])
    .select(['fiscalYear', sql.raw(listColumns.step).as('step'), sql.raw(listColumns.steppedOn).as('steppedOn')])
    .where((where) => where('state', '<>', 'cancelled').or('planItemId', 'is', null))
    .orderBy('id', 'desc')
    .$castTo<ListedEngagement & Pick<EngagementTable, 'reportSubmittedOn'> & {carriedFrom: number}>()
    .execute()

/**
 * Lists the unfinished engagements of earlier years that were not carried over into the filter's year, oldest first.
 */
export async function listEarlierOpenEngagements(db: Reader, ability: Ability, filter: EngagementFilter) {
  const states = assuranceEngagementStates.filter((each) => each !== 'closed')
  const rows = await engagementsBefore(db, ability, filter, false)
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['engagement.id', 'engagement.title', 'engagement.number', 'engagement.state', ...agencyColumns])
    .select(['engagement.fiscalYear', 'engagement.reportSubmittedOn'])
    .where('engagement.state', 'in', states)
    .orderBy('engagement.fiscalYear')
    .orderBy('engagement.number')
    .limit(maxUnfinishedWorkItems)
    .execute()
  const briefly = await loadBriefAgencyFormatter(db)
  return rows.map(withAgencyName).map((row) => ({...row, agencyName: briefly(row.id, row.agencyName)}))
}

const latestFirst = (years: number[]) => years.sort((a, b) => b - a)

/** The fiscal years that have engagements the reader may read, the latest first. */
export async function listEngagementFiscalYears(
  db: Reader,
  ability: Ability,
  units: readonly string[],
): Promise<number[]> {
  const [text, ...values] = buildYearsQuery(db, getAccessCondition(db, ability, units))
  return latestFirst((await rawQuery<{year: number}>(db, text, values)).map(({year}) => year))
}

/** Parses the fiscal years that have engagements from the column `years` of `listEngagements`, latest first. */
export const parseEngagementYears = (years: string): number[] => latestFirst(years.split(',').map(Number))

type PlannedItem = Pick<
  PlanItemTable,
  'lineageId' | 'agencyId' | 'otherAgencyIds' | 'what' | 'kind' | 'months' | 'personDays'
>
type JoinedAgency = {unitName: string; unitKind: string; agencyClosedOn: string | null; aboveName: string | null}

const unopened = `select plan_item.lineage_id as lineageId, plan_item.what, plan_item.kind, plan_item.months,
  plan_item.person_days as personDays, plan_item.agency_id as agencyId, plan_item.other_agency_ids as otherAgencyIds, agency.name as unitName, agency.kind as unitKind,
  agency.closed_on as agencyClosedOn, above.name as aboveName
  from ${unopenedFrom} join unit as agency on agency.id = plan_item.agency_id
  left join unit as above on above.id = agency.parent_id
  where ${unopenedWhere} order by plan_item.position, plan_item.id`

/** Items of a year's plan in force for which no engagement has been opened, in the order of the plan. */
export const listUnopenedPlanItems = async (db: Reader, unitId: string, fiscalYear: number) =>
  (await rawQuery<PlannedItem & JoinedAgency>(db, unopened, [unitId, fiscalYear])).map(withAgencyName).map((item) => ({
    ...item,
    agencyName: formatAgenciesBriefly(item.agencyName, listPlanItemAgencyIds(item).length - 1),
  }))

export type UnopenedPlanItem = Awaited<ReturnType<typeof listUnopenedPlanItems>>[number]
