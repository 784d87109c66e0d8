// Imports only the visible content of an uploaded PDF's pages, leaving out links, scripts, actions and attachments.
import {deflateSync} from 'node:zlib'
import {
  drawObject,
  type PDFContext,
  PDFDocument,
  type PDFObject,
  PDFObjectCopier,
  type PDFPage,
  type PDFRawStream,
} from '@cantoo/pdf-lib'
import {
  drawAnnotationAppearance,
  getAnnotationSubtype,
  needsAppearanceStream,
  syncAppearanceState,
} from './annotations.ts'
import {removeHiddenLayers} from './layers.ts'
import {loadPdf} from './load.ts'
import {
  decodePageContent,
  getAppearanceStream,
  getPdfEntry,
  listContentStreams,
  listVisibleAnnotations,
  type PdfBox,
  pdfName,
  readPdfBox,
  readPdfNumbers,
  readPdfPageBox,
} from './objects.ts'
import {createPdfKitDocument, finishPdfDocument} from './typeset.ts'

/**
 * The visible content of a PDF page. `formIn` copies it into another PDF as a form XObject, upright and with its lower
 * left corner at the origin, and throws if the page is unreadable.
 */
export type EmbeddablePdfPage = {width: number; height: number; formIn(context: PDFContext): PDFRawStream}

/**
 * Opens a PDF and makes it look as it does in a viewer, by removing hidden layers and drawing missing annotation
 * appearances. `isFaithful` says whether that fully succeeded, and `isDrawn` whether any appearance had to be drawn.
 */
export async function openPdfWithViewerAppearance(
  bytes: Uint8Array,
): Promise<{pdf: PDFDocument; isFaithful: boolean; isDrawn?: boolean}> {
  const pdf = await loadPdf(bytes)
  try {
    const layers = removeHiddenLayers(pdf)
    const looks = await addMissingAppearances(pdf)
    // The pages of an XFA form or a PDF portfolio are only placeholders for the real content.
    const standsIn = getPdfEntry(pdf.catalog, 'AcroForm', 'XFA') ?? getPdfEntry(pdf.catalog, 'Collection')
    return {pdf, isFaithful: layers && looks.every(Boolean) && !standsIn, isDrawn: looks.length > 0}
  } catch {
    // Do not throw. An earlier Mukda version may already have accepted this file, and the combined PDF that includes
    // the file must still build.
    return {pdf, isFaithful: false}
  }
}

export const openPdf = async (bytes: Uint8Array): Promise<PDFDocument> => (await openPdfWithViewerAppearance(bytes)).pdf

/**
 * Generates the graphics (the PDF 'appearance stream') for each annotation that has none. Returns one boolean per such
 * annotation: whether it could be drawn accurately.
 */
async function addMissingAppearances(pdf: PDFDocument): Promise<boolean[]> {
  const {context} = pdf
  const form = getPdfEntry(pdf.catalog, 'AcroForm')
  const all = pdf.getPages().flatMap((page) => {
    const box = readPdfPageBox(page)
    return box ? listVisibleAnnotations(page).map((annotation) => ({annotation, box})) : []
  })
  // A `Redact` annotation only marks content for removal, and the content is still on the page. Report that such a PDF
  // cannot be reproduced faithfully.
  if (all.some(({annotation}) => getAnnotationSubtype(annotation) === 'Redact')) return [false]
  for (const {annotation} of all) syncAppearanceState(annotation, form)
  const missing = all.filter(({annotation}) => needsAppearanceStream(annotation, form))
  if (missing.length === 0) return []
  const sheet = createPdfKitDocument({compress: false})
  const results = missing.map(({annotation, box}) => drawAnnotationAppearance(sheet, annotation, form, box))
  const looks = extractPageDrawings(await loadPdf(await finishPdfDocument(sheet))).map(({formIn}) =>
    context.register(formIn(context)),
  )
  for (const [at, {annotation, box}] of missing.entries()) {
    annotation.set(pdfName('AP'), context.obj({N: looks[at]}))
    annotation.set(pdfName('Rect'), context.obj(box))
  }
  return results
}

/** Returns the matrices that turn a page upright, keyed by the page's rotation. */
const uprightMatrices = ([left, bottom, right, top]: PdfBox): Record<number, number[]> => ({
  0: [1, 0, 0, 1, -left, -bottom],
  90: [0, -1, 1, 0, -bottom, right],
  180: [-1, 0, 0, -1, right, top],
  270: [0, 1, -1, 0, top, -left],
})

/**
 * Returns the visible content of each page of a PDF.
 * @throws Error if a page has no size
 */
