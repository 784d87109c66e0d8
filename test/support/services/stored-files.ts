import type {Deps} from '#core'
import type {Client} from '../app.ts'
import {sampleFileBytes} from './files.ts'

/**
 * Builds a PDF upload whose content includes its file name, so that a test can search the database for either with one
 * string.
 */
export const buildNamedPdfUpload = (name: string, field = 'files') => ({
  field,
  name,
  bytes: Buffer.concat([sampleFileBytes.pdf, Buffer.from(`% ${name}`)]),
})

/** Whether the text appears unencrypted in the name or content of any stored file. */
export async function isTextStoredUnencrypted({db}: Pick<Deps, 'db'>, text: string): Promise<boolean> {
  const files = await db.selectFrom('file').select('name').execute()
  const chunks = await db.selectFrom('fileChunk').select('bytes').execute()
  return files.some(({name}) => name.includes(text)) || chunks.some(({bytes}) => Buffer.from(bytes).includes(text))
}

export type TrailEvent = {href: string; what: string; who: string}

/** Returns the audit trail events that the client's user can see for the record at `address`. */
export const readRecordTrail = async (client: Client, subject: string, address: string): Promise<TrailEvent[]> =>
  (await client.getJson(`/trail?subject=${subject}&id=${address.split('/').at(-1)}`)).json().items
