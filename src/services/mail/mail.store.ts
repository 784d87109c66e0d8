// The mail API for other code: queue a mail in the caller's transaction, and look up its state.

import {deserialize, serialize} from 'node:v8'
import {type Deps, isDuplicateKeyError, type Reader, type Tx, type Writer} from '#core'
import {addMs, blindIndex, decryptBytes, decryptFieldText, encryptBytes, encryptFieldText, type Keys, newId} from '#lib'
import {isMailEnabled, type Mail, type MailContent, mailRetryPeriodMs} from './mail.ts'

export const encryptMailAddress = (keys: Keys, address: string): string =>
  encryptFieldText(keys, 'mail.address', address)

/** Decrypts a stored email address. Returns null if there is no address or it was encrypted with another key. */
export function decryptMailAddress(keys: Keys, sealed: string | null): string | null {
  try {
    return sealed === null ? null : decryptFieldText(keys, 'mail.address', sealed)
  } catch {
    return null
  }
}

/**
 * Queues an email in the caller's transaction and returns its id. Returns null if email is not configured, or if the
 * same `once` key was already queued for the recipient.
 */
export async function queueMail(
  {db, now}: Pick<Tx, 'db' | 'now'>,
  deps: Pick<Deps, 'config' | 'keys'>,
  {to, once, about, secret, until, ...content}: Mail,
): Promise<string | null> {
  if (!isMailEnabled(deps)) return null
  const {keys} = deps
  const id = newId()
  const row = {
    id,
    accountId: to.accountId ?? null,
    address: to.address === undefined ? null : encryptMailAddress(keys, to.address),
    once: once ? blindIndex(keys, 'mail.once', `${to.accountId ?? to.address.toLowerCase()} ${once}`) : null,
    aboutSubject: about?.subject ?? null,
    aboutId: about?.id ?? null,
    secret: secret ? 1 : 0,
    state: 'waiting' as const,
    attempts: 0,
    queuedAt: now,
    dueAt: now,
    giveUpAt: addMs(now, mailRetryPeriodMs),
    usefulUntil: until ?? null,
  }
  try {
    await db.insertInto('mail').values(row).execute()
  } catch (error) {
    if (isDuplicateKeyError(error)) return null
    throw error
  }
  await saveContent(db, keys, id, content)
  return id
}

/**
 * Lists the delivery status of the emails about a record, oldest first. The caller must check that the user may read
 * the record.
 */
export async function listMailForRecord(db: Reader, keys: Keys, about: {subject: string; id: string}) {
  const rows = await db
    .selectFrom('mail')
    .select(['id', 'accountId', 'address', 'sentTo', 'state', 'why', 'answer', 'queuedAt', 'endedAt'])
    .where('aboutId', '=', about.id)
    .where('aboutSubject', '=', about.subject)
    .orderBy('id')
    .execute()
  return rows.map(({sentTo, ...row}) => ({...row, address: decryptMailAddress(keys, sentTo ?? row.address)}))
}

/** Deletes the emails about records that are being destroyed or hidden, so that queued emails are never sent. */
export async function deleteMailForRecords(db: Writer, subject: string, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return
  const rows = db.selectFrom('mail').select('id').where('aboutId', 'in', ids).where('aboutSubject', '=', subject)
  await db.deleteFrom('mailPiece').where('mailId', 'in', rows).execute()
  await db.deleteFrom('mail').where('aboutId', 'in', ids).where('aboutSubject', '=', subject).execute()
}

/** Lists the 50 newest emails sent to an account. */
export const listMailSentToAccount = (db: Reader, accountId: string) =>
  db
    .selectFrom('mail')
    .select(['id', 'sentTo', 'queuedAt'])
    .where('accountId', '=', accountId)
    .where('state', '=', 'sent')
    .orderBy('id', 'desc')
    .limit(50)
    .execute()

/** Cancels an unsent email. Returns false if the email was already sent or dropped, or is being sent right now. */
export async function cancelQueuedMail({db, now}: Pick<Tx, 'db' | 'now'>, id: string): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('mail')
    .set({state: 'dropped', why: 'stale', endedAt: now})
    .where('id', '=', id)
    .where('state', 'in', ['waiting', 'failed'])
    .where('heldBy', 'is', null)
    .executeTakeFirst()
  if (numUpdatedRows === 0n) return false
  await db.deleteFrom('mailPiece').where('mailId', '=', id).execute()
  return true
}

/** The chunk size for an email's encrypted content, which is stored only while the email may still be sent. */
const pieceBytes = 512 * 1024

async function saveContent(db: Writer, keys: Keys, mailId: string, content: MailContent): Promise<void> {
  const sealed = encryptBytes(keys.file, `mail ${mailId}`, serialize(content))
  for (let place = 0; place * pieceBytes < sealed.length; place += 1) {
    const bytes = sealed.subarray(place * pieceBytes, (place + 1) * pieceBytes)
    await db.insertInto('mailPiece').values({mailId, place, bytes}).execute()
  }
}

/** Loads and decrypts an email's content. Returns null if the content was deleted or encrypted with another key. */
export async function loadMailContent(db: Reader, keys: Keys, id: string): Promise<MailContent | null> {
  const pieces = await db.selectFrom('mailPiece').select('bytes').where('mailId', '=', id).orderBy('place').execute()
  try {
    return deserialize(decryptBytes(keys.file, `mail ${id}`, Buffer.concat(pieces.map(({bytes}) => bytes))))
  } catch {
    return null
  }
}
