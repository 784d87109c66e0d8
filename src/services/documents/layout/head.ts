// Completes the head of a rendered document with the elements that the regulation on official correspondence requires.
import type {Urgency} from '../body.ts'
import {childElements, type DocumentElement, getNodeText, hasClass, newElement, replaceElements} from '../elements.ts'

export type HeadOptions = {emblemId: string | null; phone: string; urgency?: Urgency | undefined}

const urgencyMarks: Record<Urgency, string> = {urgent: 'ด่วน', 'very-urgent': 'ด่วนมาก', 'most-urgent': 'ด่วนที่สุด'}

/** Removes the era (พ.ศ.) from a long date, because letters and memoranda are dated without it: 15 มกราคม 2570. */
export const removeEraFromDate = (longDate: string): string => longDate.replace(/พ\.ศ\. ?(?=[\d๐-๙])/, '')

const hasLabel = (node: DocumentElement, label: string): boolean =>
  childElements(node).some((child) => hasClass(child, 'memo-label') && getNodeText(child) === label)

export const isHeaderDateElement = (node: DocumentElement): boolean =>
  hasClass(node, 'letter-date') || hasLabel(node, 'วันที่')

/** Adds emblem, urgency mark and telephone, and shortens the date. The emblem is only a reference to its file. */
export function completeDocumentHead(main: DocumentElement, {emblemId, phone, urgency}: HeadOptions): DocumentElement {
  const emblem = emblemId ? [{...newElement('img', 'emblem'), attributes: {'data-file': emblemId, alt: 'ตราครุฑ'}}] : []
  const mark = urgency ? [newElement('p', 'urgency', urgencyMarks[urgency])] : []
  return replaceElements(main, (node) => {
    const {children} = node
    if (hasClass(node, 'garuda-room')) return [{...node, children: emblem}, ...mark]
    if (hasClass(node, 'memo-name') && getNodeText(node) === 'บันทึกข้อความ')
      return [{...node, children: [...emblem, ...children]}, ...mark]
    if (isHeaderDateElement(node))
      return [
        {...node, children: children.map((child) => (typeof child === 'string' ? removeEraFromDate(child) : child))},
      ]
    if (phone && hasLabel(node, 'ส่วนราชการ') && !getNodeText(node).includes('โทร.'))
      return [{...node, children: [...children, newElement('span', 'memo-phone', ` โทร. ${phone}`)]}]
    return [node]
  })
}
