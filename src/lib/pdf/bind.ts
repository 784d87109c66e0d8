// Builds a combined PDF (a book). PDFKit lays out Mukda's text, bookmarks, headers and footers, and
// `assembleCombinedPdfPages` then adds the imported pages and page numbers.
import {assembleCombinedPdfPages, type CombinedPdfPage} from './assemble.ts'
import {
  a4PageSize,
  type CombinedPdfDefinition,
  headerFooterHeight,
  headerFooterMargin,
  headerFooterStyles,
  type PdfSection,
  type UnstampedPdf,
} from './book.ts'
import {type EmbeddablePdfPage, extractPageDrawings, openPdf} from './foreign-page.ts'
import {loadPdf} from './load.ts'
import {
  addPicture,
  asNodeBuffer,
  createPdfKitDocument,
  drawLines,
  drawTextLine,
  finishPdfDocument,
  measureTextWidth,
  type PdfKitDocument,
  type PositionedLine,
  paginateBlocks,
  truncateToWidth,
} from './typeset.ts'

type PageContent = {lines: PositionedLine[]} | {drawing: EmbeddablePdfPage} | {picture: Uint8Array}

const minNumberWidth = 26

export async function renderCombinedPdf(
  book: CombinedPdfDefinition,
  files: Uint8Array[],
  progress: (done: number) => void,
): Promise<UnstampedPdf> {
  const sheet = createPdfKitDocument({info: {Title: book.title, Creator: 'Mukda'}, displayTitle: true})
  const labelsOf = new Map<string, string[]>()
  const contents = new Map<PdfSection, PageContent[]>()
  let next = 1
  for (const section of book.sections) {
    const labels =
      section.labels ?? Array.from({length: countContentPages(sheet, section.content)}, (_, at) => String(next + at))
    labelsOf.set(section.id, labels)
    contents.set(section, (await buildSectionPages(sheet, section, files)).slice(0, labels.length))
    next += labels.length
    progress((0.6 * contents.size) / book.sections.length)
  }
  const pageOf = (id: string) => labelsOf.get(id)?.[0] ?? ''
  const signs = [...new Set([...labelsOf.values()].flat().join(''))]
  const widths = new Map(signs.map((sign) => [sign, measureTextWidth(sheet, sign, headerFooterStyles.pageNumber)]))
  const labelWidth = (label: string) => [...label].reduce((sum, sign) => sum + (widths.get(sign) ?? 0), 0)

  const leaves: CombinedPdfPage[] = []
  let parent = sheet.outline
  for (const [section, pages] of contents) {
    const labels = labelsOf.get(section.id) ?? []
    const numberWidth = Math.max(minNumberWidth, ...labels.map(labelWidth))
    for (const [at, page] of pages.entries()) {
      const drawing = 'drawing' in page ? page.drawing : null
      const isWide = drawing !== null && drawing.width > drawing.height
      // A page imported from another PDF reuses the previous page's header and footer if both pages have the same
      // orientation. This is faster than drawing them again.
      const repeats = at > 0 && drawing !== null && leaves.at(-1)?.isWide === isWide
      const numberAt = section.footer === undefined ? null : a4PageSize(isWide)[0] - headerFooterMargin - numberWidth
      leaves.push({label: labels[at] ?? '', numberAt, isWide, repeats, drawing, stamp: section.stamp ?? null})
      if (repeats) continue
      if ('picture' in page) addPicture(sheet, page.picture)
      else sheet.addPage({size: a4PageSize(isWide), margin: 0})
      if ('lines' in page) drawLines(sheet, page.lines, pageOf)
      drawHeaderAndFooter(sheet, section, book.pageWord, numberWidth)
      if (at > 0) continue
      sheet.addNamedDestination(section.id)
      if (section.bookmark?.nested) parent.addItem(section.bookmark.title)
      else if (section.bookmark) parent = sheet.outline.addItem(section.bookmark.title)
    }
  }
  for (const {name, mediaType, file} of book.attachments)
    sheet.file(asNodeBuffer(files[file] ?? new Uint8Array()), {name, type: mediaType})
  for (const [sign, width] of widths) {
    sheet.addPage({size: [width, headerFooterHeight], margin: 0})
    drawTextLine(sheet, sign, headerFooterStyles.pageNumber, 0, 0)
  }
  progress(0.8)
  return assembleCombinedPdfPages(await loadPdf(await finishPdfDocument(sheet)), leaves, signs)
}

const countContentPages = (sheet: PdfKitDocument, content: PdfSection['content']): number =>
  'blocks' in content ? paginateBlocks(sheet, content.blocks).length : 'pages' in content ? content.pages : 1

export function countSectionPages(contents: readonly PdfSection['content'][]): number[] {
  const sheet = createPdfKitDocument()
  return contents.map((content) => countContentPages(sheet, content))
}

async function buildSectionPages(
  sheet: PdfKitDocument,
  {content, instead, labels}: PdfSection,
  files: Uint8Array[],
): Promise<PageContent[]> {
  if (instead?.length === 0) return []
  if (instead) {
    const pages = paginateBlocks(sheet, instead)
    return Array.from({length: labels?.length ?? pages.length}, (_, at) => ({lines: pages[at] ?? []}))
  }
  if ('blocks' in content) return paginateBlocks(sheet, content.blocks).map((lines) => ({lines}))
  const bytes = files['pdf' in content ? content.pdf : content.picture] ?? new Uint8Array()
  if ('picture' in content) return [{picture: bytes}]
  return extractPageDrawings(await openPdf(bytes)).map((drawing) => ({drawing}))
}

function drawHeaderAndFooter(
  sheet: PdfKitDocument,
  {header, footer, mark}: PdfSection,
  pageWord: string,
  numberWidth: number,
): void {
  const {width, height} = sheet.page
  const foot = height - headerFooterHeight
  if (mark)
    for (const y of [18, foot])
      drawTextLine(
        sheet,
        mark,
        headerFooterStyles.mark,
        (width - measureTextWidth(sheet, mark, headerFooterStyles.mark)) / 2,
        y,
      )
  if (footer === undefined) return
  const room = mark ? width / 2 - 2 * headerFooterMargin : width - 3 * headerFooterMargin - numberWidth
  if (header)
    drawTextLine(
      sheet,
      truncateToWidth(sheet, header, headerFooterStyles.footer, room),
      headerFooterStyles.footer,
      headerFooterMargin,
      21,
    )
  drawTextLine(
    sheet,
    truncateToWidth(sheet, footer, headerFooterStyles.footer, room),
    headerFooterStyles.footer,
    headerFooterMargin,
    foot + 3,
  )
  const word =
    width - headerFooterMargin - numberWidth - measureTextWidth(sheet, `${pageWord} `, headerFooterStyles.pageNumber)
  drawTextLine(sheet, pageWord, headerFooterStyles.pageNumber, word, foot)
}
