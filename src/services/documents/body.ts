// The body of an official document, as blocks that the partials of `views/partials/paper` show.
import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'

const documentCellSchema = z.object({text: z.string(), number: z.boolean()})
export type DocumentCell = z.infer<typeof documentCellSchema>

/** The blocks of an official document. Their text is always Thai. */
export const documentBlockSchema = z.discriminatedUnion('kind', [
  z.object({kind: z.literal('heading'), text: z.string()}),
  z.object({kind: z.literal('text'), text: z.string(), indent: z.number().optional()}),
  z.object({kind: z.literal('labelled'), label: z.string(), text: z.string()}),
  z.object({
    kind: z.literal('list'),
    items: z.array(z.object({marker: z.string(), text: z.string(), depth: z.number()})),
  }),
  z.object({kind: z.literal('facts'), rows: z.array(z.object({label: z.string(), value: z.string()}))}),
  z.object({kind: z.literal('table'), head: z.array(documentCellSchema), rows: z.array(z.array(documentCellSchema))}),
])
export type DocumentBlock = z.infer<typeof documentBlockSchema>

export const urgencies = ['urgent', 'very-urgent', 'most-urgent'] as const
export type Urgency = (typeof urgencies)[number]

/** Everything between a document's head and its signature. An approval request freezes this when it is proposed. */
export const documentBodySchema = z.object({
  opening: z.string(),
  blocks: z.array(documentBlockSchema),
  closing: z.string(),
  /**
   * The text of a letter or order that this memorandum asks the approver to sign. It is omitted from the printed
   * memorandum, because the letter or order is then printed on its own pages.
   */
  attached: z.array(documentBlockSchema).optional(),
  urgency: z.enum(urgencies).optional(),
})
export type DocumentBody = z.infer<typeof documentBodySchema>

export const readDocumentBody = createImmutableJsonReader('document body', documentBodySchema)

/**
 * Prepares blocks for the templates by adding the column heading to each table cell, because phones display cells
 * without the header row.
 */
export const toBlockViews = (blocks: readonly DocumentBlock[]) =>
  blocks.map((block) =>
    block.kind === 'table'
      ? {
          ...block,
          rows: block.rows.map((row) => row.map((cell, at) => ({...cell, column: block.head[at]?.text ?? ''}))),
        }
      : block,
  )

export const toDocumentView = ({blocks, attached, ...document}: DocumentBody) => ({
  ...document,
  blocks: toBlockViews(blocks),
})

/** Returns a block as plain text, with one line for each row or item. */
export function blockToPlainLines(block: DocumentBlock): string[] {
  if (block.kind === 'table') return block.rows.map((row) => row.map(({text}) => text).join(' · '))
  if (block.kind === 'facts') return block.rows.map(({label, value}) => `${label} ${value}`)
  if (block.kind === 'list') return block.items.map(({marker, text}) => `${marker} ${text}`)
  return [block.kind === 'labelled' ? `${block.label} ${block.text}` : block.text]
}
