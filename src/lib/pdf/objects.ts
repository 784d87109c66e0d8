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

export type PdfEntry = PDFObject | undefined
export type PdfBox = [left: number, bottom: number, right: number, top: number]

export const pdfName = PDFName.of

export const getPdfEntry = (from: PdfEntry, ...path: string[]): PdfEntry =>
  path.reduce<PdfEntry>((dict, key) => (dict instanceof PDFDict ? dict.lookup(pdfName(key)) : undefined), from)

/** Returns the items of a PDF array. A single object is treated as a list of one. */
export const readPdfList = (entry: PdfEntry): PDFObject[] =>
  (entry instanceof PDFArray ? entry.asArray().map((_, at) => entry.lookup(at)) : [entry]).filter(
    (each) => each !== undefined,
  )

export const readPdfNumber = (entry: PdfEntry): number | undefined =>
  entry instanceof PDFNumber ? entry.asNumber() : undefined

export const readPdfNumbers = (entry: PdfEntry): number[] =>
  readPdfList(entry).flatMap((each) => readPdfNumber(each) ?? [])

export const decodePdfStream = (stream: PDFRawStream): Buffer => Buffer.from(decodePDFRawStream(stream).decode())

/** The text of a name, number, string or stream; empty for anything else. */
export function readPdfString(entry: PdfEntry): string {
  if (entry instanceof PDFName) return entry.decodeText()
  if (entry instanceof PDFRawStream) return readPdfString(PDFHexString.of(decodePdfStream(entry).toString('hex')))
  if (!(entry instanceof PDFString || entry instanceof PDFHexString)) return String(readPdfNumber(entry) ?? '')
  const utf8 = Buffer.from(entry.asBytes()).toString()
  return utf8.startsWith('\ufeff') ? utf8.slice(1) : entry.decodeText()
}

export function readPdfBox(entry: PdfEntry): PdfBox | null {
  const [x1 = 0, y1 = 0, x2 = x1, y2 = y1] = readPdfNumbers(entry)
  if (x1 === x2 || y1 === y2) return null
  return [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)]
}

export const readPdfPageBox = ({node}: PDFPage): PdfBox | null =>
  readPdfBox(node.CropBox()) ?? readPdfBox(node.MediaBox())

export const listContentStreams = ({node}: PDFPage): PDFRawStream[] =>
  readPdfList(getPdfEntry(node, 'Contents')).filter((part) => part instanceof PDFRawStream)

export const decodePageContent = (page: PDFPage): Buffer =>
  Buffer.concat(listContentStreams(page).flatMap((stream) => [decodePDFRawStream(stream).decode(), Buffer.from('\n')]))

const hiddenFlags = 0b100010

export const listVisibleAnnotations = ({node}: PDFPage): PDFDict[] =>
  readPdfList(getPdfEntry(node, 'Annots'))
    .filter((each) => each instanceof PDFDict)
    .filter((each) => !((readPdfNumber(getPdfEntry(each, 'F')) ?? 0) & hiddenFlags))

/** Returns a PDF annotation's appearance stream (the stored instructions for drawing it), or null if it has none. */
export function getAppearanceStream(annotation: PDFDict): PDFRawStream | null {
  const normal = getPdfEntry(annotation, 'AP', 'N')
  const state = getPdfEntry(annotation, 'AS')
  // A checkbox has one appearance for each of its states.
  const look = normal instanceof PDFDict && state instanceof PDFName ? normal.lookup(state) : normal
  return look instanceof PDFRawStream ? look : null
}
