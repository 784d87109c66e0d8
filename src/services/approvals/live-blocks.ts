import type {Block} from '#services/live-pages'
import {cell, type DocumentBlock, figure, heading, lines} from './paper.ts'

const toCells = (row: string[]) => row.map((text) => (/^[\d,.]+$/.test(text) ? figure(text) : cell(text)))

/** Converts the blocks of a live page into the blocks of a document that can be proposed. */
export const toDocumentBlocks = (blocks: readonly Block[] = []): DocumentBlock[] =>
  blocks.flatMap(({heading: title, text = null, table}) => [
    ...(title ? [heading(title)] : []),
    ...lines(text),
    ...(table ? [{kind: 'table' as const, head: table.head.map(cell), rows: table.rows.map(toCells)}] : []),
  ])
