// Hand-written SQL for the lists of the audit universe, which are requested very often. Each combination of filters has
// its own statement, which scans one index in list order and reads only the displayed columns.
import {
  type Ability,
  buildConcatenatedQuery,
  type ConcatenatedColumns,
  cached,
  cachedConcatenatedQuery,
  canAccessAllMatchingRows,
  forceIndexHint,
  isDatabaseServer,
  likePattern,
  type Reader,
  rawQuery,
  runConcatenatedQuery,
} from '#core'
import {listSearchWords, listSpellingVariants} from '#thai'
import type {AuditableTable} from '../../tables.ts'
import type {UniverseCursor, UniverseFilter} from './auditable.ts'

export const universePageSize = 50
/** Rows are counted up to this number. Beyond it, the page says 'more than'. */
export const maxCountedAuditables = 10_000

/** The SQL conditions that select one unit's auditable areas. */
export type AuditableListQuery = {unitId: string; conditions: Condition[]}
type Condition = readonly [text: string, ...values: (string | number)[]]

/**
 * Converts a list filter to SQL conditions. `highFrom` and `mediumFrom` are the year's risk thresholds, in hundredths.
 */
export function buildAuditableListQuery(
  filter: UniverseFilter,
  unitId: string,
  bounds: {highFrom: number; mediumFrom: number},
): AuditableListQuery {
  const {year, text, agency, kind, source, level} = filter
  const conditions: Condition[] = [
    ['unit_id = ?', unitId],
    ['fiscal_year = ?', year],
  ]
  if (agency) conditions.push(['agency_id = ?', agency])
  if (kind) conditions.push(['kind = ?', kind])
  if (source) conditions.push(['budget_source = ?', source])
  if (level) conditions.push(riskLevelCondition(level, bounds))
  for (const word of listSearchWords(text ?? '')) conditions.push(nameCondition(listSpellingVariants(word)))
  return {unitId, conditions}
}

const nameCondition = (parts: string[]): Condition => [
  `(${parts.map(() => "name like ? escape '!'").join(' or ')})`,
  ...parts.map(likePattern),
]

function riskLevelCondition(
  level: NonNullable<UniverseFilter['level']>,
  {highFrom, mediumFrom}: {highFrom: number; mediumFrom: number},
): Condition {
  if (level === 'high') return ['risk >= ?', highFrom]
  if (level === 'medium') return ['risk >= ? and risk < ?', mediumFrom, highFrom]
  return level === 'low' ? ['risk < ?', mediumFrom] : ['risk is null']
}

const baseColumns = {
  id: 'id',
  name: 'name',
  agencyId: 'agency_id',
  kind: 'kind',
  withinRemit: 'within_remit',
  risk: 'risk',
} as const
const listColumns = {
  ...baseColumns,
  sortKey: 'sort_key',
  budgetSource: 'budget_source',
  budget: 'budget',
  originId: 'origin_id',
  lastAuditedOn: 'last_audited_on',
  openFindings: 'open_findings',
} as const
const exportColumns = {
  ...listColumns,
  disbursed: 'disbursed',
  contract: 'contract',
  detail: 'detail',
} as const
const rankingColumns = {...baseColumns, lastRisk: 'last_risk', assessors: 'assessors'} as const

type RowOf<C> = Pick<AuditableTable, keyof C & keyof AuditableTable>

export type ListedAuditable = RowOf<typeof listColumns>
export type ExportedAuditable = RowOf<typeof exportColumns>
export type RankedAuditable = RowOf<typeof rankingColumns>

/** Describes one query on the auditable areas: the columns to select, the database index to use and the sort order. */
type IndexScan<R> = ConcatenatedColumns<R> & {name: string; index: string; direction: '' | ' desc'}

const inOrder = {index: 'auditable_in_order', order: ['sortKey', 'id'], direction: ''} as const
const listScan: IndexScan<ListedAuditable> = {
  ...inOrder,
  name: 'auditables listed',
  columns: listColumns,
  numbers: ['withinRemit', 'risk', 'budget', 'openFindings'],
}
const exportScan: IndexScan<ExportedAuditable> = {
  ...inOrder,
  name: 'auditables exported',
  columns: exportColumns,
  numbers: ['withinRemit', 'risk', 'budget', 'disbursed', 'openFindings'],
}
const rankingScan: IndexScan<RankedAuditable> = {
  name: 'auditables ranked',
  index: 'auditable_by_risk',
  order: ['risk', 'id'],
  direction: ' desc',
  columns: rankingColumns,
  numbers: ['withinRemit', 'risk', 'lastRisk', 'assessors'],
}

