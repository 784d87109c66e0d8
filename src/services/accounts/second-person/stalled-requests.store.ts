// The requests of open accounts that wait for a second person, and the people who could be that person.
import {cachedQuery, createRowPrecheck, type Reader, type Role} from '#core'
import {selectRoleHolders} from '../role-grant/role-grant.store.ts'

/** Whether an account may have an unconfirmed request. It spares most users the queries below. */
export const mayHaveWaitingRequest = createRowPrecheck((db, day) => {
  const unconfirmed = {awaitsSecond: 1, confirmedAt: null}
  const selectRecoveries = (table: 'accountLink' | 'accountFactorReset') =>
    db
      .selectFrom(table)
      .select('accountId')
      .where(({and}) => and(unconfirmed))
      .where('expiresAt', '>', day)
  return db
    .selectFrom('roleGrant')
    .select('accountId')
    .where(({and}) => and({...unconfirmed, revokedAt: null}))
    .union(selectRecoveries('accountLink'))
    .union(selectRecoveries('accountFactorReset'))
})

export const listWaitingGrants = cachedQuery((db: Reader, {day}: {day: string}) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .selectAll('roleGrant')
    .select(['name', 'accountName'])
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null, revokedAt: null, closedAt: null}))
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', day))
    .orderBy('roleGrant.id'),
)

/** The result includes requests that expired earlier on `day`, because a query by the exact time is not cached. */
const defineWaitingRecoveryQuery = (table: 'accountLink' | 'accountFactorReset') =>
  cachedQuery((db: Reader, {day}: {day: string}) =>
    db
      .selectFrom(`${table as 'accountLink'} as request`)
      .innerJoin('account', 'account.id', 'request.accountId')
      .selectAll('request')
      .select(['name', 'accountName'])
      .where(({and}) => and({awaitsSecond: 1, confirmedAt: null, usedAt: null, endedAt: null, closedAt: null}))
      .where('expiresAt', '>', day)
      .orderBy('request.id'),
  )

export const listWaitingLinks = defineWaitingRecoveryQuery('accountLink')
export const listWaitingFactorResets = defineWaitingRecoveryQuery('accountFactorReset')

/** Lists the open accounts that hold a role on a date and have signed in at least once. */
export const listSignedInRoleHolders = cachedQuery((db: Reader, {role, day}: {role: Role; day: string}) =>
  db
    .selectFrom('account')
    .select(['id', 'name', 'officialId', 'accessVersion'])
    .where('closedAt', 'is', null)
    .where('lastSignInAt', 'is not', null)
    .where('id', 'in', selectRoleHolders(db, [role], day)),
)
