// Decides whether a document says the same as its archived copy, which an earlier release may have laid out differently.

import {hash} from 'node:crypto'
import {cleanText} from '#thai'
import {
  childElements,
  type DocumentElement,
  type DocumentNode,
  getNodeText,
  hasClass,
  replaceElements,
} from '../elements.ts'
import {withoutDraftMark} from './draft-mark.ts'
import {isHeaderDateElement, removeEraFromDate} from './head.ts'
import {removeEraFromCitedDates} from './letter.ts'
import {isCopiesLine} from './letter-fields.ts'

/** The CSS classes of the office's contact details, which are ignored when content is compared. */
const stationery = ['sign-foot', 'memo-phone']

function extractContent(node: DocumentNode): string {
  if (typeof node === 'string') return removeEraFromCitedDates(node)
  if (stationery.some((name) => hasClass(node, name)) && !isCopiesLine(node)) return ''
  if (node.tag === 'ol' || (node.tag === 'ul' && !hasClass(node, 'paper-list')))
    return childElements(node)
      .map((item, at) => `\n${node.tag === 'ol' ? `${at + 1}.` : '-'} ${extractContent(item).trim()}\n`)
      .join('')
  // Ignore line breaks next to HTML tags, because documents stored by earlier releases have them.
  const parts = node.children.map((child) => (typeof child === 'string' ? child.replace(/^\n+|\n+$/g, '') : child))
  const whole = parts.map(extractContent).join('')
  const text = isHeaderDateElement(node) ? removeEraFromDate(whole) : whole
  if (['span', 'strong'].includes(node.tag)) return ` ${text} `
  // Mark every table cell with `|`, even an empty one. Otherwise two tables with the same text in different columns
  // would compare as equal.
  return ['td', 'th'].includes(node.tag) ? `\n|\n${text}` : `\n${text}\n`
}

const toComparableText = (main: DocumentElement): string =>
  extractContent(main).split('\n').map(cleanText).filter(Boolean).join('\n')

export const hasSameContent = (one: DocumentElement, other: DocumentElement): boolean =>
  toComparableText(one) === toComparableText(other)

const signingClasses = ['letter-line', 'memo-line', 'letter-date', 'sign-line', 'sign-lines']

/** Whether an element holds the document's own number, date or signature. Orders and announcements use plain lines. */
function isFilledInAtSigning(node: DocumentElement): boolean {
  if (signingClasses.some((name) => hasClass(node, name))) return true
  // The heading of an order's annex repeats the order's number.
  if (node.tag === 'h2') return getNodeText(node).startsWith('บัญชีรายละเอียดแนบท้ายคำสั่ง')
  if (node.tag !== 'p' || childElements(node).some(({tag}) => tag === 'strong')) return false
  const line = hasClass(node, 'paper-text') ? /^(สั่ง|ประกาศ|ให้ไว้) ณ วันที่/ : /^(วัน)?ที่ |ณ วันที่|^อนุมัติเมื่อวันที่/
  return line.test(getNodeText(node).trim())
}

/** Hashes what a document says, without its number, date, signature and draft mark. */
export function hashDocumentText(main: DocumentElement): string {
  const text = replaceElements(withoutDraftMark(main), (node) =>
    node.tag === 'h1' || isFilledInAtSigning(node) ? [] : [node],
  )
  return hash('sha256', toComparableText(text))
}
