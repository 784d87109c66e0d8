// Reads the objects of an uploaded PDF defensively, because any entry may be missing or have an unexpected type.
import {
  decodePDFRawStream,
  PDFArray,
  PDFDict,
  PDFHexString,
  PDFName,
  PDFNumber,
  type PDFObject,
  type PDFPage,
  PDFRawStream,
  PDFString,
} from '@cantoo/pdf-lib'

export type Entry = PDFObject | undefined
export type Box = [left: number, bottom: number, right: number, top: number]

export const name = PDFName.of

export const entryOf = (from: Entry, ...path: string[]): Entry =>
  path.reduce<Entry>((dict, key) => (dict instanceof PDFDict ? dict.lookup(name(key)) : undefined), from)

/** Returns the items of a PDF array. A single object is treated as a list of one. */
export const listOf = (entry: Entry): PDFObject[] =>
  (entry instanceof PDFArray ? entry.asArray().map((_, at) => entry.lookup(at)) : [entry]).filter(
    (each) => each !== undefined,
  )

export const numberOf = (entry: Entry): number | undefined =>
  entry instanceof PDFNumber ? entry.asNumber() : undefined

export const numbersOf = (entry: Entry): number[] => listOf(entry).flatMap((each) => numberOf(each) ?? [])

export const unpacked = (stream: PDFRawStream): Buffer => Buffer.from(decodePDFRawStream(stream).decode())

/** The text of a name, number, string or stream; empty for anything else. */
export function stringOf(entry: Entry): string {
  if (entry instanceof PDFName) return entry.decodeText()
  if (entry instanceof PDFRawStream) return stringOf(PDFHexString.of(unpacked(entry).toString('hex')))
  if (!(entry instanceof PDFString || entry instanceof PDFHexString)) return String(numberOf(entry) ?? '')
  const utf8 = Buffer.from(entry.asBytes()).toString()
  return utf8.startsWith('\ufeff') ? utf8.slice(1) : entry.decodeText()
}

export function boxOf(entry: Entry): Box | null {
  const [x1 = 0, y1 = 0, x2 = x1, y2 = y1] = numbersOf(entry)
  if (x1 === x2 || y1 === y2) return null
  return [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)]
}

export const pageBox = ({node}: PDFPage): Box | null => boxOf(node.CropBox()) ?? boxOf(node.MediaBox())

export const streamsOf = ({node}: PDFPage): PDFRawStream[] =>
  listOf(entryOf(node, 'Contents')).filter((part) => part instanceof PDFRawStream)

export const unpackedContent = (page: PDFPage): Buffer =>
  Buffer.concat(streamsOf(page).flatMap((stream) => [decodePDFRawStream(stream).decode(), Buffer.from('\n')]))

const hiddenFlags = 0b100010

export const visibleAnnotations = ({node}: PDFPage): PDFDict[] =>
  listOf(entryOf(node, 'Annots'))
    .filter((each) => each instanceof PDFDict)
    .filter((each) => !((numberOf(entryOf(each, 'F')) ?? 0) & hiddenFlags))

/** The appearance that is stored with an annotation. */
export function lookOf(annotation: PDFDict): PDFRawStream | null {
  const normal = entryOf(annotation, 'AP', 'N')
  const state = entryOf(annotation, 'AS')
  // A checkbox has one appearance for each of its states.
  const look = normal instanceof PDFDict && state instanceof PDFName ? normal.lookup(state) : normal
  return look instanceof PDFRawStream ? look : null
}
