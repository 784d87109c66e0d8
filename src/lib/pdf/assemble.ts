// Assembles each page of a combined PDF (a book) from layers: an imported page, Mukda's own content, the page number
// and the stamp.
import {type PDFDocument, PDFHexString, PDFName, type PDFPage, type PDFRawStream, type PDFRef} from '@cantoo/pdf-lib'
import {a4PageSize, headerFooterHeight, type StampPlaceholder, type UnstampedPdf} from './book.ts'
import type {EmbeddablePdfPage} from './foreign-page.ts'
import {writePdfBody} from './write-pdf.ts'

/**
 * One page of a combined PDF. If `repeats` is true, it reuses the previous page's header and footer, so PDFKit does not
 * render a separate page for it.
 */
export type CombinedPdfPage = {
  label: string
  /** The x-coordinate of the page number, or null if no number is printed. */
  numberAt: number | null
  isWide: boolean
  repeats: boolean
  drawing: EmbeddablePdfPage | null
  stamp: string | null
}

const name = PDFName.of
const drawFormOperators = (key: string, scale: number, x: number, y: number) =>
  `q ${scale.toFixed(4)} 0 0 ${scale.toFixed(4)} ${x.toFixed(2)} ${y.toFixed(2)} cm /${key} Do Q`

/**
 * Builds the final pages of a combined PDF, one for each entry of `leaves`. The input `pdf` comes from PDFKit and has
 * two parts. First comes one page for each entry whose `repeats` is false. Then comes one page for each character in
 * `signs`, and these are used to draw the page numbers.
 */
export function assembleCombinedPdfPages(
  pdf: PDFDocument,
  leaves: readonly CombinedPdfPage[],
  signs: readonly string[],
): UnstampedPdf {
  const {context} = pdf
  const pages = [...pdf.getPages()]
  const glyphs = pages.splice(-signs.length).map((page) => {
    context.delete(page.ref)
    return {width: page.getWidth(), form: asForm(page)}
  })
  const Parent = pdf.catalog.get(name('Pages'))
  const blanks = new Map<string, StampPlaceholder & {ref: PDFRef}>()
  const kids: PDFRef[] = []
  const labels: (number | {S: string; St: number} | {P: PDFHexString})[] = []
  let own: PDFRef | undefined
  for (const [at, {label, numberAt, isWide, repeats, drawing, stamp}] of leaves.entries()) {
    const page = repeats ? undefined : pages.shift()
    if (page) own = asForm(page)
    const [width, height] = a4PageSize(isWide)
    const forms: Record<string, PDFRef | undefined> = {Own: own}
    const drawn = ['/Own Do']
    if (drawing) {
      const scale = Math.min(width / drawing.width, (height - 2 * headerFooterHeight) / drawing.height)
      forms.Foreign = context.register(drawing.formIn(context))
      drawn.unshift(
        drawFormOperators('Foreign', scale, (width - drawing.width * scale) / 2, (height - drawing.height * scale) / 2),
      )
    }
    let left = numberAt ?? 0
    for (const sign of numberAt === null ? '' : label) {
      const index = signs.indexOf(sign)
      forms[`Sign${index}`] = glyphs[index]?.form
      drawn.push(drawFormOperators(`Sign${index}`, 1, left, 0))
      left += glyphs[index]?.width ?? 0
    }
    if (stamp) {
      forms.Stamp = blanks.getOrInsertComputed(`${stamp} ${isWide}`, () => {
        const ref = context.nextRef()
        return {stamp, isWide, ref, object: ref.objectNumber}
      }).ref
      drawn.push('/Stamp Do')
    }
    const Contents = context.register(context.stream(drawn.join('\n')))
    const frame = {Type: 'Page', Parent, MediaBox: [0, 0, width, height], Annots: page?.node.get(name('Annots'))}
    const ref = page?.ref ?? context.nextRef()
    context.assign(ref, context.obj({...frame, Contents, Resources: {XObject: forms}}))
    kids.push(ref)
    // Page labels make viewers show the printed page numbers, even after omitted pages.
    if (/\D/.test(label)) labels.push(at, {P: PDFHexString.fromText(label)})
    else if (leaves[at - 1]?.label !== String(Number(label) - 1)) labels.push(at, {S: 'D', St: Number(label)})
  }
  context.assign(Parent as PDFRef, context.obj({Type: 'Pages', Kids: kids, Count: kids.length}))
  pdf.catalog.set(name('PageLabels'), context.obj({Nums: labels}))
  return {...writePdfBody(context), blanks: [...blanks.values()].map(({ref: _, ...blank}) => blank)}
}

/** Converts the single content stream of a PDFKit page into a form XObject that other pages can draw. */
function asForm({node, doc}: PDFPage): PDFRef {
  const ref = node.get(name('Contents')) as PDFRef
  const {dict} = doc.context.lookup(ref) as PDFRawStream
  const form = {Type: 'XObject', Subtype: 'Form', BBox: node.MediaBox(), Resources: node.get(name('Resources'))}
  for (const [key, value] of doc.context.obj(form).entries()) dict.set(key, value)
  return ref
}
