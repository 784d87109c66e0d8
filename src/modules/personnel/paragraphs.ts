import {type DocumentBody, linesOfBlock} from '#services/documents'

/** Returns the body of a document as plain paragraphs. */
export const documentBodyToParagraphs = ({opening, blocks, closing}: DocumentBody): string[] =>
  [opening, ...blocks.flatMap(linesOfBlock), closing].filter(Boolean)
