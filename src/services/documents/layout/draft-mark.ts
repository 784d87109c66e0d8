// Adds and removes the mark that distinguishes a draft from the copy for signing.
import {childElements, containsClass, type DocumentElement, getNodeText, hasClass, newElement} from '../elements.ts'

/** Whether an element is a draft mark that the template itself prints in the document's head. */
const isOwnMark = (node: DocumentElement): boolean =>
  ['p', 'h2'].includes(node.tag) && /^(\(ร่าง( .*)?\)|ฉบับร่าง( .*)?)$/.test(getNodeText(node).trim())

/**
 * Whether to search this element for a 'draft' label printed by the template. The document's body is not searched,
 * because a user could have typed the same word there.
 */
const mayHoldMark = (node: DocumentElement): boolean => node.tag === 'header' || hasClass(node, 'sheet-wide')

const hasOwnMark = (node: DocumentElement): boolean =>
  childElements(node).some((child) => isOwnMark(child) || (mayHoldMark(child) && hasOwnMark(child)))

export const hasSignatureLine = (main: DocumentElement): boolean => containsClass(main, 'sign-line')

export const withDraftMark = (main: DocumentElement): DocumentElement =>
  hasOwnMark(main) ? main : insertLabelAtTopOfDocument(main, newElement('p', 'draft-mark', '(ร่าง)'))

/**
 * Inserts a label, such as 'draft', at the top of a document. If the document contains several letters, each one gets
 * the label.
 */
export function insertLabelAtTopOfDocument(main: DocumentElement, mark: DocumentElement): DocumentElement {
  const first = childElements(main).find((part) => part.tag !== 'h1' && !hasClass(part, 'secrecy'))
  const children = childElements(main).flatMap((part) => {
    if (part !== first && !hasClass(part, 'garuda-room')) return [part]
    // If the document starts with a landscape section, put the label inside that section. Placed before it, the label
    // would be printed alone on an extra portrait page.
    return hasClass(part, 'sheet-wide') ? [{...part, children: [mark, ...part.children]}] : [mark, part]
  })
  return {...main, children}
}

/** Removes the 'draft' label that a document's own template printed. */
export const withoutDraftMark = (node: DocumentElement): DocumentElement => ({
  ...node,
  children: childElements(node)
    .filter((child) => !isOwnMark(child))
    .map((child) => (mayHoldMark(child) ? withoutDraftMark(child) : child)),
})
