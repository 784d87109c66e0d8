import {allUsersAudience, type ReadTasks, type TaskSource} from '#services/tasks'
import type {Client} from './app.ts'

/** Builds the `tasks` of a fake module: one task source that applies to every user. */
export const taskSourceForAllUsers = (read: ReadTasks): TaskSource[] => [{concerns: allUsersAudience, read}]

type Row = {href: string; items?: Row[]}

/** Returns the row of Today that opens `href` as JSON text, or an empty text if no row opens it. */
export async function rowOpening(client: Client, href: string): Promise<string> {
  const {queue, later} = (await client.getJson('/')).json()
  const rows: Row[] = [...queue, ...(later?.rows ?? [])]
  const found = rows.flatMap((row) => (row.items?.length ? row.items : row)).find((row) => row.href === href)
  return found ? JSON.stringify(found) : ''
}
