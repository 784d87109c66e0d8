// The personnel workbook of the example. The English example imports the same rows with the names in Latin letters.
import {readFileSync} from 'node:fs'
import {type Cell, type ExportCellValue, formatCellAsText, isUnreadableCell, writeWorkbook} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {cleanText, sortKey} from '#thai'
import {exampleLang} from './language.ts'

type Romanisations = Record<string, string>

const readDataFile = (name: string) => readFileSync(new URL(`data/${name}`, import.meta.url))

const readRomanisedNames = (): {firstNames: Romanisations; surnames: Romanisations} =>
  JSON.parse(readDataFile('romanised-names.json').toString())

/**
 * Mukda has no English translations of military ranks, so the English example gives reserve officers a civilian title
 * instead.
 */
const titles: Romanisations = {
  นาย: 'Mr',
  นาง: 'Mrs',
  นางสาว: 'Ms',
  'น.ส.': 'Ms',
  ว่าที่ร้อยตรี: 'Mr',
  ว่าที่ร้อยตรีหญิง: 'Ms',
}

function romaniseCell(cell: Cell, romanisations: Romanisations | undefined): ExportCellValue {
  const thai = cleanText(formatCellAsText(cell))
  if (!romanisations || thai === '') return isUnreadableCell(cell) ? cell.text : cell
  const romanised = romanisations[thai]
  if (!romanised) throw new Error(`the example has no romanisation of ${thai}`)
  return romanised
}

/** Returns the workbook to import, in the language of the example. */
export async function readExampleWorkbook(): Promise<Uint8Array> {
  const original = readDataFile('officials-mukdahan.xlsx')
  if (exampleLang === 'th') return original
  const [sheet] = await parseSheets(original)
  if (!sheet) throw new Error('the example workbook has no sheet')
  const [headingCells = [], ...rows] = sheet.rows.map(({cells}) => cells)
  const headings = headingCells.map(formatCellAsText)
  const {firstNames, surnames} = readRomanisedNames()
  const byHeading: Record<string, Romanisations> = {คำนำหน้า: titles, ชื่อ: firstNames, นามสกุล: surnames}
  return writeWorkbook({
    sheet: sheet.name,
    headings,
    rows: rows.map((cells) => headings.map((heading, at) => romaniseCell(cells[at] ?? null, byHeading[heading]))),
  })
}

/**
 * Sorts the officials of the English example by their Thai names, so that a story that chooses people by their place
 * in the list chooses the same people in both languages. The Thai example keeps the order of its query.
 */
export function sortByThaiName<Official extends {firstName: string; surname: string}>(
  officials: Official[],
  direction: 'asc' | 'desc' = 'asc',
): Official[] {
  if (exampleLang === 'th') return officials
  const {firstNames, surnames} = readRomanisedNames()
  const findThai = (romanisations: Romanisations, name: string) =>
    Object.keys(romanisations).find((thai) => romanisations[thai] === name) ?? name
  const sorted = officials
    .map((official) => ({
      official,
      key: sortKey(findThai(firstNames, official.firstName), findThai(surnames, official.surname)),
    }))
    .sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key))
    .map(({official}) => official)
  return direction === 'asc' ? sorted : sorted.reverse()
}
