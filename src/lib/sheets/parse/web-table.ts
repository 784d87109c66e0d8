// Reads the HTML tables that central government systems export with the extension .xls. Every cell is read as text,
// without guessing its type.
import {corruptSheetRefusal, decodedTextToCell, decodeText, type Sheet, type SheetLimits} from '#lib/sheets'
import {type HtmlAttributes, type HtmlSink, scanHtml} from './html.ts'
import {SheetBuilder} from './sheet-builder.ts'

const breaks = new Set('br p div li caption h1 h2 h3 h4 h5 h6'.split(' '))
const tableTags = new Set('table thead tbody tfoot tr td th'.split(' '))
const strikes = new Set(['s', 'strike', 'del'])
const noAttributes: HtmlAttributes = new Map()

const isHidden = (attributes: HtmlAttributes) =>
  attributes.has('hidden') || /display\s*:\s*none/i.test(attributes.get('style') ?? '')

const isStruck = (attributes: HtmlAttributes) => attributes.get('style')?.includes('line-through') === true

const span = (attributes: HtmlAttributes, name: 'rowspan' | 'colspan' | 'span') =>
  Number(/^\s*\d{1,7}/.exec(attributes.get(name) ?? '')?.[0]) || 1

/**
 * Parses an HTML page into one sheet, as a spreadsheet program would: tables are stacked, and each line outside them is
 * a row.
 * @throws Refusal invalid if the page ends inside a table, as after a broken download; too-large if it exceeds a limit
 */
export function parseHtmlSheets(bytes: Uint8Array, limits: SheetLimits): Sheet[] {
  const page = new HtmlTableParser(limits)
  scanHtml(decodeText(bytes), page)
  return page.end()
}

class HtmlTableParser implements HtmlSink {
  readonly #built: SheetBuilder
  /** For each column, the last row that is covered by a `rowspan` from above. */
  readonly #covered: Uint32Array
  #row = 1
  #column = 0
  /**
   * The HTML attributes of the `<tr>` and the cell currently being parsed. Each is null when the parser is outside such
   * an element.
   */
  #ofRow: HtmlAttributes | null = null
  #ofCell: HtmlAttributes | null = null
  #rowHasText = false
  #rowIsStruck = false
  #text = ''
  #struck = false
  #tables = 0
  /**
   * The current depth of the nested HTML tables that are being flattened into a cell's text. A nested table is
   * flattened if the row around it already has text. If not, the outer table is assumed to be only for layout, and the
   * nested table's rows are read as data.
   */
  #inner = 0

  constructor(limits: SheetLimits) {
    this.#built = new SheetBuilder(limits)
    this.#covered = new Uint32Array(limits.columns)
  }

  open(tag: string, attributes: HtmlAttributes): void {
    if (tag === 'table' && this.#ofCell !== null && this.#rowHasText) this.#inner += 1
    else if (this.#isBreak(tag)) this.#endLine()
    else if (tag === 'td' || tag === 'th') {
      this.#endCell()
      this.#ofRow ??= noAttributes
      this.#ofCell = attributes
    } else if (tag === 'col') this.#addColumns(attributes)
    else if (tableTags.has(tag)) this.#beginRows(tag, attributes)
    this.#struck ||= strikes.has(tag) || isStruck(attributes)
  }

  text(text: string): void {
    this.#text += text
  }

  close(tag: string): void {
    if (tag === 'table' && this.#inner > 0) this.#inner -= 1
    else if (this.#isBreak(tag)) this.#endLine()
    else if (tag === 'td' || tag === 'th') this.#endCell()
    else if (tag === 'body' || tag === 'html') this.#tables = 0
    else if (tableTags.has(tag)) {
      this.#endRow()
      if (tag === 'table') this.#tables -= 1
    }
  }

  end(): Sheet[] {
    if (this.#tables > 0) throw corruptSheetRefusal()
    this.#endRow()
    this.#built.endSheet('')
    return this.#built.sheets
  }

  #isBreak(tag: string): boolean {
    return breaks.has(tag) || (this.#inner > 0 && tableTags.has(tag))
  }

  #beginRows(tag: string, attributes: HtmlAttributes): void {
    // An empty row that only wraps another table is layout, and does not become a sheet row.
    if (tag === 'table' && !this.#rowHasText) this.#ofRow = this.#ofCell = null
    this.#endRow()
    if (tag === 'table') this.#tables += 1
    this.#rowIsStruck = tag === 'tr' && isStruck(attributes)
    if (tag === 'tr') this.#ofRow = attributes
    else this.#endSpans()
  }

  /** Ends all row spans, so that no cell extends from the header into the body, or from one table into the next. */
  #endSpans(): void {
    if (this.#covered.some((last) => last >= this.#row)) this.#built.endMergesAt(this.#row - 1)
    this.#covered.fill(0)
  }

  #addColumns(attributes: HtmlAttributes): void {
    const from = this.#column
    this.#column += span(attributes, 'span')
    if (isHidden(attributes)) this.#built.hideColumns(from, this.#column - 1)
  }

  #endLine(): void {
    if (this.#ofCell === null) this.#endCell()
    else this.#text += '\n'
  }

  #endCell(): void {
    const cell = decodedTextToCell(this.#text.replace(/[ \n]{2,}/g, (gap) => (gap.includes('\n') ? '\n' : ' ')).trim())
    if (this.#ofCell !== null) {
      while ((this.#covered[this.#column] ?? 0) >= this.#row) this.#column += 1
      const left = this.#column
      const bottom = this.#row + span(this.#ofCell, 'rowspan') - 1
      this.#column += span(this.#ofCell, 'colspan')
      this.#covered.fill(bottom, left, this.#column)
      this.#built.add(left, cell, this.#struck || this.#rowIsStruck)
      this.#built.merge({top: this.#row, left, bottom, right: this.#column - 1})
      this.#rowHasText ||= cell !== null
    } else if (cell !== null && this.#ofRow === null) {
      this.#endSpans()
      this.#built.add(0, cell, this.#struck)
      this.#built.endRow(this.#row++)
    }
    this.#ofCell = null
    this.#text = ''
    this.#struck = false
  }

  #endRow(): void {
    this.#endCell()
    if (this.#ofRow !== null) this.#built.endRow(this.#row++, isHidden(this.#ofRow))
    this.#ofRow = null
    this.#column = 0
    this.#rowHasText = this.#rowIsStruck = false
  }
}
