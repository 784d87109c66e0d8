// Lays out Thai text on A4 pages. PDFKit shapes the letters, but breaks lines only at spaces, which Thai does not put
// between words.
import PdfKit from 'pdfkit'
import {parseBlocksIfTextHasTabs, splitWords, type TableBlock, wrapText} from '#thai'
import {a4, a4PageSize, headerFooterHeight, type PdfParagraph, type PdfTextStyle} from './book.ts'
import {decomposeSaraAm, pdfFonts, splitIntoFontRuns} from './fonts.ts'

export type PdfKitDocument = PDFKit.PDFDocument

export function createPdfKitDocument(options: PDFKit.PDFDocumentOptions = {}): PdfKitDocument {
  // Without `font`, PDFKit would load Helvetica for every document.
  const sheet = new PdfKit({autoFirstPage: false, font: '', lang: 'th', pdfVersion: '1.7', ...options})
  for (const [name, font] of Object.entries(pdfFonts)) sheet.registerFont(name, font as unknown as Buffer)
  return sheet
}

export async function finishPdfDocument(sheet: PdfKitDocument): Promise<Buffer> {
  sheet.end()
  return Buffer.concat(await Array.fromAsync(sheet as AsyncIterable<Buffer>))
}

export const asNodeBuffer = (bytes: Uint8Array) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)

/**
 * Adds a page with a picture, rotated according to its EXIF orientation.
 * @throws Error if it is not a JPEG or PNG
 */
export function addPicture(sheet: PdfKitDocument, bytes: Uint8Array): void {
  const fit: [number, number] = [a4.width - 2 * headerFooterHeight, a4.height - 2 * headerFooterHeight]
  sheet.addPage({size: a4PageSize(false), margin: 0})
  sheet.image(asNodeBuffer(bytes), headerFooterHeight, headerFooterHeight, {fit, align: 'center', valign: 'center'})
}

export type FontStyle = {font: keyof typeof pdfFonts; size: number; colour?: string}
type ParagraphStyle = FontStyle & {before: number; indent?: number; centred?: true; keepsNext?: true}

const paragraphStyles: Record<PdfTextStyle, ParagraphStyle> = {
  title: {font: 'bold', size: 22, before: 190, centred: true},
  subtitle: {font: 'regular', size: 15, before: 12, centred: true},
  heading: {font: 'bold', size: 16, before: 6, keepsNext: true},
  label: {font: 'bold', size: 12.5, before: 14, keepsNext: true},
  text: {font: 'regular', size: 12.5, before: 4},
  note: {font: 'regular', size: 11, before: 6, colour: '#444444'},
  entry: {font: 'regular', size: 12.5, before: 4, indent: 14},
  subentry: {font: 'regular', size: 11, before: 0, indent: 38},
}

const margin = {left: 85, right: 57, top: 62, bottom: 62}
const width = a4.width - margin.left - margin.right
const numberWidth = 36
const leading = 1.6

export const measureTextWidth = (sheet: PdfKitDocument, text: string, {font, size}: FontStyle): number =>
  splitIntoFontRuns(text, font).reduce(
    (sum, run) => sum + sheet.font(run.font).fontSize(size).widthOfString(decomposeSaraAm(run.text)),
    0,
  )

/** Draws one line of text. Thai is also stored in its original form as `ActualText`, for searching and copying. */
export function drawTextLine(sheet: PdfKitDocument, text: string, type: FontStyle, x: number, y: number): void {
  sheet.fontSize(type.size).fillColor(type.colour ?? 'black')
  const runs = splitIntoFontRuns(text, type.font)
  const base = y + (type.size * pdfFonts.regular.ascent) / pdfFonts.regular.unitsPerEm
  const isThai = /\p{Script=Thai}/u.test(text)
  if (isThai) sheet.markContent('Span', {actual: runs.map((run) => run.text).join('')})
  let left = x
  for (const run of runs) {
    sheet.font(run.font).text(decomposeSaraAm(run.text), left, base, {lineBreak: false, baseline: 'alphabetic'})
    if (run !== runs.at(-1)) left += sheet.widthOfString(decomposeSaraAm(run.text))
  }
  if (isThai) sheet.endMarkedContent()
}

