import type {GeneratedReportBlock} from '#services/live-pages'
import {type DocumentBlock, documentCell, headingBlock, linesToBlocks, numericCell} from './approval-request.ts'

const toCells = (row: string[]) => row.map((text) => (/^[\d,.]+$/.test(text) ? numericCell(text) : documentCell(text)))

/**
 * Converts the headings, text and tables of a generated report (a live page) into document blocks, so that the report
 * can be submitted for approval.
 */
export const toDocumentBlocks = (blocks: readonly GeneratedReportBlock[] = []): DocumentBlock[] =>
  blocks.flatMap(({heading: title, text = null, table}) => [
    ...(title ? [headingBlock(title)] : []),
    ...linesToBlocks(text),
    ...(table ? [{kind: 'table' as const, head: table.head.map(documentCell), rows: table.rows.map(toCells)}] : []),
  ])
