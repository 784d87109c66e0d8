// The example province with an account, a personnel file and a session for each of many people.
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'

/** How many simulated users copy each demo account. Accounts that are not listed are copied once. */
const shares: Record<string, number> = {
  official: 40,
  'unit-contact': 12,
  'agency-clerk': 12,
  'unit-head': 8,
  'hr-officer': 8,
  member: 6,
  auditor: 3,
  'hr-head': 2,
  secretary: 2,
  'chief-auditor': 2,
}

const mix = demoPeople.flatMap(({account}) => Array<string>(shares[account] ?? 1).fill(account))

/**
 * The stride with which simulated users are picked from the list of account types. It is a prime that does not divide
 * the list's length, so that users of the same type are spread out.
 */
const stride = 37

/**
 * Simulated users copy the demo accounts in a repeating pattern of this length. Users `n` and `n + userMixLength` copy
 * the same account.
 */
export const demoAccountRotationLength = mix.length

/** Builds an ID that is the same in every run, so that planned URLs still find their records. */
const idOf = (letter: string, nth: number) => `01${letter}${String(nth).padStart(23, '0')}`

export type SimulatedUser = {like: string; accountId: string; officialId: string; cookie: string}

/**
 * Adds simulated users. Each copies a demo account's roles and personnel file, or the ordinary official's file if that
 * account has none.
 */
export async function addSimulatedUsers(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  count: number,
): Promise<SimulatedUser[]> {
  const accounts = new Map((await db.selectFrom('account').selectAll().execute()).map((row) => [row.accountName, row]))
  const grants = Map.groupBy(await db.selectFrom('roleGrant').selectAll().execute(), ({accountId}) => accountId)
  const people: SimulatedUser[] = []
  for (let nth = 0; nth < count; nth++) {
    const like = mix[(nth * stride) % mix.length] ?? ''
    const account = accounts.get(like)
    if (!account) throw new Error(`The example province has no account ${like}`)
    const fileId = account.officialId ?? accounts.get('official')?.officialId ?? ''
    const file = await db.selectFrom('official').selectAll().where('id', '=', fileId).executeTakeFirstOrThrow()
    const officialId = idOf('P', nth)
    const accountId = idOf('A', nth)
    await db
      .insertInto('official')
      .values({...file, id: officialId, positionId: null, nationalIdIndex: String(nth).padStart(64, 'a')})
      .execute()
    await db
      .insertInto('account')
      .values({...account, id: accountId, accountName: `${like}-${nth}-of-many`, officialId})
      .execute()
    for (const [at, grant] of (grants.get(account.id) ?? []).entries())
      await db
        .insertInto('roleGrant')
        .values({...grant, id: idOf('G', nth * 100 + at), accountId})
        .execute()
    const token = await openSession(db, {accountId, now: clock.now(), address: '127.0.0.1', agent: 'bench'})
    people.push({like, accountId, officialId, cookie: `${sessionCookie}=${token}`})
  }
  return people
}
