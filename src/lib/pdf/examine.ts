// Tests each uploaded file with the same steps that building a combined PDF (a book) uses, so that a file that passes
// cannot break the book.
import {PDFContext} from '@cantoo/pdf-lib'
import {type PdfInspectionResult, pdfLimits} from './book.ts'
import {extractPageDrawings, flattenPdf, openPdfWithViewerAppearance} from './foreign-page.ts'
import {hasLayers} from './layers.ts'
import {extractPdfText} from './read-text.ts'
import {addPicture, createPdfKitDocument, finishPdfDocument} from './typeset.ts'

export type ImportedPdfOrPicture = {kind: 'pdf' | 'picture'; bytes: Uint8Array<ArrayBuffer>}

async function examinePdf(bytes: Uint8Array): Promise<PdfInspectionResult> {
  const {pdf: source, isFaithful, isDrawn} = await openPdfWithViewerAppearance(bytes)
  const pages = source.getPageCount()
  if (pages === 0 || pages > pdfLimits.pages) return {outcome: 'broken'}
  const trial = PDFContext.create()
  for (const {formIn} of extractPageDrawings(source)) formIn(trial)
  if (!isFaithful) return {outcome: 'unfaithful'}
  // PDF.js would also extract text from hidden layers. If the PDF has layers, give it a copy without the hidden ones.
  const shown = hasLayers(source) ? await source.save({useObjectStreams: false, updateFieldAppearances: false}) : bytes
  return {
    outcome: 'pages',
    pages,
    text: await extractPdfText(shown, source),
    ...(isDrawn && {flat: await (await flattenPdf(source)).save()}),
  }
}

async function examinePicture(bytes: Uint8Array): Promise<PdfInspectionResult> {
  const sheet = createPdfKitDocument()
  addPicture(sheet, bytes)
  await finishPdfDocument(sheet)
  return {outcome: 'pages', pages: 1, text: '\f'}
}

const classifyFailure = (error: unknown): PdfInspectionResult => ({
  outcome: /encrypt|password/i.test(String(error)) ? 'encrypted' : 'broken',
})

export const examinePdfOrPicture = ({kind, bytes}: ImportedPdfOrPicture): Promise<PdfInspectionResult> =>
  (kind === 'pdf' ? examinePdf(bytes) : examinePicture(bytes)).catch(classifyFailure)
