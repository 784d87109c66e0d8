// Tests each uploaded file with the same steps that building a combined PDF (a book) uses, so that a file that passes
// cannot break the book.
import {type PdfInspectionResult, pdfLimits} from './book.ts'
import {flattenPdf, openPdfWithViewerAppearance} from './foreign-page.ts'
import {addPicture, createPdfKitDocument, finishPdfDocument} from './typeset.ts'
import {extractVisibleText} from './visible-text.ts'

export type ImportedPdfOrPicture = {kind: 'pdf' | 'picture'; bytes: Uint8Array<ArrayBuffer>}

async function examinePdf(bytes: Uint8Array): Promise<PdfInspectionResult> {
  const {pdf: source, isFaithful, isDrawn} = await openPdfWithViewerAppearance(bytes)
  const pages = source.getPageCount()
  if (pages === 0 || pages > pdfLimits.pages) return {outcome: 'broken'}
  const flat = await flattenPdf(source)
  if (!isFaithful) return {outcome: 'unfaithful'}
  const drawn = isDrawn && {flat: await flat.save()}
  return {outcome: 'pages', pages, text: await extractVisibleText(flat), ...drawn}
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
