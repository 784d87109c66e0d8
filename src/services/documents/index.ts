// Official documents: a print page and a Word file from one template and view model, archived once they are issued.

import {canSome, type Module} from '#core'
import {archiveEarlierDocuments} from './archive-earlier.ts'
import {showDocumentVerification} from './check.routes.ts'
import {documentVerificationPath} from './check-code.ts'
import {emblemRecordIds} from './emblem/emblem.store.ts'
import {emblemPath} from './paths.ts'
import {selectDefaultWordingIds} from './wording/wording.store.ts'

export {buildQrCodeDataUrl} from '#lib'
export {
  type DocumentAppearance,
  inferDocumentAppearanceOnDate,
  readDocumentAppearanceSettings,
  showDocumentWithStationery,
} from './appearance.ts'
export {archiveIssuedDocument} from './archive.ts'
export {
  blockToPlainLines,
  type DocumentBlock,
  type DocumentBody,
  type DocumentCell,
  documentBlockSchema,
  documentBodySchema,
  readDocumentBody,
  toBlockViews,
  toDocumentView,
} from './body.ts'
export {estimateTextWidthInLetters} from './column-widths.ts'
export {applyWording} from './draft/apply-choices.ts'
export {findStatedSignerId, pickDocumentSigner} from './draft/chosen-signer.ts'
export {chooseDocumentSigner, requireSigner} from './draft/draft.actions.ts'
export {clearPrintout, findLastSignerChoice, findPrintedContent} from './draft/draft.store.ts'
export {copyLetterFieldChanges, loadLetterFieldChanges, resetLetterFields} from './draft/letter-changes.ts'
export {
  compareSubmittedWithPrintout,
  noteCopyForSigning,
  notePrintedDraft,
  type PendingDocument,
} from './draft/printed-draft.ts'
export {compareWithPrintedSignature, findPrintedBlockSignerId, notePrintedSignature} from './draft/printed-signature.ts'
export {showSeveralDrafts} from './draft/several-drafts.ts'
export {buildSignerLinks, offerSignerLinks} from './draft/signer-links.ts'
export {
  type DocumentSigner,
  type DocumentSignerQuery,
  type DocumentSigning,
  listStatableSigners,
  loadDocumentSigning,
  type SignatureBlock,
  toSignatureModel,
} from './draft/signing.ts'
export {buildDraftLinksNotice} from './draft-callout.ts'
export {
  convertEnclosureToWord,
  type Enclosure,
  findLastEditionNumber,
  isSecretEnclosure,
  loadIssuedEnclosure,
  loadLastEditionModel,
  renderEnclosure,
} from './enclosure.ts'
export {parseArchivedDocumentViewModel, parseArchivedLetterNumber, readSignatureLines} from './frozen-content.ts'
export {buildTrailSealMarginLine} from './imprint.ts'
export {findLastEdition, listDocumentEditions, loadDocumentEdition, unarchivedDocumentsQuery} from './issued.store.ts'
export {showIssuedDocument} from './issued.ts'
export type {DocumentApproval} from './layout/approval.ts'
export {extractRegistryNumbers, hasBlankNumber, isUnnumberedMemorandum} from './layout/registry-number.ts'
export type {DocumentNote} from './layout/signer-notes.ts'
export {emptyLayoutModel} from './layout/stationery.ts'
export {replaceArchivedSignature} from './original/archived-signature.ts'
export {showWithSignedCopies} from './original/copies.page.ts'
export {archiveCorrectedLetter, isArchivedTextCurrent} from './original/corrected-letter.ts'
export {
  archiveSignedDocument,
  attachSignedOriginal,
  findSignerChanges,
  loadEditionSignature,
  saveSignedOriginal,
} from './original/original.actions.ts'
export {type SignedOriginalScanInput, signedCopyFields, signedOriginalFields} from './original/original.fields.ts'
export {findSignedOriginal, listSignedCopies, unarchivedDocumentType} from './original/original.store.ts'
export {listDuplicateRegistryNumberQuestions} from './original/original.ts'
export {buildDocumentSignerWidget, proposeDocumentSigner, signedDocumentPart} from './original/signed-document-part.ts'
export {approvedEditionPath, editDocumentWordingPath, signedOriginalPath} from './paths.ts'
export {parseDocumentHtml, serialiseDocumentHtml} from './sheet-html.ts'
export {
  buildDocumentWordFile,
  type DocumentViewAndModel,
  showApprovedDocument,
  showCombinedDocuments,
  showDocument,
  showDraftDocument,
  signerNote,
  toSafeFileName,
  wordMediaType,
} from './show-document.ts'
export {
  type BuiltDocument,
  type DocumentAuthorAccess,
  type DocumentAuthorGuard,
  type DocumentTemplate,
  type NamedEntity,
  nullIfRefused,
} from './template.ts'
export {listUnsignedLetters, maxDaysOutForSignature, type UnsignedLetter} from './unsigned-letters.ts'
export {
  fillRestrictedPassagesInModel,
  mapStrings,
  markRestrictedPassage,
  redactModelPassages,
  redactPassages,
} from './withheld.ts'
export {loadBodyWithCustomWording, loadWordingFacts} from './wording/current-wording.ts'
export type {EditableDocument} from './wording/editable.ts'
export {createRestrictedAmountMarker} from './wording/typed-facts.ts'
export {copyWording} from './wording/wording.actions.ts'
export {findCustomWording} from './wording/wording.store.ts'
export {buildBodyFromStandardWording, type PlaceholderValue, validateWording, type Wording} from './wording/wording.ts'

const loadOriginalHandler = async () => (await import('./original/original.editor.ts')).documentSignatureHandler

export const documents: Module = {
  name: 'documents',
  pages: {under: ['documents'], read: async () => (await import('./routes.ts')).routes},
  documents: {
    'signed-original': {
      paper: {'document-signed': loadOriginalHandler, 'second-letter-signed': loadOriginalHandler},
    },
  },
  records: {
    Emblem: {
      label: 'emblem.form.change.title',
      readable: (db, ability) => (canSome(ability, 'read', 'Setting') ? emblemRecordIds(db) : null),
      href: () => emblemPath,
    },
    DocumentWording: {
      label: 'wording.version.office',
      readable: (db, ability) => (canSome(ability, 'read', 'Setting') ? selectDefaultWordingIds(db) : null),
    },
  },
  publicRoutes(router, deps) {
    router.get(documentVerificationPath(':code'), (ctx) => showDocumentVerification(ctx, deps))
  },
  jobs: {
    'documents.keep-earlier': archiveEarlierDocuments,
  },
}
