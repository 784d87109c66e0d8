import {sql} from 'kysely'
import {canSome, type Deps, entity, type Reader, type RecordKind} from '#core'
import type {SealRow, SealTable} from './tables.ts'

export const sealsPath = '/seals'
export const verifyTrailJob = 'trail.verify'
export const sealBatchSize = 1000
export const keyRetiredEventType = 'trail.key.retired'

/** The audit trail subject under which verification results are recorded. */
export const trailVerificationSubject = {subject: 'Seal', subjectId: 'verification'}

/**
 * Creates the `readable` query for a record type related to audit trail seals, such as `SealRecipient`. The ids are
 * taken from audit events rather than from the type's table, so that the history of a deleted recipient stays visible.
 */
export const createSealHistoryAccessQuery =
  (subject: string): RecordKind['readable'] =>
  (db, ability) =>
    canSome(ability, 'read', 'Seal')
      ? db.selectFrom('event').select('subjectId as id').where('subject', '=', subject)
      : null

export const sealRecipients = entity('sealRecipient', {
  subject: 'SealRecipient',
  event: 'trail.recipient',
  name: 'name',
  page: {
    label: 'seal.recipient',
    messages: 'seal',
    href: () => sealsPath,
    readable: createSealHistoryAccessQuery('SealRecipient'),
  },
})

export const listSealRecipients = (db: Reader) => db.selectFrom('sealRecipient').selectAll().orderBy('id').execute()

const seals = (db: Reader) =>
  db
    .selectFrom('trailSeal')
    .select([
      'number',
      'events',
      'sealedAt',
      'since',
      'root',
      'previous',
      'publicKey',
      'signature',
      'lastEventId',
      'lateIds',
      'mac',
    ])

export const findNewestTrailSeal = (db: Reader) => seals(db).orderBy('number', 'desc').limit(1).executeTakeFirst()

export const sealByNumber = (db: Reader, number: number) => seals(db).where('number', '=', number).executeTakeFirst()

export const findSealCoveringEvent = (db: Reader, id: string) =>
  seals(db).where('lastEventId', '>=', id).orderBy('lastEventId').orderBy('number').limit(1).executeTakeFirst()

export async function* streamTrailSealsUpTo(db: Reader, last: number): AsyncGenerator<SealRow> {
  for (let after = 0; after < last;) {
    const rows = await seals(db)
      .where('number', '>', after)
      .where('number', '<=', last)
      .orderBy('number')
      .limit(200)
      .execute()
    yield* rows
    after = rows.at(-1)?.number ?? last
  }
}

export const loadEncryptedMerkleLeaves = async (db: Reader, number: number): Promise<Uint8Array> =>
  (await db.selectFrom('trailSeal').select('leaves').where('number', '=', number).executeTakeFirstOrThrow()).leaves

/**
 * Extracts the event ids from a seal's `lateIds` column, which lists events committed after their id range had been
 * sealed. Avoids `JSON.parse`, because verification must continue even if the column is corrupt.
 */
export const parseLateEventIds = ({lateIds}: Pick<SealRow, 'lateIds'>): string[] =>
  lateIds?.match(/\w{26}/g)?.slice(0, sealBatchSize) ?? []

export async function loadLateSealedEventIds(db: Reader, last: number): Promise<Set<string>> {
  const rows = await db
    .selectFrom('trailSeal')
    .select('lateIds')
    .where('lateIds', 'is not', null)
    .where('number', '>', 0)
    .where('number', '<=', last)
    .execute()
  return new Set(rows.flatMap(parseLateEventIds))
}

/**
 * Inserts a seal.
 * @throws a duplicate error if another process stored a seal with this number first
 */
export const insertSeal = (db: Deps['db'], row: SealTable) => db.insertInto('trailSeal').values(row).execute()

export const listEventsBetweenIds = (db: Reader, after: string, before: string, limit: number) =>
  db
    .selectFrom('event')
    .selectAll()
    .where('id', '>', after)
    .where('id', '<', before)
    .orderBy('id')
    .limit(sql.lit(limit))
    .execute()

export const eventsWithIds = async (db: Reader, ids: string[]) =>
  ids.length === 0 ? [] : db.selectFrom('event').selectAll().where('id', 'in', ids).orderBy('id').execute()

export const selectSealPublicKeys = (db: Reader) => db.selectFrom('trailSeal').select('publicKey').distinct().execute()

export const listKeyRetirementEvents = (db: Reader) =>
  db.selectFrom('event').selectAll().where('type', '=', keyRetiredEventType).execute()
