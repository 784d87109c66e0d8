// Follows the drawing instructions of a PDF page, to find where its characters and its filled areas are.
import {getResolvedPDFJS} from 'unpdf'
import type {PDFPageProxy} from 'unpdf/pdfjs'
import {black, unknownColour} from './colours.ts'

export type Point = [number, number]
export type Box = [left: number, bottom: number, right: number, top: number]
/** Closed polygons with their bounding box. The control points of a curve count as corners. */
export type Outline = {polygons: Point[][]; isEvenOdd: boolean; box: Box}
/** An area is what lies within all its outlines: its own and those that clip it. Only a solid colour is known. */
export type Area = {outlines: Outline[]; colour: string}
/** A character has a point in its lower and in its upper half, and is drawn after `areasBefore` areas. */
export type Character = {
  text: string
  points: Point[]
  /** The start of its baseline. */
  x: number
  y: number
  width: number
  size: number
  /** The smaller of its sizes across and up. */
  minSize: number
  font: Font
  /** The colour of its fill. */
  colour: string
  /** PDF's text rendering mode. */
  mode: number
  isTransparent: boolean
  /** Whether it is upright, and simply filled or thinly outlined in an ordinary font. */
  isPlain: boolean
  /** The `ActualText` that it shares with the other characters of its span. */
  span: {text: string} | undefined
  clips: Outline[]
  areasBefore: number
}
export type PageMarks = {characters: Character[]; areas: Area[]; strokes: {from: Point; to: Point; width: number}[]}

/** Begins the tag of marked content whose `ActualText` follows in hexadecimal UTF-8. */
export const actualTextTag = 'ActualText.'

type Glyph = {unicode: string; width: number; isSpace: boolean}
type Font = {fontMatrix?: number[]; vertical?: boolean; isType3Font?: boolean}

