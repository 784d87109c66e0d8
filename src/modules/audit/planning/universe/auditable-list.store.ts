// Hand-written SQL for the lists of the audit universe, which are requested very often. Each combination of filters has
// its own statement, which scans one index in list order and reads only the displayed columns.
import {
  type Ability,
  askTexts,
  byIndex,
  cached,
  cachedTextsQuery,
  isServer,
  likePattern,
  type Reader,
  rawQuery,
  reaches,
  type Shown,
  textsQuery,
} from '#core'
import {writingsOf} from '#thai'
import type {AuditableTable} from '../../tables.ts'
import type {UniverseFilter, UniversePlace} from './auditable.ts'

export const pageSize = 50
/** Rows are counted up to this number. Beyond it, the page says 'more than'. */
export const mostCounted = 10_000

/** The SQL conditions that select one unit's auditable areas. */
export type AuditableListQuery = {unitId: string; conditions: Condition[]}
type Condition = readonly [text: string, ...values: (string | number)[]]

/**
 * Converts a list filter to SQL conditions. `highFrom` and `mediumFrom` are the year's risk thresholds, in hundredths.
 */
export function filtered(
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
  if (level) conditions.push(levelled(level, bounds))
  if (text) conditions.push(namedWith(writingsOf(text)))
  return {unitId, conditions}
}

const namedWith = (parts: string[]): Condition => [
  `(${parts.map(() => "name like ? escape '!'").join(' or ')})`,
  ...parts.map(likePattern),
]

function levelled(
  level: NonNullable<UniverseFilter['level']>,
  {highFrom, mediumFrom}: {highFrom: number; mediumFrom: number},
): Condition {
  if (level === 'high') return ['risk >= ?', highFrom]
  if (level === 'medium') return ['risk >= ? and risk < ?', mediumFrom, highFrom]
  return level === 'low' ? ['risk < ?', mediumFrom] : ['risk is null']
}

const base = {
  id: 'id',
  name: 'name',
  agencyId: 'agency_id',
  kind: 'kind',
  withinRemit: 'within_remit',
  risk: 'risk',
} as const
const shown = {
  ...base,
  sortKey: 'sort_key',
  budgetSource: 'budget_source',
  budget: 'budget',
  originId: 'origin_id',
  lastAuditedOn: 'last_audited_on',
  openFindings: 'open_findings',
} as const
const all = {
  ...shown,
  disbursed: 'disbursed',
  contract: 'contract',
  detail: 'detail',
} as const
const risks = {...base, lastRisk: 'last_risk', assessors: 'assessors'} as const

type RowOf<C> = Pick<AuditableTable, keyof C & keyof AuditableTable>

export type ListedAuditable = RowOf<typeof shown>
export type ExportedAuditable = RowOf<typeof all>
export type RankedAuditable = RowOf<typeof risks>

/** The columns, index and order with which one list reads the auditable areas. */
type Walk<R> = Shown<R> & {name: string; index: string; direction: '' | ' desc'}

const inOrder = {index: 'auditable_in_order', order: ['sortKey', 'id'], direction: ''} as const
const listed: Walk<ListedAuditable> = {
  ...inOrder,
  name: 'auditables listed',
  columns: shown,
  numbers: ['withinRemit', 'risk', 'budget', 'openFindings'],
}
const exported: Walk<ExportedAuditable> = {
  ...inOrder,
  name: 'auditables exported',
  columns: all,
  numbers: ['withinRemit', 'risk', 'budget', 'disbursed', 'openFindings'],
}
const ranked: Walk<RankedAuditable> = {
  name: 'auditables ranked',
  index: 'auditable_by_risk',
  order: ['risk', 'id'],
  direction: ' desc',
  columns: risks,
  numbers: ['withinRemit', 'risk', 'lastRisk', 'assessors'],
}

const walk = async <R>(
  db: Reader,
  ability: Ability,
  way: Walk<R>,
  {unitId, conditions}: AuditableListQuery,
  limit: number,
): Promise<R[]> => (reaches(ability, 'read', 'Auditable', {unitId}) ? readRows(db, way, conditions, limit) : [])

function readRows<R>(
  db: Reader,
  {name, index, direction, ...shows}: Walk<R>,
  conditions: Condition[],
  limit: number,
): Promise<R[]> {
  const where = whereOf(conditions)
  const query = cachedTextsQuery(`${name}|${isServer(db)}|${limit}|${where}`, () => {
    const along = `auditable${byIndex(db, index)} where ${where}`
    const order = shows.order.map((column) => `${column}${direction}`).join(', ')
    return textsQuery(db, shows, (selected) => `select ${selected} from ${along} order by ${order} limit ${limit}`)
  })
  return askTexts(db, query, valuesOf(conditions))
}

const whereOf = (conditions: Condition[]) => conditions.map(([text]) => text).join(' and ')
const valuesOf = (conditions: Condition[]) => conditions.flatMap(([, ...values]) => values)

type Stretch<P> = {from: P | null; limit: number}

const after = ({unitId, conditions}: AuditableListQuery, from: UniversePlace | null): AuditableListQuery => {
  if (!from) return {unitId, conditions}
  const beyond = ['sort_key >= ? and (sort_key > ? or id > ?)', from.sortKey, from.sortKey, from.id] as const
  return {unitId, conditions: [...conditions, beyond]}
}

const firstPage = cached((db, conditions: Condition[], limit: number) => readRows(db, listed, conditions, limit))
const counted = cached(rawQuery<{count: number}>)

/**
 * Lists a page of auditable areas, ordered by agency and name. The first page is cached, because it is opened most
 * often.
 */
export async function listAuditables(
  db: Reader,
  ability: Ability,
  asks: AuditableListQuery,
  {from, limit}: Stretch<UniversePlace>,
): Promise<ListedAuditable[]> {
  if (!reaches(ability, 'read', 'Auditable', {unitId: asks.unitId})) return []
  return from ? readRows(db, listed, after(asks, from).conditions, limit) : firstPage(db, asks.conditions, limit)
}

/** Lists a page of auditable areas with all the columns of the workbook export, ordered by agency and name. */
export const auditablesToExport = (
  db: Reader,
  ability: Ability,
  asks: AuditableListQuery,
  {from, limit}: Stretch<UniversePlace>,
): Promise<ExportedAuditable[]> => walk(db, ability, exported, after(asks, from), limit)

/** Lists a page of scored auditable areas, highest risk first. */
export function rankAuditables(
  db: Reader,
  ability: Ability,
  {unitId, conditions}: AuditableListQuery,
  {from, limit}: Stretch<{risk: number; id: string}>,
): Promise<RankedAuditable[]> {
  const beyond: Condition[] = from ? [['risk <= ? and (risk < ? or id < ?)', from.risk, from.risk, from.id]] : []
  return walk(db, ability, ranked, {unitId, conditions: [...conditions, ['risk is not null'], ...beyond]}, limit)
}

/** Counts the matching auditable areas, stopping at `maxCount`. */
export async function countAuditables(
  db: Reader,
  ability: Ability,
  asks: AuditableListQuery,
  most: number,
): Promise<number> {
  if (!reaches(ability, 'read', 'Auditable', {unitId: asks.unitId})) return 0
  const text = `select count(*) as count from (select id from auditable where ${whereOf(asks.conditions)} limit ${most}) as found`
  const [found] = await counted(db, text, valuesOf(asks.conditions))
  return Number(found?.count ?? 0)
}
