import type {Caller, Deps} from '#core'
import {hashToken} from '#lib'
import {buildAccountActor} from '#services/accounts'
import {allUsersAudience, type TaskLoader, type TaskSource} from '#services/tasks'
import type {Client} from '../app.ts'

/** Builds the `tasks` of a fake module: one task source that applies to every user. */
export const taskSourceForAllUsers = (read: TaskLoader): TaskSource[] => [{concerns: allUsersAudience, read}]

/** Returns the caller that a signed-in client acts as, with the roles of today. */
export async function loadCallerOfClient(deps: Deps, {cookie}: Client): Promise<Caller> {
  const account = await deps.db
    .selectFrom('account')
    .innerJoin('session', 'session.accountId', 'account.id')
    .selectAll('account')
    .where('session.tokenHash', '=', hashToken(cookie?.replace(/^.*?=/, '') ?? ''))
    .executeTakeFirstOrThrow()
  const actor = await buildAccountActor(deps.db, account, deps.clock.today())
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

type Row = {href: string; items?: Row[]}

/**
 * Finds the task on the Today page that links to `href`. Returns the task as a JSON string, or an empty string if there
 * is none.
 */
export async function findTodayTaskLinkingTo(client: Client, href: string): Promise<string> {
  const {queue, later} = (await client.getJson('/')).json()
  const rows: Row[] = [...queue, ...(later?.rows ?? [])]
  const found = rows.flatMap((row) => (row.items?.length ? row.items : row)).find((row) => row.href === href)
  return found ? JSON.stringify(found) : ''
}
