// A PDF refers to its objects by byte offset, so its metadata is overwritten with blanks in place.
import {inflateSync} from 'node:zlib'
import {assertChunkInBounds, type CleanedFile} from '#lib/file-kinds'

/**
 * Matches PDF features that may identify the author but cannot be blanked: comments, forms, signatures, embedded files,
 * file paths, application data and encryption.
 */
const identifyingFeatures =
  /\/(Encrypt|EmbeddedFiles?|Filespec|ByteRange|PieceInfo|PTEX\.FileName|Author|T|Fields\s{0,9}\[\s{0,9}\d+)(?![\w.])|\(file:/

const imageMetadataMarkers = ['Exif\0\0', 'Photoshop 3.0\0', 'ns.adobe.com/xap']

const maxInflatedBytes = 8 * 1024 * 1024

type PdfObject = {number: string; begin: number; end: number; stream: Buffer | null}

export function stripPdfMetadata(bytes: Buffer): CleanedFile {
  const text = bytes.toString('latin1')
  const pieces = parsePdfObjects(bytes, text)
  const textOf = ({begin, end}: PdfObject) => bytes.toString('latin1', begin, end)
  const numbered = Map.groupBy(pieces, ({number}) => number)
  const pointedAt = (text: string, by: RegExp) => [...text.matchAll(by)].map(([, number = '']) => number)
  // Collect the numbers of the PDF objects that hold metadata, starting with the Info dictionary. Its values may refer
  // to further objects, so the loop adds those to the set and blanks them too.
  const information = new Set(pointedAt(text, /\/Info\s{0,9}(\d{1,9})\s{1,9}\d{1,5}\s{1,9}R/g))
  for (const number of information)
    for (const piece of numbered.get(number) ?? []) {
      const text = textOf(piece)
      for (const other of pointedAt(text, /\b(\d{1,9})\s{1,9}\d{1,5}\s{1,9}R\b/g)) information.add(other)
      bytes.fill(' ', piece.begin, piece.end).write(/^\s*<</.test(text) ? '<<>>' : '()', piece.begin)
    }
  let remainingBytes = maxInflatedBytes
  const isHarmless = (piece: PdfObject): boolean => {
    const text = textOf(piece)
    const {stream} = piece
    if (stream && /\/Subtype\s{0,9}\/XML/.test(text)) {
      stream.fill(' ')
      bytes.write(text.replace(/\/Filter\s{0,9}(\/\w+|\[[^\]]{0,99}\])/, blanks), piece.begin, 'latin1')
    }
    if (!stream || !text.includes('/ObjStm')) return !identifyingFeatures.test(removeEmptyTitles(text))
    const packed = inflateSync(stream, {maxOutputLength: remainingBytes})
    remainingBytes -= packed.length
    return !identifyingFeatures.test(removeEmptyTitles(packed.toString('latin1')))
  }
  const isClean =
    pieces.filter(isHarmless).length === pieces.length &&
    pieces.length > 0 &&
    !text.includes('/Encrypt') &&
    [...information].every((number) => numbered.has(number)) &&
    !imageMetadataMarkers.some((mark) => bytes.includes(mark))
  return {bytes, isClean}
}

const blanks = (found: string) => ' '.repeat(found.length)

/**
 * Removes empty `/T` entries. `/T` names a comment's author, but tagged PDFs also use it for element titles, which are
 * often empty.
 */
const removeEmptyTitles = (text: string) => text.replaceAll(/\/T\s{0,9}\(\)/g, '')

/**
 * Lists every PDF object outside object streams, including those superseded by a later save. The range `begin` to `end`
 * excludes the object's stream.
 */
function parsePdfObjects(bytes: Buffer, text: string): PdfObject[] {
  const pieces: PdfObject[] = []
  const opening = /\b(\d{1,9})\s{1,9}\d{1,5}\s{1,9}obj\b/g
  const closing = /endobj|(?<=>>\s{0,9})stream\r?\n/g
  for (let found = opening.exec(text); found; found = opening.exec(text)) {
    const begin = opening.lastIndex
    closing.lastIndex = begin
    const close = closing.exec(text)
    const last = close?.[0] === 'endobj' ? close.index : text.indexOf('endstream', closing.lastIndex)
    if (!close || last < 0) throw new RangeError('damaged')
    assertChunkInBounds(last, text.length, pieces.length)
    const stream = last === close.index ? null : bytes.subarray(closing.lastIndex, last)
    pieces.push({number: found[1] ?? '', begin, end: close.index, stream})
    opening.lastIndex = last
  }
  return pieces
}
