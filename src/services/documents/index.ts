// Official documents: a print page and a Word file from one template and view model, archived once they are issued.

import type {Module} from '#core'
import {archiveEarlier} from './archive-earlier.ts'
import {showCheck} from './check.routes.ts'
import {checkPath} from './check-code.ts'

export {qrPicture} from '#lib'
export {textWidth} from './column-widths.ts'
export {drawnEnclosure, type Enclosure, isSecret, issuedEnclosure, lastEdition, lastModel} from './enclosure.ts'
export {sealImprint} from './imprint.ts'
export {unarchivedIn} from './issued.store.ts'
export {archiveIssued, type DocumentTemplate, type Drawn, type Named, showIssued} from './issued.ts'
export {readSheet, write} from './sheet-html.ts'
export {
  emptyLayout,
  fileName,
  type Note,
  type Sheet,
  showDocument,
  showTogether,
  wordFile,
  wordType,
} from './show-document.ts'
export {filledIn, modelReadBy, withheld} from './withheld.ts'

export const documents: Module = {
  name: 'documents',
  publicRoutes(router, deps) {
    router.get(checkPath(':code'), (ctx) => showCheck(ctx, deps))
  },
  jobs: {
    'documents.keep-earlier': archiveEarlier,
  },
}
