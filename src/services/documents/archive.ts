// Archives a document as it is issued.

import {hash} from 'node:crypto'
import type {Deps, Tx} from '#core'
import {newId, orNotFound} from '#lib'
import {insertSignature} from '#services/signatures'
import type {Day} from '#thai'
import {applyWording} from './draft/apply-choices.ts'
import {pickDocumentSigner} from './draft/chosen-signer.ts'
import {buildLapsedMandateQuestion, chooseDocumentSigner, requireSigner} from './draft/draft.actions.ts'
import {clearPrintout, type DocumentAddress} from './draft/draft.store.ts'
import {compareWithPrintout} from './draft/printed-draft.ts'
import {compareWithPrintedSignature} from './draft/printed-signature.ts'
import {findSignatureOnNewDate, listStatableSigners, replaceSignatureInModel} from './draft/signing.ts'
import {findLastEdition, insertIssuedDocument} from './issued.store.ts'
import {listBlankMarkedPlaces} from './layout/marked-places.ts'
import {hashDocumentText, hasSameContent} from './layout/same-content.ts'
import {
  blankStationery,
  defaultsToThaiDigits,
  readStationery,
  renderDocumentForArchive,
  usesThaiDigits,
  withDefaultNumeralStyle,
} from './layout/stationery.ts'
import {buildEditionSignature, carrySignatures, readArchivedSignature} from './original/archived-signature.ts'
import {readDateFromModel, readPrintedDate} from './original/original.ts'
import {parseDocumentHtml, serialiseDocumentHtml} from './sheet-html.ts'
import type {IssuedDocumentTable} from './tables.ts'
import type {BuiltDocument, DocumentTemplate} from './template.ts'

export type IssueOptions = {
  on: Day
  reason?: string | null
  afterwards?: boolean
  /** If true, a new edition is archived even if its text equals the previous edition's. */
  isAnew?: boolean
  /**
   * Set if the new edition corrects only Mukda's copy and no new paper is signed. The edition then inherits the
   * previous edition's numeral style and signature record.
   */
  isSamePaper?: boolean
  /** The signer whom a person has just stated, from `signedOriginalFields`. */
  signerId?: string | null | undefined
  /** The record for which a person is recording the signature of a printout, if that is the case. */
  signedFor?: {unitId: string | null}
  /** Where the signer and the letter heads were chosen, if the draft has another name or ID than the issued document. */
  draft?: DocumentAddress | undefined
}

/**
 * Finds the signature of a new edition. A further edition of the same paper keeps the paper's signer. If its date
 * changes, the lines follow that signer's capacity on the new date, and the person is asked if the signer had none.
 */
export async function findEditionSignature(
  tx: Tx,
  address: DocumentAddress,
  {signing, model}: BuiltDocument,
  {signerId, isSamePaper, on}: IssueOptions,
  previous: IssuedDocumentTable | undefined,
) {
  if (!signing) return undefined
  const paper = isSamePaper ? previous : undefined
  if (signerId) {
    const signers = await listStatableSigners(signing, signing.signers, tx.today)
    return paper ? requireSigner(signers, signerId) : chooseDocumentSigner(tx, address, {...signing, signers}, signerId)
  }
  const signed = paper && readArchivedSignature(paper)
  if (!signed) return pickDocumentSigner(tx.db, address, signing, true)
  const dated = readDateFromModel(model)
  const day = dated ?? on
  if (day === readPrintedDate(paper)) return signed
  const signature = findSignatureOnNewDate(signed, dated ? await signing.listSignersOn(dated) : signing.signers)
  if (!signature) tx.ask?.(buildLapsedMandateQuestion(signed, day))
  return signature ?? signed
}

/** Unless its signer is stated, a document from before the archive names the holder of the office, whatever was delegated. */
function withEarlierSigner(drawn: BuiltDocument, statedId: IssueOptions['signerId']): BuiltDocument {
  const signers = drawn.signing?.signers ?? []
  const [usual] = signers
  const signer =
    signers.find(({id}) => id === statedId) ??
    (usual?.capacity === 'delegated' && signers.find(({capacity}) => capacity === 'holder'))
  return usual && signer ? {...drawn, model: replaceSignatureInModel(drawn.model, usual, signer)} : drawn
}

/**
 * Archives a document in the transaction that issues it. If it was archived before and its text has changed, it becomes
 * the next edition.
 */
export async function archiveIssuedDocument(
  tx: Tx,
  deps: Deps,
  form: DocumentTemplate,
  subjectId: string,
  issued: IssueOptions,
) {
  const shipped = orNotFound(await form.draw(deps, tx.db, subjectId, issued.afterwards ? issued.on : undefined))
  const previous = await findLastEdition(tx.db, form.name, subjectId)
  const {draft = {kind: form.name, subjectId}} = issued
  const signature = await findEditionSignature(tx, draft, shipped, issued, previous)
  const drawn = issued.afterwards
    ? withEarlierSigner(shipped, issued.signerId)
    : await applyWording(tx.db, draft.kind, draft.subjectId, shipped, signature)
  const stationery = issued.afterwards ? blankStationery : await readStationery(tx.db, tx.today)
  const main = renderDocumentForArchive(deps, form.view, drawn.model, stationery)
  if (issued.signedFor) await compareWithPrintout(tx, draft, async () => hashDocumentText(main))
  if (issued.signedFor && signature) await compareWithPrintedSignature(tx, [draft], signature.lines)
  await clearPrintout(tx.db, draft, 'printedHash')
  const before = !issued.isAnew && previous
  if (before && hasSameContent(parseDocumentHtml(before.sheet), main)) return
  const blanks = issued.afterwards || issued.isSamePaper ? [] : listBlankMarkedPlaces(main)
  if (blanks.length > 0) tx.ask?.({key: 'original.question.blankPlaces', values: {places: blanks.join(', ')}})
  const thaiDigits =
    before && issued.isSamePaper
      ? await defaultsToThaiDigits(tx.db, parseDocumentHtml(before.sheet).attributes['data-digits'], before.issuedOn)
      : await usesThaiDigits(tx.db, issued.on)
  const sheet = serialiseDocumentHtml(withDefaultNumeralStyle(main, thaiDigits))
  const row = {
    id: newId(),
    kind: form.name,
    subjectId,
    edition: (previous?.edition ?? 0) + 1,
    issuedOn: issued.on,
    reason: issued.reason ?? null,
    afterwards: issued.afterwards ? 1 : 0,
    model: JSON.stringify(drawn.model),
    sheet,
    hash: hash('sha256', sheet),
    named: JSON.stringify(drawn.named),
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  await insertIssuedDocument(tx.db, row)
  if (signature && !issued.isSamePaper) await clearPrintout(tx.db, {kind: form.name, subjectId}, 'printedSignerId')
  if (previous && issued.isSamePaper) await carrySignatures(tx, previous, row, signature)
  else if (issued.signedFor)
    await insertSignature(tx.db, buildEditionSignature(tx, row, issued.signedFor.unitId, signature))
}
