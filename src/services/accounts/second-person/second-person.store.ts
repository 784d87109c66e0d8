import type {Reader, Role, Writer} from '#core'
import {lockUnrevokedGrants, selectRoleHolders} from '../role-grant/role-grant.store.ts'
import {grantConfirmerRoles, rolesRequiringOrderToRemove} from '../role-grant/role-grant.ts'

/**
 * Whether the installation is in its initial setup period, in which no one who can confirm roles has signed in yet.
 * Closed accounts and revoked roles count too, so that the administrator cannot return to this period.
 */
export const isInitialSetupPeriod = async (db: Reader): Promise<boolean> =>
  !(await db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select('roleGrant.id')
    .where('role', 'in', grantConfirmerRoles)
    .where('lastSignInAt', 'is not', null)
    .executeTakeFirst())

/** Whether the installation is still empty: it has no personnel file, and has never had a role but the administrator's. */
export const canCreateFirstHrHead = async (db: Reader): Promise<boolean> =>
  !(await db.selectFrom('roleGrant').select('id').where('role', '<>', 'administrator').limit(1).executeTakeFirst()) &&
  !(await db.selectFrom('official').select('id').limit(1).executeTakeFirst())

/** Builds a query for the mandates that have not ended by `day`, including unconfirmed and future mandates. */
export const selectUnexpiredMandates = (db: Reader, day: string) =>
  db
    .selectFrom('mandate')
    .where((where) => where('endedOn', 'is', null).or('endedOn', '>', day))
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', day))

/**
 * Lists the roles that an account has now or from a future date, including unconfirmed ones. Positions for which the
 * user has a delegation or acting order are listed as roles too.
 */
export async function listUnexpiredRoles(db: Writer, accountId: string, day: string): Promise<Role[]> {
  const grants = (await lockUnrevokedGrants(db, accountId)).filter(({toDay}) => toDay === null || toDay >= day)
  const mandates = await selectUnexpiredMandates(db, day)
    .select('office as role')
    .where('accountId', '=', accountId)
    .execute()
  return [...grants, ...mandates].map(({role}) => role)
}

/** Whether a password setup link for this account was used after the audit trail event `eventId`. */
export const wasPasswordLinkUsedAfter = async (db: Reader, accountId: string, eventId: string): Promise<boolean> =>
  !!(await db
    .selectFrom('event')
    .select('id')
    .where((where) => where.and({subject: 'Account', subjectId: accountId, type: 'identity.account.link-used'}))
    .where('id', '>', eventId)
    .executeTakeFirst())

/** Lists the accounts of the oversight officers and deputy governors on a date. */
export const listOversightOfficerAccounts = (db: Reader, day: string) =>
  db
    .selectFrom('account')
    .select(['id as accountId', 'officialId', 'name'])
    .where('id', 'in', selectRoleHolders(db, rolesRequiringOrderToRemove, day))
    .execute()
