import {blockToPlainLines, type DocumentBody} from '#services/documents'

/** Returns the body of a document as plain paragraphs. */
export const documentBodyToParagraphs = ({opening, blocks, closing}: DocumentBody): string[] =>
  [opening, ...blocks.flatMap(blockToPlainLines), closing].filter(Boolean)