export const wrapPdfText = (sheet: PdfKitDocument, text: string, type: FontStyle, maxWidth: number): string[] =>
  wrapText(text, maxWidth, (piece) => measureTextWidth(sheet, piece, type))

/** Truncates a text to one line, adding an ellipsis if anything is cut. */
export function truncateToWidth(sheet: PdfKitDocument, text: string, type: FontStyle, maxWidth: number): string {
  const [first = '', second] = wrapPdfText(sheet, text, type, maxWidth)
  return second === undefined ? first : `${first}…`
}

/** One text line of a table row. `opens` marks the row's first line, and `closes` its last. */
type RowLine = {cells: {text: string; width: number; number: boolean}[]; opens: boolean; closes: boolean}

export type PositionedLine = {text: string; look: ParagraphStyle; y: number; pageOf?: string | undefined; row?: RowLine}

/**
 * A line of text that has not been placed on a page yet. A new page is started unless there is room for `needs` lines.
 * For a line in a table, `head` is the header to repeat on the new page.
 */
type UnplacedLine = Omit<PositionedLine, 'y'> & {before?: number; needs?: number; head?: Omit<PositionedLine, 'y'>[]}

/** Lays out text blocks and returns the lines of each page. */
export function paginateBlocks(sheet: PdfKitDocument, blocks: readonly PdfParagraph[]): PositionedLine[][] {
  const pages: PositionedLine[][] = blocks.length > 0 ? [[]] : []
  let y = margin.top
  for (const {before = 0, needs = 1, head = [], ...line} of blocks.flatMap((block) => blockLines(sheet, block))) {
    const height = line.look.size * leading
    y += before
    const isFull = y + height * needs > a4.height - margin.bottom
    if (isFull) {
      pages.push([])
      y = margin.top
    }
    for (const each of isFull ? [...head, line] : [line]) {
      pages.at(-1)?.push({...each, y})
      y += height
    }
  }
  return pages
}

function blockLines(sheet: PdfKitDocument, {style, text, pageOf}: PdfParagraph): UnplacedLine[] {
  const look = paragraphStyles[style]
  if (style !== 'text' || pageOf) return textLines(sheet, text, look, pageOf)
  return parseBlocksIfTextHasTabs(text).flatMap((block) => {
    if (block.kind === 'table') return tableLines(sheet, block)
    if (block.kind === 'text') return textLines(sheet, block.text, look)
    return block.items.flatMap((item) =>
      textLines(sheet, `${item.marker} ${item.text}`, {...look, indent: 14 * item.depth}),
    )
  })
}

const textLines = (sheet: PdfKitDocument, text: string, look: ParagraphStyle, pageOf?: string): UnplacedLine[] =>
  wrapPdfText(sheet, text, look, width - (look.indent ?? 0) - (pageOf ? numberWidth : 0)).map((line, at, all) => ({
    text: line,
    look,
    pageOf: at === all.length - 1 ? pageOf : undefined,
    before: at === 0 ? look.before : 0,
    needs: look.keepsNext ? 3 : 1,
  }))

/**
 * Table layout settings. `padding` and `maxWord` are multiples of the font size. A row with more than `maxLines` lines
 * may be split across pages.
 */
const table = {size: 11, minSize: 5, padding: 0.4, maxWord: 12, maxLines: 8}

const total = (numbers: readonly number[]) => numbers.reduce((sum, each) => sum + each, 0)

/**
 * Calculates a table's font size and column widths. Each column first gets room for its longest word, in a smaller font
 * if necessary. Any remaining width is shared out in proportion to how much more each column would need to avoid
 * wrapping.
 */
