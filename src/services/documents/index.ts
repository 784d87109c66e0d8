// Official documents: a print page and a Word file from one template and view model, archived once they are issued.

import {canSome, type Module} from '#core'
import {archiveEarlierDocuments} from './archive-earlier.ts'
import {showDocumentVerification} from './check.routes.ts'
import {documentVerificationPath} from './check-code.ts'
import {emblemRecordIds} from './emblem/emblem.store.ts'
import {emblemPath} from './paths.ts'
import {officeWordingIds} from './wording/wording.store.ts'

export {qrPicture} from '#lib'
export {type DocumentAppearance, readAppearance, reconstructAppearance, showWithAppearance} from './appearance.ts'
export {
  type DocumentBlock,
  type DocumentBody,
  type DocumentCell,
  documentBlockSchema,
  documentBodySchema,
  linesOfBlock,
  readDocumentBody,
  toBlockViews,
  toDocumentView,
} from './body.ts'
export {textWidth} from './column-widths.ts'
export {draftCallout} from './draft-callout.ts'
export {
  convertEnclosureToWord,
  type Enclosure,
  findLastEditionNumber,
  isSecretEnclosure,
  loadIssuedEnclosure,
  loadLastEditionModel,
  renderEnclosure,
} from './enclosure.ts'
export {readArchivedLetter, readArchivedModel, readSignatureLines} from './frozen-content.ts'
export {buildSealImprint} from './imprint.ts'
export {listDocumentEditions, loadDocumentEdition, unarchivedDocumentsQuery} from './issued.store.ts'
export {archiveIssuedDocument, showIssuedDocument} from './issued.ts'
export {signerNote} from './layout/signer-notes.ts'
export {emptyLayout} from './layout/stationery.ts'
export {attachSignedOriginal, saveSignedOriginal} from './original/original.actions.ts'
export {type OriginalInput, originalFields, scanKinds} from './original/original.fields.ts'
export {deleteOriginal, findSignedOriginal, unarchivedKind} from './original/original.store.ts'
export {duplicateNumberQuestions} from './original/original.ts'
export {
  archivedMemorandumId,
  findRegistryNumber,
  findSignerChanges,
  type OriginalRegistration,
  registerOriginal,
  takesRegistryNumber,
} from './original/registration.ts'
export {originalPath, wordingPath} from './paths.ts'
export {parseSheet, serialiseSheet} from './sheet-html.ts'
export {
  buildOfficeWordFile,
  type DocumentNote,
  type DocumentSheet,
  showCombinedDocuments,
  showDocument,
  showDraftDocument,
  toSafeFileName,
  wordMediaType,
} from './show-document.ts'
export {showWithSignedCopies} from './signed-copy/signed-copy.page.ts'
export {listSignedCopies} from './signed-copy/signed-copy.store.ts'
export {
  type Authorship,
  applyWording,
  type BuiltDocument,
  type DocumentTemplate,
  type NamedEntity,
  type RequireAuthor,
} from './template.ts'
export {fillModelPassages, markWithheld, redactModelPassages, redactPassages} from './withheld.ts'
export {rewordedBody} from './wording/current-wording.ts'
export type {EditableDocument} from './wording/editable.ts'
export {createAmountWithholder} from './wording/typed-facts.ts'
export {copyWording} from './wording/wording.actions.ts'
export {findCustomWording} from './wording/wording.store.ts'
export {type PlaceholderValue, shippedBody, type Wording} from './wording/wording.ts'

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
      readable: (db, ability) => (canSome(ability, 'read', 'Setting') ? officeWordingIds(db) : null),
    },
  },
  publicRoutes(router, deps) {
    router.get(documentVerificationPath(':code'), (ctx) => showDocumentVerification(ctx, deps))
  },
  jobs: {
    'documents.keep-earlier': archiveEarlierDocuments,
  },
}
