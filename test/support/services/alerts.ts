import type {Client} from '../app.ts'

type Row = {id: string | null; name: string; href: string | null}

/** Returns the unacknowledged alerts that a user sees. An alert has an `id` only if this user may acknowledge it. */
export const readOpenAlerts = async (client: Client): Promise<Row[]> => (await client.getJson('/alerts')).json().items

export const readOpenAlertTexts = async (client: Client) => (await readOpenAlerts(client)).map(({name}) => name)
