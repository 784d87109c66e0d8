// Finds text that a PDF holds but does not show: outside the page, under a filled shape, or in the colour of its background.
import {type PDFDocument, PDFRawStream} from '@cantoo/pdf-lib'
import {getDocumentProxy} from 'unpdf'
import {getPdfEntry, readPdfString} from '../objects.ts'
import {hasContent, hasNoContrast, unknownColour} from './colours.ts'
import type {Findings} from './findings.ts'
import {type Area, type Character, listPageMarks, type Outline, type Point} from './pdf-marks.ts'

/** Larger characters, in points, are a watermark or an ornament. */
const maxTextSize = 60
/** The areas of a page are looked up by horizontal bands of this many points. */
const bandHeight = 10

export const isInBox = ([left = 0, bottom = 0, right = 0, top = 0]: number[], [x, y]: Point) =>
  x >= left && x <= right && y >= bottom && y <= top

export function isInOutline({polygons, isEvenOdd, box}: Outline, point: Point): boolean {
  if (!isInBox(box, point)) return false
  const [x, y] = point
  let winding = 0
  for (const corners of polygons)
    for (const [at, [x1, y1]] of corners.entries()) {
      const [x0, y0] = corners.at(at - 1) ?? point
      if (y0 <= y !== y1 <= y && x < x0 + ((y - y0) / (y1 - y0)) * (x1 - x0)) winding += Math.sign(y1 - y0)
    }
  return (isEvenOdd ? winding % 2 : winding) !== 0
}

/** Returns a function that lists the areas at a point, from the bottom up. */
export function createAreaLookup(areas: readonly Area[]) {
  const bands = new Map<number, (Area & {order: number})[]>()
  const ordered = areas.map((area, order) => ({...area, order}))
  return (point: Point) =>
    bands
      .getOrInsertComputed(Math.floor(point[1] / bandHeight), (band) =>
        ordered.filter(({outlines}) =>
          outlines.every(({box}) => box[3] >= band * bandHeight && box[1] <= (band + 1) * bandHeight),
        ),
      )
      .filter(({outlines}) => outlines.every((outline) => isInOutline(outline, point)))
}

/** Whether ink that was drawn after `areasBefore` areas is covered by one of the areas `here`, or has their colour. */
export function isConcealed(here: readonly (Area & {order: number})[], ink: string, areasBefore: number): boolean {
  // A picture does not count as a cover, because scanners put the recognised text behind the scan.
  const isCovered = here.some((area) => area.order >= areasBefore && area.colour !== unknownColour)
  return isCovered || hasNoContrast({text: ink, fill: here.findLast(({order}) => order < areasBefore)?.colour})
}

function createConcealmentTest(areas: readonly Area[]): (character: Character) => boolean {
  const listAreasAt = createAreaLookup(areas)
  return ({points, colour, mode, size, clips, areasBefore}) =>
    size <= maxTextSize &&
    points.every((point) => {
      // The other modes draw an outline, or the invisible text that recognition adds to a scan.
      const text = mode === 0 ? colour : unknownColour
      // A spreadsheet clips text that is too long for its cell.
      return isConcealed(listAreasAt(point), text, areasBefore) && clips.every((clip) => isInOutline(clip, point))
    })
}

/** Opens `pdf` in PDF.js. Its pictures become single pixels, so that they need not be decoded. */
export async function openWithoutPictures(pdf: PDFDocument) {
  const {context} = pdf
  const pixel = {Subtype: 'Image', Width: 1, Height: 1, BitsPerComponent: 8, ColorSpace: 'DeviceGray'}
  for (const [ref, object] of context.enumerateIndirectObjects())
    if (object instanceof PDFRawStream && readPdfString(getPdfEntry(object.dict, 'Subtype')) === 'Image')
      context.assign(ref, context.stream('0', pixel))
  return getDocumentProxy(await pdf.save(), {verbosity: 0})
}

export async function refuseInvisibleText(pdf: PDFDocument, findings: Findings): Promise<void> {
  const proxy = await openWithoutPictures(pdf)
  try {
    for (let number = 1; number <= proxy.numPages; number += 1) {
      const page = await proxy.getPage(number)
      const {characters: all, areas} = await listPageMarks(page)
      const characters = all.filter(({text}) => hasContent(text))
      if (characters.some(({points}) => !points.some((point) => isInBox(page.view, point))))
        findings.refuse('textOffPage', String(number))
      if (characters.some(createConcealmentTest(areas))) findings.refuse('concealedText', String(number))
      page.cleanup()
    }
  } finally {
    await proxy.loadingTask.destroy()
  }
}
