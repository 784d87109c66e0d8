// Remembers how a draft was printed, so that the archive holds what was signed.

import type {Deps, Reader, Tx} from '#core'
import {newId, readJson} from '#lib'
import {type Ctx, translatorFor, withQuery} from '#web'
import {listDocumentEditions} from '../issued.store.ts'
import {hashDocumentText} from '../layout/same-content.ts'
import {blankStationery, renderDocumentForArchive} from '../layout/stationery.ts'
import {editDocumentWordingPath} from '../paths.ts'
import {type DocumentNote, type DocumentViewAndModel, isCleanCopyRequested} from '../show-document.ts'
import type {BuiltDocument, DocumentTemplate} from '../template.ts'
import {findPrintedId, selectApplicableWordingVersion} from '../wording/current-wording.ts'
import {listWordingVersions} from '../wording/wording.store.ts'
import type {Wording} from '../wording/wording.ts'
import {applyWording} from './apply-choices.ts'
import {pickDocumentSigner} from './chosen-signer.ts'
import {clearPrintout, type DocumentAddress, findDocumentDraft} from './draft.store.ts'
import {notePrintedSignature} from './printed-signature.ts'
import {isPrintoutNoted, savePrintout} from './printout.ts'
import type {DocumentSigning} from './signing.ts'

/** Says that the office's default has changed since the draft was printed. The link opens the editor with the new text. */
async function listNewerDefaultNotes(
  ctx: Ctx,
  {db}: Deps,
  {kind, subjectId}: DocumentAddress,
  wording: Wording,
  printedId: string,
): Promise<DocumentNote[]> {
  const versions = await listWordingVersions(db, wording, subjectId)
  const firstEditionId = (await listDocumentEditions(db, kind, subjectId))[0]?.id
  const printed = selectApplicableWordingVersion(versions, wording, {firstEditionId, printedId})
  if (printed.text === selectApplicableWordingVersion(versions, wording, {firstEditionId}).text) return []
  const from = versions.find((version) => version.subjectId === null)?.id
  const href = withQuery(editDocumentWordingPath(kind, subjectId), {from})
  return [{text: translatorFor(ctx)('wording.newerDefault'), href}]
}

const hashSheet = (deps: Deps, {view, model}: DocumentViewAndModel): string =>
  hashDocumentText(renderDocumentForArchive(deps, view, model, blankStationery))

/** A document that is not archived yet, by its template and the ID of its record. */
export type PendingDocument = {template: DocumentTemplate; subjectId: string}

async function hashCurrentText(deps: Deps, db: Reader, {template, subjectId}: PendingDocument) {
  const drawn = await template.draw(deps, db, subjectId)
  const worded = drawn && (await applyWording(db, template.name, subjectId, drawn))
  return worded && hashSheet(deps, {view: template.view, model: worded.model})
}

/** Notes the text of a submitted document, whose every printout is a copy for signing. */
export async function noteCopyForSigning(ctx: Ctx, deps: Deps, document: PendingDocument, unitId: string) {
  if (!isPrintoutNoted(ctx)) return
  const address = {kind: document.template.name, subjectId: document.subjectId}
  const printedHash = await hashCurrentText(deps, deps.db, document)
  if (printedHash && printedHash !== (await findDocumentDraft(deps.db, address))?.printedHash)
    await savePrintout(ctx, deps, address, {unitId, printedHash})
}

/** Asks the person to confirm if a document's text is not that of a noted copy for signing, and forgets those copies. */
export async function compareWithPrintout(tx: Tx, address: DocumentAddress, hashText: () => Promise<string | null>) {
  const {printedHash, printedContent} = (await findDocumentDraft(tx.db, address)) ?? {}
  if (!printedHash) return
  const hashes = [printedHash, ...Object.values(readJson(printedContent ?? '{}')).map(({hash}) => hash)]
  if (!hashes.includes((await hashText()) ?? '')) tx.ask?.({key: 'original.question.changedSincePrinting'})
  await clearPrintout(tx.db, address, 'printedHash')
}

/** Compares a submitted document with its printout. Call this before the approval, which may add to the text. */
export const compareSubmittedWithPrintout = (tx: Tx, deps: Deps, document: PendingDocument) =>
  compareWithPrintout(tx, {kind: document.template.name, subjectId: document.subjectId}, () =>
    hashCurrentText(deps, tx.db, document),
  )

/**
 * Notes that a draft is printed, so that its wording no longer follows the office's default, and so that the form for
 * the signed paper offers the signer who was printed. Nothing is noted for JSON, and the draft is shown even if
 * nothing can be saved. No audit event is written, because it would reveal work on a secret record.
 * @param sheet the draft before any passage is filled in or withheld. The hash of its text is noted for the clean copy.
 * @returns the notes to show to the draft's authors
 */
export async function notePrintedDraft(
  ctx: Ctx,
  deps: Deps,
  address: DocumentAddress,
  {
    wording,
    signing,
    changing,
  }: Pick<BuiltDocument, 'wording' | 'changing'> & {signing?: Pick<DocumentSigning, 'signers' | 'unitId'> | undefined},
  sheet?: DocumentViewAndModel,
): Promise<DocumentNote[]> {
  const unitId = signing?.unitId ?? wording?.unitId
  if (!unitId || !isPrintoutNoted(ctx)) return []
  const printedId = wording && (await findPrintedId(deps.db, wording, address.subjectId))
  const signer = signing && (await pickDocumentSigner(deps.db, address, signing))
  const printedSignerId = signer?.id ?? null
  if (signer && sheet && isCleanCopyRequested(ctx)) await notePrintedSignature(ctx, deps, address, unitId, signer)
  const firstPrint = wording && !printedId ? {wordingKind: wording.kind, printedId: newId()} : null
  const before = (await findDocumentDraft(deps.db, address)) ?? {printedSignerId: null, printedContent: null}
  const hash = sheet && isCleanCopyRequested(ctx) ? hashSheet(deps, sheet) : null
  const today = deps.clock.today()
  const copy =
    hash === null
      ? null
      : {
          printedHash: hash,
          printedContent: changing
            ? JSON.stringify({...readJson(before.printedContent ?? '{}'), [today]: {hash, content: changing}})
            : null,
          copyPrintedAt: deps.clock.now(),
          copyPrintedOn: today,
        }
  if (firstPrint || printedSignerId !== before.printedSignerId || copy)
    await savePrintout(ctx, deps, address, {unitId, printedSignerId, ...copy, ...firstPrint})
  return wording && printedId ? listNewerDefaultNotes(ctx, deps, address, wording, printedId) : []
}
