import type {Client} from '../app.ts'

type Row = {id: string | null; name: string; href: string | null}

/** The alerts that nobody has acknowledged, as this reader sees them. He may acknowledge those with an id. */
export const openAlerts = async (client: Client): Promise<Row[]> => (await client.getJson('/alerts')).json().items

export const alertTexts = async (client: Client) => (await openAlerts(client)).map(({name}) => name)
