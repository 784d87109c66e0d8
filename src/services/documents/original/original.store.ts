import {hash} from 'node:crypto'
import {sql} from 'kysely'
import {type Reader, rowById, type Tx, type Writer} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {insertIssuedDocument, listDocumentEditions, signedCopyKind} from '../issued.store.ts'
import type {ClosingBalance, SignedOriginalTable} from '../tables.ts'

export const findSignedOriginal = (
  db: Reader,
  editionId: string,
): Promise<(SignedOriginalTable & ClosingBalance) | undefined> => rowById(db, 'signedOriginal', editionId)

export const insertSignedOriginal = (db: Writer, row: SignedOriginalTable) =>
  db.insertInto('signedOriginal').values(row).execute()

export const updateSignedOriginal = (db: Writer, {id, ...row}: SignedOriginalTable) =>
  db.updateTable('signedOriginal').set(row).where('id', '=', id).execute()

/**
 * Copies the scan reference and the note of the signer's handwritten changes from an earlier edition of a document to a
 * new edition. The scan file itself is shared, not duplicated.
 */
export async function copySignedOriginal(db: Writer, fromId: string, id: string): Promise<void> {
  const {fileId = null, signerChanges = null} = (await findSignedOriginal(db, fromId)) ?? {}
  if (fileId || signerChanges)
    await insertSignedOriginal(db, {id, letter: null, signedOn: null, signerChanges, fileId, version: 1})
}

/** Replaces or removes a scan in all editions that share it. */
export const replaceScan = (db: Writer, oldFileId: string, fileId: string | null) =>
  db.updateTable('signedOriginal').set({fileId}).where('fileId', '=', oldFileId).execute()

export const deleteSignedOriginal = (db: Writer, id: string) =>
  db.deleteFrom('signedOriginal').where('id', '=', id).execute()

/**
 * A placeholder document type for the check for duplicate registry numbers. It is used for numbers that are stored with
 * a record rather than with an archived document.
 */
export const unarchivedDocumentType = 'unarchived'

const letterKey = '"letter":"'

/** Lists the registry numbers of all letters and memoranda in the calendar year that contains `day`. */
export async function listRegistryNumbersInYear(db: Reader, day: Day) {
  const year = day.slice(0, 4)
  // The document's registry number is under the `letter` key of the JSON in the `model` column. That JSON can be large,
  // so read only 160 characters, starting at the key. The number of a pair's second letter follows directly.
  const excerpt = sql<string>`substr(model, instr(model, ${letterKey}), 160)`
  const rows = await db
    .selectFrom('issuedPaper')
    .leftJoin('signedOriginal', 'signedOriginal.id', 'issuedPaper.id')
    .select(['kind', 'subjectId', 'signedOriginal.letter', excerpt.as('excerpt')])
    .where((eb) => eb.between(eb.fn.coalesce('signedOn', 'issuedOn'), `${year}-01-01`, `${year}-12-31`))
    .execute()
  const unarchived = await db
    .selectFrom('signedOriginal')
    .select(['id as subjectId', 'letter'])
    .where((eb) => eb.between('signedOn', `${year}-01-01`, `${year}-12-31`))
    .where('id', 'not in', db.selectFrom('issuedPaper').select('id'))
    .execute()
  return [...rows, ...unarchived.map((row) => ({...row, kind: unarchivedDocumentType, excerpt: ''}))].flatMap(
    ({kind, subjectId, letter, excerpt}) => {
      const [, first, second] = /^"letter":"([^"]+)"(?:,"secondLetter":"([^"]+)")?/.exec(excerpt) ?? []
      return [letter ?? first, second].flatMap((number) => (number ? {kind, subjectId, number} : []))
    },
  )
}

export type SignedCopy = Awaited<ReturnType<typeof listSignedCopies>>[number]

/** Lists the signed copies of a never-archived document, the latest first. A withdrawn copy has no date and is left out. */
export const listSignedCopies = (db: Reader, name: string, subjectId: string) =>
  db
    .selectFrom('issuedPaper')
    .innerJoin('signedOriginal', 'signedOriginal.id', 'issuedPaper.id')
    .select(['edition', 'reason as period', 'model', 'letter', 'signedOn', 'fileId', 'signerChanges'])
    .select(['closingOn', 'closingCount', 'closingAmount'])
    .where('subjectId', '=', subjectId)
    .where('kind', '=', signedCopyKind(name))
    .where('signedOn', 'is not', null)
    .$narrowType<{signedOn: Day}>()
    .orderBy('signedOn', 'desc')
    .orderBy('edition', 'desc')
    .execute()

const emptySheet = '<main></main>'

/**
 * Inserts the archive entry for a signed copy and returns its ID. The entry has no text, because the records may have
 * changed since the copy was printed. Its period is stored in the `reason` column.
 */
export async function insertSignedCopy(
  tx: Tx,
  name: string,
  subjectId: string,
  {signedOn, period, signature}: {signedOn: Day; period: string | null; signature: string[] | undefined},
): Promise<string> {
  const id = newId()
  const kind = signedCopyKind(name)
  await insertIssuedDocument(tx.db, {
    id,
    kind,
    subjectId,
    edition: (await listDocumentEditions(tx.db, kind, subjectId)).length + 1,
    issuedOn: signedOn,
    reason: period,
    afterwards: 0,
    model: JSON.stringify({signature}),
    sheet: emptySheet,
    hash: hash('sha256', emptySheet),
    named: '[]',
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  })
  return id
}
