import {type RawBuilder, type SqlBool, sql} from 'kysely'
import {type Ability, cached, cachedRows, type Reader, reaches, visible} from '#core'
import {idsOf, sum} from '#lib'
import type {Day} from '#thai'
import type {DayPlace} from '../day-place.ts'
import {scopeOf} from '../official/list/list.ts'
import {leftService} from '../official/official-status.ts'
import {contracted} from '../order/renewal/renewal.ts'
import type {ContractTab} from './contract.ts'

/**
 * The filter for the list of contracts. `units` is null for all units. `may` selects the officials whom the user may
 * read, or only those whom the user may also export.
 */
export type ContractQuestion = {units: readonly string[] | null; until: Day; may: 'read' | 'export'}

/** The placeholder end date for employees without a contract, which sorts them last. */
export const noEnd = '9999-12-31'

const endsOn = sql<string>`coalesce(contract.ends_on, ${noEnd})`

/** Government employees in service with the last day of their latest contract. */
function allEmployed(db: Reader) {
  const contracts = db
    .selectFrom('officialEntry')
    .select(({fn}) => ['officialId', fn.max('validTo').as('endsOn')])
    .where('kind', '=', 'contract')
    .where('supersededAt', 'is', null)
    .groupBy('officialId')
  return db
    .selectFrom('official')
    .leftJoin(contracts.as('contract'), 'contract.officialId', 'official.id')
    .where('official.personnelType', '=', contracted)
    .where('official.status', '<>', leftService)
}

/** Builds the query for the government employees in service whose contracts the user may see. */
function employed(db: Reader, ability: Ability, {units, may}: ContractQuestion) {
  let query = allEmployed(db).where(visible(ability, 'read', 'Official', 'official', 'contract'))
  if (may === 'export') query = query.where(visible(ability, 'export', 'Official', 'official'))
  if (units)
    query = query.where(units.length > 0 ? sql<SqlBool>`official.unit_id in (${sql.join(units)})` : sql<SqlBool>`0 = 1`)
  return query
}

const within = (tab: ContractTab, until: Day): RawBuilder<SqlBool> => {
  if (tab === 'none') return sql`contract.ends_on is null`
  return tab === 'due' ? sql`contract.ends_on <= ${until}` : sql`contract.ends_on > ${until}`
}

/**
 * Loads, by unit, the IDs of the employees whose contract ends by a date. It is cached, because the query scans every
 * contract ever recorded.
 */
const allDue = cached(async (db: Reader, until: Day) => {
  const rows = await allEmployed(db).select(['official.id', 'official.unitId']).where(within('due', until)).execute()
  return [...Map.groupBy(rows, ({unitId}) => unitId)].map(([unitId, due]) => ({unitId, ids: new Set(idsOf(due))}))
})

/** The number of contracts that end by a day. */
export async function countDue(db: Reader, ability: Ability, until: Day): Promise<number> {
  const {own} = scopeOf(ability, 'read')
  const reads = (unitId: string, id = '') => reaches(ability, 'read', 'Official', {id, unitId}, 'contract')
  return sum(
    (await allDue(db, until)).map(({unitId, ids}) =>
      reads(unitId) ? ids.size : Number(own !== null && ids.has(own) && reads(unitId, own)),
    ),
  )
}

export async function countContracts(
  db: Reader,
  ability: Ability,
  query: ContractQuestion,
): Promise<Record<ContractTab, number>> {
  const count = (tab: ContractTab) =>
    sql<number>`coalesce(sum(case when ${within(tab, query.until)} then 1 else 0 end), 0)`
  const [found] = await cachedRows(
    db,
    employed(db, ability, query).select([count('due').as('due'), count('later').as('later'), count('none').as('none')]),
  )
  return {due: Number(found?.due), later: Number(found?.later), none: Number(found?.none)}
}

export type ContractRow = Awaited<ReturnType<typeof contractRows>>[number]

/** Lists up to `limit` contracts after the cursor `after`, sorted by end date and then by name. */
export const contractRows = (
  db: Reader,
  ability: Ability,
  query: ContractQuestion,
  {tab, after, limit}: {tab: ContractTab; after: DayPlace | null; limit: number},
) =>
  cachedRows(
    db,
    employed(db, ability, query)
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
      .where(within(tab, query.until))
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
