// Official papers: from one template and one view model, a print page and a Word file; kept as they were once they went
// out.
import type {Slice} from '../slice.ts'

export {unkeptIn} from './issued.store.ts'
export {type Drawn, keepIssued, type Named, type PaperForm, showIssued} from './issued.ts'
export {type Note, type PaperPage, showDocument, wordType} from './show-document.ts'
export {filledIn, withheld} from './withheld.ts'

export const documents: Slice = {
  name: 'documents',
  jobs: {
    'documents.keep-earlier': async (parts, run) => (await import('./keep-earlier.ts')).keepEarlier(parts, run),
  },
}
