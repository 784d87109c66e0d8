// The last steps before a composed document becomes a page or a Word file. They can run in a worker thread.
import {replaceUnprintableCharacters} from '#thai'
import {withThaiDigits} from '../digits.ts'
import {type DocumentElement, type DocumentNode, hasClass, replaceElements} from '../elements.ts'
import {serialiseDocumentHtml} from '../sheet-html.ts'
import {withHangingIndent} from './letter-fields.ts'
import {restartPageNumbersPerDocument} from './page-numbers.ts'
import {withUnbrokenCapacity} from './signature-lines.ts'
import {withUnbrokenNames} from './unbroken-names.ts'

/** A composed document's JSON, its emblem as a data URL, and the choice of numerals. */
export type DocumentOutput = {json: string; emblem: string | null; thaiDigits: boolean}

/** Inserts the emblem, repairs glyphs, and sets indents and digits. */
export function prepareDocumentForOutput({json, emblem, thaiDigits}: DocumentOutput): DocumentElement {
  const main: DocumentElement = JSON.parse(json)
  const {'data-digits': _, ...attributes} = main.attributes
  const printable = replaceElements({...main, attributes}, (node) => {
    if (hasClass(node, 'emblem')) return emblem ? [{...node, attributes: {...node.attributes, src: emblem}}] : []
    if (hasClass(node, 'sign-line')) return [withUnbrokenCapacity(node)]
    if (node.tag === 'table') return [withUnbrokenNames(node)]
    // Drop empty paragraphs. At a page break, the last lines of text should move to the new page with the signature. An
    // empty paragraph would be moved in their place.
    if (hasClass(node, 'paper-text') && node.children.length === 0) return []
    const children = node.children.map((each) => (typeof each === 'string' ? replaceUnprintableCharacters(each) : each))
    return [withHangingIndent({...node, children})]
  })
  return thaiDigits ? withThaiDigits(printable) : printable
}

const joinNodeText = (node: DocumentNode): string =>
  typeof node === 'string' ? node : node.children.map(joinNodeText).join(' ')

const childElementsIfAny = (node: DocumentElement | undefined): DocumentElement[] =>
  (node?.children ?? []).filter((child) => typeof child !== 'string')

/**
 * Labels each unlabelled table cell with its column heading. On a phone a row is displayed as a card, in which each
 * cell must name its column.
 */
function addCellLabels(node: DocumentElement, above: readonly string[] = []): DocumentElement {
  const head = childElementsIfAny(node).find(({tag}) => tag === 'thead')
  const headings = head ? childElementsIfAny(childElementsIfAny(head).at(-1)).map(joinNodeText) : above
  let column = 0
  const children = node.children.map((child) => {
    if (typeof child === 'string') return child
    if (node.tag !== 'tr') return addCellLabels(child, headings)
    const label = headings[column++]
    return child.tag === 'td' && label ? {...child, attributes: {'data-label': label, ...child.attributes}} : child
  })
  return {...node, children}
}

/** Writes the `<main>` element of a document's print page. */
export const writeDocumentForPage = (output: DocumentOutput): string =>
  serialiseDocumentHtml(addCellLabels(restartPageNumbersPerDocument(prepareDocumentForOutput(output))))
