// Tests permissions with real records and valid input. Each request of a test is replayed as users whom `addresses.ts`
// does not allow, and as a user with the sender's role in another agency. The test's own request is the positive
// control.
import {setImmediate as nextTurn} from 'node:timers/promises'
import type {createApp} from '#app/app.ts'
import {awaitPendingAccessLogWrites, type Deps} from '#core'
import {authenticate} from '#services/accounts'
import {writeRunRecord} from '../../runner/records.ts'
import type {Interceptor, SendWithCookie, TestResponse} from '../client.ts'
import {parseWrittenTableName, permissionReplayState, watchSqlStatements} from '../databases/watch-statements.ts'
import {routesOpenAcrossAgencies, routesValidatingAgencyInForm} from './across-agencies.ts'
import {accessByRoute} from './addresses.ts'
import {createOtherAgencyIntruder, listUnauthorisedTestUsers, type UnauthorisedTestUser} from './intruders.ts'

const prefixOf = (address: string) => address.split('/', 2).join('/')

/**
 * The patterns of all routes, grouped by prefix. Routes with fewer parameters come first, so that a literal segment
 * wins as it does in the router.
 */
const patterns = Map.groupBy(
  Object.keys(accessByRoute)
    .sort((one, other) => one.split(':').length - other.split(':').length)
    .map((address) => ({address, pattern: new RegExp(`^${address.replace(/:\w+/g, '[^/]+')}$`)})),
  ({address}) => prefixOf(address),
)

const addressOf = (request: string) =>
  patterns.get(prefixOf(request))?.find(({pattern}) => pattern.test(request))?.address

/**
 * Whether requests to a route are replayed as unauthorised users. Pages without a record id are not, because
 * `crawl.db.test.ts` opens them in every role.
 */
export function isReplayedAsUnauthorisedUser(address: string): boolean {
  const may = accessByRoute[address]
  const [isPost, hasRecord] = [address.startsWith('POST'), address.includes(':')]
  return may === 'everybody' ? isPost && hasRecord : may !== 'public' && (isPost || hasRecord)
}

/**
 * Whether a route must reject a user who has the right role but belongs to another agency. This includes routes that
 * are open to every role, if their URL identifies a record.
 */
const isLimitedToAgency = (address: string): boolean =>
  accessByRoute[address] !== 'public' &&
  (isReplayedAsUnauthorisedUser(address) || address.includes(':')) &&
  !routesOpenAcrossAgencies.has(address)

/**
 * The tables in which a write during a rejected request is not a permission failure. A rejected request inserts its
 * `submission` row and deletes it again. Background work may write audit trail seals and the page numbers of meeting
 * documents at the same time.
 */
const bookkeeping = new Set(['session', 'submission', 'traffic_line', 'trail_seal', 'pack_section', 'table_change'])

type Attempt = {name: string; status: number; isRefused: boolean; written: string[]}

async function attempt({name, withSession}: UnauthorisedTestUser, send: SendWithCookie): Promise<Attempt> {
  await awaitPendingAccessLogWrites()
  permissionReplayState.isUnderWay = true
  return withSession(async (cookie) => {
    const tables = new Set<string>()
    const stop = watchSqlStatements((sql) => tables.add(parseWrittenTableName(sql) ?? 'session'))
    const {status, location} = await send(cookie).finally(awaitPendingAccessLogWrites).finally(stop)
    // The administrator's page of an account redirects its owner to /account, which also counts as a refusal.
    const isRefused = status === 403 || status === 404 || (status === 302 && location === '/account')
    return {name, status, isRefused, written: [...tables.difference(bookkeeping)]}
  }).finally(() => {
    permissionReplayState.isUnderWay = false
  })
}

const isAccepted = ({status, location}: TestResponse) => status < 400 && !location?.startsWith('/sign-in')

type App = ReturnType<typeof createApp>

/**
 * Makes the app use a copy of `deps` to authenticate requests that are replayed as unauthorised users. Permissions are
 * cached per `deps` object, so these requests then leave the test's own permission cache untouched.
 */
function authenticateIntrudersApart({middleware}: App, deps: Deps): void {
  const at = middleware.findIndex(({name}) => name === 'findCaller')
  const usual = middleware[at]!
  middleware[at] = (ctx, next) => (permissionReplayState.isUnderWay ? authenticate({...deps}) : usual)(ctx, next)
}

