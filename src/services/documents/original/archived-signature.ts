// Reads the signature of an archived edition, and carries it over to a further edition of the same paper.

import {hash} from 'node:crypto'
import {type Tx, translator} from '#core'
import {newId} from '#lib'
import {buildSignature, insertSignature, type SignatureTable, toSignerColumns} from '#services/signatures'
import type {Day} from '#thai'
import type {DocumentAddress} from '../draft/draft.store.ts'
import {
  type DocumentSigner,
  listSignatureLinesInSheet,
  readSignatureFromModel,
  replaceSignatureInModel,
  replaceSignatureInSheet,
  type SignatureBlock,
} from '../draft/signing.ts'
import {parseArchivedDocumentViewModel, parseArchivedLetterNumber} from '../frozen-content.ts'
import {findLastEdition, insertIssuedDocument} from '../issued.store.ts'
import {parseDocumentHtml, serialiseDocumentHtml} from '../sheet-html.ts'
import type {IssuedDocumentTable} from '../tables.ts'
import {documentSignedAct, listOriginalSignatures} from './original.store.ts'
import {readDateFromModel} from './original.ts'

/** Reads an edition's signature. If an earlier release left the name blank, only the sheet has that blank line. */
export function readArchivedSignature(row: Pick<IssuedDocumentTable, 'model' | 'sheet'>): SignatureBlock | null {
  const model = parseArchivedDocumentViewModel(row.model)
  const signature = readSignatureFromModel(model)
  if (signature || !model.signer) return signature
  const lines = listSignatureLinesInSheet(parseDocumentHtml(row.sheet))
  const at = lines.findIndex((line, index) => /^\([\s.]*\)$/.test(line) && lines[index + 1] === model.signer)
  return at < 0 ? null : {name: null, lines: lines.slice(at, at + 2)}
}

/** Reads the numbers that a record gave to an edition's letter, or to its two letters. */
export function readPrintedNumbers({model}: {model: string}) {
  const {letter, leaves = []} = parseArchivedLetterNumber(model)
  const first = letter ?? leaves[0]?.letter ?? null
  const second = leaves[1]?.letter ?? null
  return {letter: first, secondLetter: second === first ? null : second, isPair: leaves.length > 1}
}

/** Returns the columns of a signature record for the signature that an edition prints. */
export const toPrintedSignerColumns = (signer: Partial<DocumentSigner> | null | undefined) =>
  toSignerColumns({...signer, name: signer?.name ?? null, id: signer?.personId ?? null})

const readPrintedColumns = (row: IssuedDocumentTable) => ({
  doneOn: readDateFromModel(parseArchivedDocumentViewModel(row.model)),
  paperNumber: readPrintedNumbers(row).letter,
})

/** Builds an edition's signature from what the edition prints. It has the edition's ID, so it cannot be stored twice. */
export const buildEditionSignature = (
  tx: Tx,
  row: IssuedDocumentTable,
  unitId: string | null,
  signer: SignatureBlock | null | undefined = readArchivedSignature(row),
): SignatureTable => ({
  ...buildSignature(tx, {
    act: documentSignedAct,
    subject: 'IssuedPaper',
    subjectId: row.id,
    unitId,
    source: 'original',
    ...readPrintedColumns(row),
    ...toPrintedSignerColumns(signer),
  }),
  id: row.id,
})

/**
 * Gives a further edition of the same paper the signatures of the previous edition, with their scans. A number, date or
 * signer that the new edition prints differently replaces the former one.
 */
export async function carrySignatures(
  tx: Tx,
  previous: IssuedDocumentTable,
  next: IssuedDocumentTable,
  signer: SignatureBlock | null | undefined,
): Promise<void> {
  const before = readPrintedColumns(previous)
  const {doneOn, paperNumber} = readPrintedColumns(next)
  for (const row of await listOriginalSignatures(tx.db, previous.id))
    await insertSignature(tx.db, {
      ...row,
      id: row.act === documentSignedAct ? next.id : newId(),
      subjectId: next.id,
      version: 1,
      ...(doneOn !== before.doneOn && {doneOn}),
      ...(paperNumber && row.act === documentSignedAct && {paperNumber, doneOn, fillsBlank: 0}),
      ...(signer && JSON.stringify(signer.lines) !== row.lines && toPrintedSignerColumns(signer)),
    })
}

/** Archives a corrected copy of an edition as the next edition of the same paper. */
export async function archiveSamePaper(
  tx: Tx,
  row: IssuedDocumentTable,
  changes: Pick<IssuedDocumentTable, 'reason' | 'model' | 'sheet'> & {issuedOn?: Day},
  signer: SignatureBlock | null | undefined,
): Promise<void> {
  const recorded = {recordedAt: tx.now, recordedByName: tx.actor.name}
  const next = {
    ...row,
    ...changes,
    ...recorded,
    id: newId(),
    edition: row.edition + 1,
    hash: hash('sha256', changes.sheet),
  }
  await insertIssuedDocument(tx.db, next)
  await carrySignatures(tx, row, next, signer)
}

/** Whether an edition's sheet prints a signature. */
export const bearsSignature = ({sheet}: IssuedDocumentTable, {lines}: SignatureBlock): boolean =>
  `\n${listSignatureLinesInSheet(parseDocumentHtml(sheet)).join('\n')}\n`.includes(`\n${lines.join('\n')}\n`)

/**
 * Archives a document's last edition again with the signature `to` in place of `from`, keeping its number and scan. Does
 * nothing if that edition does not bear `from`. The calling code must have checked the permission.
 * @param fields replaces fields of the view model that repeat the signature in another form
 */
export async function replaceArchivedSignature(
  tx: Tx,
  {kind, subjectId}: DocumentAddress,
  {from, to}: {from: SignatureBlock; to: SignatureBlock},
  fields: object = {},
): Promise<void> {
  const row = await findLastEdition(tx.db, kind, subjectId)
  if (!row || !bearsSignature(row, from)) return
  const model = replaceSignatureInModel({...parseArchivedDocumentViewModel(row.model), ...fields}, from, to)
  const sheet = serialiseDocumentHtml(replaceSignatureInSheet(parseDocumentHtml(row.sheet), from, to))
  const reason = translator('th')('original.signerReason')
  await archiveSamePaper(tx, row, {reason, model: JSON.stringify({...model, signature: to.lines}), sheet}, to)
}
