// The allow-list of HTML elements and CSS classes for the content of a printed document.

/** The classes allowed on each element. An element that is missing here cannot be in a document. */
export const documentElements: Readonly<Record<string, readonly string[]>> = {
  main: ['sheet', 'thai-digits', 'together'],
  h1: ['visually-hidden'],
  header: ['memo', 'letter', 'sheet-head'],
  article: ['paper'],
  section: ['slip', 'slip-step', 'signer-notes'],
  div: [
    'paper-table',
    'sheet-wide',
    'sheet-scroll',
    'sign-line',
    'sign-lines',
    'slip-route',
    'slip-columns',
    'slip-reference',
    'page-break',
    'even-document',
    'garuda-room',
  ],
  h2: ['paper-heading', 'slip-name'],
  h3: [],
  p: [
    'paper-text',
    'paper-label',
    'indent-1',
    'indent-2',
    'indent-3',
    'memo-name',
    'memo-line',
    'letter-line',
    'letter-date',
    'form-name',
    'sign-off',
    'sign-sample',
    'sign-foot',
    'hanging',
    'secrecy',
    'urgency',
    'draft-mark',
    'slip-choices',
    'slip-blank',
    'slip-how',
    'quiet',
  ],
  ul: ['paper-list'],
  ol: [],
  li: ['depth-0', 'depth-1', 'depth-2'],
  dl: ['paper-facts'],
  dt: [],
  dd: [],
  table: ['schedule-sheet', 'figures-sheet', 'annex-sheet'],
  thead: [],
  tbody: [],
  tr: [],
  th: ['number', 'fill-in'],
  td: ['number'],
  strong: ['memo-label'],
  span: ['memo-blank', 'memo-phone', 'slip-choice', 'under', 'nowrap', 'as-is'],
  br: [],
  img: ['qr', 'emblem'],
}

/**
 * The HTML attributes allowed in a printable document: attributes that do not affect printing, image attributes, and
 * `data-digits`, which stores whether an archived document uses Thai or Arabic numerals by default.
 */
export const documentAttributes: ReadonlySet<string> = new Set([
  'class',
  'id',
  'lang',
  'tabindex',
  'scope',
  'data-label',
  'data-file',
  'data-digits',
  'src',
  'alt',
])

export const voidTags: ReadonlySet<string> = new Set(['br', 'img'])

export type DocumentElement = {
  tag: string
  classes: string[]
  attributes: Record<string, string>
  children: DocumentNode[]
}

/** An element or a text node. */
export type DocumentNode = DocumentElement | string

export const hasClass = (node: DocumentNode, name: string): boolean =>
  typeof node !== 'string' && node.classes.includes(name)

/** Returns an element's child elements, without the text nodes between them. */
export const childElements = ({children}: DocumentElement): DocumentElement[] =>
  children.filter((node) => typeof node !== 'string')

export const getNodeText = (node: DocumentNode): string =>
  typeof node === 'string' ? node : node.children.map(getNodeText).join('')

/** Whether a node, or any element within it, has this class. */
export const containsClass = (node: DocumentNode, name: string): boolean =>
  typeof node !== 'string' && (hasClass(node, name) || node.children.some((child) => containsClass(child, name)))

/** Whether a node contains a confidentiality marking. */
export const hasSecrecyMark = (node: DocumentNode): boolean => containsClass(node, 'secrecy')

export const newElement = (tag: string, className: string, ...children: DocumentNode[]): DocumentElement => ({
  tag,
  classes: [className],
  attributes: {},
  children,
})

export const pageBreak = newElement('div', 'page-break')

/** Returns a copy in which every element below the root is replaced, the innermost first. */
export const replaceElements = (
  root: DocumentElement,
  replace: (element: DocumentElement) => DocumentElement[],
): DocumentElement => ({
  ...root,
  children: root.children.flatMap((child): DocumentNode[] =>
    typeof child === 'string' ? [child] : replace(replaceElements(child, replace)),
  ),
})
