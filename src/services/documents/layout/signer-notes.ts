// Prints warnings for a signer who sees only the paper.

import {childElements, containsClass, type DocumentElement, hasClass, newElement, pageBreak} from '../elements.ts'

/** A note shown beside a document. It is never archived or emailed. */
export type DocumentNote = {
  text: string
  href: string | null
  /** The Thai text to print on the document for its signer. Omit it if the note is only shown on screen. */
  forSigner?: string
  /** Set if the draft must not be signed as it is. It then has no copy without the draft mark. */
  withholdsCleanCopy?: true
}

/**
 * Returns a document's parts without the annex pages after its last signature. Warnings are placed before those pages,
 * because the signer would not look for them there.
 */
function withoutAnnexes(parts: DocumentElement[]): DocumentElement[] {
  const signed = parts.findLastIndex((part) => containsClass(part, 'sign-line'))
  const annex = parts.findIndex(
    (part, at) => at > signed && (hasClass(part, 'sheet-wide') || hasClass(part, 'page-break')),
  )
  return signed < 0 || annex < 0 ? parts : parts.slice(0, annex)
}

/**
 * Adds warnings for the signer to a printed document, normally below the signature. Two cases get a separate page
 * instead. A letter, order or announcement leaves the office, so the warnings must be removable. An archived document's
 * own pages must not change.
 */
export function withWarningsForSigner(
  main: DocumentElement,
  notes: readonly DocumentNote[],
  isArchived = false,
): DocumentElement {
  const texts = new Set(notes.flatMap(({forSigner}) => forSigner ?? []))
  if (texts.size === 0) return main
  const hasOwnPage = isArchived || containsClass(main, 'garuda-room') || containsClass(main, 'letter-date')
  const section = newElement(
    'section',
    'signer-notes',
    newElement('h2', hasOwnPage ? 'slip-name' : 'paper-heading', 'ข้อควรทราบสำหรับผู้ลงนาม'),
    ...(hasOwnPage ? [newElement('p', 'sign-sample', 'ใบนี้ไม่ใช่ส่วนหนึ่งของเอกสาร โปรดแยกออกก่อนส่งหรือเผยแพร่')] : []),
    ...[...texts].map((text) => newElement('p', 'paper-text', text)),
  )
  const parts = childElements(main).filter((part) => !hasClass(part, 'secrecy'))
  const last = (hasOwnPage ? parts : withoutAnnexes(parts)).at(-1)
  const children = childElements(main).flatMap((part) => {
    if (part !== last) return [part]
    if (!hasClass(part, 'sheet-wide')) return hasOwnPage ? [part, pageBreak, section] : [part, section]
    // No page break is needed after a landscape section, because whatever follows it starts on a new page anyway.
    return hasOwnPage ? [part, section] : [{...part, children: [...part.children, section]}]
  })
  return {...main, children}
}
