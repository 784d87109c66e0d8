import {allUsersAudience, type TaskLoader, type TaskSource} from '#services/tasks'
import type {Client} from '../app.ts'

/** Builds the `tasks` of a fake module: one task source that applies to every user. */
export const taskSourceForAllUsers = (read: TaskLoader): TaskSource[] => [{concerns: allUsersAudience, read}]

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
