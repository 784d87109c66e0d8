// Who can own an item, and whether its owner is still there.
import {type SqlBool, sql} from 'kysely'
import type {Reader} from '#core'
import {leftService} from '#modules/personnel'
import {holders} from '#services/accounts'
import {type Day, inThaiOrder} from '#thai'
import {insiders} from '../duty.store.ts'

/** For a query that joins `account` and its `official`. */
export const hasLeft = sql<SqlBool>`(account.closed_at is not null or coalesce(official.status, '') = ${leftService})`

export type Owner = {id: string; name: string; unit: string | null; officialId: string | null}

/** Those who work in the province, as officials or by a role. */
export async function possibleOwners(db: Reader, provinceId: string, day: Day): Promise<Owner[]> {
  const units = db.selectFrom('unit').select('id').where('provinceId', '=', provinceId)
  const rows = await db
    .selectFrom('account')
    .leftJoin('official', 'official.id', 'account.officialId')
    .leftJoin('unit', 'unit.id', 'official.unitId')
    .select(['account.id', 'account.name', 'account.officialId', 'unit.name as unit'])
    .where((where) => where.not(hasLeft))
    .where((where) =>
      where.or([
        where('unit.provinceId', '=', provinceId),
        where('account.id', 'in', holders(db, insiders, day).where('roleGrant.scopeId', 'in', units)),
      ]),
    )
    .execute()
  return rows.sort((one, other) => inThaiOrder(one.name, other.name))
}

export const ownerOptions = (owners: readonly Owner[]) =>
  owners.map(({id, name, unit}) => ({value: id, label: unit ? `${name} · ${unit}` : name}))

export const itemsOwnedBy = (db: Reader, officialId: string) =>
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
