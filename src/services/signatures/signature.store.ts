import {cachedQuery, lockRow, type Reader, rowById, type Tx, updateRow, type Writer} from '#core'
import {newId, readJson} from '#lib'
import type {Day} from '#thai'
import type {SignatureTable} from './tables.ts'

const blank = {
  partId: null,
  paperNumber: null,
  signer: null,
  signerId: null,
  signerOffice: null,
  capacity: null,
  mandateId: null,
  lines: null,
  unverified: null,
  comparedByName: null,
  scans: '[]',
  signerChanges: null,
  fillsBlank: 0,
  closingOn: null,
  closingCount: null,
  closingAmount: null,
}

type NewSignature = Partial<SignatureTable> &
  Pick<SignatureTable, 'act' | 'subject' | 'subjectId' | 'unitId' | 'source'>

/** The columns that say who recorded a signature, and when. */
export const stampRecording = ({today, now, actor}: Tx) => ({
  recordedOn: today,
  recordedAt: now,
  recordedByName: actor.name,
})

/** Builds a signature that is being recorded now. `columns` may be an earlier signature that the new one repeats. */
export function buildSignature<On extends Day | null>(
  tx: Tx,
  columns: NewSignature & {doneOn: On},
): SignatureTable & {doneOn: On} {
  return {...blank, ...columns, ...stampRecording(tx), id: newId(), withdrawnOn: null, version: 1}
}

export const insertSignature = (db: Writer, row: SignatureTable) => db.insertInto('signature').values(row).execute()

export const updateSignature = (db: Writer, row: {id: string}, changes: Partial<SignatureTable>) =>
  updateRow(db, 'signature', row, changes)

export const deleteSignature = (db: Writer, id: string) => db.deleteFrom('signature').where('id', '=', id).execute()

const selectSignatures = (db: Reader) => db.selectFrom('signature').selectAll()

/** Selects the signatures that were copied from a paper which Mukda has not archived. Auditors review these. */
export const selectPaperSignatures = (db: Reader) =>
  selectSignatures(db).where('source', 'in', ['paper', 'entry']).$narrowType<{doneOn: Day}>()

const selectEntries = (db: Reader, {subject, id}: {subject: string; id: string}) =>
  selectSignatures(db)
    .where('subjectId', '=', id)
    .where('subject', '=', subject)
    .where('source', '=', 'entry')
    .$narrowType<{doneOn: Day}>()

export const signatureById = (db: Reader, id: string) => rowById(db, 'signature', id)

export const lockSignature = (db: Writer, id: string) =>
  lockRow(db, selectSignatures(db).where('id', '=', id)).executeTakeFirst()

/** Lists the papers from which a record was entered, oldest first. Withdrawn entries are excluded. */
export const listPaperEntries = cachedQuery((db, record: {subject: string; id: string}) =>
  selectEntries(db, record).where('withdrawnOn', 'is', null).orderBy('doneOn').orderBy('id'),
)

export const findLatestPaperEntry = (db: Reader, record: {subject: string; id: string}) =>
  selectEntries(db, record).orderBy('id', 'desc').executeTakeFirst()

/** Lists the signatures that have a scan. One paper can cover several records, steps or editions. */
export const listSignaturesWithScan = (db: Reader, fileId: string) =>
  selectSignatures(db).where('scans', 'like', `%"${fileId}"%`).execute()

/** Lists the scans of a record or request that belong only to withdrawn signatures. */
export async function listWithdrawnScanIds(db: Reader, subjectId: string): Promise<string[]> {
  const rows = await db
    .selectFrom('signature')
    .select(['scans', 'withdrawnOn'])
    .where('subjectId', '=', subjectId)
    .execute()
  const current = rows.flatMap(({scans, withdrawnOn}) => (withdrawnOn ? [] : readJson(scans)))
  return rows.flatMap(({scans}) => readJson(scans)).filter((id) => !current.includes(id))
}

/** Lists the signatures from paper on these records that name a signer and are not withdrawn. */
export const listPaperSignatures = (db: Reader, subjectIds: string[]) =>
  selectPaperSignatures(db)
    .where('subjectId', 'in', subjectIds)
    .where('signer', 'is not', null)
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

/**
 * A quick check for whether a record was entered from paper, or has a request to verify a scan. Returns a row if so.
 * Most records have neither, so their pages can skip the detailed queries.
 */
export const findAnyPaperEntry = cachedQuery((db, {id}: {id: string}) =>
  db
    .selectFrom('signature')
    .select('subjectId')
    .where('subjectId', '=', id)
    .where('source', '=', 'entry')
    .union(db.selectFrom('paperComparison').select('subjectId').where('subjectId', '=', id)),
)
