import {type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cached,
  preventIndexUse,
  type Reader,
  runQueryWithCache,
  type SqlCondition,
  sqlTrue,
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

/** Loads everybody on probation, by ID, without checking permissions. */
export const loadAllProbationers = cached(async (db) => {
  const rows = await selectProbationers(db, sqlTrue)
    .select(['id', 'unitId', 'title', 'firstName', 'surname', 'onProbationSince', 'probationEvaluations'])
    // An order by name would make the database read every official from the index of names.
    .orderBy('onProbationSince')
    .orderBy('id')
    .execute()
  return new Map(rows.map((row) => [row.id, row]))
})

/** Loads the IDs of the officials whose order on the result of their probation has been drafted, but not applied. */
export const loadOfficialsWithResultOrder = cached(async (db) => {
  const rows = await db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
    .select('personnelOrderLine.officialId')
    .where('personnelOrderLine.officialId', 'in', selectProbationers(db, sqlTrue).select('official.id'))
    .where('personnelOrderLine.action', 'in', ['probation-passed', 'probation-failed'])
    .where('personnelOrder.state', 'in', ['draft', 'proposed', 'approved', 'in-force'])
    .execute()
  return new Set(rows.map(({officialId}) => officialId))
})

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
