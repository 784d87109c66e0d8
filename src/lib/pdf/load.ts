// Parses a PDF, also one that is locked only against editing: that is encrypted with the empty password.
// Two faults of pdf-lib in such files are mended here, in methods that it keeps to itself.
import {PDFDocument, PDFHexString, PDFObjectParser, type PDFRef, type PDFString} from '@cantoo/pdf-lib'

type Parser = {
  cryptoFactory?: unknown
  bytes: {offset(): number; peekAt(offset: number): number}
  parseString(ref?: PDFRef): PDFString | PDFHexString
  findEndOfStreamFallback(position: unknown): number
}

const parser = PDFObjectParser.prototype as unknown as Parser
const {parseString, findEndOfStreamFallback} = parser

/** It leaves a decrypted string unescaped, so that a bracket in a palette of colours would spoil the book. */
parser.parseString = function (ref) {
  const parsed = parseString.call(this, ref)
  return this.cryptoFactory && ref ? PDFHexString.of(Buffer.from(parsed.asString(), 'latin1').toString('hex')) : parsed
}

/** It takes a last byte 13 for a part of the line end, and AES then loses a block of 16. */
parser.findEndOfStreamFallback = function (position) {
  const start = this.bytes.offset()
  const end = findEndOfStreamFallback.call(this, position)
  return this.cryptoFactory && (end - start) % 16 === 15 && this.bytes.peekAt(end) === 13 ? end + 1 : end
}

export const loadPdf = (bytes: Uint8Array): Promise<PDFDocument> =>
  PDFDocument.load(bytes, {password: '', updateMetadata: false, parseSpeed: Number.POSITIVE_INFINITY})
