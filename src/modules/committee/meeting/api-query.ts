// What the API's lists of meetings and resolutions share: both are filtered by committee, and paged by date and ID.
import {z} from 'zod'
import {type ApiRequest, apiPageSize, input} from '#services/api'
import {listPermittedCommittees} from './meeting.store.ts'

export const committeeParameter = input.id.optional().describe('A committee.')

export const loadCommitteeChoices = async ({deps, ability}: ApiRequest) =>
  (await listPermittedCommittees(deps.db, ability, 'read')).map(({id, name}) => ({value: id, label: name}))

export const dateCursorParameter = input
  .text(100)
  .pipe(z.string().regex(/^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/))
  .optional()
  .describe('Where the page begins. Do not make it: follow `next`.')

/**
 * Reads the page that follows a cursor.
 * @param parameter the name of the cursor in the query
 */
export async function readPageByDate<Row extends {id: string}>(
  parameter: string,
  cursor: string | undefined,
  read: (range: {day?: string; id?: string; limit: number}) => Promise<Row[]>,
  dateOf: (row: Row) => string,
) {
  const [day, id] = cursor?.split(' ') ?? []
  const found = await read({...(day && id && {day, id}), limit: apiPageSize + 1})
  const rows = found.slice(0, apiPageSize)
  const last = found.length > apiPageSize && rows.at(-1)
  return {
    rows,
    total: cursor || last ? null : rows.length,
    next: last ? {[parameter]: `${dateOf(last)} ${last.id}`} : null,
  }
}
