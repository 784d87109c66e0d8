// Copies a PDF for the public. The copy is a new file with the appearance of each page and its links to the web, so
// document information, attachments, sticky notes, scripts, hidden layers and earlier revisions stay behind.
import {PDFArray, PDFDict, type PDFDocument, type PDFPage, PDFRawStream, PDFString} from '@cantoo/pdf-lib'
import {getAnnotationSubtype} from '../annotations.ts'
import {flattenPdf, openPdfWithViewerAppearance} from '../foreign-page.ts'
import {parseOperations} from '../layers.ts'
import {
  decodePageContent,
  decodePdfStream,
  getPdfEntry,
  listVisibleAnnotations,
  type PdfBox,
  type PdfEntry,
  pdfName,
  readPdfBox,
  readPdfList,
  readPdfPageBox,
  readPdfString,
} from '../objects.ts'
import {extractPdfText} from '../read-text.ts'
import type {Findings} from './findings.ts'
import {copyJpeg, hasMetadataMarks} from './parts.ts'
import {refuseInvisibleText} from './pdf-visibility.ts'

/** The annotations whose appearance belongs to the page: links, filled-in fields and signatures. */
const pageAnnotations = /^(Link|Widget|Watermark)$/
/** The annotations that can be removed without uncovering anything. A box, a drawing or a highlight may cover text. */
const removableAnnotations = /^(Text|Popup|FileAttachment|Sound|Underline|Squiggly)$/
/** The entries in which pictures, fonts and drawings carry metadata or files. */
const metadataKeys = ['Metadata', 'PieceInfo', 'AF', 'OPI', 'Alternates', 'PTEX.FileName', 'PTEX.InfoDict'].map(pdfName)
/** The margins that a printer trims leave more of a page than this. */
const minVisibleShare = 0.75

function inspectPage(page: PDFPage, place: string, findings: Findings): void {
  const annotations = listVisibleAnnotations(page).filter(
    (each) => !removableAnnotations.test(getAnnotationSubtype(each)),
  )
  if (annotations.some((each) => !pageAnnotations.test(getAnnotationSubtype(each)))) findings.refuse('markup', place)
  page.node.set(pdfName('Annots'), page.doc.context.obj(annotations))
  const area = (box: PdfBox | null) => (box ? (box[2] - box[0]) * (box[3] - box[1]) : 0)
  if (area(readPdfPageBox(page)) < minVisibleShare * area(readPdfBox(page.node.MediaBox())))
    findings.refuse('croppedPages', place)
}

/**
 * Returns resources without the pictures and drawings that `content` does not use. Pages often share their resources,
 * which then still hold the scans of deleted pages.
 */
function withoutUnusedObjects(resources: PdfEntry, content: Buffer): PDFDict | null {
  const objects = getPdfEntry(resources, 'XObject')
  if (!(resources instanceof PDFDict && objects instanceof PDFDict)) return null
  const listDrawn = (source: Buffer) =>
    parseOperations(source.toString('latin1')).flatMap(({operator, names}) => (operator === 'Do' ? names : []))
  const byName = new Map(objects.keys().map((key) => [readPdfString(key), key]))
  const drawn = new Set(listDrawn(content))
  for (const name of drawn) {
    const form = objects.lookup(byName.get(name) ?? pdfName(name))
    // A drawing without resources uses those of its page.
    if (form instanceof PDFRawStream && getPdfEntry(form.dict, 'BBox') && !getPdfEntry(form.dict, 'Resources'))
      for (const inner of listDrawn(decodePdfStream(form))) drawn.add(inner)
  }
  const used = objects.clone()
  for (const [name, key] of byName) if (!drawn.has(name)) used.delete(key)
  const copy = resources.clone()
  copy.set(pdfName('XObject'), used)
  return copy
}

/** Returns a JPEG picture without its metadata, or any other stream as it is. */
function cleanStream(stream: PDFRawStream, findings: Findings): PDFRawStream {
  const {dict} = stream
  const filters = readPdfList(getPdfEntry(dict, 'Filter'))
  const format = readPdfString(filters.at(-1))
  const resources =
    getPdfEntry(dict, 'Resources', 'XObject') &&
    withoutUnusedObjects(getPdfEntry(dict, 'Resources'), decodePdfStream(stream))
  if (resources) dict.set(pdfName('Resources'), resources)
  if (format !== 'DCTDecode' && format !== 'JPXDecode') return stream
  const picture = decodePdfStream(PDFRawStream.of(dict.context.obj({Filter: filters.slice(0, -1)}), stream.contents))
  if (format === 'JPXDecode') {
    if (hasMetadataMarks(picture)) findings.refuse('pictures')
    return stream
  }
  const parameters = readPdfList(getPdfEntry(dict, 'DecodeParms')).at(filters.length - 1)
  dict.set(pdfName('Filter'), pdfName(format))
  dict.set(pdfName('DecodeParms'), parameters ?? dict.context.obj({}))
  return PDFRawStream.of(dict, copyJpeg(picture))
}

function removeMetadataEntries(object: PdfEntry): void {
  if (object instanceof PDFArray) object.asArray().forEach(removeMetadataEntries)
  if (!(object instanceof PDFDict)) return
  for (const key of metadataKeys) object.delete(key)
  object.values().forEach(removeMetadataEntries)
}

function removeMetadata({context}: PDFDocument, findings: Findings): void {
  for (const [ref, object] of context.enumerateIndirectObjects()) {
    removeMetadataEntries(object instanceof PDFRawStream ? object.dict : object)
    if (object instanceof PDFRawStream) context.assign(ref, cleanStream(object, findings))
  }
}

/** Copies the web links of an upright page to its copy, whose lower left corner is the origin. */
function copyLinks(page: PDFPage, copy: PDFPage, findings: Findings): void {
  const [left = 0, bottom = 0] = readPdfPageBox(page) ?? []
  for (const annotation of page.getRotation().angle === 0 ? listVisibleAnnotations(page) : []) {
    const address = readPdfString(getPdfEntry(annotation, 'A', 'URI'))
    const box = readPdfBox(getPdfEntry(annotation, 'Rect'))
    if (!box || !/^(https?|mailto):/i.test(address) || !URL.canParse(address)) continue
    findings.search(address)
    const {context} = copy.doc
    const A = {S: 'URI', URI: PDFString.of(new URL(address).href.replace(/[\\()]/g, '\\$&'))}
    const Rect = box.map((value, at) => value - (at % 2 === 0 ? left : bottom))
    copy.node.addAnnot(context.register(context.obj({Type: 'Annot', Subtype: 'Link', Rect, Border: [0, 0, 0], A})))
  }
}

export async function copyPdf(file: Buffer, findings: Findings): Promise<Uint8Array> {
  const {pdf: source, isFaithful} = await openPdfWithViewerAppearance(file)
  const pages = source.getPages()
  if (pages.length === 0) throw new Error('no pages')
  if (!isFaithful) findings.refuse('markup')
  for (const [at, page] of pages.entries()) {
    inspectPage(page, String(at + 1), findings)
    const resources = withoutUnusedObjects(page.node.Resources(), decodePageContent(page))
    if (resources) page.node.set(pdfName('Resources'), resources)
  }
  removeMetadata(source, findings)
  const copy = await flattenPdf(source)
  for (const [at, page] of pages.entries()) copyLinks(page, copy.getPage(at), findings)
  const bytes = await copy.save()
  findings.search(await extractPdfText(bytes, copy))
  await refuseInvisibleText(copy, findings)
  return bytes
}
