// Draws filled-in form fields and comments that have no appearance stream in their PDF. The drawing functions use page
// coordinates, and return false if they cannot draw an annotation faithfully.
import {PDFBool, PDFDict, PDFName} from '@cantoo/pdf-lib'
import {canTypesetText} from './fonts.ts'
import {
  getAppearanceStream,
  getPdfEntry,
  type PdfBox,
  type PdfEntry,
  pdfName,
  readPdfBox,
  readPdfList,
  readPdfNumber,
  readPdfNumbers,
  readPdfString,
} from './objects.ts'
import {drawTextLine, measureTextWidth, type PdfKitDocument, wrapPdfText} from './typeset.ts'

export const getAnnotationSubtype = (annotation: PDFDict): string => readPdfString(getPdfEntry(annotation, 'Subtype'))

const maxParents = 30
const fieldFlags = {multiline: 1 << 12, password: 1 << 13, radio: 1 << 15, button: 1 << 16, comb: 1 << 24}

/** Looks up a form field's entry, falling back to the field's parents and finally to `form`. */
function getInheritedEntry(field: PdfEntry, key: string, form?: PdfEntry): PdfEntry {
  let owner = field
  for (let up = 0; up < maxParents && owner && !getPdfEntry(owner, key); up += 1) owner = getPdfEntry(owner, 'Parent')
  return getPdfEntry(owner ?? form, key)
}

const hasFlag = (field: PDFDict, flag: keyof typeof fieldFlags) =>
  ((readPdfNumber(getInheritedEntry(field, 'Ff')) ?? 0) & fieldFlags[flag]) !== 0

const isInGroup = (field: PDFDict) =>
  !getPdfEntry(field, 'T') && readPdfList(getPdfEntry(field, 'Parent', 'Kids')).length > 1

/**
 * Whether the form sets `NeedAppearances`. Programs that fill in a form often update only its values and set this flag.
 */
const hasStaleAppearances = (form: PdfEntry) => getPdfEntry(form, 'NeedAppearances') === PDFBool.True

/** Sets a checkbox's appearance state (`AS`) to match its value. */
export function syncAppearanceState(annotation: PDFDict, form: PdfEntry): void {
  const value = getInheritedEntry(annotation, 'V')
  const looks = getPdfEntry(annotation, 'AP', 'N')
  if (!value || !(looks instanceof PDFDict) || (getPdfEntry(annotation, 'AS') && !hasStaleAppearances(form))) return
  const state = value instanceof PDFName ? value : pdfName(readPdfString(value))
  if (looks.has(state) || state === pdfName('Off')) annotation.set(pdfName('AS'), state)
  // The field's value is not one of this button's states. In a group of buttons, that means another one is selected, so
  // show this one as off.
  else if (isInGroup(annotation)) annotation.set(pdfName('AS'), pdfName('Off'))
}

