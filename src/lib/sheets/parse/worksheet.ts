// Reads the cells of one sheet, row by row.

import {parseMergedRange} from '#lib/sheets'
import {parseXlsxCell, type SheetContext} from './cell-value.ts'
import {createXlsxTextCollector} from './shared-strings.ts'
import type {SheetBuilder} from './sheet-builder.ts'
import type {SheetCellStyle} from './styles.ts'
import {isXmlTrue, readXmlAttribute, type XmlSink} from './xml.ts'

/**
 * Creates an XML handler that adds a worksheet's cells to `builder`. A row or cell without a position follows the
 * previous one.
 */
export function createWorksheetXmlHandler(context: SheetContext, builder: SheetBuilder): XmlSink {
  const inline = createXlsxTextCollector()
  let row = 0
  let hidden = false
  let column = -1
  let type: string | null = null
  let style: SheetCellStyle | undefined
  let value: string | null = null
  let formula: string | null = null
  let collecting = ''
  const beginCell = (attributes: string) => {
    const reference = readXmlAttribute(attributes, 'r')
    column = reference === null ? column + 1 : parseColumnIndex(reference)
    type = readXmlAttribute(attributes, 't')
    style = context.styles[Number(readXmlAttribute(attributes, 's'))]
    value = formula = null
  }
  const endCell = () => {
    const struck = style?.struck || (type === 's' ? context.struckStrings.has(Number(value)) : inline.isStruck())
    builder.add(
      column,
      parseXlsxCell(type, style, type === 'inlineStr' ? inline.take() : value, formula, context),
      struck,
    )
  }
  return {
    open(name, attributes) {
      if (name === 'c') beginCell(attributes)
      else if (name === 'v') {
        collecting = name
        value = ''
      } else if (name === 'f') {
        collecting = name
        formula = ''
      } else if (name === 'row') {
        row = Number(readXmlAttribute(attributes, 'r') ?? row + 1)
        hidden = isHidden(attributes, 'ht')
        column = -1
      } else if (name === 'mergeCell') builder.merge(parseMergedRange(readXmlAttribute(attributes, 'ref') ?? ''))
      else if (name === 'col') readColumns(attributes, builder)
      else inline.open(name, attributes)
    },
    text(text) {
      if (collecting === 'v') value += text
      else if (collecting === 'f') formula += text
      else inline.text(text)
    },
    close(name) {
      if (name === 'v' || name === 'f') collecting = ''
      else if (name === 'c') endCell()
      else if (name === 'row') builder.endRow(row, hidden)
      else inline.close(name)
    },
  }
}

const isHidden = (attributes: string, size: string) =>
  isXmlTrue(readXmlAttribute(attributes, 'hidden')) || readXmlAttribute(attributes, size) === '0'

function readColumns(attributes: string, builder: SheetBuilder): void {
  if (isHidden(attributes, 'width'))
    builder.hideColumns(
      Number(readXmlAttribute(attributes, 'min')) - 1,
      Number(readXmlAttribute(attributes, 'max')) - 1,
    )
}

/** Returns the zero-based column of a cell reference: 0 for `A7`, 26 for `AA1`. */
function parseColumnIndex(reference: string): number {
  let column = 0
  for (let at = 0; at < reference.length; at += 1) {
    const letter = reference.charCodeAt(at) & ~32
    if (letter < 65 || letter > 90) break
    column = column * 26 + letter - 64
  }
  return column - 1
}