const identity = [1, 0, 0, 1, 0, 0]
const apply = ([a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: number[], x = 0, y = 0): Point => [
  a * x + c * y + e,
  b * x + d * y + f,
]
/** The number of coordinates after each of PDF.js's path commands: move, line, two kinds of curve, and close. */
const coordinateCounts = [2, 2, 6, 4, 0]
const closeCommand = 4
const rectangle = ([left = 0, bottom = 0, right = 1, top = 1]: Iterable<number>) =>
  [
    [0, left, bottom],
    [1, right, bottom],
    [1, right, top],
    [1, left, top],
  ].flat()

function toOutline(path: ArrayLike<number>, matrix: number[], isEvenOdd = false): Outline {
  const polygons: Point[][] = []
  let box: Box = [Infinity, Infinity, -Infinity, -Infinity]
  for (let at = 0; at < path.length;) {
    const command = path[at++] ?? 0
    if (command === 0) polygons.push([])
    if (command === closeCommand) polygons.at(-1)?.push(...(polygons.at(-1) ?? []).slice(0, 1))
    for (const end = at + (coordinateCounts[command] ?? 0); at < end; at += 2) {
      const [x, y] = apply(matrix, path[at], path[at + 1])
      polygons.at(-1)?.push([x, y])
      box = [Math.min(box[0], x), Math.min(box[1], y), Math.max(box[2], x), Math.max(box[3], y)]
    }
  }
  return {polygons, isEvenOdd, box}
}

export async function listPageMarks(page: PDFPageProxy): Promise<PageMarks> {
  const {OPS, Util} = await getResolvedPDFJS()
  const {fnArray, argsArray} = await page.getOperatorList()
  const characters: Character[] = []
  const areas: Area[] = []
  const strokes: PageMarks['strokes'] = []
  const spans: Character['span'][] = []
  let state = {
    matrix: identity,
    clips: [] as Outline[],
    colour: black,
    blending: {ca: 1, BM: 'source-over', SMask: false, LW: 1},
    isInBlendedGroup: false,
    font: {} as Font,
    size: 0,
    mode: 0,
    characterSpacing: 0,
    wordSpacing: 0,
    scale: 1,
    leading: 0,
    rise: 0,
  }
  const saved: (typeof state)[] = []
  let line = identity
  let advance = 0
  let clipRule: number | null = null

  const isBlended = ({blending: {ca, BM, SMask}, isInBlendedGroup} = state) =>
    isInBlendedGroup || ca < 0.9 || BM !== 'source-over' || SMask
  const currentColour = () => (isBlended() ? unknownColour : state.colour)
  const save = () => saved.push({...state})
  const restore = () => (state = saved.pop() ?? state)
  const transform = (matrix: number[]) => (state.matrix = Util.transform(state.matrix, matrix))
  const clip = (outline: Outline) => (state.clips = [...state.clips, outline])
  const fill = (outline: Outline, colour: string) => areas.push({outlines: [outline, ...state.clips], colour})
  const startLine = (matrix: number[]) => ([line, advance] = [matrix, 0])
  const moveLine = (x: number, y: number) => startLine(Util.transform(line, [1, 0, 0, 1, x, y]))
  const strokeWidth = () => state.blending.LW * Math.max(...state.matrix.slice(0, 4).map(Math.abs))
  const drawPicture = () => fill(toOutline(rectangle([]), state.matrix), unknownColour)

  function drawPath(paint: number, [path]: [Float32Array | null]): void {
    const isEvenOdd = [OPS.eoFill, OPS.eoFillStroke, OPS.closeEOFillStroke].includes(paint)
    if (path && ![OPS.stroke, OPS.closeStroke, OPS.endPath].includes(paint))
      fill(toOutline(path, state.matrix, isEvenOdd), currentColour())
    if (path && ![OPS.fill, OPS.eoFill, OPS.endPath].includes(paint))
      for (const corners of toOutline(path, state.matrix).polygons) {
        const isClosed = [OPS.closeStroke, OPS.closeFillStroke, OPS.closeEOFillStroke].includes(paint)
        for (const [at, to] of corners.entries())
          if (at > 0 || isClosed) strokes.push({from: corners.at(at - 1) ?? to, to, width: strokeWidth()})
      }
    if (path && clipRule) clip(toOutline(path, state.matrix, clipRule === OPS.eoClip))
    clipRule = null
  }

  function drawText(glyphs: (Glyph | number)[]): void {
    const {font, size, scale, clips, mode, rise, blending} = state
    const matrix = Util.transform(state.matrix, line)
    const [a = 1, b = 0, c = 0, d = 1] = matrix
    const height = size * Math.hypot(c, d)
    const isUpright = a * scale * size > 0 && d * size > 0 && Math.abs(b) < Math.abs(a) / 100 && !font.vertical
    const isFilled = mode === 0 || (mode === 2 && strokeWidth() < height / 8)
    const drawn = {
      font,
      mode,
      clips,
      colour: currentColour(),
      size: height,
      minSize: Math.abs(size) * Math.min(Math.abs(d), Math.abs(a * scale)),
      isTransparent: mode === 0 && blending.ca === 0,
      isPlain: isUpright && isFilled && !font.isType3Font && !('Font' in blending || 'TR' in blending),
      span: spans.find(Boolean),
      areasBefore: areas.length,
    }
    for (const glyph of glyphs) {
      const isGap = typeof glyph === 'number'
      const width = size * scale * (isGap ? -glyph / 1000 : glyph.width * (font.fontMatrix?.[0] ?? 0.001))
      if (!isGap) {
        const [x, y] = apply(matrix, advance, rise)
        const points = [0.1, 0.4].map((up) => apply(matrix, advance + width / 2, rise + up * size))
        characters.push({...drawn, text: glyph.unicode, x, y, width: width * a, points})
      }
      const spacing = isGap ? 0 : state.characterSpacing + (glyph.isSpace ? state.wordSpacing : 0)
      if (!font.vertical) advance += width + spacing * scale
    }
  }

  const fonts = new Map<string, Font>()
  for (const [at, operator] of fnArray.entries()) {
    const [name] = operator === OPS.setFont ? argsArray[at] : []
    if (name && !fonts.has(name)) fonts.set(name, await new Promise((resolve) => page.commonObjs.get(name, resolve)))
  }

  const handlers: Record<number, (...args: never[]) => unknown> = {
    [OPS.save]: save,
    [OPS.restore]: restore,
    [OPS.transform]: (...matrix: number[]) => transform(matrix),
    [OPS.paintFormXObjectBegin](matrix: number[] | null, box: number[] | null) {
      save()
      transform(matrix ?? identity)
      if (box) clip(toOutline(rectangle(box), state.matrix))
    },
    [OPS.paintFormXObjectEnd]: restore,
    [OPS.beginGroup]({smask}: {smask: unknown}) {
      save()
      state.isInBlendedGroup = isBlended() || Boolean(smask)
    },
    [OPS.endGroup]: restore,
    [OPS.setGState]: (entries: [string, unknown][]) =>
      (state.blending = {...state.blending, ...Object.fromEntries(entries)}),
    [OPS.setFillRGBColor]: (colour: string) => (state.colour = colour.slice(1)),
    [OPS.setFillColorN]: () => (state.colour = unknownColour),
    [OPS.setFillTransparent]: () => (state.colour = unknownColour),
    [OPS.clip]: () => (clipRule = OPS.clip),
    [OPS.eoClip]: () => (clipRule = OPS.eoClip),
    [OPS.constructPath]: drawPath,
    [OPS.shadingFill]: () => areas.push({outlines: state.clips.toReversed(), colour: unknownColour}),
    [OPS.paintImageXObject]: drawPicture,
    [OPS.paintInlineImageXObject]: drawPicture,
    [OPS.paintImageMaskXObject]: drawPicture,
    [OPS.paintSolidColorImageMask]: drawPicture,
    [OPS.setLineWidth]: (LW: number) => (state.blending = {...state.blending, LW}),
    [OPS.beginMarkedContent]({name = ''}: {name?: string}) {
      const hex = name.startsWith(actualTextTag) ? name.slice(actualTextTag.length) : null
      spans.push(hex === null ? undefined : {text: Buffer.from(hex, 'hex').toString()})
    },
    [OPS.beginMarkedContentProps]: () => spans.push(undefined),
    [OPS.endMarkedContent]: () => spans.pop(),
    [OPS.setTextRise]: (rise: number) => (state.rise = rise),
    [OPS.beginText]: () => startLine(identity),
    [OPS.setTextMatrix]: startLine,
    [OPS.moveText]: moveLine,
    [OPS.setLeadingMoveText](x: number, y: number) {
      state.leading = -y
      moveLine(x, y)
    },
    [OPS.nextLine]: () => moveLine(0, -state.leading),
    [OPS.setLeading]: (leading: number) => (state.leading = leading),
    [OPS.setFont]: (name: string, size: number) => Object.assign(state, {font: fonts.get(name) ?? {}, size}),
    [OPS.setTextRenderingMode]: (mode: number) => (state.mode = mode),
    [OPS.setCharSpacing]: (spacing: number) => (state.characterSpacing = spacing),
    [OPS.setWordSpacing]: (spacing: number) => (state.wordSpacing = spacing),
    [OPS.setHScale]: (percent: number) => (state.scale = percent / 100),
    [OPS.showText]: drawText,
  }
  for (const [at, operator] of fnArray.entries()) handlers[operator]?.(...((argsArray[at] ?? []) as never[]))
  return {characters, areas, strokes}
}
