import type {Deps} from '#core'
import type {Client} from '../app.ts'
import {sampleFileBytes} from './files.ts'

/** A PDF whose content holds its own name, to look for in the database. */
export const pdfNamed = (name: string, field = 'files') => ({
  field,
  name,
  bytes: Buffer.concat([sampleFileBytes.pdf, Buffer.from(`% ${name}`)]),
})

/** Whether the text appears unencrypted in the name or content of any stored file. */
export async function isStoredPlain({db}: Pick<Deps, 'db'>, text: string): Promise<boolean> {
  const files = await db.selectFrom('file').select('name').execute()
  const chunks = await db.selectFrom('fileChunk').select('bytes').execute()
  return files.some(({name}) => name.includes(text)) || chunks.some(({bytes}) => Buffer.from(bytes).includes(text))
}

export type TrailEvent = {href: string; what: string; who: string}

/** The events of a record that this reader finds in the trail. */
export const readRecordTrail = async (client: Client, subject: string, address: string): Promise<TrailEvent[]> =>
  (await client.getJson(`/trail?subject=${subject}&id=${address.split('/').at(-1)}`)).json().items
