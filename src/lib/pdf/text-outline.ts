// Measures a line of text and turns it into outlines, for pictures. It is set exactly as in a PDF.
import {decomposeSaraAm, pdfFonts, splitIntoFontRuns} from './fonts.ts'

export type TextStyle = {font: 'regular' | 'bold'; size: number}

const shapeText = (text: string, {font, size}: TextStyle) =>
  splitIntoFontRuns(text, font).flatMap((run) => {
    const scale = size / pdfFonts[run.font].unitsPerEm
    const {glyphs, positions} = pdfFonts[run.font].layout(decomposeSaraAm(run.text))
    return positions.map((position, index) => ({glyph: glyphs[index], position, scale}))
  })

export const measureText = (text: string, style: TextStyle): number =>
  shapeText(text, style).reduce((width, {position, scale}) => width + position.xAdvance * scale, 0)

/** Returns the data of an SVG path whose origin is the start of the baseline. */
export function outlineText(text: string, style: TextStyle): string {
  let x = 0
  let path = ''
  for (const {glyph, position, scale} of shapeText(text, style)) {
    const {xOffset, yOffset, xAdvance} = position
    path += glyph?.path.transform(scale, 0, 0, -scale, x + xOffset * scale, -yOffset * scale).toSVG() ?? ''
    x += xAdvance * scale
  }
  return path
}
