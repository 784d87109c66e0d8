// Reads a PDF's text for the search. It leaves out what the pages do not show, because a result quotes the text.
import {type PDFDocument, PDFRawStream} from '@cantoo/pdf-lib'
import {pdfLimits} from './book.ts'
import {minTextSize} from './flow/flow.ts'
import {moveActualTextsToTags} from './flow/pdf.ts'
import {textModes} from './flow/visibility.ts'
import {decodePdfStream, getPdfEntry, pdfName} from './objects.ts'
import {unknownColour} from './public-copy/colours.ts'
import {type Character, listPageMarks, type PageMarks, type Point} from './public-copy/pdf-marks.ts'
import {createAreaLookup, isConcealed, isInBox, isInOutline, openWithoutPictures} from './public-copy/pdf-visibility.ts'
import {cleanExtractedText} from './read-text.ts'

/** Following a larger drawing, such as a detailed map, could exhaust the thread's memory. */
const maxDrawingBytes = 4 * 1024 * 1024
/** A gap of this share of the font size separates two words. */
const minWordGap = 0.18
/** An `ActualText` with more characters for each glyph is a description, which the page does not show. */
const maxCharactersPerGlyph = 3

function createVisibilityTest({areas}: PageMarks, page: number[]): (character: Character) => boolean {
  const listAreasAt = createAreaLookup(areas)
  return ({points, clips, mode, colour, isTransparent, isPlain, size, minSize, font, areasBefore}) =>
    points.some((point) => {
      if (!isInBox(page, point) || !clips.every((clip) => isInOutline(clip, point))) return false
      const here = listAreasAt(point)
      // Text without ink on a picture is what recognition read in a scan.
      if (isTransparent || mode % 4 === textModes.invisible) return here.at(-1)?.colour === unknownColour
      // A Type 3 font has a scale of its own.
      if (!font.isType3Font && Math.abs(isPlain ? minSize : size) < minTextSize) return false
      return !isConcealed(here, isPlain || mode === textModes.fill ? colour : unknownColour, areasBefore)
    })
}

/** The end of a character's baseline, in whichever direction it runs. */
function findEnd({x, y, points: [[lowX, lowY] = [x, y], [highX, highY] = [x, y]]}: Character): Point {
  return [2 * (lowX - (highX - lowX) / 3) - x, 2 * (lowY - (highY - lowY) / 3) - y]
}

function joinVisibleCharacters(marks: PageMarks, page: number[]): string {
  const isVisible = createVisibilityTest(marks, page)
  const pieces: {gap: string; span: Character['span']; text: string; glyphs: number; isWhole: boolean}[] = []
  let end: Point = [0, 0]
  let isShown = false
  for (const character of marks.characters) {
    const {x, y, size, span, text} = character
    const next = findEnd(character)
    // A vowel or tone mark has no width, and is shown or hidden with its letter.
    const isMark: boolean = isShown && Math.hypot(next[0] - x, next[1] - y) < size * 0.02 && /^\P{L}?$/u.test(text)
    isShown = isMark || isVisible(character)
    const gap = !isMark && Math.hypot(x - end[0], y - end[1]) > size * minWordGap ? ' ' : ''
    if (isShown && !isMark) end = next
    let piece = pieces.at(-1)
    if (!piece || piece.span !== span) {
      piece = {gap, span, text: '', glyphs: 0, isWhole: true}
      pieces.push(piece)
    }
    piece.text += isShown ? gap + text : ''
    piece.glyphs += 1
    piece.isWhole &&= isShown
  }
  // LibreOffice and Chromium store many Thai letters only in the `ActualText` of a span.
  return pieces
    .map(({gap, span, text, glyphs, isWhole}) =>
      span && isWhole && span.text.length <= glyphs * maxCharactersPerGlyph ? gap + span.text : text,
    )
    .join('')
    .replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
}

function emptyLargeDrawings({context}: PDFDocument): void {
  for (const [ref, object] of context.enumerateIndirectObjects()) {
    const isForm = object instanceof PDFRawStream && getPdfEntry(object.dict, 'Subtype') === pdfName('Form')
    if (isForm && decodePdfStream(object).length > maxDrawingBytes) context.assign(ref, context.formXObject([]))
  }
}

/** Extracts the visible text of a result of `flattenPdf`, which it alters. Each page ends with a form feed. */
export async function extractVisibleText(flat: PDFDocument): Promise<string> {
  emptyLargeDrawings(flat)
  moveActualTextsToTags(flat)
  const pdf = await openWithoutPictures(flat)
  let text = ''
  try {
    for (let number = 1; number <= pdf.numPages && text.length < pdfLimits.characters; number += 1) {
      const page = await pdf.getPage(number)
      const shown = joinVisibleCharacters(await listPageMarks(page), page.view)
      text += `${cleanExtractedText(shown.slice(0, pdfLimits.characters - text.length - 1))}\f`
      page.cleanup()
    }
  } finally {
    await pdf.loadingTask.destroy()
  }
  return text
}
