import type {buildResultItem} from '#modules/compliance/result-view.ts'
import type {Client} from '../../app.ts'
import {readAllRows} from '../../pages/list-rows.ts'

export type ShownResult = ReturnType<typeof buildResultItem>

/** Opens each result that the list has at this address, and returns what its own page shows, in the list's order. */
export const readListedResults = async (client: Client, address = '/compliance/results'): Promise<ShownResult[]> =>
  Array.fromAsync(await readAllRows(client, address), async (id) =>
    (await client.getJson(`/compliance/results/${id}`)).json(),
  )
