// One print view can contain several documents, such as letters and a page of notes for the signer. Page numbering
// restarts for each document.
import {childElements, type DocumentElement, hasClass, newElement} from '../elements.ts'

/**
 * The CSS classes that identify a separate document. An annex has none of them, so it continues its document's page
 * numbers.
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
  // Documents printed together as a folder have no page numbers, so they are not split.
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

/** Wraps every second document, which lets `sheet-margins.page.css` restart the page numbers in a browser. */
export function restartPageNumbersPerDocument(main: DocumentElement): DocumentElement {
  const documents = splitDocuments(main)
  if (documents.length === 1) return main
  const children = documents.flatMap((parts, at) =>
    at % 2 === 0 ? parts : [newElement('div', 'even-document', ...parts)],
  )
  return {...main, children}
}
