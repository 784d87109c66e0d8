// Makes a book. PDFKit sets its own text, bookmarks and bands; `assemble` then adds the foreign pages and the page numbers.
import {assemble, type Leaf} from './assemble.ts'
import {type Book, type BoundBook, band, type Section, side, sizeFor, types} from './book.ts'
import {type Drawing, drawingsOf, openPdf} from './foreign-page.ts'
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

const numberWidth = 26

export async function bind(book: Book, files: Uint8Array[], progress: (done: number) => void): Promise<BoundBook> {
  const sheet = newSheet({info: {Title: book.title, Creator: 'Mukda'}, displayTitle: true})
  const firstPages = new Map<string, number>()
  const contents = new Map<Section, Content[]>()
  let next = 1
  for (const section of book.sections) {
    const {count, pages} = await pagesOf(sheet, section, files)
    firstPages.set(section.id, next)
    contents.set(section, pages.slice(0, count))
    next += count
    progress((0.6 * contents.size) / book.sections.length)
  }
  const pageOf = (id: string) => firstPages.get(id) ?? 0

  const leaves: Leaf[] = []
  let parent = sheet.outline
  for (const [section, pages] of contents)
    for (const [at, page] of pages.entries()) {
      const drawing = 'drawing' in page ? page.drawing : null
      const isWide = drawing !== null && drawing.width > drawing.height
      // setting a page takes longer than copying one, so foreign pages share the bands of the one before
      const repeats = at > 0 && drawing !== null && leaves.at(-1)?.isWide === isWide
      const number = pageOf(section.id) + at
      const numberAt = section.footer === undefined ? null : sizeFor(isWide)[0] - side - numberWidth
      leaves.push({number, numberAt, isWide, repeats, drawing, stamp: section.stamp ?? null})
      if (repeats) continue
      if ('picture' in page) addPicture(sheet, page.picture)
      else sheet.addPage({size: sizeFor(isWide), margin: 0})
      if ('lines' in page) drawLines(sheet, page.lines, pageOf)
      addBands(sheet, section, book.pageWord)
      if (at > 0) continue
      sheet.addNamedDestination(section.id)
      if (section.bookmark?.nested) parent.addItem(section.bookmark.title)
      else if (section.bookmark) parent = sheet.outline.addItem(section.bookmark.title)
    }
  for (const {name, mediaType, file} of book.attachments)
    sheet.file(bufferOf(files[file] ?? new Uint8Array()), {name, type: mediaType})
  for (const digit of '0123456789') {
    sheet.addPage({size: [widthOf(sheet, digit, types.pageNumber), band], margin: 0})
    write(sheet, digit, types.pageNumber, 0, 0)
  }
  progress(0.8)
  return assemble(await openPdf(await bytesOf(sheet)), leaves)
}

/** What is printed for a section, and the `count` of page numbers that it takes. */
async function pagesOf(sheet: Sheet, {content, instead}: Section, files: Uint8Array[]) {
  const text = 'blocks' in content ? paginate(sheet, content.blocks) : []
  const count = 'blocks' in content ? text.length : 'pages' in content ? content.pages : 1
  const printed = async (): Promise<Content[]> => {
    if (instead) return paginate(sheet, instead).map((lines) => ({lines}))
    if ('blocks' in content) return text.map((lines) => ({lines}))
    const bytes = files['pdf' in content ? content.pdf : content.picture] ?? new Uint8Array()
    if ('picture' in content) return [{picture: bytes}]
    return drawingsOf(await openPdf(bytes)).map((drawing) => ({drawing}))
  }
  return {count, pages: await printed()}
}

function addBands(sheet: Sheet, {footer, mark}: Section, pageWord: string): void {
  const {width, height} = sheet.page
  const foot = height - band
  if (mark)
    for (const y of [18, foot]) write(sheet, mark, types.mark, (width - widthOf(sheet, mark, types.mark)) / 2, y)
  if (footer === undefined) return
  const room = mark ? width / 2 - 2 * side : width - 4 * side
  write(sheet, shortened(sheet, footer, types.footer, room), types.footer, side, foot + 3)
  const word = width - side - numberWidth - widthOf(sheet, `${pageWord} `, types.pageNumber)
  write(sheet, pageWord, types.pageNumber, word, foot)
}
