import type {ExecutionContext} from 'ava'
import type {Deps, Module, Role} from '#core'
import {type Clock, newId} from '#lib'
import {accounts} from '#services/accounts'
import {hashPassword} from '#services/accounts/password/password.ts'
import {type Client, serve, type TestResponse, testDay, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

/** A clock that stands still until the test moves it. */
type MovedClock = Clock & {forward(seconds: number): void}

function movedClock(): MovedClock {
  let instant = Date.parse(`${testDay}T02:00:00.000Z`)
  return {
    now: () => new Date(instant).toISOString(),
    today: () => new Date(instant + 7 * 3_600_000).toISOString().slice(0, 10),
    forward: (seconds) => {
      instant += seconds * 1000
    },
  }
}

/** A stub home page that returns the account's name, so that tests can check whether a session is signed in. */
const home: Module = {
  name: 'home',
  pages: {
    under: [''],
    read: async () => (router) => {
      router.get('/', (ctx) => {
        ctx.body = {name: ctx.state.account?.name}
      })
    },
  },
}

export type AccountsOffice = {deps: Deps; clock: MovedClock; client: Client}

/**
 * Starts a test installation with the accounts module, a stub home page, any extra `modules`, and a manually advanced
 * clock.
 */
export async function setUpAccountsOffice(
  t: ExecutionContext,
  options: {demo?: boolean; demoLang?: 'th' | 'en'; modules?: Module[]} = {},
): Promise<AccountsOffice> {
  const deps = await testDeps(t, {
    modules: [accounts, home, ...(options.modules ?? [])],
    demo: options.demo === true,
    demoLang: options.demoLang ?? 'th',
  })
  const clock = movedClock()
  deps.clock = clock
  return {deps, clock, client: await serve(t, deps)}
}

export const testAccountPassword = 'สะพานมิตรภาพ ข้ามโขง'
let hash: Promise<string> | undefined

/** Creates an account with the given roles, which can sign in with `testAccountPassword`. */
export async function createPasswordAccount(
  deps: Deps,
  accountName: string,
  roles: Role[] = [],
  unitId: string | null = null,
) {
  hash ??= hashPassword(testAccountPassword)
  const made = await createTestPerson(deps, {roles, unitId, name: `ผู้ทดสอบ ${accountName}`})
  await deps.db
    .updateTable('account')
    .set({accountName, passwordHash: await hash})
    .where('id', '=', made.accountId)
    .execute()
  return made
}

export async function insertStandaloneUnit(deps: Deps, name = 'สำนักงานคลังจังหวัดมุกดาหาร'): Promise<string> {
  const id = newId()
  const empty = {abbreviation: null, parentId: null, reportsToId: null, openedOn: null, closedOn: null}
  await deps.db
    .insertInto('unit')
    .values({id, name, provinceId: id, ministry: 'กระทรวงการคลัง', kind: 'agency', version: 1, ...empty})
    .execute()
  return id
}

/** Returns the cookies that a response sets, as the `Cookie` header that a browser would send back. */
export const extractResponseCookies = (answer: TestResponse): string =>
  answer.headers
    .getSetCookie()
    .map((cookie) => cookie.split(';')[0] ?? '')
    .filter((pair) => !pair.endsWith('='))
    .join('; ')

/** The types of all events, the oldest first. */
export const listRecordedEventTypes = async (deps: Deps): Promise<string[]> =>
  (await deps.db.selectFrom('event').select('type').orderBy('id').execute()).map(({type}) => type)
