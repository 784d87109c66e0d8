// Writes the final part of one copy of a combined PDF: its stamps, each printed in the page header and as a faint
// watermark.
import {PDFContext, PDFRef} from '@cantoo/pdf-lib'
import {type BoundBook, type Stamps, side, sizeFor, types} from './book.ts'
import {drawingsOf} from './foreign-page.ts'
import {loadPdf} from './load.ts'
import {bytesOf, newSheet, type Sheet, shortened, widthOf, write} from './typeset.ts'
import {writeEnd} from './write-pdf.ts'

/**
 * Builds the final bytes of one copy, with its stamps and the PDF trailer.
 * @throws Error if a stamp's text is missing, so that no page is issued unstamped
 */
export async function stampedEnd({end, blanks}: Omit<BoundBook, 'body'>, stamps: Stamps) {
  const context = PDFContext.create()
  if (blanks.length === 0) return writeEnd(context, end)
  context.largestObjectNumber = Math.max(end.offsets.length - 1, ...blanks.map(({object}) => object))
  // Only the drawings are used, and for a later PDF version PDFKit would also write metadata.
  const sheet = newSheet({pdfVersion: '1.3'})
  for (const {stamp, isWide} of blanks) {
    const text = stamps[stamp]
    if (!text) throw new Error(`The stamp ${stamp} is missing`)
    addStamp(sheet, text, isWide)
  }
  const drawings = drawingsOf(await loadPdf(await bytesOf(sheet)))
  for (const [at, {formIn}] of drawings.entries()) context.assign(PDFRef.of(blanks[at]?.object ?? 0), formIn(context))
  return writeEnd(context, end)
}

function addStamp(sheet: Sheet, text: string, isWide: boolean): void {
  const {width, height} = sheet.addPage({size: sizeFor(isWide), margin: 0}).page
  const head = {...types.footer, colour: types.mark.colour}
  const line = shortened(sheet, text, head, width / 2 - 2 * side)
  write(sheet, line, head, width - side - widthOf(sheet, line, head), 21)
  const across = {font: 'bold', size: Math.min(40, 520 / widthOf(sheet, text, {font: 'bold', size: 1}))} as const
  sheet.rotate(-35, {origin: [width / 2, height / 2]}).fillOpacity(0.1)
  write(sheet, text, across, (width - widthOf(sheet, text, across)) / 2, height / 2 - across.size)
}
