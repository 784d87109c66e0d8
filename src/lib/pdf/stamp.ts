// Completes one copy of a combined PDF by writing its stamps at the end of the file. A stamp is a text that is printed
// in the page header and as a faint watermark.
import {PDFContext, PDFRef} from '@cantoo/pdf-lib'
import {a4PageSize, headerFooterMargin, headerFooterStyles, type PdfStampTexts, type UnstampedPdf} from './book.ts'
import {extractPageDrawings} from './foreign-page.ts'
import {loadPdf} from './load.ts'
import {
  createPdfKitDocument,
  drawTextLine,
  finishPdfDocument,
  measureTextWidth,
  type PdfKitDocument,
  truncateToWidth,
} from './typeset.ts'
import {writePdfXrefAndTrailer} from './write-pdf.ts'

/**
 * Builds the final bytes of one copy, with its stamps and the PDF trailer.
 * @throws Error if a stamp's text is missing, so that no page is issued unstamped
 */
export async function buildPdfStampsAndTrailer({end, blanks}: Omit<UnstampedPdf, 'body'>, stamps: PdfStampTexts) {
  const context = PDFContext.create()
  if (blanks.length === 0) return writePdfXrefAndTrailer(context, end)
  context.largestObjectNumber = Math.max(end.offsets.length - 1, ...blanks.map(({object}) => object))
  // Use PDF version 1.3, because PDFKit adds metadata for later versions. This temporary document is needed only for
  // its drawings of the stamps.
  const sheet = createPdfKitDocument({pdfVersion: '1.3'})
  for (const {stamp, isWide} of blanks) {
    const text = stamps[stamp]
    if (!text) throw new Error(`The stamp ${stamp} is missing`)
    addStamp(sheet, text, isWide)
  }
  const drawings = extractPageDrawings(await loadPdf(await finishPdfDocument(sheet)))
  for (const [at, {formIn}] of drawings.entries()) context.assign(PDFRef.of(blanks[at]?.object ?? 0), formIn(context))
  return writePdfXrefAndTrailer(context, end)
}

function addStamp(sheet: PdfKitDocument, text: string, isWide: boolean): void {
  const {width, height} = sheet.addPage({size: a4PageSize(isWide), margin: 0}).page
  const head = {...headerFooterStyles.footer, colour: headerFooterStyles.mark.colour}
  const line = truncateToWidth(sheet, text, head, width / 2 - 2 * headerFooterMargin)
  drawTextLine(sheet, line, head, width - headerFooterMargin - measureTextWidth(sheet, line, head), 21)
  const across = {
    font: 'bold',
    size: Math.min(40, 520 / measureTextWidth(sheet, text, {font: 'bold', size: 1})),
  } as const
  sheet.rotate(-35, {origin: [width / 2, height / 2]}).fillOpacity(0.1)
  drawTextLine(sheet, text, across, (width - measureTextWidth(sheet, text, across)) / 2, height / 2 - across.size)
}