const readPermittedRows = async <R>(
  db: Reader,
  ability: Ability,
  scan: IndexScan<R>,
  {unitId, conditions}: AuditableListQuery,
  limit: number,
): Promise<R[]> =>
  canAccessAllMatchingRows(ability, 'read', 'Auditable', {unitId}) ? readRows(db, scan, conditions, limit) : []

function readRows<R>(
  db: Reader,
  {name, index, direction, ...shows}: IndexScan<R>,
  conditions: Condition[],
  limit: number,
): Promise<R[]> {
  const where = whereOf(conditions)
  const query = cachedConcatenatedQuery(`${name}|${isDatabaseServer(db)}|${limit}|${where}`, () => {
    const along = `auditable${forceIndexHint(db, index)} where ${where}`
    const order = shows.order.map((column) => `${column}${direction}`).join(', ')
    return buildConcatenatedQuery(
      db,
      shows,
      (selected) => `select ${selected} from ${along} order by ${order} limit ${limit}`,
    )
  })
  return runConcatenatedQuery(db, query, valuesOf(conditions))
}

const whereOf = (conditions: Condition[]) => conditions.map(([text]) => text).join(' and ')
const valuesOf = (conditions: Condition[]) => conditions.flatMap(([, ...values]) => values)

type PageRequest<P> = {from: P | null; limit: number}

const withCursor = ({unitId, conditions}: AuditableListQuery, from: UniverseCursor | null): AuditableListQuery => {
  if (!from) return {unitId, conditions}
  const beyond = ['sort_key >= ? and (sort_key > ? or id > ?)', from.sortKey, from.sortKey, from.id] as const
  return {unitId, conditions: [...conditions, beyond]}
}

const firstPage = cached((db, conditions: Condition[], limit: number) => readRows(db, listScan, conditions, limit))
const cachedCount = cached(rawQuery<{count: number}>)

/**
 * Lists a page of auditable areas, ordered by agency and name. The first page is cached, because it is opened most
 * often.
 */
export async function listAuditables(
  db: Reader,
  ability: Ability,
  listQuery: AuditableListQuery,
  {from, limit}: PageRequest<UniverseCursor>,
): Promise<ListedAuditable[]> {
  if (!canAccessAllMatchingRows(ability, 'read', 'Auditable', {unitId: listQuery.unitId})) return []
  return from
    ? readRows(db, listScan, withCursor(listQuery, from).conditions, limit)
    : firstPage(db, listQuery.conditions, limit)
}

/** Lists a page of auditable areas with all the columns of the workbook export, ordered by agency and name. */
export const listAuditablesForExport = (
  db: Reader,
  ability: Ability,
  listQuery: AuditableListQuery,
  {from, limit}: PageRequest<UniverseCursor>,
): Promise<ExportedAuditable[]> => readPermittedRows(db, ability, exportScan, withCursor(listQuery, from), limit)

/** Lists a page of scored auditable areas, highest risk first. */
export function rankAuditables(
  db: Reader,
  ability: Ability,
  {unitId, conditions}: AuditableListQuery,
  {from, limit}: PageRequest<{risk: number; id: string}>,
): Promise<RankedAuditable[]> {
  const beyond: Condition[] = from ? [['risk <= ? and (risk < ? or id < ?)', from.risk, from.risk, from.id]] : []
  return readPermittedRows(
    db,
    ability,
    rankingScan,
    {unitId, conditions: [...conditions, ['risk is not null'], ...beyond]},
    limit,
  )
}

/** Counts the matching auditable areas, stopping at `maxCount`. */
export async function countAuditables(
  db: Reader,
  ability: Ability,
  listQuery: AuditableListQuery,
  maxCount: number,
): Promise<number> {
  if (!canAccessAllMatchingRows(ability, 'read', 'Auditable', {unitId: listQuery.unitId})) return 0
  const text = `select count(*) as count from (select id from auditable where ${whereOf(listQuery.conditions)} limit ${maxCount}) as found`
  const [found] = await cachedCount(db, text, valuesOf(listQuery.conditions))
  return Number(found?.count ?? 0)
}
