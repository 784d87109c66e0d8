import type {Reader, Role} from '#core'
import {personById, unitNames} from '../official/person.store.ts'
import {grantsInForce} from '../role-grant/role-grant.store.ts'

export type DemoAccount = {
  accountName: string
  name: string
  grants: {role: Role; unit: string | null}[]
  /** The unit of the official who owns the account. */
  ownUnit: string | null
}

/** Lists the open accounts of the demo province (about twenty) with their roles and units. */
export async function listDemoAccounts(db: Reader, day: string): Promise<DemoAccount[]> {
  const accounts = await db
    .selectFrom('account')
    .select(['id', 'accountName', 'name', 'officialId'])
    .where('closedAt', 'is', null)
    .orderBy('id')
    .execute()
  return Promise.all(
    accounts.map(async ({id, accountName, name, officialId}) => {
      const grants = await grantsInForce(db, id, day)
      const units = await unitNames(
        db,
        grants.filter(({scopeKind}) => scopeKind === 'unit').map(({scopeId}) => scopeId),
      )
      const person = officialId === null ? null : await personById(db, officialId)
      return {
        accountName,
        name,
        grants: grants.map(({role, scopeId}) => ({role, unit: units.get(scopeId ?? '') ?? null})),
        ownUnit: person?.unit ?? null,
      }
    }),
  )
}
