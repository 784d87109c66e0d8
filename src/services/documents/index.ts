// Official documents: a print page and a Word file from one template and view model, archived once they are issued.

import {canSome, type Module} from '#core'
import {archiveEarlier} from './archive-earlier.ts'
import {showCheck} from './check.routes.ts'
import {checkPath} from './check-code.ts'
import {emblemRecordIds} from './emblem/emblem.store.ts'
import {emblemPath} from './paths.ts'
import {officeWordingIds} from './wording/wording.store.ts'

export {qrPicture} from '#lib'
export {type Appearance, readAppearance, reconstructAppearance, showWithAppearance} from './appearance.ts'
export {
  type DocumentBlock,
  type DocumentBody,
  type DocumentCell,
  documentBlockSchema,
  documentBodySchema,
  linesOfBlock,
  readDocumentBody,
  shownBlocks,
  shownDocument,
} from './body.ts'
export {textWidth} from './column-widths.ts'
export {draftCallout} from './draft-callout.ts'
export {
  drawnEnclosure,
  type Enclosure,
  enclosureInWord,
  isSecret,
  issuedEnclosure,
  lastEdition,
  lastModel,
} from './enclosure.ts'
export {readArchivedLetter, readArchivedModel, readSignatureLines} from './frozen-content.ts'
export {sealImprint} from './imprint.ts'
export {editionOf, editionsOf, unarchivedIn} from './issued.store.ts'
export {archiveIssued, showIssued} from './issued.ts'
export {signerNote} from './layout/signer-notes.ts'
export {emptyLayout} from './layout/stationery.ts'
export {attachOriginal, saveOriginal} from './original/original.actions.ts'
export {type OriginalInput, originalFields, scanKinds} from './original/original.fields.ts'
export {deleteOriginal, originalOf, unarchivedKind} from './original/original.store.ts'
export {duplicateNumberQuestions} from './original/original.ts'
export {
  archivedMemorandumId,
  type Registration,
  registerOriginal,
  registryNumberOf,
  signerChangesOf,
  takesRegistryNumber,
} from './original/registration.ts'
export {originalPath, wordingPath} from './paths.ts'
export {readSheet, write} from './sheet-html.ts'
export {
  fileName,
  type Note,
  type Sheet,
  showDocument,
  showDraft,
  showTogether,
  wordFile,
  wordType,
} from './show-document.ts'
export {showWithSignedCopies} from './signed-copy/signed-copy.page.ts'
export {signedCopiesOf} from './signed-copy/signed-copy.store.ts'
export {
  type Authorship,
  applyWording,
  type DocumentTemplate,
  type Drawn,
  type Named,
  type RequireAuthor,
} from './template.ts'
export {filledIn, modelReadBy, readBy, withheld} from './withheld.ts'
export {rewordedBody} from './wording/current-wording.ts'
export type {EditableDocument} from './wording/editable.ts'
export {amountWithholder} from './wording/typed-facts.ts'
export {copyWording} from './wording/wording.actions.ts'
export {ownWording} from './wording/wording.store.ts'
export {type Fact, shippedBody, type Wording} from './wording/wording.ts'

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
    router.get(checkPath(':code'), (ctx) => showCheck(ctx, deps))
  },
  jobs: {
    'documents.keep-earlier': archiveEarlier,
  },
}
