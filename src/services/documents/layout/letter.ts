// Reformats a newly rendered letter to follow the regulation on official correspondence. This affects the footer and
// the dates of documents that the letter cites.

import {containsClass, type DocumentElement, type DocumentNode, hasClass, replaceElements} from '../elements.ts'
import {isCopiesLine} from './letter-fields.ts'

/** Removes the era (พ.ศ.) from the dates of documents that a letter cites: ลงวันที่ 15 มกราคม 2570. */
export const removeEraFromCitedDates = (text: string): string =>
  text.replace(/(ลงวันที่ [\d๐-๙]{1,2} [ก-์]+ )พ\.ศ\. ?(?=[\d๐-๙])/g, '$1')

const lineBreak: DocumentElement = {tag: 'br', classes: [], attributes: {}, children: []}

/**
 * Matches the points where a letter's footer breaks into lines: before the group's name and before the telephone
 * number.
 */
const footGap = /(?<=[^\s·]) (?:· )?(?=กลุ่มงาน|โทร\.)/

const footLines = (text: string): DocumentNode[] =>
  text.split(footGap).flatMap((line, at) => (at > 0 ? [lineBreak, line] : [line]))

/**
 * Formats a letter according to the regulation on official correspondence. In the footer, the office, unit and
 * telephone number each get their own line. The era (พ.ศ.) is removed from the dates of cited documents.
 */
export function formatLetterFooterAndDates(main: DocumentElement): DocumentElement {
  if (!containsClass(main, 'letter-date')) return main
  return replaceElements(main, (node) => {
    const children = node.children.flatMap((child): DocumentNode[] => {
      if (typeof child !== 'string') return [child]
      return hasClass(node, 'sign-foot') && !isCopiesLine(node) ? footLines(child) : [removeEraFromCitedDates(child)]
    })
    return [{...node, children}]
  })
}
