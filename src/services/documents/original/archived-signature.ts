// Reads the signature of an archived edition, and archives the same paper again under another signature.
import {hash} from 'node:crypto'
import type {Tx} from '#core'
import {newId} from '#lib'
import {
  listSignatureLinesInSheet,
  readSignatureFromModel,
  replaceSignatureInModel,
  replaceSignatureInSheet,
  type SignatureBlock,
} from '../draft/signing.ts'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {insertIssuedDocument, listDocumentEditions} from '../issued.store.ts'
import {parseDocumentHtml, serialiseDocumentHtml} from '../sheet-html.ts'
import type {IssuedDocumentTable} from '../tables.ts'

/** Reads an edition's signature. If an earlier release left the name blank, only the sheet has that blank line. */
export function readArchivedSignature(row: Pick<IssuedDocumentTable, 'model' | 'sheet'>): SignatureBlock | null {
  const model = parseArchivedDocumentViewModel(row.model)
  const signature = readSignatureFromModel(model)
  if (signature || !model.signer) return signature
  const lines = listSignatureLinesInSheet(parseDocumentHtml(row.sheet))
  const at = lines.findIndex((line, index) => /^\([\s.]*\)$/.test(line) && lines[index + 1] === model.signer)
  return at < 0 ? null : {name: null, lines: lines.slice(at, at + 2)}
}

/** Archives a further edition that differs from `row` only in its signature, and returns the new edition's ID. */
export async function archiveWithSignature(
  tx: Tx,
  row: IssuedDocumentTable,
  to: SignatureBlock,
  reason: string | null,
  from = readArchivedSignature(row),
): Promise<string> {
  const model = parseArchivedDocumentViewModel(row.model)
  const sheet = from
    ? serialiseDocumentHtml(replaceSignatureInSheet(parseDocumentHtml(row.sheet), from, to))
    : row.sheet
  const id = newId()
  await insertIssuedDocument(tx.db, {
    ...row,
    id,
    edition: (await listDocumentEditions(tx.db, row.kind, row.subjectId)).length + 1,
    reason,
    model: JSON.stringify({...(from ? replaceSignatureInModel(model, from, to) : model), signature: to.lines}),
    sheet,
    hash: hash('sha256', sheet),
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  })
  return id
}
