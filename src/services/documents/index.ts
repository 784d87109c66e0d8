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
export {listDocumentEditions, loadDocumentEdition, unarchivedDocumentsQuery} from './issued.store.ts'
export {archiveIssuedDocument, showIssuedDocument} from './issued.ts'
export {signerNote} from './layout/signer-notes.ts'
export {emptyLayoutModel} from './layout/stationery.ts'
export {attachSignedOriginal, saveSignedOriginal} from './original/original.actions.ts'
export {type SignedOriginalScanInput, scanFileExtensions, signedOriginalFields} from './original/original.fields.ts'
export {deleteSignedOriginal, findSignedOriginal, unarchivedDocumentType} from './original/original.store.ts'
export {listDuplicateRegistryNumberQuestions} from './original/original.ts'
export {
  canEnterRegistryNumber,
  findArchivedMemorandumId,
  findRegistryNumber,
  findSignerChanges,
  type RegistryNumberAndSignerChanges,
  saveRegistryNumberAndSignerChanges,
} from './original/registration.ts'
export {editDocumentWordingPath, signedOriginalPath} from './paths.ts'
export {parseDocumentHtml, serialiseDocumentHtml} from './sheet-html.ts'
export {
  buildOfficeWordFile,
  type DocumentNote,
  type DocumentViewAndModel,
  showCombinedDocuments,
  showDocument,
  showDraftDocument,
  toSafeFileName,
  wordMediaType,
} from './show-document.ts'
export {showWithSignedCopies} from './signed-copy/signed-copy.page.ts'
export {listSignedCopies} from './signed-copy/signed-copy.store.ts'
export {
  applyWording,
  type BuiltDocument,
  type DocumentAuthorAccess,
  type DocumentAuthorGuard,
  type DocumentTemplate,
  type NamedEntity,
} from './template.ts'
export {fillRestrictedPassagesInModel, markRestrictedPassage, redactModelPassages, redactPassages} from './withheld.ts'
export {loadBodyWithCustomWording} from './wording/current-wording.ts'
export type {EditableDocument} from './wording/editable.ts'
export {createRestrictedAmountMarker} from './wording/typed-facts.ts'
export {copyWording} from './wording/wording.actions.ts'
export {findCustomWording} from './wording/wording.store.ts'
export {buildBodyFromStandardWording, type PlaceholderValue, type Wording} from './wording/wording.ts'

export const documents: Module = {
  name: 'documents',
  pages: {under: ['documents'], read: async () => (await import('./routes.ts')).routes},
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
