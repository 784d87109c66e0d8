// Tests each uploaded file with the same steps that building a combined PDF (a book) uses, so that a file that passes
// cannot break the book.
import {drawObject, PDFContext, PDFDocument} from '@cantoo/pdf-lib'
import {type Examined, pdfLimits} from './book.ts'
import {drawingsOf, openAsViewed} from './foreign-page.ts'
import {hasLayers} from './layers.ts'
import {textOf} from './read-text.ts'
import {addPicture, bytesOf, newSheet} from './typeset.ts'

export type Foreign = {kind: 'pdf' | 'picture'; bytes: Uint8Array<ArrayBuffer>}

async function examinePdf(bytes: Uint8Array): Promise<Examined> {
  const {pdf: source, isFaithful, isDrawn} = await openAsViewed(bytes)
  const pages = source.getPageCount()
  if (pages === 0 || pages > pdfLimits.pages) return {outcome: 'broken'}
  const trial = PDFContext.create()
  for (const {formIn} of drawingsOf(source)) formIn(trial)
  if (!isFaithful) return {outcome: 'unfaithful'}
  // Extract the text from a copy without hidden layers, because PDF.js would read those too.
  const shown = hasLayers(source) ? await source.save({useObjectStreams: false, updateFieldAppearances: false}) : bytes
  return {outcome: 'pages', pages, text: await textOf(shown, source), ...(isDrawn && {flat: await flattened(source)})}
}

async function flattened(source: PDFDocument): Promise<Uint8Array> {
  const flat = await PDFDocument.create({updateMetadata: false})
  for (const {width, height, formIn} of drawingsOf(source)) {
    const page = flat.addPage([width, height])
    page.pushOperators(drawObject(page.node.newXObject('Page', flat.context.register(formIn(flat.context)))))
  }
  return flat.save()
}

async function examinePicture(bytes: Uint8Array): Promise<Examined> {
  const sheet = newSheet()
  addPicture(sheet, bytes)
  await bytesOf(sheet)
  return {outcome: 'pages', pages: 1, text: '\f'}
}

const failed = (error: unknown): Examined => ({
  outcome: /encrypt|password/i.test(String(error)) ? 'encrypted' : 'broken',
})

export const examineFile = ({kind, bytes}: Foreign): Promise<Examined> =>
  (kind === 'pdf' ? examinePdf(bytes) : examinePicture(bytes)).catch(failed)
