// Parses an OpenDocument spreadsheet (.ods) while decompressing it. The library `@e965/xlsx` is not used, because it
// loses hidden rows, hidden sheets and dates in a Buddhist format.
import {
  type Cell,
  encryptedSheetRefusal,
  formatNumberWithoutExponent,
  isoToDateCell,
  maxCellCharacters,
  type Sheet,
  type SheetLimits,
} from '#lib/sheets'
import {internCellText, parseNumericCell} from './cell-value.ts'
import {parseNumberFormat} from './number-format.ts'
import {createOdsStyleCollector} from './ods-styles.ts'
import {SheetBuilder} from './sheet-builder.ts'
import {readCountAttribute, readXmlAttribute, scanXml, type XmlSink} from './xml.ts'
import {openZipParts} from './zip-parts.ts'

const manifest = 'META-INF/manifest.xml'
const percent = parseNumberFormat('0%')
/** Elements that are skipped, because the text in comments, drawings and tracked changes is not a cell's value. */
const skippedElements = new Set(
  'annotation shapes frame custom-shape g rect ellipse line caption tracked-changes dde-links'.split(' '),
)

/**
 * Parses the sheets of an .ods file.
 * @throws Refusal invalid if it is damaged or encrypted; too-large if it exceeds a limit
 */
export async function parseOdsSheets(bytes: Uint8Array, limits: SheetLimits): Promise<Sheet[]> {
  const parts = await openZipParts(bytes, limits.inflatedBytes)
  const tagsOf = (part: string, open: XmlSink['open']) =>
    parts.has(part) && scanXml(parts.read(part), {open, close() {}, text() {}})
  await tagsOf(manifest, (tag) => {
    if (tag === 'encryption-data') throw encryptedSheetRefusal()
  })
  const content = new OdsContentParser(limits)
  await tagsOf('styles.xml', content.styles.open)
  await scanXml(parts.read('content.xml'), content)
  return content.built.sheets
}

const isHidden = (attributes: string) => (readXmlAttribute(attributes, 'table:visibility') ?? 'visible') !== 'visible'
const defaultStyle = (attributes: string) => readXmlAttribute(attributes, 'table:default-cell-style-name')

class OdsContentParser implements XmlSink {
  readonly built: SheetBuilder
  readonly styles = createOdsStyleCollector()
  readonly #maxColumns: number
  readonly #kept = new Map<string, string>()
  /** The nesting depth inside a skipped element, or 0 outside one. */
  #aside = 0
  #from1904 = false
  #name = ''
  #columnStyles: (string | null)[] = []
  #row = {at: 1, times: 1, hidden: false, style: null as string | null}
  #column = 0
  #cell = {attributes: '', text: '', lines: 0, struck: false}
  #inText = false

  constructor(limits: SheetLimits) {
    this.built = new SheetBuilder(limits)
    this.#maxColumns = limits.columns
  }

