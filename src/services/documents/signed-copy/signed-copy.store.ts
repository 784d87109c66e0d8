// Stores the signed copies of documents that are always generated from current data, such as a follow-up report. Only a
// copy's number, date and scan are stored. Its text is not, because the data may have changed since the copy was
// printed.
import {hash} from 'node:crypto'
import type {Reader, Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {insertIssuedDocument, listDocumentEditions} from '../issued.store.ts'

/**
 * Returns the document type under which signed copies are archived. It differs from the document's own type, so that
 * the copies are not counted as editions of the document.
 */
const archiveKind = (name: string): string => `signed-${name}`

const emptySheet = '<main></main>'

export type SignedCopy = Awaited<ReturnType<typeof listSignedCopies>>[number]

/** Returns the copies that have not been withdrawn, the latest first. A withdrawn copy has no date. */
export const listSignedCopies = (db: Reader, name: string, subjectId: string) =>
  db
    .selectFrom('issuedPaper')
    .innerJoin('signedOriginal', 'signedOriginal.id', 'issuedPaper.id')
    .select([
      'issuedPaper.id',
      'edition',
      'reason as period',
      'letter',
      'signedOn',
      'fileId',
      'signerChanges',
      'version',
    ])
    .select(['closingOn', 'closingCount', 'closingAmount'])
    .where('subjectId', '=', subjectId)
    .where('kind', '=', archiveKind(name))
    .where('signedOn', 'is not', null)
    .$narrowType<{signedOn: Day}>()
    .orderBy('signedOn', 'desc')
    .orderBy('edition', 'desc')
    .execute()

/**
 * Inserts the archive entry for a new signed copy and returns its id. The copy's period is stored in the `reason`
 * column.
 */
export async function insertSignedCopy(
  tx: Tx,
  name: string,
  subjectId: string,
  {signedOn, period}: {signedOn: Day; period: string | null},
): Promise<string> {
  const id = newId()
  const kind = archiveKind(name)
  await insertIssuedDocument(tx.db, {
    id,
    kind,
    subjectId,
    edition: (await listDocumentEditions(tx.db, kind, subjectId)).length + 1,
    issuedOn: signedOn,
    reason: period,
    afterwards: 0,
    model: '{}',
    sheet: emptySheet,
    hash: hash('sha256', emptySheet),
    named: '[]',
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  })
  return id
}
