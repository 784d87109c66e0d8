// Finds what is hidden in an Excel workbook. Hidden rows and columns count only if they have content, because many
// forms hide their empty remainder.
import {columnName, parseMergedRange} from '#lib/sheets'
import {black, type Colours, hasContent, hasNoContrast, unknownColour, white} from './colours.ts'
import type {Findings} from './findings.ts'
import {hasFlag} from './office-rules.ts'
import {findAncestor, inspectXml, readAttribute, walkXml, type XmlElement} from './parts.ts'

/** A row of less than this many points, or a column of less than this many characters, shows nothing. */
const minSize = {ht: 2, width: 0.3}
const maxColumns = 16_384

/** Says for which values a number format shows nothing or only a literal, as `;;;` and `"xxx"` do. */
function listMaskedValues(code: string) {
  const sections = code.replace(/"[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]/gi, '').split(';')
  const isLiteral = sections.map((section) => code !== '' && !/[0#?@dmyhsegbวดปชนท]/i.test(section))
  // With conditions, any section may be the one that applies.
  const [positive = false, negative = positive] = /\[[<=>]/.test(code) ? [isLiteral.every(Boolean)] : isLiteral
  return {positive, negative, text: isLiteral[3] ?? false}
}

/** The colours of the palette and of the theme that are black and white. The others are compared by their numbers. */
const fixedColours: Record<string, string> = {
  theme0: white,
  theme1: black,
  index0: black,
  index1: white,
  index8: black,
  index9: white,
}

function readColour(element: XmlElement): string {
  const read = (attribute: string) => readAttribute(element, attribute)
  const name = read('rgb')?.slice(-6) ?? (read('theme') ? `theme${read('theme')}` : `index${read('indexed') ?? 0}`)
  return Number(read('tint')) ? `${name} ${read('tint')}` : (fixedColours[name] ?? name)
}

const isHidden = (line: XmlElement, size: keyof typeof minSize) =>
  hasFlag(line, 'hidden') || Number(readAttribute(line, size)) < minSize[size]

const columnNumber = (letters: string) => [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0)

export class WorkbookInspection {
  readonly #findings: Findings
  /** The names of the sheets, by the ids of their relationships. */
  readonly #sheetNames = new Map<string | undefined, string>()
  readonly #formats: (Colours & {masked: ReturnType<typeof listMaskedValues>})[] = []
  /** The colours of the runs of each shared string. An empty one is the colour of the cell. */
  readonly #runColours: string[][] = []
  readonly #tableRanges: string[] = []
  readonly #usedStrings = new Set<number>()

  constructor(findings: Findings, parts: readonly {type: string; xml: string | null}[]) {
    this.#findings = findings
    const codes = new Map<string | undefined, string | undefined>()
    const fonts: string[] = []
    const fills: string[] = []
    const open = (element: XmlElement) => {
      const read = (attribute: string) => readAttribute(element, attribute)
      const {name, parent} = element
      if (name === 'sheet') this.#sheetNames.set(read('id'), read('name') ?? '')
      if (name === 'sheet' && (read('state') ?? 'visible') !== 'visible') findings.refuse('hiddenSheets', read('name'))
      if (name === 'table') this.#tableRanges.push(read('ref') ?? '')
      if (parent?.name === 'numFmts') codes.set(read('numFmtId'), read('formatCode'))
      if (parent?.name === 'fonts') fonts.push(black)
      if (name === 'color' && parent?.parent?.name === 'fonts') fonts[fonts.length - 1] = readColour(element)
      if (parent?.name === 'fills') fills.push('')
      if (/^(fgColor|gradientFill)$/.test(name) && findAncestor(element, 'fills')) {
        const pattern = readAttribute(parent, 'patternType') ?? (name === 'fgColor' ? 'none' : '')
        if (pattern !== 'none') fills[fills.length - 1] = pattern === 'solid' ? readColour(element) : unknownColour
      }
      if (parent?.name === 'cellXfs') {
        const text = fonts[Number(read('fontId'))]
        const fill = fills[Number(read('fillId'))]
        this.#formats.push({text, fill, masked: listMaskedValues(codes.get(read('numFmtId')) ?? 'General')})
      }
      if (name === 'si') this.#runColours.push([])
      if (name === 'r') this.#runColours.at(-1)?.push('')
      if (name === 'color' && parent?.name === 'rPr') this.#runColours.at(-1)?.splice(-1, 1, readColour(element))
    }
    if (!parts.some(({type}) => type.endsWith('sheet'))) return
    for (const {type, xml} of parts)
      if (/^(officeDocument|styles|sharedStrings|table)$/.test(type)) walkXml(xml ?? '', {open})
  }

  inspectSheet(id: string, xml: string): void {
    const hiddenColumns = new Uint8Array(maxColumns + 1)
    /** The columns that have content, by row. Both count from 1. */
    const filled = new Map<number, number[]>()
    const cell = {row: 0, column: 0, isRowHidden: false}
    const placeOf = (row: number, column: number) => `${this.#sheetNames.get(id)}!${columnName(column - 1)}${row}`
    // A table style or a conditional format may colour a cell.
    const styledRanges = Array.from(
      xml.matchAll(/conditionalFormatting\s[^<>]*sqref="([^"]*)/g),
      ([, list = '']) => list,
    )
      .flatMap((list) => list.split(' '))
      .concat(xml.includes('tablePart ') ? this.#tableRanges : [])
      .map((range) => parseMergedRange(range.includes(':') ? range : `${range}:${range}`))
    const isStyled = ({row, column} = cell) =>
      styledRanges.some(
        ({top, left, bottom, right}) => row >= top && row <= bottom && column > left && column <= right + 1,
      )
    const inspectValue = (value: string, element: XmlElement | undefined) => {
      const type = readAttribute(element, 't') ?? 'n'
      const {text, fill, masked} = this.#formats[Number(readAttribute(element, 's') ?? 0)] ?? {}
      const place = placeOf(cell.row, cell.column)
      // Many formats show a dash for zero.
      const kind = type !== 'n' ? 'text' : Number(value) < 0 ? 'negative' : Number(value) > 0 && 'positive'
      if (kind && masked?.[kind]) this.#findings.refuse('hiddenCells', place)
      const runs = type === 's' ? this.#runColours[Number(value)] : undefined
      const isConcealed = (runs?.length ? runs : ['']).some((run) => hasNoContrast({text: run || text, fill}))
      if (isConcealed && hasContent(value) && !isStyled()) this.#findings.refuse('concealedText', place)
    }
    const refuseCoveredCells = (reference: string) => {
      const {top, left, bottom, right} = parseMergedRange(reference)
      for (let row = top; row <= Math.min(bottom, cell.row); row += 1)
        for (const column of filled.get(row) ?? [])
          if (column > left && column <= right + 1 && (row > top || column > left + 1))
            this.#findings.refuse('hiddenCells', placeOf(row, column))
    }
    inspectXml(xml, this.#findings, {
      open(element) {
        const read = (attribute: string) => readAttribute(element, attribute)
        const {name} = element
        if (name === 'col' && isHidden(element, 'width'))
          hiddenColumns.fill(1, Number(read('min')), Number(read('max')) + 1)
        if (name === 'row')
          Object.assign(cell, {row: Number(read('r') ?? cell.row + 1), column: 0, isRowHidden: isHidden(element, 'ht')})
        if (name === 'mergeCell') refuseCoveredCells(read('ref') ?? '')
        if (name !== 'c') return
        cell.column = columnNumber(read('r')?.replace(/\d+$/, '') ?? '') || cell.column + 1
        const cause = cell.isRowHidden ? 'hiddenRows' : hiddenColumns[cell.column] && 'hiddenColumns'
        if (cause) element.hides = {cause, place: placeOf(cell.row, cell.column)}
      },
      text: (text, {name, parent}) => {
        if ((name === 'v' || name === 't') && text.trim() !== '') {
          filled.getOrInsert(cell.row, []).push(cell.column)
          inspectValue(text, findAncestor(parent, 'c'))
        }
        if (name !== 'v') return text
        const type = readAttribute(parent, 't') ?? 'n'
        if (type === 's') this.#usedStrings.add(Number(text))
        // A number may be saved with an exponent, and the digits of a fraction are no national ID.
        return type !== 'n' ? text : Number.isInteger(Number(text)) ? String(Number(text)) : ''
      },
    })
  }

  /** Empties the shared strings that no cell shows. Some programs leave the text of deleted cells and sheets there. */
  removeUnusedStrings(xml: string): string {
    let index = 0
    return xml.replace(/<(\w+:|)si(?:\s*\/>|[\s>].*?<\/\1si>)/gs, (text, prefix: string) =>
      this.#usedStrings.has(index++) ? text : `<${prefix}si><${prefix}t/></${prefix}si>`,
    )
  }
}
