// The imprint stands in the margins of every page, so that it moves no line of the text.
import {LineRuleType, Paragraph, TextWrappingType} from 'docx'
import type {Imprint} from '../imprint.ts'
import {a4, cm, size} from '../page-setup.ts'
import {linesOf, pictureOf} from './word-runs.ts'

/** 20 mm at 96 dots an inch. */
const side = 76

/** Pictures are placed in units of which 635 make a twentieth of a point. */
const fromEdge = (length: number) => ({relative: 'page', offset: length * 635}) as const

/** For a footer. The code floats in the lower left corner of the page. */
export function imprinted({lines, check}: Imprint, wide: boolean): Paragraph[] {
  const floating = {
    horizontalPosition: fromEdge(cm(0.7)),
    verticalPosition: fromEdge((wide ? a4.width : a4.height) - cm(2.6)),
    wrap: {type: TextWrappingType.NONE},
  }
  return linesOf([lines.join('\n')], {size: size.imprint, white: 'lines'}).map(
    (runs, at) =>
      new Paragraph({
        children: check && at === 0 ? [pictureOf(check.qr, side, floating), ...runs] : runs,
        indent: {left: wide ? cm(1.75) : 0},
        spacing: {line: 220, lineRule: LineRuleType.EXACT},
      }),
  )
}
