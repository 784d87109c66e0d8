// Converts a line of a document to Word runs, which are stretches of text with the same formatting.
import {type IFloating, ImageRun, OnOffElement, type ParagraphChild, Tab, TextRun, UnderlineType} from 'docx'
import {type DocumentElement, type DocumentNode, hasClass} from '../elements.ts'
import {measurePicture} from '../emblem/picture.ts'
import {fontSizes} from '../page-setup.ts'
import {currentWordFont} from './word-font.ts'

/** How white space in a template is treated: `lines` keeps the line ends a person typed, `all` keeps the spaces too. */
type WhiteSpaceMode = 'collapsed' | 'lines' | 'all'

export type RunStyle = {size: number; bold?: boolean; white?: WhiteSpaceMode}

/** Text in one style, a gap filled by a tab, or a picture. */
type Piece = {text: string; bold: boolean; size: number} | {tab: 'plain' | 'dotted'; size: number} | {picture: string}

/** Marks numbers as English, because LibreOffice may break a line between any two digits of a number marked as Thai. */
const notThai = {value: 'en-US', bidirectional: 'en-US'}

const number = /([(“]?[\d๐-๙](?:[\d๐-๙,./:–-]*[\d๐-๙])?[)”%]?)/

/**
 * A run of Thai text, marked as complex script including its digits and Latin letters, as Word does with typed Thai.
 */
class ThaiRun extends TextRun {
  constructor(options: {text: string; bold: boolean; size: number}, isNumber: boolean) {
    super({...options, sizeComplexScript: options.size, font: currentWordFont(), ...(isNumber && {language: notThai})})
    this.properties.push(new OnOffElement('w:cs'))
  }
}

/** The lines of an element's content. Empty lines at its edges come from the template and are dropped. */
export function toWordLines(nodes: readonly DocumentNode[], manner: RunStyle): ParagraphChild[][] {
  const lines: Piece[][] = [[]]
  for (const piece of pieces(nodes, manner)) {
    if (!('text' in piece)) {
      lines.at(-1)?.push(piece)
      continue
    }
    for (const [at, text] of piece.text.split('\n').entries()) {
      if (at > 0) lines.push([])
      lines.at(-1)?.push({...piece, text})
    }
  }
  return lines.map((line) => trimLine(line, manner).flatMap(pieceToRuns))
}

function pieces(nodes: readonly DocumentNode[], manner: RunStyle): Piece[] {
  return nodes.flatMap((node) =>
    typeof node === 'string'
      ? [{text: normaliseWhiteSpace(node, manner), bold: manner.bold === true, size: manner.size}]
      : elementToPieces(node, manner),
  )
}

/** Characters that XML cannot hold; Word does not open a file that contains them. */
const unwritable = /[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu

/** Matches an overlong blank for a handwritten name. It is shortened so that it fits half a page in any typeface. */
const longBlank = / {33,}/g

function normaliseWhiteSpace(typed: string, {white = 'collapsed'}: RunStyle): string {
  const text = typed.replace(unwritable, '').toWellFormed()
  if (white === 'all') return text.replace(longBlank, ' '.repeat(32))
  return white === 'lines' ? text.replace(/[ \t]+/g, ' ') : text.replace(/[ \t\r\n]+/g, ' ')
}

function elementToPieces(node: DocumentElement, manner: RunStyle): Piece[] {
  const inner = (more: Partial<RunStyle> = {}) => pieces(node.children, {...manner, ...more})
  const textPiece = (text: string): Piece => ({text, bold: manner.bold === true, size: manner.size})
  switch (node.tag) {
    case 'br':
      return [textPiece('\n')]
    case 'img':
      return [{picture: node.attributes.src ?? ''}]
    case 'strong':
      return inner({bold: true, ...(hasClass(node, 'memo-label') ? {size: fontSizes.label} : {})})
    case 'span':
      if (hasClass(node, 'memo-blank')) return [{tab: 'dotted', size: manner.size}]
      if (hasClass(node, 'under')) return [textPiece('\n'), ...inner({bold: false})]
      return hasClass(node, 'slip-choice') ? [...inner(), textPiece('     ')] : inner()
    default:
      throw new Error(`A line of a paper cannot hold <${node.tag}>`)
  }
}

/** Converts elements to Word runs on one line, separated by tabs. */
export const toTabSeparatedRuns = (nodes: readonly DocumentNode[], manner: RunStyle): ParagraphChild[] =>
  nodes
    .filter((node) => typeof node !== 'string')
    .flatMap((node, at) => [
      ...(at > 0 ? pieceToRuns({tab: 'plain', size: manner.size}) : []),
      ...toWordLines(node.children, manner).flatMap((line, row) =>
        row > 0 ? [new TextRun({break: 1}), ...line] : line,
      ),
    ])

function trimLine(line: Piece[], {white}: RunStyle): Piece[] {
  if (white === 'all') return line
  const shown = line.filter((piece) => !('text' in piece) || piece.text !== '')
  const first = shown[0]
  const last = shown.at(-1)
  if (first && 'text' in first) first.text = first.text.trimStart()
  if (last && 'text' in last) last.text = last.text.trimEnd()
  return shown.filter((piece) => !('text' in piece) || piece.text !== '')
}

const thai = /[\u0e01-\u0e5b]/

function pieceToRuns(piece: Piece): ParagraphChild[] {
  if ('picture' in piece) return [buildQrImageRun(piece.picture)]
  if ('tab' in piece) {
    const dotted = piece.tab === 'dotted' && {underline: {type: UnderlineType.DOTTED}}
    return [new TextRun({children: [new Tab()], size: piece.size, font: currentWordFont(), ...dotted})]
  }
  if (!thai.test(piece.text)) return [new TextRun({...piece, sizeComplexScript: piece.size, font: currentWordFont()})]
  return piece.text.split(number).flatMap((text, at) => (text ? [new ThaiRun({...piece, text}, at % 2 === 1)] : []))
}

/** The side length of a QR code in pixels: 28 mm at 96 dpi. */
const qrSide = 106

export function buildQrImageRun(source: string, side = qrSide, floating?: IFloating): ParagraphChild {
  const data = /^data:image\/gif;base64,(.+)$/.exec(source)?.[1]
  if (data === undefined) throw new Error('A paper holds pictures as data, GIF only')
  return new ImageRun({
    type: 'gif',
    data: Buffer.from(data, 'base64'),
    transformation: {width: side, height: side},
    ...(floating && {floating}),
    altText: {name: 'QR', description: 'QR'},
  })
}

/** A pixel at 96 dots an inch, in twentieths of a point. */
const pixel = 15

/** Builds the Word image of the office's emblem, keeping its aspect ratio. `height` is in twentieths of a point. */
export function buildEmblemImageRun(
  {attributes: {src = '', alt = ''}}: DocumentElement,
  height: number,
): ParagraphChild {
  const data = Buffer.from(src.slice(src.indexOf(',') + 1), 'base64')
  const picture = measurePicture(data)
  if (!picture) throw new Error('An emblem must be a PNG or JPEG picture, given as data')
  return new ImageRun({
    type: picture.type,
    data,
    transformation: {width: (height / pixel) * (picture.width / picture.height), height: height / pixel},
    altText: {name: alt, description: alt},
  })
}
