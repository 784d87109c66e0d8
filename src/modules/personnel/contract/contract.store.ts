import {type RawBuilder, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cached,
  cachedQuery,
  canAccessAllMatchingRows,
  preventIndexUse,
  type Reader,
  runQueryWithCache,
  visible,
} from '#core'
import {pluckIds, sumCounts} from '#lib'
import type {Day} from '#thai'
import type {DateCursor} from '../date-cursor.ts'
import {resolveOfficialScope} from '../official/list/list.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {contractStaffCategory} from '../order/renewal/renewal.ts'
import type {ContractTab} from './contract.ts'

/**
 * The filter for the list of contracts. `units` is null for all units. `may` selects the officials whom the user may
 * read, or only those whom the user may also export.
 */
export type ContractQuery = {units: readonly string[] | null; until: Day; may: 'read' | 'export'}

/** The placeholder end date for employees without a contract, which sorts them last. */
export const placeholderContractEndDate = '9999-12-31'

const endsOn = sql<string>`coalesce(contract.ends_on, ${placeholderContractEndDate})`

/** Government employees in service with the last day of their latest contract. */
function selectEmployees(db: Reader) {
  const contracts = db
    .selectFrom('officialEntry')
    .select(({fn}) => ['officialId', fn.max('validTo').as('endsOn')])
    .where('kind', '=', 'contract')
    .where('supersededAt', 'is', null)
    .groupBy('officialId')
  return db
    .selectFrom('official')
    .leftJoin(contracts.as('contract'), 'contract.officialId', 'official.id')
    .where('official.personnelType', '=', contractStaffCategory)
    .where('official.status', '<>', leftServiceStatus)
}

/** Builds the query for the government employees in service whose contracts the user may see. */
function selectVisibleEmployees(db: Reader, ability: Ability, {units, may}: ContractQuery) {
  let query = selectEmployees(db).where(visible(ability, 'read', 'Official', 'official', 'contract'))
  if (may === 'export') query = query.where(visible(ability, 'export', 'Official', 'official'))
  if (units)
    query = query.where(units.length > 0 ? sql<SqlBool>`official.unit_id in (${sql.join(units)})` : sql<SqlBool>`0 = 1`)
  return query
}

const tabCondition = (tab: ContractTab, until: Day): RawBuilder<SqlBool> => {
  if (tab === 'all') return sql`1 = 1`
  if (tab === 'none') return sql`contract.ends_on is null`
  return tab === 'due' ? sql`contract.ends_on <= ${until}` : sql`contract.ends_on > ${until}`
}

/** Lists the employees in service who have no contract beyond a date, and says whether each has any contract. */
const queryUnrenewedEmployees = cachedQuery((db: Reader, {until}: {until: Day}) => {
  const contracts = db
    .selectFrom('officialEntry as contract')
    .select('contract.id')
    .where('contract.officialId', '=', sql.ref<string>('official.id'))
    .where('contract.kind', '=', 'contract')
    .where('contract.supersededAt', 'is', null)
  return db
    .selectFrom('official')
    .select(({eb, exists}) => [
      'official.id',
      'official.unitId',
      exists(contracts.where(preventIndexUse(eb(sql.ref('contract.validTo'), 'is not', null)))).as('hasContract'),
    ])
    .where('official.personnelType', '=', contractStaffCategory)
    .where('official.status', '<>', leftServiceStatus)
    .where(({eb, not, exists}) =>
      not(exists(contracts.where(preventIndexUse(eb(sql.ref('contract.validTo'), '>', until))))),
    )
})

/** Loads, by unit, the IDs of the employees whose latest contract ends by a date, and of those who have none. */
const loadUnrenewedEmployeesByUnit = cached(async (db: Reader, until: Day) => {
  const rows = await queryUnrenewedEmployees(db, {until})
  const groupByUnit = (hasContract: boolean) => {
    const inTab = rows.filter((row) => Boolean(row.hasContract) === hasContract)
    return [...Map.groupBy(inTab, ({unitId}) => unitId)].map(([unitId, own]) => ({unitId, ids: new Set(pluckIds(own))}))
  }
  return {due: groupByUnit(true), none: groupByUnit(false)}
})

/** Counts the rows of the tabs `due` and `none` for Today, from one list that all users share. */
export async function countUnrenewedContracts(db: Reader, ability: Ability, tab: 'due' | 'none', until: Day) {
  const {own} = resolveOfficialScope(ability, 'read')
  const reads = (unitId: string, id = '') =>
    canAccessAllMatchingRows(ability, 'read', 'Official', {id, unitId}, 'contract')
  return sumCounts(
    (await loadUnrenewedEmployeesByUnit(db, until))[tab].map(({unitId, ids}) =>
      reads(unitId) ? ids.size : Number(own !== null && ids.has(own) && reads(unitId, own)),
    ),
  )
}

export async function countContracts(
  db: Reader,
  ability: Ability,
  query: ContractQuery,
): Promise<Record<ContractTab, number>> {
  const count = (tab: ContractTab) =>
    sql<number>`coalesce(sum(case when ${tabCondition(tab, query.until)} then 1 else 0 end), 0)`
  const [found] = await runQueryWithCache(
    db,
    selectVisibleEmployees(db, ability, query).select([
      count('due').as('due'),
      count('later').as('later'),
      count('none').as('none'),
    ]),
  )
  const counts = {due: Number(found?.due), later: Number(found?.later), none: Number(found?.none)}
  return {...counts, all: sumCounts(Object.values(counts))}
}

export type ContractRow = Awaited<ReturnType<typeof listContractRows>>[number]

/** Lists up to `limit` contracts after the cursor `after`, sorted by end date and then by name. */
export const listContractRows = (
  db: Reader,
  ability: Ability,
  query: ContractQuery,
  {tab, after, limit}: {tab: ContractTab; after: DateCursor | null; limit: number},
) =>
  runQueryWithCache(
    db,
    selectVisibleEmployees(db, ability, query)
      .select([
        'official.id',
        'official.title',
        'official.firstName',
        'official.surname',
        'official.positionTitle',
        'official.unitId',
        'official.sortKey',
        endsOn.as('endsOn'),
      ])
      .where(tabCondition(tab, query.until))
      .$if(after !== null, (query) =>
        query.where(
          sql<SqlBool>`(${endsOn} > ${after?.day ?? ''} or (${endsOn} = ${after?.day ?? ''} and (official.sort_key > ${after?.sortKey ?? ''} or (official.sort_key = ${after?.sortKey ?? ''} and official.id > ${after?.id ?? ''}))))`,
        ),
      )
      .orderBy(endsOn)
      .orderBy('official.sortKey')
      .orderBy('official.id')
      .limit(sql.lit(limit)),
  )

/** Lists the government employees whose contracts the user may read, including those who have left. */
export const listReadableEmployeeIds = async (db: Reader, ability: Ability): Promise<string[]> =>
  pluckIds(
    await db
      .selectFrom('official')
      .select('official.id')
      .where('official.personnelType', '=', contractStaffCategory)
      .where(visible(ability, 'read', 'Official', 'official', 'contract'))
      .execute(),
  )

/** Finds a row once the register has officials, unless it has government employees and not one contract. */
export const selectOfficialOnceContractsBegun = (db: Reader) =>
  db
    .selectFrom('official as anyone')
    .select('anyone.id')
    .where(({or, not, exists}) =>
      or([
        exists(db.selectFrom('officialEntry').select('officialEntry.id').where('kind', '=', 'contract')),
        not(exists(selectEmployees(db).select('official.id'))),
      ]),
    )
