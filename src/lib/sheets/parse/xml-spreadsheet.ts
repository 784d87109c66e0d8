// Reads the "XML Spreadsheet 2003" format, which older systems export, usually with the extension .xls.
import {type Cell, corrupt, decodeText, isoDay, type Limits, type Sheet, textCell} from '#lib/sheets'
import {numberCell} from './cell-value.ts'
import {readFormat} from './number-format.ts'
import {SheetBuilder} from './sheet-builder.ts'
import type {Style} from './styles.ts'
import {attribute, countIn, isTrue, scanXmlText, type XmlSink} from './xml.ts'

const plain: Style = {...readFormat('General'), struck: false}

/**
 * Parses the sheets of an XML Spreadsheet 2003 file.
 * @throws Refusal invalid if it is damaged or truncated; too-large if it exceeds a limit
 */
export function xmlSheets(bytes: Uint8Array, most: Limits): Sheet[] {
  const workbook = new Workbook(most)
  scanXmlText(decodeText(bytes), workbook)
  if (!workbook.isWhole) throw corrupt()
  return workbook.built.sheets
}

/**
 * Converts a named format, such as 'Currency', to a format code, so that its letters are not mistaken for day and year
 * codes.
 */
function codeOf(format: string): string {
  if (format === 'Percent') return '0%'
  if (format.endsWith(' Date')) return 'd/m/yyyy'
  return /^(General Number|(Euro )?Currency|Fixed|Standard|Yes\/No|\w+ Time)$/.test(format) ? 'General' : format
}

class Workbook implements XmlSink {
  readonly built: SheetBuilder
  isWhole = false
  readonly #styles = new Map<string | null, Style>()
  #style = {...plain}
  #from1904 = false
  #sheet = {name: '', hidden: false}
  #columnStyles: (string | null)[] = []
  readonly #mostColumns: number
  /** The current row number. Rows and columns count from 1, as in the file. */
  #row = 0
  #column = 0
  #ofRow = ''
  #rowStyle: string | null = null
  #cell = {attributes: '', type: null as string | null, text: '', struck: false}
  #within: 'Comment' | 'Data' | 'Visible' | null = null

  constructor(most: Limits) {
    this.built = new SheetBuilder(most)
    this.#mostColumns = most.columns
  }

  open(tag: string, attributes: string): void {
    if (this.#within) this.#cell.struck ||= this.#within === 'Data' && tag === 'S'
    else if (tag === 'Cell') this.#cell = {attributes, type: null, text: '', struck: false}
    else if (tag === 'Data') {
      this.#within = tag
      this.#cell.type = attribute(attributes, 'ss:Type') ?? 'String'
    } else if (tag === 'Row') {
      this.#row = countIn(attributes, 'ss:Index', this.#row + 1)
      this.#ofRow = attributes
      this.#rowStyle = attribute(attributes, 'ss:StyleID')
      this.#column = 0
    } else if (tag === 'Comment' || tag === 'Visible') this.#within = tag
    else if (tag === 'Column') this.#addColumns(attributes)
    else if (tag === 'Worksheet') {
      this.#sheet = {name: attribute(attributes, 'ss:Name') ?? '', hidden: false}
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
      this.built.endRow(this.#row, isTrue(attribute(this.#ofRow, 'ss:Hidden')))
      this.#row += countIn(this.#ofRow, 'ss:Span', 0)
    } else if (tag === 'Worksheet')
      this.built.endSheet(this.#sheet.name, {from1904: this.#from1904, hidden: this.#sheet.hidden})
    else if (tag === 'Workbook') this.isWhole = true
  }

  #readStyle(tag: string, attributes: string): void {
    if (tag === 'Style') {
      this.#style = {...(this.#styles.get(attribute(attributes, 'ss:Parent')) ?? plain)}
      this.#styles.set(attribute(attributes, 'ss:ID') ?? '', this.#style)
    } else if (tag === 'Font') this.#style.struck = isTrue(attribute(attributes, 'ss:StrikeThrough'))
    else if (tag === 'NumberFormat')
      Object.assign(this.#style, readFormat(codeOf(attribute(attributes, 'ss:Format') ?? '')))
  }

  #addColumns(attributes: string): void {
    const first = countIn(attributes, 'ss:Index', this.#column + 1)
    this.#column = first + countIn(attributes, 'ss:Span', 0)
    const style = attribute(attributes, 'ss:StyleID')
    for (let at = first - 1; at < Math.min(this.#column, this.#mostColumns); at += 1) this.#columnStyles[at] = style
    if (isTrue(attribute(attributes, 'ss:Hidden'))) this.built.hideColumns(first - 1, this.#column - 1)
  }

  #endCell(): void {
    const {attributes, struck} = this.#cell
    const left = countIn(attributes, 'ss:Index', this.#column + 1) - 1
    const right = left + countIn(attributes, 'ss:MergeAcross', 0)
    const id = attribute(attributes, 'ss:StyleID') ?? this.#rowStyle ?? this.#columnStyles[left]
    const style = this.#styles.get(id ?? null) ?? plain
    this.built.add(left, this.#value(style), struck || style.struck)
    this.built.merge({top: this.#row, left, bottom: this.#row + countIn(attributes, 'ss:MergeDown', 0), right})
    this.#column = right + 1
  }

  #value(style: Style): Cell {
    const {attributes, type, text} = this.#cell
    if (type === 'String') return textCell(text)
    if (text.trim() === '') {
      const formula = attribute(attributes, 'ss:Formula')
      return formula ? {bad: 'formula', text: formula} : null
    }
    if (type === 'Number') return numberCell(Number(text), style, this.#from1904, text)
    if (type === 'DateTime') return isoDay(text.trim(), style.isBuddhist)
    if (type === 'Boolean') return isTrue(text) ? 'TRUE' : 'FALSE'
    return type === 'Error' ? {bad: 'error', text} : textCell(text)
  }
}
