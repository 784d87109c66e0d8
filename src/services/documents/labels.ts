// On a phone a row of a table becomes a card, in which each cell has to name its column.
import type {DocumentElement, DocumentNode} from './elements.ts'

const textOf = (node: DocumentNode): string => (typeof node === 'string' ? node : node.children.map(textOf).join(' '))

const within = (node: DocumentElement | undefined): DocumentElement[] =>
  (node?.children ?? []).filter((child) => typeof child !== 'string')

/** The document with the heading of its column on each cell that has no label of its own. */
export function withLabels(node: DocumentElement, above: readonly string[] = []): DocumentElement {
  const head = within(node).find(({tag}) => tag === 'thead')
  const headings = head ? within(within(head).at(-1)).map(textOf) : above
  let column = 0
  const children = node.children.map((child) => {
    if (typeof child === 'string') return child
    if (node.tag !== 'tr') return withLabels(child, headings)
    const label = headings[column++]
    return child.tag === 'td' && label ? {...child, attributes: {'data-label': label, ...child.attributes}} : child
  })
  return {...node, children}
}
