// Keeps people's names in tables whole. Thai is written without spaces, so programs break it by a dictionary, which
// splits a surname wherever a part of it is a word.
import {englishTitles, personTitles} from '#thai'
import {childElements, type DocumentElement, type DocumentNode, getNodeText, hasClass, newElement} from '../elements.ts'

const titles = personTitles.filter((title) => !englishTitles.includes(title)).map((title) => RegExp.escape(title))

/**
 * Matches a title, first name and surname at the start of a line or after a comma. Words such as นายอำเภอ begin with
 * the title นาย but are not names, so they are excluded.
 */
const titledName = new RegExp(
  `(?<=^ *|, )(?!นายอำเภอ|นายทะเบียน|นายจ้าง|นายกรัฐ|นายกเทศ|นายกองค์)((?:${titles.join('|')})[ก-๎]{1,25} [ก-๎]{1,35})(?![ก-๎.])`,
  'm',
)

/** Matches a cell of up to four words. It is kept unbroken in a column of names or of position levels. */
const shortCell = /^((?:[^\s]{1,30} ){0,3}[^\s]{1,35})$/
const nameHeading = /^(ชื่อ\W{0,3}(นาม)?สกุล|ระดับ(เดิม|ใหม่))$/

/** A longer name may break at its spaces, because it would take too much of the table's width. */
const maxUnbrokenLength = 40

/** An upright table with this many columns and a line of this many characters has no room for whole names. */
const crowded = {columns: 6, line: 40}

const toUnbroken = (name: string, isCrowded: boolean): DocumentNode[] =>
  (isCrowded || name.length > maxUnbrokenLength ? name.split(/( )/) : [name]).map((part) =>
    part === ' ' ? part : newElement('span', 'nowrap', part),
  )

function markNames(node: DocumentElement, pattern: RegExp, isCrowded: boolean): DocumentElement {
  const children = node.children.flatMap((child): DocumentNode[] =>
    typeof child === 'string'
      ? child.split(pattern).flatMap((part, at) => (at % 2 === 1 ? toUnbroken(part, isCrowded) : part || []))
      : [markNames(child, titledName, isCrowded)],
  )
  return {...node, children}
}

const mapElements = (node: DocumentElement, change: (child: DocumentElement, at: number) => DocumentElement) => ({
  ...node,
  children: childElements(node).map(change),
})

const hasLongLine = (node: DocumentNode): boolean =>
  typeof node === 'string'
    ? node.split('\n').some((line) => line.trim().length > crowded.line)
    : node.tag !== 'thead' && node.children.some(hasLongLine)

/** Wraps each name in a table's body in a `nowrap` span, or each of its parts if the table is crowded. */
export function withUnbrokenNames(table: DocumentElement): DocumentElement {
  const [headings] = childElements(table).flatMap((part) => (part.tag === 'thead' ? childElements(part) : []))
  const hasNames = headings ? childElements(headings).map((cell) => nameHeading.test(getNodeText(cell).trim())) : []
  const isCrowded = hasNames.length >= crowded.columns && !hasClass(table, 'annex-sheet') && hasLongLine(table)
  const markCell = (cell: DocumentElement, at: number) =>
    markNames(cell, hasNames[at] && shortCell.test(getNodeText(cell)) ? shortCell : titledName, isCrowded)
  return mapElements(table, (part) =>
    part.tag === 'thead' ? part : mapElements(part, (row) => mapElements(row, markCell)),
  )
}