const exempt = new WeakSet<Deps>()

/**
 * Stops a test's requests from being automatically repeated as unauthorised users. Use it if the extra requests would
 * disturb the test, or if a user legitimately does more than their role allows.
 */
export const disablePermissionReplay = (deps: Deps): void => void exempt.add(deps)

/**
 * Replaying requests as unauthorised users pauses after this many of the test's own requests are rejected in a row.
 * Such a test is itself checking that many routes deny access. A replay proves nothing unless the original request
 * succeeds.
 */
const sweepLength = 20

/**
 * The combinations of route and unauthorised user for which access has already been shown to be refused. Each is tested
 * only once per process.
 */
const proven = new Set<string>()

/**
 * Creates the interceptor that replays a test's requests as unauthorised users.
 * @throws Error from the test's request, if an intruder's request was not refused or wrote data.
 */
export function createReplayInterceptor(app: App, deps: Deps): Interceptor {
  authenticateIntrudersApart(app, deps)
  let underWay = 0
  let refusedInARow = 0
  // Tracks the routes already shown to reject a user from another agency. The set is per test, so that the replayed
  // requests do not depend on which tests ran earlier in the process.
  const provenAcrossAgencies = new Set<string>()

  async function replayInOtherRoles(address: string, cookie: string, send: SendWithCookie): Promise<TestResponse> {
    const attempts: Attempt[] = []
    const intruders =
      refusedInARow < sweepLength ? await listUnauthorisedTestUsers(deps, accessByRoute[address]!, cookie) : []
    for (const intruder of intruders)
      if (!proven.has(`${address} ${intruder.name}`)) attempts.push(await attempt(intruder, send))
    const answer = await send(cookie)
    refusedInARow = isAccepted(answer) ? 0 : refusedInARow + 1
    const wrong = attempts.filter(({isRefused, written}) => written.length > 0 || (isAccepted(answer) && !isRefused))
    if (wrong.length > 0) throw new Error(`${address} must refuse them and write nothing: ${JSON.stringify(wrong)}`)
    if (isAccepted(answer) && attempts.length > 0) {
      for (const {name} of attempts) proven.add(`${address} ${name}`)
      writeRunRecord('guarded', address)
    }
    return answer
  }

  async function replay(address: string, cookie: string, send: SendWithCookie): Promise<TestResponse> {
    // Skip the permission replay if several requests are in flight. The test is then checking a race condition, which
    // extra requests would disturb.
    await nextTurn()
    if (underWay > 1) return send(cookie)
    const sendOwn = () =>
      isReplayedAsUnauthorisedUser(address) ? replayInOtherRoles(address, cookie, send) : send(cookie)
    const counterpart =
      isLimitedToAgency(address) &&
      refusedInARow < sweepLength &&
      (await createOtherAgencyIntruder(deps, address, cookie))
    if (!counterpart || provenAcrossAgencies.has(`${address} ${counterpart.name}`)) return sendOwn()
    const tried = await attempt(counterpart, send)
    const answer = await sendOwn()
    // Anybody may preview a bulk action, for the records that they can see. Only its confirmation proves the guard.
    if (address.endsWith('/selection') && answer.status === 200 && tried.written.length === 0) return answer
    const isRefused =
      tried.isRefused || (routesValidatingAgencyInForm.has(address) && [409, 422].includes(tried.status))
    if (tried.written.length > 0 || (isAccepted(answer) && !isRefused))
      throw new Error(
        `${address} must refuse another agency and write nothing, or be listed in across-agencies.ts: ${JSON.stringify(tried)}`,
      )
    if (isAccepted(answer)) {
      provenAcrossAgencies.add(`${address} ${counterpart.name}`)
      writeRunRecord('agency-guarded', address)
    }
    return answer
  }

  return (request, cookie, send) => {
    const address = addressOf(request)
    const isTried =
      cookie && address && (isReplayedAsUnauthorisedUser(address) || isLimitedToAgency(address)) && !exempt.has(deps)
    underWay++
    return (isTried ? replay(address, cookie, send) : send(cookie)).finally(() => underWay--)
  }
}
