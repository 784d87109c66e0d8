// Decides which characters of a PDF page a reader sees.
import {unknownColour, white} from '../public-copy/colours.ts'
import type {Area, Box, Character, Outline, PageMarks, Point} from '../public-copy/pdf-marks.ts'
import {isInOutline} from '../public-copy/pdf-visibility.ts'
import {minTextSize, requireCertain} from './flow.ts'

/** Ratios of luminance, as in WCAG. Text between the two is faint. */
const contrast = {none: 1.1, clear: 2}
const minClearSize = 4.5
/** Larger characters are a watermark or an ornament, and may cover others. */
const maxSize = 60
/** PDF's text rendering modes. */
export const textModes = {fill: 0, invisible: 3}

export const boxesMeet = (a: Box, b: Box): boolean => a[0] <= b[2] && b[0] <= a[2] && a[1] <= b[3] && b[1] <= a[3]

export const toBox = ([x0, y0]: Point, [x1, y1]: Point, margin = 0): Box => [
  Math.min(x0, x1) - margin,
  Math.min(y0, y1) - margin,
  Math.max(x0, x1) + margin,
  Math.max(y0, y1) + margin,
]

export const listEdges = ({polygons}: Outline): [Point, Point][] =>
  polygons.flatMap((corners) => corners.map((to, at): [Point, Point] => [corners.at(at - 1) ?? to, to]))

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = Array.from(Buffer.from(colour, 'hex'), (value) => (value / 255) ** 2.2)
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05
}

/** The middle of a letter, which an underline and the lines of a table do not reach. */
const coreOf = ({x, y, width, size}: Character): Box => [
  x + width / 4,
  y + size * 0.12,
  x + width * 0.75,
  y + size * 0.4,
]

const crosses = (outline: Outline, box: Box) => listEdges(outline).some((edge) => boxesMeet(toBox(...edge), box))

/**
 * Returns the characters that a reader certainly sees, without those that are certainly invisible. A covered character
 * is uncertain, because a sentence would read differently without the box that shows the gap.
 * @throws UncertainText
 */
export function selectVisible(characters: readonly Character[], {areas, strokes}: PageMarks, page: Box): Character[] {
  const lines = strokes.map(({from, to, width}) => toBox(from, to, width / 2))
  const ordered = areas.map((area, order) => ({...area, order}))
  const bands = new Map<string, {areas: (Area & {order: number})[]; lines: Box[]}>()
  const findNearby = (core: Box) =>
    bands.getOrInsertComputed(`${core[1]} ${core[3]}`, () => {
      const band: Box = [-Infinity, core[1], Infinity, core[3]]
      return {
        areas: ordered.filter(({outlines}) => outlines.every(({box}) => boxesMeet(box, band))),
        lines: lines.filter((line) => boxesMeet(line, band)),
      }
    })
  const unseenInk: Box[] = []

  function isVisible(character: Character): boolean {
    const {x, y, width, size, mode, colour, clips, areasBefore} = character
    if (mode === textModes.invisible || character.isTransparent) return false
    requireCertain(character.isPlain && size <= maxSize, 'turned, giant or specially drawn text')
    const core = coreOf(character)
    const middle: Point = [(core[0] + core[2]) / 2, (core[1] + core[3]) / 2]
    if (character.minSize < minTextSize || !boxesMeet(core, page)) return false
    if (character.text.trim() === '') return true
    requireCertain(!clips.some((clip) => crosses(clip, core)), 'partly clipped')
    if (!clips.every((clip) => isInOutline(clip, middle))) return false
    const nearby = findNearby(core)
    const here = nearby.areas.filter(({outlines}) => outlines.every(({box}) => boxesMeet(box, core)))
    requireCertain(!here.some(({outlines}) => outlines.some((outline) => crosses(outline, core))), 'partly covered')
    const top = here.findLast(({outlines}) => outlines.every((outline) => isInOutline(outline, middle)))
    requireCertain(!top || top.order < areasBefore, 'covered')
    requireCertain(!nearby.lines.some((line) => boxesMeet(line, core)), 'struck through')
    const background = top?.colour ?? white
    requireCertain(colour !== unknownColour && background !== unknownColour, 'translucent, or on a picture')
    const shades = [luminance(colour), luminance(background)]
    const ratio = Math.max(...shades) / Math.min(...shades)
    if (ratio < contrast.none && mode === textModes.fill) {
      unseenInk.push([x, y, x + width, y + size * 0.7])
      return false
    }
    requireCertain(ratio >= contrast.clear && character.minSize >= minClearSize, 'faint or small')
    return true
  }

  const visible = characters.filter(isVisible)
  const cores = visible.filter(({text}) => text.trim() !== '').map(coreOf)
  requireCertain(!unseenInk.some((ink) => cores.some((core) => boxesMeet(ink, core))), 'covered by white text')
  return visible
}
