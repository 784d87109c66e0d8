// One print view can contain several documents, such as letters and a page of notes for the signer. Page numbering
// restarts for each document.
import {childElements, type DocumentElement, hasClass, newElement} from '../elements.ts'

/**
 * A page that contains one of these CSS classes starts a new document, so page numbering restarts there. An annex has
 * none of them, and continues the numbering of the document before it.
 */
const partsOfOwnDocument = ['garuda-room', 'memo', 'sheet-head', 'sign-foot']

const isOwnDocument = (parts: readonly DocumentElement[]): boolean =>
  hasClass(parts[0] ?? '', 'signer-notes') ||
  parts.some((part) => partsOfOwnDocument.some((name) => hasClass(part, name)))

/**
 * Splits a print view into its separate documents, and returns the elements of each. A page break between two documents
 * belongs to the first.
 */
export function splitDocuments(main: DocumentElement): DocumentElement[][] {
  // Documents are split only so that each gets its own page numbers. A batch that is printed together has no page
  // numbers, so it stays in one piece.
  if (hasClass(main, 'together')) return [childElements(main)]
  const pages: DocumentElement[][] = [[]]
  for (const part of childElements(main)) {
    pages.at(-1)?.push(part)
    if (hasClass(part, 'page-break') || hasClass(part, 'sheet-wide')) pages.push([])
  }
  const documents: DocumentElement[][] = []
  for (const parts of pages) {
    const last = documents.at(-1)
    if (last && !isOwnDocument(parts)) last.push(...parts)
    else documents.push(parts)
  }
  return documents
}

/**
 * Makes a browser restart the page numbers for each document when several are printed together. Every second document
 * is wrapped in a `div`, which `sheet-margins.page.css` relies on.
 */
export function restartPageNumbersPerDocument(main: DocumentElement): DocumentElement {
  const documents = splitDocuments(main)
  if (documents.length === 1) return main
  const children = documents.flatMap((parts, at) =>
    at % 2 === 0 ? parts : [newElement('div', 'even-document', ...parts)],
  )
  return {...main, children}
}