function layOutColumns(sheet: PdfKitDocument, {head, rows}: TableBlock): {size: number; widths: number[]} {
  const columns = (rows[0] ?? []).map((_, at) => [head, ...rows].flatMap((row) => row[at]?.text.split('\n') ?? []))
  const widest = (texts: string[]) =>
    Math.max(...texts.map((text) => measureTextWidth(sheet, text, {font: 'bold', size: 1}))) + 2.5 * table.padding
  // Text without letters is not split, so a number keeps its sign and a date its year.
  const wordsOf = (text: string) => (/\p{L}/u.test(text) ? splitWords(text) : text)
  const minWidths = columns.map((texts) => Math.min(table.maxWord, widest(texts.flatMap(wordsOf))))
  const more = columns.map((texts, at) => Math.max(0.1, widest(texts) - (minWidths[at] ?? 0)))
  const scale = Math.min(table.size, width / total(minWidths))
  const share = Math.min(scale, (width - scale * total(minWidths)) / total(more))
  return {
    size: Math.max(table.minSize, scale),
    widths: minWidths.map((each, at) => each * scale + (more[at] ?? 0) * share),
  }
}

function tableLines(sheet: PdfKitDocument, block: TableBlock): UnplacedLine[] {
  const {size, widths} = layOutColumns(sheet, block)
  function rowLines(row: TableBlock['head'], font: FontStyle['font']): UnplacedLine[] {
    const look = {font, size, before: 0}
    const texts = row.map(({text}, column) =>
      wrapPdfText(sheet, text, look, (widths[column] ?? 0) - 2 * table.padding * size),
    )
    const length = Math.max(0, ...texts.map((lines) => lines.length))
    return Array.from({length}, (_, at) => {
      const cells = row.map(({number}, column) => ({
        text: texts[column]?.[at] ?? '',
        width: widths[column] ?? 0,
        number,
      }))
      return {text: '', look, row: {cells, opens: at === 0, closes: at === length - 1}}
    })
  }
  const head = rowLines(block.head, 'bold')
  const repeated = head.length > table.maxLines ? [] : head
  const body = block.rows.flatMap((row) =>
    rowLines(row, 'regular').map((line, at, {length}) => ({
      ...line,
      head: repeated,
      needs: at === 0 ? Math.min(length, table.maxLines) : 1,
    })),
  )
  const start = {before: 6, needs: repeated.length + (body[0]?.needs ?? 0)}
  return [...head, ...body].map((line, at) => (at === 0 ? {...line, ...start} : line))
}

function drawRow(sheet: PdfKitDocument, {cells, opens, closes}: RowLine, type: FontStyle, top: number): void {
  const bottom = top + type.size * leading
  const padding = table.padding * type.size
  const edges = [margin.left]
  let left = margin.left
  for (const {text, width, number} of cells) {
    const indent = number ? width - padding - measureTextWidth(sheet, text, type) : padding
    if (text !== '') drawTextLine(sheet, text, type, left + indent, top + type.size * 0.15)
    left += width
    edges.push(left)
  }
  sheet.lineWidth(0.5).undash().strokeColor('#888888')
  for (const x of edges) sheet.moveTo(x, top).lineTo(x, bottom)
  if (opens) sheet.moveTo(margin.left, top).lineTo(left, top)
  if (closes) sheet.moveTo(margin.left, bottom).lineTo(left, bottom)
  sheet.stroke()
}

/** Draws laid-out lines on the current page. `pageOf` returns the number of a section's first page, such as 5 or 5ก. */
export function drawLines(
  sheet: PdfKitDocument,
  lines: readonly PositionedLine[],
  pageOf: (id: string) => number | string,
): void {
  for (const {text, look, y, pageOf: target, row} of lines) {
    if (row) drawRow(sheet, row, look, y)
    const left = look.centred ? (a4.width - measureTextWidth(sheet, text, look)) / 2 : margin.left + (look.indent ?? 0)
    if (text !== '') drawTextLine(sheet, text, look, left, y)
    if (target === undefined) continue
    const number = String(pageOf(target))
    const right = margin.left + width - measureTextWidth(sheet, number, look)
    const base = y + look.size * 1.05
    sheet.moveTo(left + measureTextWidth(sheet, text, look) + 6, base).lineTo(right - 6, base)
    sheet.lineWidth(0.5).dash(1, {space: 3}).stroke('#888888')
    drawTextLine(sheet, number, look, right, y)
    sheet.goTo(left, y, margin.left + width - left, look.size * leading, target)
  }
}
