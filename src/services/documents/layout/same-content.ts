// Decides whether a document says the same as its archived copy, which an earlier release may have laid out differently.
import {cleanText} from '#thai'
import {childElements, type DocumentElement, type DocumentNode, hasClass} from '../elements.ts'
import {isHeaderDateElement, removeEraFromDate} from './head.ts'
import {removeEraFromCitedDates} from './letter.ts'

/** The CSS classes of the office's contact details, which are ignored when content is compared. */
const stationery = ['sign-foot', 'memo-phone']

function extractContent(node: DocumentNode): string {
  if (typeof node === 'string') return removeEraFromCitedDates(node)
  if (stationery.some((name) => hasClass(node, name))) return ''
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
