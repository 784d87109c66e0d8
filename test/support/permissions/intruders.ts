// Creates unauthorised users as whom a test's requests are replayed. Their accounts and sessions last for one request,
// so they do not affect the test.
import {cachedQuery, type Deps, type Reader, type Role} from '#core'
import {demoPeople} from '#example/people.ts'
import {hashToken, newId} from '#lib'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {addAccount} from '../people.ts'
import {accessByRoute, isAccountAllowed, type RouteAccess, type TestAccountName} from './addresses.ts'

export type UnauthorisedTestUser = {name: string; withSession<T>(act: (cookie: string) => Promise<T>): Promise<T>}

/**
 * Roles that are tied to one record, such as membership of a particular committee. The accounts generated for access
 * checks belong to no such record. These roles are therefore tried only with users that the test itself created.
 */
const appointed: [TestAccountName, Role][] = [
  ['member', 'committee-member'],
  ['assessor', 'external-assessor'],
  ['peer', 'peer-reviewer'],
]

async function inSession<T>({db, clock}: Deps, accountId: string, act: (cookie: string) => Promise<T>): Promise<T> {
  const token = await openSession(db, {accountId, now: clock.now(), address: '127.0.0.1', agent: 'test'})
  const result = await act(`${sessionCookie}=${token}`)
  await db.deleteFrom('session').where('tokenHash', '=', hashToken(token)).execute()
  return result
}

const stranger = (deps: Deps, roles: Role[], unitId: string | null = null): UnauthorisedTestUser => ({
  name: `a stranger (${roles})`,
  async withSession(act) {
    const {accountId} = await addAccount(deps, {roles, unitId})
    const result = await inSession(deps, accountId, act)
    await deps.db.deleteFrom('roleGrant').where('accountId', '=', accountId).execute()
    // Deleting the temporary account fails if the intruder's request created a record that references it. Ignore that
    // error, because the code that replays the request already reports the write.
    await deps.db
      .deleteFrom('account')
      .where('id', '=', accountId)
      .execute()
      .catch(() => {})
    return result
  },
})

const tokenHashOf = (cookie: string) => hashToken(cookie.split(/[=;]/)[1] ?? '')

const grantsOfOthers = cachedQuery((db: Reader, {tokenHash}: {tokenHash: string}) =>
  db
    .selectFrom('account')
    .innerJoin('roleGrant', 'roleGrant.accountId', 'account.id')
    .select(['account.id', 'officialId', 'role'])
    .where('closedAt', 'is', null)
    .where('account.id', 'not in', db.selectFrom('session').select('accountId').where('tokenHash', '=', tokenHash))
    .orderBy('role')
    .orderBy('account.id'),
)

/**
 * Returns users whom the test itself created and who may not use the route, one for each combination of roles. These
 * users may belong to a team or committee, and so can read records that a newly generated intruder cannot.
 */
async function colleagues(
  deps: Deps,
  may: RouteAccess,
  forbidden: Role[],
  cookie: string,
): Promise<UnauthorisedTestUser[]> {
  const grants = await grantsOfOthers(deps.db, {tokenHash: tokenHashOf(cookie)})
  const byRoles = new Map<string, string>()
  for (const [id, own] of Map.groupBy(grants, ({id}) => id))
    if (
      own.every(({role, officialId}) => forbidden.includes(role) && !(officialId && isAccountAllowed(may, 'official')))
    )
      byRoles.getOrInsert(String([...new Set(own.map(({role}) => role))]), id)
  return [...byRoles].map(([roles, id]) => ({
    name: `a colleague (${roles})`,
    withSession: (act) => inSession(deps, id, act),
  }))
}

/** Returns the users who must be refused at a route. `cookie` is the session cookie of the test's original request. */
export async function listUnauthorisedTestUsers(
  deps: Deps,
  may: RouteAccess,
  cookie: string,
): Promise<UnauthorisedTestUser[]> {
  if (may === 'everybody') return [stranger(deps, [])]
  const allowed = demoPeople.filter(({account}) => isAccountAllowed(may, account as TestAccountName))
  const others = demoPeople.filter(
    (one) => !allowed.some((each) => each === one || (one.role && each.role === one.role)),
  )
  const roles = [...new Set(others.flatMap(({role}) => role ?? []))]
  // A user has the permissions of all their roles, so one intruder can test many roles at once. Auditor roles get a
  // separate intruder, because they explicitly forbid some actions, which would hide a permission wrongly granted to
  // another role.
  const groups = Map.groupBy(roles, (role) => role.endsWith('auditor'))
  return [
    ...(groups.size > 0 ? [...groups.values()] : [[]]).map((group) => stranger(deps, group)),
    ...(await colleagues(
      deps,
      may,
      [...roles, ...appointed.flatMap(([name, role]) => (isAccountAllowed(may, name) ? [] : role))],
      cookie,
    )),
  ]
}

/** The roles that each agency fills for itself. The other roles serve the whole province. */
const agencyRoles: Role[] = ['agency-hr-clerk', 'unit-head', 'auditee-contact', 'centre-contact', 'control-contact']

const unitGrantsOfSender = cachedQuery((db: Reader, {tokenHash}: {tokenHash: string}) =>
  db
    .selectFrom('session')
    .innerJoin('roleGrant', 'roleGrant.accountId', 'session.accountId')
    .innerJoin('unit', 'unit.id', 'roleGrant.scopeId')
    .select(['role', 'provinceId', 'ministry', 'kind'])
    .where('tokenHash', '=', tokenHash)
    .where('revokedAt', 'is', null)
    .orderBy('role'),
)

/**
 * Lists the agency-level roles that may submit a form that changes a record, according to the access table in
 * `addresses.ts`.
 */
function agencyRolesAt(address: string): Role[] {
  const may = accessByRoute[address]
  if (!Array.isArray(may) || !/^POST .*:id/.test(address)) return []
  return agencyRoles.filter((role) =>
    demoPeople.some((one) => one.role === role && isAccountAllowed(may, one.account as TestAccountName)),
  )
}

/**
 * Creates a user in another agency of the same province, to check that agencies cannot access each other's records. The
 * user gets the agency-level roles of the request's original sender. If the sender has none, the user gets the
 * agency-level roles that may submit the form. Returns null if there are no such roles.
 * The other agency exists for only one request, so none of the test's records can belong to it.
 */
export async function createOtherAgencyIntruder(
  deps: Deps,
  address: string,
  cookie: string,
): Promise<UnauthorisedTestUser | null> {
  const grants = await unitGrantsOfSender(deps.db, {tokenHash: tokenHashOf(cookie)})
  const ownRoles = agencyRoles.filter((role) => grants.some((grant) => grant.role === role))
  const roles = ownRoles.length > 0 ? ownRoles : agencyRolesAt(address)
  if (!grants[0] || roles.length === 0) return null
  const {provinceId, ministry, kind} = grants[0]
  return {
    name: `somebody of another agency (${roles})`,
    async withSession(act) {
      const id = newId()
      const place = {provinceId, parentId: provinceId, reportsToId: provinceId, ministry}
      await deps.db
        .insertInto('unit')
        .values({id, name: 'หน่วยงานอื่น', kind: kind === 'district-office' ? kind : 'agency', ...place, version: 1})
        .execute()
      const result = await stranger(deps, roles, id).withSession(act)
      // Remove the temporary unit. This fails if the replayed request created a record that references it. Ignore that
      // error, because the test reports the unwanted write separately.
      await deps.db
        .deleteFrom('unit')
        .where('id', '=', id)
        .execute()
        .catch(() => {})
      return result
    },
  }
}
