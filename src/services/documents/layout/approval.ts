// Adds the approval to a document that bears only its author's signature, such as a plan or a report.
import {type Day, formatDay} from '#thai'
import {childElements, containsClass, type DocumentElement, getNodeText, hasClass, newElement} from '../elements.ts'

/** `outcome` is the approver's decision in Thai, and `lines` are the lines under the approver's signature. */
export type DocumentApproval = {outcome: string; lines: readonly string[]; signedOn: Day}

const listSignatureBlocks = (node: DocumentElement): string[][] =>
  hasClass(node, 'sign-line')
    ? [childElements(node).map((line) => getNodeText(line).trim())]
    : childElements(node).flatMap(listSignatureBlocks)

const isNameLine = (line: string): boolean => /^\(.*\p{L}.*\)$/u.test(line)

/**
 * Whether the document names a signer for the approving office. The office counts as well as the name, because an
 * edition from before a correction names another signer.
 */
const bearsSignature = (main: DocumentElement, {lines}: DocumentApproval): boolean =>
  listSignatureBlocks(main).some(
    (block) => block.includes(lines[0] ?? '') || (block.includes(lines.at(-1) ?? '') && block.some(isNameLine)),
  )

/** A letter, order or announcement leaves the office with its signer's name alone. */
const leavesOffice = (main: DocumentElement): boolean =>
  containsClass(main, 'garuda-room') || containsClass(main, 'letter-date')

const toLine = (text: string): DocumentElement => ({tag: 'p', classes: [], attributes: {}, children: [text]})

/** Prints the approval after the document's last signature, and therefore before any annex. */
export function withApproval(main: DocumentElement, approval: DocumentApproval | null | undefined): DocumentElement {
  if (!approval || leavesOffice(main) || bearsSignature(main, approval)) return main
  const {outcome, lines, signedOn} = approval
  const texts = [outcome, ...lines, `วันที่ ${formatDay(signedOn, 'th', 'long')}`]
  const block = newElement('div', 'sign-line', ...texts.map(toLine))
  const parts = childElements(main).filter((part) => !hasClass(part, 'secrecy'))
  const last = parts.findLast((part) => containsClass(part, 'sign-line')) ?? parts.at(-1)
  const children = childElements(main).flatMap((part) => {
    if (part !== last) return [part]
    return hasClass(part, 'sheet-wide') ? [{...part, children: [...part.children, block]}] : [part, block]
  })
  return {...main, children}
}
