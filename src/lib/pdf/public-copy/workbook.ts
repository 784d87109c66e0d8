// Finds what is hidden in an Excel workbook. Hidden rows and columns count only if they have content, because many
// forms hide their empty remainder.
import {columnName, parseMergedRange} from '#lib/sheets'
import type {Findings, PublicationObstacle} from './findings.ts'
import {hasFlag} from './office-rules.ts'
import {inspectXml, readAttribute, walkXml, type XmlElement} from './parts.ts'

/** A row of less than this many points, or a column of less than this many characters, shows nothing. */
const minSize = {ht: 2, width: 0.3}
const maxColumns = 16_384
/** Matches a number format that shows nothing, such as `;;;`. */
const blankFormat = /^(?=.*[;"])(;|" *"| )+$/

const isHidden = (line: XmlElement, size: keyof typeof minSize) =>
  hasFlag(line, 'hidden') || Number(readAttribute(line, size)) < minSize[size]

const columnNumber = (letters: string) => [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0)

export class WorkbookInspection {
  readonly #findings: Findings
  /** The names of the sheets, by the ids of their relationships. */
  readonly #sheetNames = new Map<string | undefined, string>()
  /** Whether each cell format shows nothing. */
  readonly #isFormatBlank: boolean[] = []
  readonly #usedStrings = new Set<number>()

  constructor(findings: Findings, workbook: string, styles: string) {
    this.#findings = findings
    const blankFormats = new Set<string | undefined>()
    const open = (element: XmlElement) => {
      const read = (attribute: string) => readAttribute(element, attribute)
      const {name, parent} = element
      if (name === 'sheet') this.#sheetNames.set(read('id'), read('name') ?? '')
      if (name === 'sheet' && (read('state') ?? 'visible') !== 'visible') findings.refuse('hiddenSheets', read('name'))
      if (parent?.name === 'numFmts' && blankFormat.test(read('formatCode') ?? '')) blankFormats.add(read('numFmtId'))
      if (parent?.name === 'cellXfs') this.#isFormatBlank.push(blankFormats.has(read('numFmtId')))
    }
    for (const xml of [workbook, styles]) walkXml(xml, {open})
  }

  inspectSheet(id: string, xml: string): void {
    const hiddenColumns = new Uint8Array(maxColumns + 1)
    /** The columns that have content, by row. Both count from 1. */
    const filled = new Map<number, number[]>()
    const cell = {row: 0, column: 0, isRowHidden: false}
    const placeOf = (row: number, column: number) => `${this.#sheetNames.get(id)}!${columnName(column - 1)}${row}`
    const findCause = (element: XmlElement): PublicationObstacle | null => {
      if (cell.isRowHidden) return 'hiddenRows'
      if (hiddenColumns[cell.column]) return 'hiddenColumns'
      return this.#isFormatBlank[Number(readAttribute(element, 's') ?? 0)] ? 'hiddenCells' : null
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
        const cause = findCause(element)
        if (cause) element.hides = {cause, place: placeOf(cell.row, cell.column)}
      },
      text: (text, {name, parent}) => {
        if ((name === 'v' || name === 't') && text.trim() !== '') filled.getOrInsert(cell.row, []).push(cell.column)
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
