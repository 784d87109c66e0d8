// Remembers the signature block of a printout, so that the archive never gets another block without a question.

import {hash} from 'node:crypto'
import type {Deps, Reader, Tx} from '#core'
import type {Ctx} from '#web'
import {clearPrintout, type DocumentAddress, findDocumentDraft} from './draft.store.ts'
import {isPrintoutNoted, savePrintout} from './printout.ts'
import type {DocumentSigner} from './signing.ts'

/** The block has a row of its own, because the hash in the document's row is that of its text. */
const toBlockAddress = ({kind, subjectId}: DocumentAddress) => ({kind: `${kind}.block`, subjectId})

const hashLines = (lines: readonly string[]): string => hash('sha256', lines.join('\n'))

/** Notes whom a printout names, and the lines under the signature. A blank name is noted as no signer. */
export async function notePrintedSignature(
  ctx: Ctx,
  deps: Deps,
  document: DocumentAddress,
  unitId: string,
  {id, name, lines}: Pick<DocumentSigner, 'id' | 'name' | 'lines'>,
): Promise<void> {
  if (!isPrintoutNoted(ctx)) return
  const address = toBlockAddress(document)
  const printed = {printedSignerId: name ? id : null, printedHash: name ? hashLines(lines) : null}
  if (printed.printedHash !== ((await findDocumentDraft(deps.db, address))?.printedHash ?? null))
    await savePrintout(ctx, deps, address, {unitId, ...printed})
}

/** Finds the ID of the signer whom the latest printout named, unless its signature has been recorded since. */
export async function findPrintedBlockSignerId(db: Reader, document: DocumentAddress): Promise<string | null> {
  const printed = await findDocumentDraft(db, toBlockAddress(document))
  return printed?.printedHash ? printed.printedSignerId : null
}

/**
 * Asks the person to confirm if the lines under a signature are not those of its printout, and forgets the printout.
 * @param documents the addresses under which the paper may have been printed, the latest stage first
 */
export async function compareWithPrintedSignature(tx: Tx, documents: DocumentAddress[], lines: readonly string[]) {
  let latestHash: string | undefined
  for (const address of documents.map(toBlockAddress)) {
    const printedHash = (await findDocumentDraft(tx.db, address))?.printedHash
    if (!printedHash) continue
    latestHash ??= printedHash
    await clearPrintout(tx.db, address, 'printedHash')
  }
  if (latestHash && latestHash !== hashLines(lines))
    tx.ask?.({key: 'original.question.otherSignature', values: {signature: lines.join(' ')}})
}