export function extractPageDrawings(source: PDFDocument): EmbeddablePdfPage[] {
  // Use one copier for all pages, so that they continue to share their fonts.
  let copier: PDFObjectCopier | undefined
  return source.getPages().map((page) => {
    const box = readPdfPageBox(page)
    if (!box) throw new Error('A page has no size')
    const turn = ((page.getRotation().angle % 360) + 360) % 360
    const across = box[2] - box[0]
    const up = box[3] - box[1]
    const isTurned = turn === 90 || turn === 270
    return {
      width: isTurned ? up : across,
      height: isTurned ? across : up,
      formIn(context) {
        copier ??= PDFObjectCopier.for(source.context, context)
        return buildPageXObject(page, context, copier, {
          BBox: box,
          Matrix: uprightMatrices(box)[turn] ?? uprightMatrices(box)[0],
        })
      },
    }
  })
}

/** Returns a new PDF with only the visible content of each page. */
export async function flattenPdf(source: PDFDocument): Promise<PDFDocument> {
  const flat = await PDFDocument.create({updateMetadata: false})
  for (const {width, height, formIn} of extractPageDrawings(source)) {
    const page = flat.addPage([width, height])
    page.pushOperators(drawObject(page.node.newXObject('Page', flat.context.register(formIn(flat.context)))))
  }
  return flat
}

type Frame = {BBox: PdfBox; Matrix: number[] | undefined}

function buildPageXObject(page: PDFPage, context: PDFContext, copier: PDFObjectCopier, frame: Frame): PDFRawStream {
  const form = {Type: 'XObject', Subtype: 'Form'}
  const marks = listAnnotationPlacements(page)
  const resources = page.node.getInheritableAttribute(pdfName('Resources'))
  const {bytes, coding} = readContentStream(page)
  const content = context.stream(bytes, {
    ...form,
    ...(marks.length > 0 ? {BBox: frame.BBox} : frame),
    ...Object.fromEntries(coding.map(([key, value]) => [key, copier.copy(value)])),
    Resources: resources ? copier.copy(resources) : {},
  })
  if (marks.length === 0) return content
  const looks = marks.map(({look}, at) => {
    const copy = copier.copy(look)
    copy.dict.set(pdfName('Subtype'), pdfName('Form'))
    return [`Mark${at}`, context.register(copy)]
  })
  const drawn = ['/Page Do', ...marks.map(({place}, at) => `q ${place} /Mark${at} Do Q`)].join('\n')
  const XObject = {Page: context.register(content), ...Object.fromEntries(looks)}
  return context.stream(drawn, {...form, ...frame, Resources: {XObject, ExtGState: {Marker: {BM: 'Multiply'}}}})
}

/**
 * Returns a page's content stream with its encoding. A single stream is reused as it is, whereas several are
 * decompressed and joined.
 */
function readContentStream(page: PDFPage): {bytes: Uint8Array; coding: [string, PDFObject][]} {
  const [only, second] = listContentStreams(page)
  if (only && !second) {
    const coding = ['Filter', 'DecodeParms'].flatMap((key): [string, PDFObject][] => {
      const value = only.dict.get(pdfName(key))
      return value ? [[key, value]] : []
    })
    return {bytes: only.getContents(), coding}
  }
  return {bytes: deflateSync(decodePageContent(page)), coding: [['Filter', pdfName('FlateDecode')]]}
}

/**
 * Lists the appearance and position of each visible annotation on a page, such as signatures, stamps and filled-in
 * fields.
 */
function listAnnotationPlacements(page: PDFPage): {look: PDFRawStream; place: string}[] {
  return listVisibleAnnotations(page).flatMap((annotation) => {
    const look = getAppearanceStream(annotation)
    const to = readPdfBox(annotation.lookup(pdfName('Rect')))
    const from = look && transformedBoundingBox(look)
    if (!look || !to || !from) return []
    const x = (to[2] - to[0]) / (from[2] - from[0])
    const y = (to[3] - to[1]) / (from[3] - from[1])
    const place = [x, 0, 0, y, to[0] - from[0] * x, to[1] - from[1] * y]
    if (!place.every(Number.isFinite)) return []
    // Blend highlights, so that the text beneath stays visible.
    const blend = getAnnotationSubtype(annotation) === 'Highlight' ? ' /Marker gs' : ''
    return {look, place: `${place.map((each) => each.toFixed(4)).join(' ')} cm${blend}`}
  })
}

/** Returns the bounding box of a PDF form XObject (a reusable drawing) after its transformation matrix is applied. */
function transformedBoundingBox({dict}: PDFRawStream): PdfBox | null {
  const box = readPdfBox(dict.lookup(pdfName('BBox')))
  if (!box) return null
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = readPdfNumbers(dict.lookup(pdfName('Matrix')))
  const corners = [box[0], box[2]].flatMap((x) =>
    [box[1], box[3]].map((y) => ({x: a * x + c * y + e, y: b * x + d * y + f})),
  )
  const xs = corners.map(({x}) => x)
  const ys = corners.map(({y}) => y)
  return [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)]
}
