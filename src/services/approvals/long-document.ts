// Shortens a long document on an approval request's page, by folding all but its beginning.
import {blockToPlainLines, type DocumentBlock, toBlockViews} from '#services/documents'

const charactersPerLine = 90

/** A document of at most this many lines is shown whole. About 25 lines fill a screen. */
const maxLines = 40

/** The lines that remain visible of a longer document. */
const openingLines = 25

const countLines = (block: DocumentBlock): number =>
  blockToPlainLines(block).reduce((sum, line) => sum + Math.ceil(line.length / charactersPerLine), 1)

export const isLongDocument = (blocks: readonly DocumentBlock[]): boolean =>
  blocks.reduce((sum, block) => sum + countLines(block), 0) > maxLines

/** Splits a long document into its beginning and the rest. Returns null for a short document. */
export function splitLongDocument(blocks: readonly DocumentBlock[]) {
  if (!isLongDocument(blocks)) return null
  let lines = 0
  let end = blocks.findIndex((block) => {
    lines += countLines(block)
    return lines > openingLines
  })
  // A heading stays with the text below it.
  while (blocks[end - 1]?.kind === 'heading') end--
  return {beginning: toBlockViews(blocks.slice(0, end)), rest: toBlockViews(blocks.slice(end))}
}