export function needsAppearanceStream(annotation: PDFDict, form: PdfEntry): boolean {
  const kind = getAnnotationSubtype(annotation)
  const look = getAppearanceStream(annotation)
  if (kind !== 'Widget') return !look && kind !== 'Link' && kind !== 'Popup'
  if (!look) return ['V', 'AS', 'MK'].some((key) => getInheritedEntry(annotation, key))
  if (!['Tx', 'Ch'].includes(readPdfString(getInheritedEntry(annotation, 'FT'))) || !getInheritedEntry(annotation, 'V'))
    return false
  // If the field has a value but its stored appearance draws no text, the appearance dates from before the form was
  // filled in and must be redrawn.
  return (
    hasStaleAppearances(form) ||
    (fieldText(annotation) !== '' && !/[^(<][)>]\s*Tj|TJ|Do|['"]/.test(readPdfString(look)))
  )
}

/**
 * Draws an annotation alone on a new page of the same size as its original page. Returns false if it cannot be drawn
 * faithfully.
 */
export function drawAnnotationAppearance(
  sheet: PdfKitDocument,
  annotation: PDFDict,
  form: PdfEntry,
  [left, bottom, right, top]: PdfBox,
): boolean {
  sheet.addPage({size: [right - left, top - bottom], margin: 0}).transform(1, 0, 0, -1, -left, top)
  sheet.opacity(readPdfNumber(getPdfEntry(annotation, 'CA')) ?? 1).lineWidth(getBorderWidth(annotation))
  if (getPdfEntry(annotation, 'BS', 'S') === pdfName('D')) sheet.dash(3, {})
  const kind = getAnnotationSubtype(annotation)
  if (['Highlight', 'Underline', 'Squiggly', 'StrikeOut'].includes(kind)) return drawMarkup(sheet, annotation)
  if (['Ink', 'Line', 'PolyLine', 'Polygon'].includes(kind)) return drawStrokes(sheet, annotation)
  const box = readPdfBox(getPdfEntry(annotation, 'Rect'))
  if (!box) return true
  if (kind === 'Widget') return drawField(sheet, annotation, form, box)
  if (kind === 'FreeText') return drawFreeText(sheet, annotation, box)
  const colour = colourAt(annotation, 'C')
  const fill = colourAt(annotation, 'IC')
  if (kind === 'Text')
    drawFrame(sheet, annotation, [box[0], box[3] - 16, box[0] + 16, box[3]], 'gray', colour ?? 'yellow')
  else if (kind === 'Square' || kind === 'Circle') drawFrame(sheet, annotation, box, colour ?? fill ?? 'black', fill)
  else return false
  return true
}

const getBorderWidth = (annotation: PDFDict): number =>
  readPdfNumber(getPdfEntry(annotation, 'BS', 'W')) ?? readPdfNumbers(getPdfEntry(annotation, 'Border'))[2] ?? 1

/** Converts grey, RGB or CMYK components to a hex colour. Returns null (transparent) if there are none. */
function toHexColour(parts: readonly number[]): string | null {
  const [first, second = first, third = first, black] = parts
  if (first === undefined) return null
  const rgb = [first, second, third].map((part = 0) => (black === undefined ? part : (1 - part) * (1 - black)))
  return `#${Buffer.from(Uint8ClampedArray.from(rgb, (part) => part * 255)).toString('hex')}`
}

const colourAt = (annotation: PDFDict, ...path: string[]) =>
  toHexColour(readPdfNumbers(getPdfEntry(annotation, ...path)))

type Point = [x: number, y: number]

const readPoints = (entry: PdfEntry): Point[] =>
  readPdfNumbers(entry).flatMap((x, at, all): Point[] => (at % 2 === 0 ? [[x, all[at + 1] ?? 0]] : []))

const interpolatePoint = (a: Point, b: Point, part: number): Point => [
  a[0] + (b[0] - a[0]) * part,
  a[1] + (b[1] - a[1]) * part,
]

function trace(sheet: PdfKitDocument, points: readonly Point[]): PdfKitDocument {
  if (points[0]) sheet.moveTo(...points[0])
  for (const point of points) sheet.lineTo(...point)
  return sheet
}

function drawFrame(
  sheet: PdfKitDocument,
  annotation: PDFDict,
  box: PdfBox,
  line: string | null,
  fill: string | null,
): void {
  const border = getBorderWidth(annotation)
  const [x, y] = interpolatePoint([box[0], box[1]], [box[2], box[3]], 0.5)
  const width = box[2] - box[0] - border
  const height = box[3] - box[1] - border
  const outline = () =>
    getAnnotationSubtype(annotation) === 'Circle' || hasFlag(annotation, 'radio')
      ? sheet.ellipse(x, y, width / 2, height / 2)
      : sheet.rect(x - width / 2, y - height / 2, width, height)
  if (fill) {
    sheet.fillColor(fill)
    outline().fill()
  }
  if (line && border > 0) {
    sheet.strokeColor(line)
    outline().stroke()
  }
}

function drawMarkup(sheet: PdfKitDocument, annotation: PDFDict): boolean {
  const kind = getAnnotationSubtype(annotation)
  const colour = colourAt(annotation, 'C') ?? (kind === 'Highlight' ? 'yellow' : 'black')
  const corners = readPoints(getPdfEntry(annotation, 'QuadPoints'))
  sheet.lineWidth(1).fillColor(colour).strokeColor(colour)
  for (let at = 0; at + 4 <= corners.length; at += 4) {
    const [a, b, c, d] = corners.slice(at, at + 4) as [Point, Point, Point, Point]
    // Detect the order of the four corners. Most PDF software writes top left, top right, bottom left, bottom right (a
    // Z shape). The PDF standard instead goes anticlockwise from the bottom left.
    const isZ = (b[0] - a[0]) * (d[0] - c[0]) + (b[1] - a[1]) * (d[1] - c[1]) > 0
    const [topLeft, topRight, right, left] = isZ ? ([a, b, d, c] as const) : ([d, c, b, a] as const)
    const height = kind === 'StrikeOut' ? 0.5 : 0.05
    if (kind === 'Highlight') trace(sheet, [topLeft, topRight, right, left]).fill()
    else trace(sheet, [interpolatePoint(left, topLeft, height), interpolatePoint(right, topRight, height)]).stroke()
  }
  return corners.length >= 4
}

function drawStrokes(sheet: PdfKitDocument, annotation: PDFDict): boolean {
  const line = readPoints(getPdfEntry(annotation, 'L') ?? getPdfEntry(annotation, 'Vertices'))
  const strokes = line.length > 0 ? [line] : readPdfList(getPdfEntry(annotation, 'InkList')).map(readPoints)
  const fill = colourAt(annotation, 'IC')
  sheet.lineCap('round').lineJoin('round')
  sheet.strokeColor(colourAt(annotation, 'C') ?? 'black')
  if (getAnnotationSubtype(annotation) === 'Polygon') {
    if (fill) trace(sheet.fillColor(fill), line).fill()
    line.push(...line.slice(0, 1))
  }
  for (const points of strokes) if (points.length > 0) trace(sheet, points).stroke()
  for (const [at, ending] of readPdfList(getPdfEntry(annotation, 'LE')).map(readPdfString).entries()) {
    if (ending === 'None') continue
    const [tip, from] = at === 0 ? line : line.toReversed()
    if (!tip || !from || !['OpenArrow', 'ClosedArrow'].includes(ending)) return false
    const angle = Math.atan2(from[1] - tip[1], from[0] - tip[0])
    const barb = (turn: number): Point => [tip[0] + 10 * Math.cos(angle + turn), tip[1] + 10 * Math.sin(angle + turn)]
    trace(sheet, [barb(0.5), tip, barb(-0.5)]).stroke()
  }
  return strokes.length > 0 && getPdfEntry(annotation, 'Cap') !== PDFBool.True
}

function drawFreeText(sheet: PdfKitDocument, annotation: PDFDict, box: PdfBox): boolean {
  const text = readPdfString(getPdfEntry(annotation, 'Contents'))
  const {colour} = readTextStyle(annotation)
  const fill = colourAt(annotation, 'C')
  // The annotation's `C` entry is normally its background colour, but some PDF editors store the text colour there.
  // Skip the background if both colours are equal, or the text would be invisible.
  drawFrame(sheet, annotation, box, colour, fill === colour ? null : fill)
  // Callout arrows and text stored only as rich text are not drawn.
  const isPlain = !getPdfEntry(annotation, 'CL') && (text !== '' || !getPdfEntry(annotation, 'RC'))
  return drawText(sheet, text, box, {...readTextStyle(annotation), wraps: true}) && isPlain
}

function fieldText(field: PDFDict): string {
  const options = readPdfList(getInheritedEntry(field, 'Opt')).map((option) => readPdfList(option).map(readPdfString))
  const values = readPdfList(getInheritedEntry(field, 'V')).map(readPdfString)
  const text = values.map((value) => options.find(([key]) => key === value)?.[1] ?? value).join('\n')
  return hasFlag(field, 'password') ? '*'.repeat(text.length) : text
}

function drawField(sheet: PdfKitDocument, field: PDFDict, form: PdfEntry, box: PdfBox): boolean {
  drawFrame(sheet, field, box, colourAt(field, 'MK', 'BC'), colourAt(field, 'MK', 'BG'))
  const style = readTextStyle(field, form)
  if (getInheritedEntry(field, 'FT') !== pdfName('Btn')) return drawText(sheet, fieldText(field), box, style)
  const centred = {...style, align: 0.5}
  const caption = readPdfString(getPdfEntry(field, 'MK', 'CA'))
  if (hasFlag(field, 'button')) return drawText(sheet, caption, box, centred)
  const state = readPdfString(getPdfEntry(field, 'AS'))
  const value = readPdfString(getInheritedEntry(field, 'V'))
  if (['', 'Off'].includes(isInGroup(field) ? state || value : value || state)) return true
  // The boxes of a group share one value, so only a box's own state (`AS`) says whether it is the selected one. If that
  // is missing, the box cannot be drawn.
  if (isInGroup(field) && state === '') return false
  // The caption is a ZapfDingbats character, in which '8' is a cross.
  return drawText(sheet, caption === '8' ? '✘' : hasFlag(field, 'radio') ? '●' : '✔', box, centred)
}

/**
 * Reads an annotation's text style. `align` is 0 for left, 0.5 for centre and 1 for right. `cells` is the number of
 * one-letter boxes in a comb field.
 */
function readTextStyle(annotation: PDFDict, form?: PdfEntry) {
  const operators = readPdfString(getInheritedEntry(annotation, 'DA', form))
  const colour = /((?:[\d.]+\s+){1,4})(?:g|rg|k)\b/.exec(operators)?.[1] ?? '0'
  return {
    size: Number(/([\d.]+)\s+Tf/.exec(operators)?.[1]) || 12,
    colour: toHexColour(colour.trim().split(/\s+/).map(Number)) ?? 'black',
    align: (readPdfNumber(getInheritedEntry(annotation, 'Q', form)) ?? 0) / 2,
    turn: readPdfNumber(getPdfEntry(annotation, 'MK', 'R') ?? getPdfEntry(annotation, 'Rotate')) ?? 0,
    wraps: hasFlag(annotation, 'multiline'),
    cells: hasFlag(annotation, 'comb') ? (readPdfNumber(getInheritedEntry(annotation, 'MaxLen')) ?? 0) : 0,
  }
}

const minSize = 4
const leading = 1.3

/** Draws text in a box, shrinking it until it fits, because Mukda's font differs from the file's. */
function drawText(sheet: PdfKitDocument, typed: string, box: PdfBox, style: ReturnType<typeof readTextStyle>): boolean {
  const text = typed.replace(/\r\n?/g, '\n').trimEnd()
  if (text === '') return true
  const {colour, align, turn, wraps, cells} = style
  const sides: Point = [box[2] - box[0], box[3] - box[1]]
  const [width = 0, height = 0] = turn % 180 === 0 ? sides : sides.toReversed()
  const room = width - 4
  // PDFKit positions text from the top of the page.
  const origin: Point = [(box[0] + box[2]) / 2, sheet.page.height - (box[1] + box[3]) / 2]
  const left = origin[0] - width / 2
  sheet.transform(1, 0, 0, -1, 0, sheet.page.height).rotate(-turn, {origin})
  for (let size = Math.min(style.size, height / leading); size >= minSize; size *= 0.92) {
    const type = {font: 'regular', size, colour} as const
    const lines = wrapPdfText(sheet, text, type, wraps ? room : Number.POSITIVE_INFINITY)
    const free = height - lines.length * size * leading
    if (free < -1 || lines.some((line) => measureTextWidth(sheet, line, type) > room + 1)) continue
    const top = origin[1] - height / 2 + (wraps ? 0 : free / 2)
    const letters = text.match(/.\p{M}*/gu) ?? []
    if (letters.length <= cells)
      for (const [at, letter] of letters.entries())
        drawTextLine(
          sheet,
          letter,
          type,
          left + ((at + 0.5) * width) / cells - measureTextWidth(sheet, letter, type) / 2,
          top,
        )
    else
      for (const [at, line] of lines.entries())
        drawTextLine(
          sheet,
          line,
          type,
          left + 2 + (room - measureTextWidth(sheet, line, type)) * align,
          top + at * size * leading,
        )
    return lines.every(canTypesetText)
  }
  return false
}
