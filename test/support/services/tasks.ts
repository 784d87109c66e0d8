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

export type TodayRow = {heading: string; label: string; note: string; href: string; when: string | null; tone: string}

type TodayHeading = {id: string; rows: (Omit<TodayRow, 'heading'> & {items: Omit<TodayRow, 'heading'>[]})[]}

/**
 * Lists the rows that a user can open from the Today page, each with the id of its heading. A group of similar tasks is
 * replaced by its tasks.
 */
export async function listTodayRows(client: Client, path = '/'): Promise<TodayRow[]> {
  const headings: TodayHeading[] = (await client.getJson(path)).json().headings
  const found: TodayRow[] = []
  for (const {id, rows} of headings)
    for (const {items, ...row} of rows) {
      if (row.href.startsWith('/?group=')) found.push(...(await listTodayRows(client, row.href)))
      else found.push(...(items.length > 0 ? items : [row]).map((each) => ({...each, heading: id})))
    }
  return found
}

export const listTodayLabels = async (client: Client): Promise<string[]> =>
  (await listTodayRows(client)).map(({label}) => label)

/**
 * Finds the task on the Today page that links to `href`. Returns the task as a JSON string, or an empty string if there
 * is none.
 */
export async function findTodayTaskLinkingTo(client: Client, href: string): Promise<string> {
  const found = (await listTodayRows(client)).find((row) => row.href === href)
  return found ? JSON.stringify(found) : ''
}

type SetupStep = {label: string; href: string; isDone: boolean}

/** Lists the steps that the setup checklists on the Today page show as not done. */
export async function listOpenSetupSteps(client: Client): Promise<SetupStep[]> {
  const checklists: {rows: SetupStep[]}[] = (await client.getJson('/')).json().firstSteps
  return checklists.flatMap(({rows}) => rows.filter(({isDone}) => !isDone))
}
