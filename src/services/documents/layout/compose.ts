// Turns rendered or archived HTML into the document that is shown. Input and result are plain data, so that a worker
// thread can do this; see `layout-thread.ts`.
import {
  childElements,
  type DocumentElement,
  getNodeText,
  hasClass,
  hasSecrecyMark,
  newElement,
  pageBreak,
} from '../elements.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {type DocumentApproval, withApproval} from './approval.ts'
import {hasSignatureLine, insertLabelAtTopOfDocument, withDraftMark, withoutDraftMark} from './draft-mark.ts'
import {completeDocumentHead, type HeadOptions} from './head.ts'
import {formatLetterFooterAndDates} from './letter.ts'
import {
  applyLetterFieldChanges,
  type LetterFieldChanges,
  type LetterFields,
  numberReferencesAndEnclosures,
  readLetterFields,
} from './letter-fields.ts'
import {addRegistryNumberAndSignerRemark, extractRegistryNumbers, type RegistryEntry} from './registry-number.ts'
import {type DocumentNote, withWarningsForSigner} from './signer-notes.ts'

/** A template's output, and the values that complete its layout. */
export type RenderedSheet = {html: string; letterChanges: readonly LetterFieldChanges[]; head: HeadOptions}

/** An archived edition. `stamp` is a line that is printed above its text. */
type ArchivedSheet = {html: string; original: RegistryEntry | undefined; stamp?: string | undefined}

const copyMarks = {
  draft: withDraftMark,
  clean: withoutDraftMark,
  unsigned: (main: DocumentElement) =>
    insertLabelAtTopOfDocument(main, newElement('p', 'draft-mark', '(สำเนาจากระบบ ไม่มีลายมือชื่อ)')),
}

export type DocumentSource = {
  sheet: RenderedSheet | ArchivedSheet
  /** Further documents, each of which starts a new page. With them, no page is numbered. */
  following?: readonly RenderedSheet[]
  notes?: readonly DocumentNote[]
  approval?: DocumentApproval | null | undefined
  /** If true, the document's pages must not change, so the warnings for the signer get a page of their own. */
  isFinal?: boolean
  /** Adds the label 'draft' or 'unsigned copy', or removes the draft label. Ignored without a signature line. */
  copy?: keyof typeof copyMarks | undefined
}

/** A document's elements as JSON, which passes between threads quickly, and what its sender needs to know about them. */
export type ComposedDocument = {
  json: string
  isSecret: boolean
  hasSignatureLine: boolean
  letters: LetterFields[]
  registryNumber: string | undefined
  urgency: string | undefined
  emblemId: string | undefined
  /** The numerals that were archived with the document: `thai` or `arabic`. */
  digits: string | undefined
}

export function layOutRenderedSheet({html, letterChanges, head}: RenderedSheet): DocumentElement {
  const edited = applyLetterFieldChanges(parseDocumentHtml(html), letterChanges)
  return completeDocumentHead(formatLetterFooterAndDates(numberReferencesAndEnclosures(edited)), head)
}

function layOutArchivedSheet({html, original, stamp}: ArchivedSheet): DocumentElement {
  const main = addRegistryNumberAndSignerRemark(parseDocumentHtml(html), original)
  return stamp ? insertLabelAtTopOfDocument(main, newElement('p', 'draft-mark', stamp)) : main
}

function appendDocument(main: DocumentElement, sheet: RenderedSheet): DocumentElement {
  // A landscape part needs no page break, because it already ends its page.
  const gap = hasClass(childElements(main).at(-1) ?? '', 'sheet-wide') ? [] : [pageBreak]
  const parts = childElements(layOutRenderedSheet(sheet)).filter(({tag}) => tag !== 'h1')
  return {...main, classes: [...new Set([...main.classes, 'together'])], children: [...main.children, ...gap, ...parts]}
}

function findElement(node: DocumentElement, matches: (node: DocumentElement) => boolean): DocumentElement | undefined {
  if (matches(node)) return node
  for (const child of node.children) {
    const found = typeof child !== 'string' && findElement(child, matches)
    if (found) return found
  }
  return undefined
}

export function composeDocument(source: DocumentSource): ComposedDocument {
  const {sheet, following = [], notes = [], approval, isFinal, copy} = source
  const first = withApproval('head' in sheet ? layOutRenderedSheet(sheet) : layOutArchivedSheet(sheet), approval)
  const main = following.reduce(appendDocument, withWarningsForSigner(first, notes, isFinal))
  const isSigned = hasSignatureLine(main)
  const urgency = findElement(main, (node) => hasClass(node, 'urgency'))
  return {
    json: JSON.stringify(copy && isSigned ? copyMarks[copy](main) : main),
    isSecret: hasSecrecyMark(main),
    hasSignatureLine: isSigned,
    letters: readLetterFields(main),
    registryNumber: extractRegistryNumbers(main)[0]?.trim(),
    urgency: urgency && getNodeText(urgency),
    emblemId: findElement(main, ({attributes}) => 'data-file' in attributes)?.attributes['data-file'],
    digits: main.attributes['data-digits'],
  }
}
