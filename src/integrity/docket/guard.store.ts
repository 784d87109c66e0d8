import {offices} from '../../platform/access/mandate.ts'
import type {Reader} from '../../platform/db/database.ts'
import {holders} from '../../platform/identity/index.ts'
import {standIns} from '../../platform/mandate/mandate.store.ts'
import type {Day} from '../../platform/thai/day.ts'
import {type Desk, desks} from './docket.ts'
import type {Somebody} from './tables.ts'

/** Somebody whom dockets or their papers reach by his office. Who stands in for another holds no desk. */
export type Watcher = Somebody & {holds: Desk[]}

export async function watchersOn(db: Reader, day: Day): Promise<Watcher[]> {
  const [held, ...standing] = await Promise.all([
    holders(db, desks, day).select('roleGrant.role').execute(),
    ...offices.filter((office) => office !== 'unit-head').map((office) => standIns(db, office, day)),
  ])
  const ids = [...held.map(({accountId}) => accountId), ...standing.flat()]
  if (ids.length === 0) return []
  const accounts = await db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name'])
    .where('id', 'in', ids)
    .where('closedAt', 'is', null)
    .execute()
  return accounts.map((account) => ({
    ...account,
    holds: desks.filter((desk) => held.some(({accountId, role}) => accountId === account.accountId && role === desk)),
  }))
}

export async function accountOfOfficial(db: Reader, officialId: string): Promise<string | null> {
  const found = await db
    .selectFrom('account')
    .select('id')
    .where('officialId', '=', officialId)
    .where('closedAt', 'is', null)
    .executeTakeFirst()
  return found?.id ?? null
}
