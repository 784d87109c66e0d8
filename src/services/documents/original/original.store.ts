import {hash} from 'node:crypto'
import {sql} from 'kysely'
import type {Reader, Tx} from '#core'
import {newId} from '#lib'
import {parseScanIds} from '#services/signatures'
import type {Day} from '#thai'
import {insertIssuedDocument, listDocumentEditions, signedCopyKind} from '../issued.store.ts'
import type {IssuedDocumentTable} from '../tables.ts'

/** The types of the signatures on an archived edition. Only a pair of letters has the second. */
export const documentSignedAct = 'document-signed'
export const secondLetterSignedAct = 'second-letter-signed'

/** Lists the signatures on the originals of an archived edition, or of an approval request's memorandum. */
export const listOriginalSignatures = (db: Reader, subjectId: string) =>
  db.selectFrom('signature').selectAll().where('subjectId', '=', subjectId).where('source', '=', 'original').execute()

/**
 * Finds the signature on the original of an edition or memorandum. `letter` and `signedOn` are the number and date to
 * write into its blank, and `fileId` is its scan.
 */
export async function findSignedOriginal(db: Reader, subjectId: string, ofSecondLetter = false) {
  const rows = await listOriginalSignatures(db, subjectId)
  const row = rows.find(({act}) => (act === secondLetterSignedAct) === ofSecondLetter)
  if (!row) return undefined
  const [letter, signedOn] = row.fillsBlank ? [row.paperNumber, row.doneOn] : [null, null]
  return {signature: row, letter, signedOn, signerChanges: row.signerChanges, fileId: parseScanIds(row)[0] ?? null}
}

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
    .leftJoin('signature', (on) => on.onRef('signature.subjectId', '=', 'issuedPaper.id').on('fillsBlank', '=', 1))
    .select(['kind', 'issuedPaper.subjectId', 'paperNumber as letter', excerpt.as('excerpt')])
    .where((eb) => eb.between(eb.fn.coalesce('doneOn', 'issuedOn'), `${year}-01-01`, `${year}-12-31`))
    .where('withdrawnOn', 'is', null)
    .execute()
  const unarchived = await db
    .selectFrom('signature')
    .select(['subjectId', 'paperNumber as letter'])
    .where((eb) => eb.between('doneOn', `${year}-01-01`, `${year}-12-31`))
    .where((eb) => eb.and({subject: 'Decision', source: 'original'}))
    .execute()
  return [...rows, ...unarchived.map((row) => ({...row, kind: unarchivedDocumentType, excerpt: ''}))].flatMap(
    ({kind, subjectId, letter, excerpt}) => {
      const [, first, second] = /^"letter":"([^"]+)"(?:,"secondLetter":"([^"]+)")?/.exec(excerpt) ?? []
      return [letter ?? first, second].flatMap((number) => (number ? {kind, subjectId, number} : []))
    },
  )
}

export type SignedCopy = Awaited<ReturnType<typeof listSignedCopies>>[number]

/** Lists the signed copies of a never-archived document that are not withdrawn, the latest first. */
export const listSignedCopies = (db: Reader, name: string, subjectId: string) =>
  db
    .selectFrom('issuedPaper')
    .innerJoin('signature', 'signature.subjectId', 'issuedPaper.id')
    .select(['signature.id', 'edition', 'reason as period', 'paperNumber as letter', 'doneOn as signedOn', 'signer'])
    .select(['scans', 'signerChanges', 'closingOn', 'closingCount', 'closingAmount'])
    .where('issuedPaper.subjectId', '=', subjectId)
    .where('kind', '=', signedCopyKind(name))
    .where('withdrawnOn', 'is', null)
    .$narrowType<{signedOn: Day}>()
    .orderBy('doneOn', 'desc')
    .orderBy('edition', 'desc')
    .execute()

const emptySheet = '<main></main>'

/**
 * Inserts the archive entry for a signed copy and returns it. The entry has no text, because the records may have
 * changed since the copy was printed. Its period is stored in the `reason` column.
 */
export async function insertSignedCopy(
  tx: Tx,
  name: string,
  subjectId: string,
  {signedOn, period}: {signedOn: Day; period: string | null},
): Promise<IssuedDocumentTable> {
  const kind = signedCopyKind(name)
  const row = {
    id: newId(),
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
  }
  await insertIssuedDocument(tx.db, row)
  return row
}
