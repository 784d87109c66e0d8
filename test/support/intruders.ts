// Creates unauthorised users as whom a test's requests are replayed. Their accounts and sessions last for one request,
// so they do not affect the test.
import {cachedQuery, type Deps, type Reader, type Role} from '#core'
import {demoPeople} from '#example/people.ts'
import {hashToken, newId} from '#lib'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {addresses, isAccountAllowed, type RouteAccess, type TestAccountName} from './addresses.ts'
import {addAccount} from './people.ts'

export type Intruder = {name: string; withSession<T>(act: (cookie: string) => Promise<T>): Promise<T>}

/** Roles that are scoped to one record, so that only users created by the test can hold them. */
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

const stranger = (deps: Deps, roles: Role[], unitId: string | null = null): Intruder => ({
  name: `a stranger (${roles})`,
  async withSession(act) {
    const {accountId} = await addAccount(deps, {roles, unitId})
    const result = await inSession(deps, accountId, act)
    await deps.db.deleteFrom('roleGrant').where('accountId', '=', accountId).execute()
    // The deletion fails if the request wrote a record that references the account. The replay reports that write.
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
 * Returns the test's own users who may not use the route, one for each combination of roles. As members of a team or
 * committee, they can read records that a new user cannot.
 */
async function colleagues(deps: Deps, may: RouteAccess, forbidden: Role[], cookie: string): Promise<Intruder[]> {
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
export async function listIntruders(deps: Deps, may: RouteAccess, cookie: string): Promise<Intruder[]> {
  if (may === 'everybody') return [stranger(deps, [])]
  const allowed = demoPeople.filter(({account}) => isAccountAllowed(may, account as TestAccountName))
  const others = demoPeople.filter(
    (one) => !allowed.some((each) => each === one || (one.role && each.role === one.role)),
  )
  const roles = [...new Set(others.flatMap(({role}) => role ?? []))]
  // Permissions add up, so one intruder holds many roles. Auditor roles get a separate intruder, because their
  // prohibitions would mask the other roles' permissions.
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

/** Lists the agency roles that `addresses.ts` names for a form that changes a record. */
function agencyRolesAt(address: string): Role[] {
  const may = addresses[address]
  if (!Array.isArray(may) || !/^POST .*:id/.test(address)) return []
  return agencyRoles.filter((role) =>
    demoPeople.some((one) => one.role === role && isAccountAllowed(may, one.account as TestAccountName)),
  )
}

/**
 * Returns somebody of another agency in the sender's province, or null if the request concerns no agency role. That person
 * holds the sender's agency roles or, if the sender has none, the agency roles that may send the form. The other agency
 * exists for one request, so none of the test's records can belong to it.
 */
export async function createOtherAgencyIntruder(deps: Deps, address: string, cookie: string): Promise<Intruder | null> {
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
      // The deletion fails if the request wrote a record that references the unit. The replay reports that write.
      await deps.db
        .deleteFrom('unit')
        .where('id', '=', id)
        .execute()
        .catch(() => {})
      return result
    },
  }
}
