// Sets Thai text on A4 pages. PDFKit shapes the letters, but breaks lines only at spaces, which Thai does not put between words.
import {readFileSync} from 'node:fs'
import {buffer} from 'node:stream/consumers'
import {create} from 'fontkit'
import PdfKit from 'pdfkit'
import {a4, type Block, band, type Style, sizeFor} from './book.ts'

export type Sheet = PDFKit.PDFDocument

/** Opened once for all sheets, since reading a font's tables takes longer than setting a page. */
const fontFile = (name: string) =>
  create(readFileSync(new URL(import.meta.resolve(`@expo-google-fonts/sarabun/${name}`)))) as unknown as Buffer
const fonts = {regular: fontFile('400Regular/Sarabun_400Regular.ttf'), bold: fontFile('700Bold/Sarabun_700Bold.ttf')}

export function newSheet(options: PDFKit.PDFDocumentOptions = {}): Sheet {
  const sheet = new PdfKit({autoFirstPage: false, lang: 'th', pdfVersion: '1.7', ...options})
  return sheet.registerFont('regular', fonts.regular).registerFont('bold', fonts.bold)
}

export function bytesOf(sheet: Sheet): Promise<Buffer> {
  sheet.end()
  return buffer(sheet)
}

export const bufferOf = (bytes: Uint8Array) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)

/** A page with the picture, turned as its camera noted. @throws Error if it is no JPEG or PNG */
export function addPicture(sheet: Sheet, bytes: Uint8Array): void {
  const fit: [number, number] = [a4.width - 2 * band, a4.height - 2 * band]
  sheet.addPage({size: sizeFor(false), margin: 0})
  sheet.image(bufferOf(bytes), band, band, {fit, align: 'center', valign: 'center'})
}

export type Type = {font: keyof typeof fonts; size: number; colour?: string}
type Look = Type & {before: number; indent?: number; centred?: true; keepsNext?: true}

const looks: Record<Style, Look> = {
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

/** Sara am is a ring and a stroke. The font puts a tone mark above the ring only if the ring comes first. */
const shaped = (text: string) => text.replace(/([\u0e48-\u0e4b]?)\u0e33/g, '\u0e4d$1\u0e32')

export const widthOf = (sheet: Sheet, text: string, {font, size}: Type): number =>
  sheet.font(font).fontSize(size).widthOfString(shaped(text))

/** Draws one line. Thai is also given as it was typed, for searching and copying. */
export function write(sheet: Sheet, text: string, type: Type, x: number, y: number): void {
  sheet
    .font(type.font)
    .fontSize(type.size)
    .fillColor(type.colour ?? 'black')
  const isThai = /\p{Script=Thai}/u.test(text)
  if (isThai) sheet.markContent('Span', {actual: text})
  sheet.text(shaped(text), x, y, {lineBreak: false})
  if (isThai) sheet.endMarkedContent()
}

const words = new Intl.Segmenter('th', {granularity: 'word'})
const letters = new Intl.Segmenter('th', {granularity: 'grapheme'})
const segments = (by: Intl.Segmenter, text: string) => Array.from(by.segment(text), ({segment}) => segment)

/** Breaks between words, and inside one only if it is wider than a line. */
export function linesOf(sheet: Sheet, text: string, type: Type, most: number): string[] {
  const lines: string[] = []
  for (const paragraph of text.replaceAll('\t', '    ').split('\n')) {
    const pieces = segments(words, paragraph).flatMap((word) =>
      widthOf(sheet, word, type) > most ? segments(letters, word) : word,
    )
    let line = ''
    let used = 0
    for (const piece of pieces) {
      const needs = widthOf(sheet, piece, type)
      if (used + needs > most && line !== '' && !/^[\s.,)ๆฯ]$/.test(piece)) {
        lines.push(line.trimEnd())
        line = ''
        used = 0
      }
      line += piece
      used += needs
    }
    lines.push(line.trimEnd())
  }
  return lines
}

/** The beginning of a text that fits on one line. */
export function shortened(sheet: Sheet, text: string, type: Type, most: number): string {
  const [first = '', second] = linesOf(sheet, text, type, most)
  return second === undefined ? first : `${first}…`
}

export type Line = {text: string; look: Look; y: number; pageOf: string | undefined}

/** The lines of each page. */
export function paginate(sheet: Sheet, blocks: readonly Block[]): Line[][] {
  const pages: Line[][] = []
  let y = margin.top
  for (const {style, text, pageOf} of blocks) {
    const look = looks[style]
    const height = look.size * leading
    const lines = linesOf(sheet, text, look, width - (look.indent ?? 0) - (pageOf ? numberWidth : 0))
    y += look.before
    if (pages.length === 0) pages.push([])
    for (const [at, line] of lines.entries()) {
      if (y + height * (look.keepsNext ? 3 : 1) > a4.height - margin.bottom) {
        pages.push([])
        y = margin.top
      }
      pages.at(-1)?.push({text: line, look, y, pageOf: at === lines.length - 1 ? pageOf : undefined})
      y += height
    }
  }
  return pages
}

/** `pageOf` gives the number of a section's first page. */
export function drawLines(sheet: Sheet, lines: readonly Line[], pageOf: (id: string) => number): void {
  for (const {text, look, y, pageOf: target} of lines) {
    const left = look.centred ? (a4.width - widthOf(sheet, text, look)) / 2 : margin.left + (look.indent ?? 0)
    if (text !== '') write(sheet, text, look, left, y)
    if (target === undefined) continue
    const number = String(pageOf(target))
    const right = margin.left + width - widthOf(sheet, number, look)
    const base = y + look.size * 1.05
    sheet.moveTo(left + widthOf(sheet, text, look) + 6, base).lineTo(right - 6, base)
    sheet.lineWidth(0.5).dash(1, {space: 3}).stroke('#888888')
    write(sheet, number, look, right, y)
    sheet.goTo(left, y, margin.left + width - left, look.size * leading, target)
  }
}
