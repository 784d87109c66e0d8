// Corrects a signature that an approval request put on an archived document.
import {type Tx, translator} from '#core'
import type {DocumentAddress} from '../draft/draft.store.ts'
import {listSignatureLinesInSheet, type SignatureBlock} from '../draft/signing.ts'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {listDocumentEditions, loadDocumentEdition} from '../issued.store.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {archiveWithSignature} from './archived-signature.ts'
import {findSignedOriginal, insertSignedOriginal} from './original.store.ts'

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
  const last = (await listDocumentEditions(tx.db, kind, subjectId)).at(-1)
  if (!last) return
  const row = await loadDocumentEdition(tx.db, kind, subjectId, last.edition)
  const printed = listSignatureLinesInSheet(parseDocumentHtml(row.sheet))
  if (!`\n${printed.join('\n')}\n`.includes(`\n${from.lines.join('\n')}\n`)) return
  const model = JSON.stringify({...parseArchivedDocumentViewModel(row.model), ...fields})
  const id = await archiveWithSignature(tx, {...row, model}, to, translator('th')('original.signerReason'), from)
  const original = await findSignedOriginal(tx.db, row.id)
  if (original) await insertSignedOriginal(tx.db, {...original, id, version: 1})
}
