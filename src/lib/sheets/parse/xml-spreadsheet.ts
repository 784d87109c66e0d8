// Reads the "XML Spreadsheet 2003" format, which older systems export, usually with the extension .xls.
import {
  type Cell,
  corruptSheetRefusal,
  decodedTextToCell,
  decodeText,
  isoToDateCell,
  type Sheet,
  type SheetLimits,
} from '#lib/sheets'
import {parseNumericCell} from './cell-value.ts'
import {parseNumberFormat} from './number-format.ts'
import {SheetBuilder} from './sheet-builder.ts'
import type {SheetCellStyle} from './styles.ts'
import {isXmlTrue, readCountAttribute, readXmlAttribute, scanXmlText, type XmlSink} from './xml.ts'

const plain: SheetCellStyle = {...parseNumberFormat('General'), struck: false}

/**
 * Parses the sheets of an XML Spreadsheet 2003 file.
 * @throws Refusal invalid if it is damaged or truncated; too-large if it exceeds a limit
 */
export function parseXmlSheets(bytes: Uint8Array, limits: SheetLimits): Sheet[] {
  const workbook = new Workbook(limits)
  scanXmlText(decodeText(bytes), workbook)
  if (!workbook.isWhole) throw corruptSheetRefusal()
  return workbook.built.sheets
}

/**
 * Converts a named format, such as 'Currency', to a format code, so that its letters are not mistaken for day and year
 * codes.
 */
function toFormatCode(format: string): string {
  if (format === 'Percent') return '0%'
  if (format.endsWith(' Date')) return 'd/m/yyyy'
  return /^(General Number|(Euro )?Currency|Fixed|Standard|Yes\/No|\w+ Time)$/.test(format) ? 'General' : format
}

class Workbook implements XmlSink {
  readonly built: SheetBuilder
  isWhole = false
  readonly #styles = new Map<string | null, SheetCellStyle>()
  #style = {...plain}
  #from1904 = false
  #sheet = {name: '', hidden: false}
  #columnStyles: (string | null)[] = []
  readonly #maxColumns: number
  /** The current row number. Rows and columns count from 1, as in the file. */
  #row = 0
  #column = 0
  #ofRow = ''
  #rowStyle: string | null = null
  #cell = {attributes: '', type: null as string | null, text: '', struck: false}
  #within: 'Comment' | 'Data' | 'Visible' | null = null

  constructor(limits: SheetLimits) {
    this.built = new SheetBuilder(limits)
    this.#maxColumns = limits.columns
  }

  open(tag: string, attributes: string): void {
    if (this.#within) this.#cell.struck ||= this.#within === 'Data' && tag === 'S'
    else if (tag === 'Cell') this.#cell = {attributes, type: null, text: '', struck: false}
    else if (tag === 'Data') {
      this.#within = tag
      this.#cell.type = readXmlAttribute(attributes, 'ss:Type') ?? 'String'
    } else if (tag === 'Row') {
      this.#row = readCountAttribute(attributes, 'ss:Index', this.#row + 1)
      this.#ofRow = attributes
      this.#rowStyle = readXmlAttribute(attributes, 'ss:StyleID')
      this.#column = 0
    } else if (tag === 'Comment' || tag === 'Visible') this.#within = tag
    else if (tag === 'Column') this.#addColumns(attributes)
    else if (tag === 'Worksheet') {
      this.#sheet = {name: readXmlAttribute(attributes, 'ss:Name') ?? '', hidden: false}
      this.#row = this.#column = 0
      this.#columnStyles = []
    } else if (tag === 'Date1904') this.#from1904 = true
    else this.#readStyle(tag, attributes)
  }

  text(text: string): void {
    if (this.#within === 'Data') this.#cell.text += text
    else if (this.#within === 'Visible') this.#sheet.hidden = text.includes('Hidden')
  }

  close(tag: string): void {
    if (tag === this.#within) this.#within = null
    else if (tag === 'Cell') this.#endCell()
    else if (tag === 'Row') {
      this.built.endRow(this.#row, isXmlTrue(readXmlAttribute(this.#ofRow, 'ss:Hidden')))
      this.#row += readCountAttribute(this.#ofRow, 'ss:Span', 0)
    } else if (tag === 'Worksheet')
      this.built.endSheet(this.#sheet.name, {from1904: this.#from1904, hidden: this.#sheet.hidden})
    else if (tag === 'Workbook') this.isWhole = true
  }

  #readStyle(tag: string, attributes: string): void {
    if (tag === 'Style') {
      this.#style = {...(this.#styles.get(readXmlAttribute(attributes, 'ss:Parent')) ?? plain)}
      this.#styles.set(readXmlAttribute(attributes, 'ss:ID') ?? '', this.#style)
    } else if (tag === 'Font') this.#style.struck = isXmlTrue(readXmlAttribute(attributes, 'ss:StrikeThrough'))
    else if (tag === 'NumberFormat')
      Object.assign(this.#style, parseNumberFormat(toFormatCode(readXmlAttribute(attributes, 'ss:Format') ?? '')))
  }

  #addColumns(attributes: string): void {
    const first = readCountAttribute(attributes, 'ss:Index', this.#column + 1)
    this.#column = first + readCountAttribute(attributes, 'ss:Span', 0)
    const style = readXmlAttribute(attributes, 'ss:StyleID')
    for (let at = first - 1; at < Math.min(this.#column, this.#maxColumns); at += 1) this.#columnStyles[at] = style
    if (isXmlTrue(readXmlAttribute(attributes, 'ss:Hidden'))) this.built.hideColumns(first - 1, this.#column - 1)
  }

  #endCell(): void {
    const {attributes, struck} = this.#cell
    const left = readCountAttribute(attributes, 'ss:Index', this.#column + 1) - 1
    const right = left + readCountAttribute(attributes, 'ss:MergeAcross', 0)
    const id = readXmlAttribute(attributes, 'ss:StyleID') ?? this.#rowStyle ?? this.#columnStyles[left]
    const style = this.#styles.get(id ?? null) ?? plain
    this.built.add(left, this.#value(style), struck || style.struck)
    this.built.merge({
      top: this.#row,
      left,
      bottom: this.#row + readCountAttribute(attributes, 'ss:MergeDown', 0),
      right,
    })
    this.#column = right + 1
  }

  #value(style: SheetCellStyle): Cell {
    const {attributes, type, text} = this.#cell
    if (type === 'String') return decodedTextToCell(text)
    if (text.trim() === '') {
      const formula = readXmlAttribute(attributes, 'ss:Formula')
      return formula ? {bad: 'formula', text: formula} : null
    }
    if (type === 'Number') return parseNumericCell(Number(text), style, this.#from1904, text)
    if (type === 'DateTime') return isoToDateCell(text.trim(), style.isBuddhist)
    if (type === 'Boolean') return isXmlTrue(text) ? 'TRUE' : 'FALSE'
    return type === 'Error' ? {bad: 'error', text} : decodedTextToCell(text)
  }
}
