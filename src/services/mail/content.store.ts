// A mail's content is encrypted, and stored only as long as the mail may still be sent.
import {deserialize, serialize} from 'node:v8'
import type {Reader, Writer} from '#core'
import {type Keys, openBytes, sealBytes} from '#lib'
import type {Content} from './mail.ts'

const pieceBytes = 512 * 1024

export async function saveContent(db: Writer, keys: Keys, mailId: string, content: Content): Promise<void> {
  const sealed = sealBytes(keys.file, `mail ${mailId}`, serialize(content))
  for (let place = 0; place * pieceBytes < sealed.length; place += 1) {
    const bytes = sealed.subarray(place * pieceBytes, (place + 1) * pieceBytes)
    await db.insertInto('mailPiece').values({mailId, place, bytes}).execute()
  }
}

/** Null when the content was deleted, or sealed with another key. */
export async function contentOf(db: Reader, keys: Keys, id: string): Promise<Content | null> {
  const pieces = await db.selectFrom('mailPiece').select('bytes').where('mailId', '=', id).orderBy('place').execute()
  try {
    return deserialize(openBytes(keys.file, `mail ${id}`, Buffer.concat(pieces.map(({bytes}) => bytes))))
  } catch {
    return null
  }
}
