// Reads and fills in the number and date that the registry gives a document.
import {type Day, formatDay} from '#thai'
import {childElements, type DocumentElement, type DocumentNode, getNodeText, hasClass, newElement} from '../elements.ts'
import {insertLabelAtTopOfDocument} from './draft-mark.ts'
import {removeEraFromDate} from './head.ts'

/** What is added to an archived sheet from its signed original. */
export type RegistryEntry = {letter: string | null; signedOn: Day | null; signerChanges: string | null}

/**
 * Extracts the registry numbers that follow ที่ ('No.') in the head of a letter, memorandum or order. Numbers left
 * blank for handwriting are skipped.
 */
export function extractRegistryNumbers(node: DocumentElement): string[] {
  if (!['letter-line', 'memo-line', 'sign-sample'].some((name) => hasClass(node, name)))
    return childElements(node).flatMap(extractRegistryNumbers)
  return /^ที่ (.*[\d๐-๙].*)/.exec(getNodeText(childElements(node)[0] ?? node))?.slice(1) ?? []
}

/** Whether the head of a letter or memorandum has a blank in place of its number. */
export const hasBlankNumber = (node: DocumentElement): boolean =>
  hasClass(node, 'memo-blank') || childElements(node).some(hasBlankNumber)

export const isUnnumberedMemorandum = (main: DocumentElement): boolean =>
  childElements(main).some((node) => hasClass(node, 'memo') && hasBlankNumber(node))

/**
 * Fills in the registry number and date for display, in the first letterhead where the number was left blank. The
 * archived HTML is not modified, so the QR code on the signed paper stays valid. If no date was entered, the archived
 * date is shown.
 */
function withRegistryNumber(main: DocumentElement, original: RegistryEntry | undefined): DocumentElement {
  const {letter, signedOn} = original ?? {}
  if (!letter && !signedOn) return main
  const date = signedOn && removeEraFromDate(formatDay(signedOn, 'th', 'long'))
  const fill = (node: DocumentNode): DocumentNode => {
    if (typeof node === 'string') return node
    if (hasClass(node, 'memo-blank')) return letter ?? node
    if (date && hasClass(node, 'letter-date')) return {...node, children: [date]}
    const [label] = childElements(node)
    if (date && label && hasClass(label, 'memo-label') && getNodeText(label) === 'วันที่')
      return {...node, children: [label, ` ${date}`]}
    return {...node, children: node.children.map(fill)}
  }
  const head = childElements(main).find(hasBlankNumber)
  return {...main, children: main.children.map((node) => (node === head ? fill(node) : node))}
}

/** Adds the registry number to an archived sheet, and a remark if the signer changed the wording by hand. */
export function addRegistryNumberAndSignerRemark(
  sheet: DocumentElement,
  original: RegistryEntry | undefined,
): DocumentElement {
  const main = withRegistryNumber(sheet, original)
  const remark = newElement('p', 'sign-sample', '(ผู้ลงนามได้แก้ไขถ้อยคำในต้นฉบับ สำเนานี้ไม่มีการแก้ไขนั้น ให้ถือตามต้นฉบับ)')
  return original?.signerChanges ? insertLabelAtTopOfDocument(main, remark) : main
}
