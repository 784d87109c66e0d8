import {type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  preventIndexUse,
  type Reader,
  runQueryWithCache,
  type SqlCondition,
  visible,
} from '#core'
import {civilServant} from '../official/official.ts'
import {leftServiceStatus} from '../official/official-status.ts'

/**
 * The query of the probation list. A null `units` means all units. `may` selects the officials whom the user may read,
 * or only those the user may also export.
 */
type ProbationQuery = {units: readonly string[] | null; may: 'read' | 'export'}

export type ProbationRow = Awaited<ReturnType<typeof listProbationers>>[number]

/** Builds the SQL condition for the officials whose probation status the user may read. */
const visibleProbationers = (ability: Ability) => visible(ability, 'read', 'Official', 'official', 'onProbationSince')

/** Civil servants on probation. */
const selectProbationers = (db: Reader, rows: SqlCondition) =>
  db
    .selectFrom('official')
    .where('onProbationSince', 'is not', null)
    .where('personnelType', '=', civilServant)
    .where('status', '<>', leftServiceStatus)
    .where(preventIndexUse(rows))

const countByProgress = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectProbationers(db, rows)
    .select(['onProbationSince', 'probationEvaluations', 'probationExtended', 'probationExtendedAgain'])
    .select(({fn}) => fn.countAll<number>().as('count'))
    .groupBy(['onProbationSince', 'probationEvaluations', 'probationExtended', 'probationExtendedAgain']),
)

/** Counts the officials on probation, grouped by start date, number of evaluations and extensions. */
export const countProbationersByProgress = (db: Reader, ability: Ability) =>
  countByProgress(db, {rows: visibleProbationers(ability)})

const namesSince = cachedQuery((db: Reader, {rows, days}: {rows: SqlCondition; days: readonly string[]}) =>
  selectProbationers(db, rows)
    .select(['id', 'title', 'firstName', 'surname'])
    .select(['onProbationSince', 'probationEvaluations', 'probationExtended', 'probationExtendedAgain'])
    .where('onProbationSince', 'in', days)
    .orderBy('sortKey'),
)

export const listProbationersByStartDate = (db: Reader, ability: Ability, days: string[]) =>
  namesSince(db, {rows: visibleProbationers(ability), days})

/** Loads all matching officials on probation, unsorted. There are always few, so no paging is needed. */
export function listProbationers(db: Reader, ability: Ability, {units, may}: ProbationQuery) {
  let query = selectProbationers(db, visibleProbationers(ability)).select([
    'id',
    'title',
    'firstName',
    'surname',
    'sortKey',
    'positionTitle',
    'positionType',
    'positionLevel',
    'unitId',
    'onProbationSince',
    'probationEvaluations',
    'probationExtended',
    'probationExtendedAgain',
  ])
  if (may === 'export') query = query.where(visible(ability, 'export', 'Official', 'official'))
  if (units) query = query.where(units.length > 0 ? sql<SqlBool>`unit_id in (${sql.join(units)})` : sql<SqlBool>`0 = 1`)
  return runQueryWithCache(db, query)
}
