// Parses a PDF, including one that is locked only against editing, which means encrypted with the empty password. Two
// pdf-lib bugs with such files are patched here, in its private methods.
import {PDFDocument, PDFHexString, PDFObjectParser, type PDFRef, type PDFString} from '@cantoo/pdf-lib'

type Parser = {
  cryptoFactory?: unknown
  bytes: {offset(): number; peekAt(offset: number): number}
  parseString(ref?: PDFRef): PDFString | PDFHexString
  findEndOfStreamFallback(position: unknown): number
}

const parser = PDFObjectParser.prototype as unknown as Parser
const {parseString, findEndOfStreamFallback} = parser

/**
 * Fixes a pdf-lib bug: decrypted strings are left unescaped, so a bracket in a colour palette would corrupt the output.
 */
parser.parseString = function (ref) {
  const parsed = parseString.call(this, ref)
  return this.cryptoFactory && ref ? PDFHexString.of(Buffer.from(parsed.asString(), 'latin1').toString('hex')) : parsed
}

/**
 * Fixes a pdf-lib bug: a final byte 13 in a stream is mistaken for part of the line ending, so AES loses a 16-byte
 * block.
 */
parser.findEndOfStreamFallback = function (position) {
  const start = this.bytes.offset()
  const end = findEndOfStreamFallback.call(this, position)
  return this.cryptoFactory && (end - start) % 16 === 15 && this.bytes.peekAt(end) === 13 ? end + 1 : end
}

export const loadPdf = (bytes: Uint8Array): Promise<PDFDocument> =>
  PDFDocument.load(bytes, {password: '', updateMetadata: false, parseSpeed: Number.POSITIVE_INFINITY})
