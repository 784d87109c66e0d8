// Prints warnings for a signer who sees only the paper.

import {type Translate, translator} from '#core'
import type {Message} from '#lib'
import {type DocumentElement, elementsIn, hasClass, holdsClass, newElement, pageBreak} from '../elements.ts'

/** A note shown beside a document. It is never archived or emailed. */
export type Note = {
  text: string
  href: string | null
  /** The note in Thai, if it is also printed for the signer. */
  forSigner?: string
}

/** Makes a note that is shown in the reader's language and printed in Thai. */
export const signerNote = (t: Translate, {key, values}: Message, href: string | null = null): Note => ({
  text: t(key, values),
  href,
  forSigner: translator('th')(key, values),
})

/**
 * Adds the signer's notes at the end of a document. A letter, an order or an announcement leaves the office, and an
 * archived document must not change, so their notes get a page that can be taken off.
 */
export function withSignerNotes(main: DocumentElement, notes: readonly Note[], isArchived = false): DocumentElement {
  const texts = new Set(notes.flatMap(({forSigner}) => forSigner ?? []))
  if (texts.size === 0) return main
  const hasOwnPage = isArchived || holdsClass(main, 'garuda-room') || holdsClass(main, 'letter-date')
  const section = newElement(
    'section',
    'signer-notes',
    newElement('h2', hasOwnPage ? 'slip-name' : 'paper-heading', 'ข้อควรทราบสำหรับผู้ลงนาม'),
    ...(hasOwnPage ? [newElement('p', 'sign-sample', 'ใบนี้ไม่ใช่ส่วนหนึ่งของเอกสาร โปรดแยกออกก่อนส่งหรือเผยแพร่')] : []),
    ...[...texts].map((text) => newElement('p', 'paper-text', text)),
  )
  const last = elementsIn(main).findLast((part) => !hasClass(part, 'secrecy'))
  const children = elementsIn(main).flatMap((part) => {
    if (part !== last) return [part]
    if (!hasClass(part, 'sheet-wide')) return hasOwnPage ? [part, pageBreak, section] : [part, section]
    // A landscape part ends its page by itself.
    return hasOwnPage ? [part, section] : [{...part, children: [...part.children, section]}]
  })
  return {...main, children}
}
