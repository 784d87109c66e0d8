// Builds a combined PDF (a book). PDFKit lays out Mukda's text, bookmarks, headers and footers, and `assembleBookPages`
// then adds the imported pages and page numbers.
import {assemble, type Leaf} from './assemble.ts'
import {type Book, type BoundBook, band, type Section, side, sizeFor, types} from './book.ts'
import {type Drawing, drawingsOf, openPdf} from './foreign-page.ts'
import {loadPdf} from './load.ts'
import {
  addPicture,
  bufferOf,
  bytesOf,
  drawLines,
  type Line,
  newSheet,
  paginate,
  type Sheet,
  shortened,
  widthOf,
  write,
} from './typeset.ts'

type Content = {lines: Line[]} | {drawing: Drawing} | {picture: Uint8Array}

const minNumberWidth = 26

export async function bind(book: Book, files: Uint8Array[], progress: (done: number) => void): Promise<BoundBook> {
  const sheet = newSheet({info: {Title: book.title, Creator: 'Mukda'}, displayTitle: true})
  const labelsOf = new Map<string, string[]>()
  const contents = new Map<Section, Content[]>()
  let next = 1
  for (const section of book.sections) {
    const labels = section.labels ?? Array.from({length: countOf(sheet, section.content)}, (_, at) => String(next + at))
    labelsOf.set(section.id, labels)
    contents.set(section, (await pagesOf(sheet, section, files)).slice(0, labels.length))
    next += labels.length
    progress((0.6 * contents.size) / book.sections.length)
  }
  const pageOf = (id: string) => labelsOf.get(id)?.[0] ?? ''
  const signs = [...new Set([...labelsOf.values()].flat().join(''))]
  const widths = new Map(signs.map((sign) => [sign, widthOf(sheet, sign, types.pageNumber)]))
  const labelWidth = (label: string) => [...label].reduce((sum, sign) => sum + (widths.get(sign) ?? 0), 0)

  const leaves: Leaf[] = []
  let parent = sheet.outline
  for (const [section, pages] of contents) {
    const labels = labelsOf.get(section.id) ?? []
    const numberWidth = Math.max(minNumberWidth, ...labels.map(labelWidth))
    for (const [at, page] of pages.entries()) {
      const drawing = 'drawing' in page ? page.drawing : null
      const isWide = drawing !== null && drawing.width > drawing.height
      // Laying out a page is slower than reusing one, so an imported page shares the previous page's header and footer.
      const repeats = at > 0 && drawing !== null && leaves.at(-1)?.isWide === isWide
      const numberAt = section.footer === undefined ? null : sizeFor(isWide)[0] - side - numberWidth
      leaves.push({label: labels[at] ?? '', numberAt, isWide, repeats, drawing, stamp: section.stamp ?? null})
      if (repeats) continue
      if ('picture' in page) addPicture(sheet, page.picture)
      else sheet.addPage({size: sizeFor(isWide), margin: 0})
      if ('lines' in page) drawLines(sheet, page.lines, pageOf)
      addBands(sheet, section, book.pageWord, numberWidth)
      if (at > 0) continue
      sheet.addNamedDestination(section.id)
      if (section.bookmark?.nested) parent.addItem(section.bookmark.title)
      else if (section.bookmark) parent = sheet.outline.addItem(section.bookmark.title)
    }
  }
  for (const {name, mediaType, file} of book.attachments)
    sheet.file(bufferOf(files[file] ?? new Uint8Array()), {name, type: mediaType})
  for (const [sign, width] of widths) {
    sheet.addPage({size: [width, band], margin: 0})
    write(sheet, sign, types.pageNumber, 0, 0)
  }
  progress(0.8)
  return assemble(await loadPdf(await bytesOf(sheet)), leaves, signs)
}

const countOf = (sheet: Sheet, content: Section['content']): number =>
  'blocks' in content ? paginate(sheet, content.blocks).length : 'pages' in content ? content.pages : 1

export function pageCounts(contents: readonly Section['content'][]): number[] {
  const sheet = newSheet()
  return contents.map((content) => countOf(sheet, content))
}

async function pagesOf(sheet: Sheet, {content, instead, labels}: Section, files: Uint8Array[]): Promise<Content[]> {
  if (instead?.length === 0) return []
  if (instead) {
    const pages = paginate(sheet, instead)
    return Array.from({length: labels?.length ?? pages.length}, (_, at) => ({lines: pages[at] ?? []}))
  }
  if ('blocks' in content) return paginate(sheet, content.blocks).map((lines) => ({lines}))
  const bytes = files['pdf' in content ? content.pdf : content.picture] ?? new Uint8Array()
  if ('picture' in content) return [{picture: bytes}]
  return drawingsOf(await openPdf(bytes)).map((drawing) => ({drawing}))
}

function addBands(sheet: Sheet, {header, footer, mark}: Section, pageWord: string, numberWidth: number): void {
  const {width, height} = sheet.page
  const foot = height - band
  if (mark)
    for (const y of [18, foot]) write(sheet, mark, types.mark, (width - widthOf(sheet, mark, types.mark)) / 2, y)
  if (footer === undefined) return
  const room = mark ? width / 2 - 2 * side : width - 3 * side - numberWidth
  if (header) write(sheet, shortened(sheet, header, types.footer, room), types.footer, side, 21)
  write(sheet, shortened(sheet, footer, types.footer, room), types.footer, side, foot + 3)
  const word = width - side - numberWidth - widthOf(sheet, `${pageWord} `, types.pageNumber)
  write(sheet, pageWord, types.pageNumber, word, foot)
}
