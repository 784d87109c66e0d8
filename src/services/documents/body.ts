// The body of an official document, as blocks that the partials of `views/partials/paper` show.
import type {ListBlock} from '#thai'

export type DocumentCell = {text: string; number: boolean}

/** The blocks of an official document. Their text is always Thai. */
export type DocumentBlock =
  | {kind: 'heading'; text: string}
  | {kind: 'text'; text: string}
  | {kind: 'labelled'; label: string; text: string}
  | ListBlock
  | {kind: 'facts'; rows: {label: string; value: string}[]}
  | {kind: 'table'; head: DocumentCell[]; rows: DocumentCell[][]}

export const urgencies = ['urgent', 'very-urgent', 'most-urgent'] as const
export type Urgency = (typeof urgencies)[number]

/** Everything between a document's head and its signature. An approval request freezes this when it is proposed. */
export type DocumentBody = {
  opening: string
  blocks: DocumentBlock[]
  closing: string
  /** The text of the paper that a memorandum asks to have signed. In print its clean copy takes its place. */
  attached?: DocumentBlock[]
  urgency?: Urgency
}

/** The blocks for the partials. Each table cell also names its column, because on a phone a cell stands alone. */
export const shownBlocks = (blocks: readonly DocumentBlock[]) =>
  blocks.map((block) =>
    block.kind === 'table'
      ? {
          ...block,
          rows: block.rows.map((row) => row.map((cell, at) => ({...cell, column: block.head[at]?.text ?? ''}))),
        }
      : block,
  )

export const shownDocument = ({blocks, attached, ...document}: DocumentBody) => ({
  ...document,
  blocks: shownBlocks(blocks),
})

/** Returns a block as plain text, with one line for each row or item. */
export function linesOfBlock(block: DocumentBlock): string[] {
  if (block.kind === 'table') return block.rows.map((row) => row.map(({text}) => text).join(' · '))
  if (block.kind === 'facts') return block.rows.map(({label, value}) => `${label} ${value}`)
  if (block.kind === 'list') return block.items.map(({marker, text}) => `${marker} ${text}`)
  return [block.kind === 'labelled' ? `${block.label} ${block.text}` : block.text]
}
