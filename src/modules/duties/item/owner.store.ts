// Queries for who can own a duty item, and whether an owner has left.
import {type SqlBool, sql} from 'kysely'
import type {Reader} from '#core'
import {leftServiceStatus} from '#modules/personnel'
import {selectRoleHolders} from '#services/accounts'
import {compareThaiText, type Day} from '#thai'
import {provinceStaffRoles} from '../duty.store.ts'

/**
 * An SQL condition that is true if the account is closed or its official has left the service. The query must join
 * `account` and `official`.
 */
export const ownerHasLeftCondition = sql<SqlBool>`(account.closed_at is not null or coalesce(official.status, '') = ${leftServiceStatus})`

export type DutyItemOwner = {id: string; name: string; unit: string | null; officialId: string | null}

/** Lists the accounts that can own a duty item: the province's officials, and others who hold a role in it. */
export async function listPossibleItemOwners(db: Reader, provinceId: string, day: Day): Promise<DutyItemOwner[]> {
  const units = db.selectFrom('unit').select('id').where('provinceId', '=', provinceId)
  const rows = await db
    .selectFrom('account')
    .leftJoin('official', 'official.id', 'account.officialId')
    .leftJoin('unit', 'unit.id', 'official.unitId')
    .select(['account.id', 'account.name', 'account.officialId', 'unit.name as unit'])
    .where((where) => where.not(ownerHasLeftCondition))
    .where((where) =>
      where.or([
        where('unit.provinceId', '=', provinceId),
        where(
          'account.id',
          'in',
          selectRoleHolders(db, provinceStaffRoles, day).where('roleGrant.scopeId', 'in', units),
        ),
      ]),
    )
    .execute()
  return rows.sort((one, other) => compareThaiText(one.name, other.name))
}

export const dutyOwnerOptions = (owners: readonly DutyItemOwner[]) =>
  owners.map(({id, name, unit}) => ({value: id, label: unit ? `${name} · ${unit}` : name}))

export const listOpenItemsByOfficial = (db: Reader, officialId: string) =>
  db
    .selectFrom('dutyItem')
    .innerJoin('duty', 'duty.id', 'dutyItem.dutyId')
    .innerJoin('account', 'account.id', 'dutyItem.ownerId')
    .selectAll('dutyItem')
    .select('duty.fiscalYear')
    .where('account.officialId', '=', officialId)
    .where('dutyItem.state', '=', 'open')
    .where('duty.closedOn', 'is', null)
    .orderBy('duty.id')
    .orderBy('dutyItem.position')
    .execute()
