import {cachedQuery, type Reader, type Writer} from '#core'
import type {OfficeDefinedParameterValue} from '#core/rules/engine'
import {resolveParameterPeriods} from './office-parameter.ts'
import type {OfficeParameterTable} from './tables.ts'

const parameterRowsQuery = cachedQuery((db: Reader, {rule}: {rule: string | undefined}) =>
  db
    .selectFrom('officeParameter')
    .selectAll()
    .$if(rule !== undefined, (query) => query.where('ruleId', '=', rule ?? ''))
    .orderBy('ruleId')
    .orderBy('name')
    .orderBy('version'),
)

/** Lists all values that the office has ever set, for one rule or for all, in the order in which they were set. */
export const listParameterHistory = (db: Reader, rule: string | null = null): Promise<OfficeParameterTable[]> =>
  parameterRowsQuery(db, {rule: rule ?? undefined})

/** Loads the office-defined values, each with the period in which it is in force. */
export const loadOfficeParameters = async (
  db: Reader,
  rule: string | null = null,
): Promise<OfficeDefinedParameterValue[]> => resolveParameterPeriods(await listParameterHistory(db, rule))

/**
 * Inserts the next version of an office-defined value.
 * @throws a duplicate key error if someone else has inserted that version meanwhile
 */
export const insertOfficeParameter = (db: Writer, row: OfficeParameterTable) =>
  db.insertInto('officeParameter').values(row).execute()

const topUnits = cachedQuery((db) => db.selectFrom('unit').select('id').where('parentId', 'is', null).orderBy('id'))

/** The unit at the top of the province; null before there are units. */
export const findRootUnitId = async (db: Reader): Promise<string | null> => (await topUnits(db, {}))[0]?.id ?? null
