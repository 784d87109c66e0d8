import {offices, type Reader} from '#core'
import {holders, standIns} from '#services/accounts'
import type {Day} from '#thai'
import {type Desk, desks} from './docket.ts'
import type {Somebody} from './tables.ts'

/** Somebody whom dockets or their papers reach by his office. Who stands in for another, or will take office, holds no desk. */
export type Watcher = Somebody & {holds: Desk[]}

/** They are barred beforehand, because an office begins at midnight without any event. */
const comingAfter = (db: Reader, day: Day) =>
  db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', desks)
    .where('revokedAt', 'is', null)
    .where('fromDay', '>', day)
    .union(db.selectFrom('mandate').select('accountId').where('office', '<>', 'unit-head').where('fromDay', '>', day))
    .execute()

export async function watchersOn(db: Reader, day: Day): Promise<Watcher[]> {
  const [deskHolders, coming, ...standing] = await Promise.all([
    holders(db, desks, day).select('roleGrant.role').execute(),
    comingAfter(db, day),
    ...offices.filter((office) => office !== 'unit-head').map((office) => standIns(db, office, day)),
  ])
  const ids = [...[...deskHolders, ...coming].map(({accountId}) => accountId), ...standing.flat()]
  if (ids.length === 0) return []
  const accounts = await db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name'])
    .where('id', 'in', ids)
    .where('closedAt', 'is', null)
    .execute()
  return accounts.map((account) => ({
    ...account,
    holds: desks.filter((desk) =>
      deskHolders.some(({accountId, role}) => accountId === account.accountId && role === desk),
    ),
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

/** Whether a paper of the docket was ever submitted for a decision. */
export async function hasApprovalRequests(db: Reader, docketId: string): Promise<boolean> {
  const submitted = db.selectFrom('docketStep').select('id').where('decisionId', 'is not', null)
  return (await submitted.where('docketId', '=', docketId).limit(1).executeTakeFirst()) !== undefined
}
