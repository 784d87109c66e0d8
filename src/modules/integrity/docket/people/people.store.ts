import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type Role, type SqlCondition} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {docketAccessCondition} from '../access.store.ts'

export const listAccountsWithRoles = (db: Reader, roles: readonly Role[], day: Day) =>
  db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name'])
    .where('id', 'in', selectRoleHolders(db, roles, day))
    .where('closedAt', 'is', null)
    .orderBy('name')
    .execute()

/**
 * Selects the people who are assigned to a docket but cannot open it until their user account is confirmed. Each row is
 * joined to that account. `assigned` limits the query to the current user's dockets.
 */
const selectUnconfirmedDuties = (db: Reader, assigned: SqlCondition) =>
  db
    .selectFrom('docketDuty')
    .innerJoin('docket', 'docket.id', 'docketDuty.docketId')
    .leftJoin('account as tied', 'tied.officialId', 'docketDuty.officialId')
    .innerJoin('account', (on) =>
      on.on(
        'account.id',
        '=',
        sql<string>`case when docket_duty.official_id is null then docket_duty.account_id else tied.id end`,
      ),
    )
    .where('docketDuty.endedOn', 'is', null)
    .where((where) =>
      where.or([where('docketDuty.accountId', 'is', null), where('docketDuty.restedOn', 'is not', null)]),
    )
    .where('account.closedAt', 'is', null)
    .where(assigned)

export const listAssignmentsWithUnconfirmedAccount = (
  db: Reader,
  ability: Ability,
  of: {docketId: string} | {accountId: string},
) =>
  selectUnconfirmedDuties(db, docketAccessCondition(ability, 'assign'))
    .select(['docketDuty.id', 'docketDuty.docketId', 'account.id as accountId', 'account.accountName'])
    .where((where) =>
      'docketId' in of ? where('docket.id', '=', of.docketId) : where('account.id', '=', of.accountId),
    )
    .orderBy('docketDuty.docketId')
    .execute()

const waitingAccounts = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectUnconfirmedDuties(db, rows)
    .select(({fn}) => fn.max('docket.id').as('docketId'))
    .groupBy('account.id'),
)

export const listAssigneesAwaitingConfirmation = (db: Reader, ability: Ability) =>
  waitingAccounts(db, {rows: docketAccessCondition(ability, 'assign')})

/** The open accounts of these officials. */
export const listOpenOfficialAccounts = (db: Reader, officialIds: string[]) =>
  db
    .selectFrom('account')
    .select(['id', 'officialId', 'accountName'])
    .where('officialId', 'in', ['', ...officialIds])
    .where('closedAt', 'is', null)
    .execute()

export async function listKnownMinistries(db: Reader): Promise<string[]> {
  const rows = await db.selectFrom('unit').select('ministry').distinct().orderBy('ministry').execute()
  return rows.flatMap(({ministry}) => ministry || [])
}

const openDockets = (db: Reader) =>
  db.selectFrom('docket').where('closedOn', 'is', null).where('destroyedOn', 'is', null)

/** Lists the open dockets to which a person is or was assigned. */
export const listDocketsAssignedTo = (
  db: Reader,
  {officialId, accountId}: {officialId: string; accountId: string | null},
) =>
  openDockets(db)
    .innerJoin('docketDuty', 'docketDuty.docketId', 'docket.id')
    .leftJoin('custodian', 'custodian.docketId', 'docket.id')
    .selectAll('docket')
    .select(['docketDuty.duty', 'docketDuty.endedOn', 'docketDuty.untilOn', 'custodian.accountId as custodianId'])
    .where((is) => is('docketDuty.officialId', '=', officialId).or('docketDuty.accountId', '=', accountId ?? ''))
    // Exclude dockets that were joined to a main docket. All work happens in the main docket, and listing a joined
    // docket would reveal that the main docket exists.
    .where('joinedToId', 'is', null)
    .orderBy('docket.id')
    .execute()

const withoutCustodian = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  openDockets(db)
    .innerJoin('custodian', 'custodian.docketId', 'docket.id')
    .leftJoin('docketDuty as own', (on) =>
      on
        .onRef('own.docketId', '=', 'docket.id')
        .onRef('own.accountId', '=', 'custodian.accountId')
        .on('own.endedOn', 'is', null),
    )
    .select('docket.id')
    .where('own.id', 'is', null)
    .where(rows)
    .orderBy('docket.id'),
)

/**
 * Lists the case manager's open dockets that need a new custodian because the current one is no longer assigned. Only a
 * custodian can open the complainant's confidential files.
 */
export const listDocketsNeedingCustodian = (db: Reader, ability: Ability) =>
  withoutCustodian(db, {rows: docketAccessCondition(ability, 'assign', {few: true})})
