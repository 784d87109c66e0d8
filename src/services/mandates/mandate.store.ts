import type {Expression} from 'kysely'
import {
  type Ability,
  approverOffices,
  cachedQuery,
  columnMatchesSearch,
  createRowPrecheck,
  entity,
  type Reader,
  type SqlCondition,
  visible,
} from '#core'
import type {MandateTable} from '#services/accounts'
import {compareThaiText, isSameName, nameWithoutTitle} from '#thai'
import {mandatePath} from './mandate.ts'

export const mandates = entity('mandate', {
  subject: 'Mandate',
  event: 'mandate.mandate',
  name: 'orderNumber',
  page: {label: 'mandate.one', table: 'mandate', href: mandatePath},
  as: {kind: 'mandateKind', agencies: 'agencyId', endedOn: 'day'},
  lists: ['agencies'],
  // These columns are not logged: events already show who recorded and confirmed a mandate, and its `matters` never
  // change and appear on its page.
  unlogged: ['matters', 'orderId', 'awaitsSecond', 'recordedBy', 'confirmedBy', 'confirmedByName', 'confirmedAt'],
})

const withName = (db: Reader) =>
  db
    .selectFrom('mandate')
    .innerJoin('account', 'account.id', 'mandate.accountId')
    .selectAll('mandate')
    .select('account.name as accountOwner')

export type MandateRow = MandateTable & {accountOwner: string}

/**
 * Lists mandates, latest first. `unitId` limits them to mandates to act for that unit's office holders, and
 * `officialId` to mandates granted to that official.
 */
export const listMandates = cachedQuery((db, {unitId, officialId}: {unitId?: string; officialId?: string}) =>
  withName(db)
    .$if(unitId !== undefined, (query) => query.where('mandate.unitId', '=', unitId ?? ''))
    .$if(officialId !== undefined, (query) => query.where('account.officialId', '=', officialId ?? ''))
    .orderBy('mandate.fromDay', 'desc')
    .orderBy('mandate.id', 'desc'),
)

export const mayHaveUnconfirmedMandate = createRowPrecheck((db) =>
  db
    .selectFrom('mandate')
    .select(['accountId', 'recordedBy'])
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null})),
)

const latestFirst = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  withName(db).where(rows).orderBy('mandate.fromDay', 'desc').orderBy('mandate.id', 'desc'),
)

/** Lists the mandates that the user may read, latest first. */
export const visibleMandates = (db: Reader, ability: Ability): Promise<MandateRow[]> =>
  latestFirst(db, {rows: visible(ability, 'read', 'Mandate', 'mandate')})

/** Lists the ids of the mandates that come from these personnel orders. */
export const listMandateIdsOfOrders = (db: Reader, orderIds: Expression<{id: unknown}>) =>
  db
    .selectFrom('mandate')
    .select('id')
    .where('orderId', 'in', orderIds as never)
    .execute()

export const visibleMandate = (db: Reader, ability: Ability, id: string): Promise<MandateRow | undefined> =>
  withName(db)
    .where('mandate.id', '=', id)
    .where(visible(ability, 'read', 'Mandate', 'mandate'))
    .executeTakeFirst()

export type MandateUnitOption = {id: string; label: string; province: boolean}

/**
 * Lists the units that are not closed on the given date: the province first, then agencies, then subunits. A subunit's
 * label includes its agency's name.
 */
export async function listMandateUnitOptions(db: Reader, day: string): Promise<MandateUnitOption[]> {
  const rows = await db
    .selectFrom('unit')
    .leftJoin('unit as above', 'above.id', 'unit.parentId')
    .select(['unit.id', 'unit.name', 'unit.provinceId', 'above.id as aboveId', 'above.name as aboveName'])
    .where((where) => where.or([where('unit.closedOn', 'is', null), where('unit.closedOn', '>', day)]))
    .execute()
  const depth = (row: (typeof rows)[number]) => (row.aboveId === null ? 0 : row.aboveId === row.provinceId ? 1 : 2)
  return rows
    .sort((a, b) => depth(a) - depth(b) || compareThaiText(a.name, b.name))
    .map((row) => ({
      id: row.id,
      label: depth(row) === 2 ? `${row.name} ${row.aboveName}` : row.name,
      province: depth(row) === 0,
    }))
}

const selectOpenAccountNames = (db: Reader) =>
  db.selectFrom('account').select(['id', 'name', 'accountName']).where('closedAt', 'is', null).orderBy('accountName')

/** Lists the accounts likely to sign on another's behalf: post holders, and anyone who has had a mandate. */
export function listLikelyMandateHolders(db: Reader) {
  const holders = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', [...approverOffices, 'deputy-governor', 'unit-head'])
    .where('revokedAt', 'is', null)
  return selectOpenAccountNames(db)
    .where('id', 'in', holders.union(db.selectFrom('mandate').select('accountId')))
    .execute()
}

/**
 * Looks up an open account by username, 'Name (username)' or a unique full name. `meant` is the account if exactly
 * identified. `found` lists up to ten accounts whose names contain the text.
 */
export async function findAccountByText(db: Reader, text: string) {
  const key = /(?:^|\()([\w.-]+)\)?$/.exec(text)?.[1] ?? ''
  const exact = await selectOpenAccountNames(db).where('accountName', '=', key.toLowerCase()).executeTakeFirst()
  if (exact) return {meant: exact, found: []}
  const found = await selectOpenAccountNames(db)
    .where(({ref}) => columnMatchesSearch(ref('name'), nameWithoutTitle(text)))
    .limit(10)
    .execute()
  return {meant: found.length === 1 ? found.find(({name}) => isSameName(name, text)) : undefined, found}
}

/** Lists all mandates of the holders of the given mandates. */
export const listMandatesOfHolders = (db: Reader, mandateIds: string[]): Promise<MandateTable[]> =>
  db
    .selectFrom('mandate')
    .selectAll()
    .where('accountId', 'in', db.selectFrom('mandate').select('accountId').where('id', 'in', mandateIds))
    .execute()