  open(tag: string, attributes: string): void {
    if (this.#aside > 0 || skippedElements.has(tag)) this.#aside += 1
    else if (this.#inText) this.#withinText(tag, attributes)
    else if (tag === 'table-cell' || tag === 'covered-table-cell')
      this.#cell = {attributes, text: '', lines: 0, struck: false}
    else if (tag === 'p') this.#beginLine()
    else if (tag === 'table-row') this.#beginRow(attributes)
    else if (tag === 'table-column') this.#addColumns(attributes)
    else if (tag === 'table') this.#beginSheet(attributes)
    else if (tag === 'null-date') this.#from1904 = readXmlAttribute(attributes, 'table:date-value') === '1904-01-01'
    else this.styles.open(tag, attributes)
  }

  text(text: string): void {
    if (this.#inText && this.#aside === 0 && this.#cell.text.length < maxCellCharacters) this.#cell.text += text
  }

  close(tag: string): void {
    if (this.#aside > 0) this.#aside -= 1
    else if (tag === 'p') this.#inText = false
    else if (tag === 'table-cell' || tag === 'covered-table-cell') this.#endCell()
    else if (tag === 'table-row') this.built.endRow(this.#row.at, this.#row.hidden, this.#row.times)
    else if (tag === 'table') this.built.endSheet(this.#name, {from1904: this.#from1904})
  }

  #beginSheet(attributes: string): void {
    this.#name = readXmlAttribute(attributes, 'table:name') ?? ''
    this.#row = {at: 0, times: 1, hidden: false, style: null}
    this.#columnStyles = []
    if (!this.styles.isHidden(readXmlAttribute(attributes, 'table:style-name'))) return
    this.built.endSheet(this.#name, {from1904: this.#from1904, hidden: true})
    this.#aside = 1
  }

  #addColumns(attributes: string): void {
    const from = this.#columnStyles.length
    const times = Math.min(readCountAttribute(attributes, 'table:number-columns-repeated', 1), this.#maxColumns - from)
    this.#columnStyles.push(...Array.from({length: times}, () => defaultStyle(attributes)))
    if (isHidden(attributes)) this.built.hideColumns(from, from + times - 1)
  }

  #beginRow(attributes: string): void {
    const times = readCountAttribute(attributes, 'table:number-rows-repeated', 1)
    this.#row = {
      at: this.#row.at + this.#row.times,
      times,
      hidden: isHidden(attributes),
      style: defaultStyle(attributes),
    }
    this.#column = 0
  }

  #beginLine(): void {
    this.#inText = true
    if (this.#cell.lines > 0) this.text('\n')
    this.#cell.lines += 1
  }

  #withinText(tag: string, attributes: string): void {
    if (tag === 's') this.text(' '.repeat(Math.min(readCountAttribute(attributes, 'text:c', 1), maxCellCharacters)))
    else if (tag === 'tab') this.text('\t')
    else if (tag === 'line-break') this.text('\n')
    else if (tag === 'span') this.#cell.struck ||= this.styles.isStruck(readXmlAttribute(attributes, 'text:style-name'))
  }

  #endCell(): void {
    const {attributes, text, lines, struck} = this.#cell
    const style =
      readXmlAttribute(attributes, 'table:style-name') ?? this.#row.style ?? this.#columnStyles[this.#column] ?? null
    const times = readCountAttribute(attributes, 'table:number-columns-repeated', 1)
    const value =
      (lines === 0 && uncalculatedFormulaCell(attributes)) ||
      parseOdsCell(attributes, internCellText(text, this.#kept), this.styles.isBuddhist(style))
    this.built.add(this.#column, value, struck || this.styles.isStruck(style), times)
    if (attributes.includes('-spanned'))
      this.built.merge({
        top: this.#row.at,
        left: this.#column,
        bottom: this.#row.at + readCountAttribute(attributes, 'table:number-rows-spanned', 1) - 1,
        right: this.#column + readCountAttribute(attributes, 'table:number-columns-spanned', 1) - 1,
      })
    this.#column += times
  }
}

function uncalculatedFormulaCell(attributes: string): Cell {
  const formula = readXmlAttribute(attributes, 'table:formula')
  return formula && !attributes.includes('value=') ? {bad: 'formula', text: formula.replace(/^\w+:/, '')} : null
}

/** Converts an .ods cell to a value. The stored value is in `attributes`, and `shown` is the displayed text. */
function parseOdsCell(attributes: string, shown: string, isBuddhist: boolean): Cell {
  const type = readXmlAttribute(attributes, 'office:value-type')
  const formula = readXmlAttribute(attributes, 'table:formula')
  if (attributes.includes('value-type="error"') || (formula && /^#[A-Z/0]+[!?A]$/.test(shown)))
    return {bad: 'error', text: shown}
  if (type === 'date') return isoToDateCell(readXmlAttribute(attributes, 'office:date-value') ?? '', isBuddhist)
  if (type === 'boolean') return readXmlAttribute(attributes, 'office:boolean-value') === 'true' ? 'TRUE' : 'FALSE'
  const written = readXmlAttribute(attributes, 'office:value')
  if (written && type !== 'string') return parseOdsNumber(written, shown, type === 'percentage')
  return shown || readXmlAttribute(attributes, 'office:string-value') || null
}

/**
 * Converts a numeric cell. The displayed text is returned if it is the same digits with leading zeros or separators, as
 * in a phone number.
 */
function parseOdsNumber(written: string, shown: string, isPercent: boolean): Cell {
  const number = parseNumericCell(Number(written), isPercent ? percent : undefined, false, written)
  if (typeof number !== 'number' || !/^(?=0|\d+[- ])\d[\d\- ]*\d$/.test(shown)) return number
  return shown.replace(/\D/g, '').replace(/^0+(?=\d)/, '') === formatNumberWithoutExponent(number) ? shown : number
}
