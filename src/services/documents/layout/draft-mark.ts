// Adds and removes the mark that distinguishes a draft from the copy for signing.
import {type DocumentElement, elementsIn, hasClass, holdsClass, newElement, textOf} from '../elements.ts'

/** Whether an element is a draft mark that the template itself prints in the document's head. */
const isOwnMark = (node: DocumentElement): boolean =>
  ['p', 'h2'].includes(node.tag) && /^(\(ร่าง( .*)?\)|ฉบับร่าง( .*)?)$/.test(textOf(node).trim())

/** Whether an element can hold a draft mark. The body is excluded, because typed text could look like that mark. */
const mayHoldMark = (node: DocumentElement): boolean => node.tag === 'header' || hasClass(node, 'sheet-wide')

const hasOwnMark = (node: DocumentElement): boolean =>
  elementsIn(node).some((child) => isOwnMark(child) || (mayHoldMark(child) && hasOwnMark(child)))

export const hasSignature = (main: DocumentElement): boolean => holdsClass(main, 'sign-line')

export const withDraftMark = (main: DocumentElement): DocumentElement =>
  hasOwnMark(main) ? main : withMark(main, newElement('p', 'draft-mark', '(ร่าง)'))

/** Inserts a mark on the document's first page, and at the start of every further letter in the document. */
export function withMark(main: DocumentElement, mark: DocumentElement): DocumentElement {
  const first = elementsIn(main).find((part) => part.tag !== 'h1' && !hasClass(part, 'secrecy'))
  const children = elementsIn(main).flatMap((part) => {
    if (part !== first && !hasClass(part, 'garuda-room')) return [part]
    // The mark goes inside a landscape part. Placed before it, the mark would get a portrait page to itself.
    return hasClass(part, 'sheet-wide') ? [{...part, children: [mark, ...part.children]}] : [mark, part]
  })
  return {...main, children}
}

/** Removes the mark that a template prints itself. */
export const withoutDraftMark = (node: DocumentElement): DocumentElement => ({
  ...node,
  children: elementsIn(node)
    .filter((child) => !isOwnMark(child))
    .map((child) => (mayHoldMark(child) ? withoutDraftMark(child) : child)),
})
