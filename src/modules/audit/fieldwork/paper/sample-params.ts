// Parses a sample's population from the form or from an uploaded workbook.

import {invalidField} from '#lib'
import {
  cleanCell,
  formatRowPositions,
  type ImportTableDefinition,
  normaliseForMatching,
  type ParsedTable,
} from '#lib/tables'
import type {SampleInput} from './sample.fields.ts'
import {maxPopulationLines, type Sample} from './sample.ts'

export type SamplePopulation = Pick<Sample, 'count' | 'population' | 'source' | 'lines'>

/**
 * Reads the population to be sampled from the form. The user enters either the number of items, or the items
 * themselves, one per line.
 */
export const readSamplePopulationFromForm = ({population, count, lines}: SampleInput): SamplePopulation =>
  population === 'numbers'
    ? {population, count: count ?? 0, source: null, lines: null}
    : withValidatedCount({population, source: null, lines}, 'lines')

function withValidatedCount(
  population: Omit<SamplePopulation, 'count'> & {lines: string[]},
  field: string,
): SamplePopulation {
  const count = population.lines.length
  if (count === 0) throw invalidField(field, 'paper.problem.noLines')
  if (count > maxPopulationLines) throw invalidField(field, 'paper.problem.tooManyLines', {count: maxPopulationLines})
  return {...population, count}
}

/**
 * Defines the workbook import for the list of items from which an audit sample is drawn. The items come from the column
 * titled `heading`, or from the first column if `heading` is empty. The user's import choices are saved under the
 * import's name, so the name includes the heading to keep different columns apart.
 */
export const buildPopulationImportForm = (heading: string): ImportTableDefinition => ({
  name: `population:${normaliseForMatching(heading)}`,
  maxRows: maxPopulationLines,
  columns: [{field: 'item', heading: heading || 'รายการที่ใช้สุ่ม', kind: 'any', needed: true, key: true, first: !heading}],
})

/**
 * Extracts the population from an imported table.
 * @throws Refusal invalid at `file`: a row is unreadable, and skipping it would change the population
 */
export function populationFromTable({rows, reading}: ParsedTable, fileName: string): SamplePopulation {
  const unread = rows.filter(({problems}) => problems.length > 0).map(({place}) => place)
  if (unread.length > 0)
    throw invalidField('file', 'paper.problem.unreadItems', {rows: formatRowPositions(unread, reading.sheets)})
  const headings = reading.questions.filter(({answer}) => answer === 'item').map(({column}) => column)
  // Use each cell as written, so that a row with a dash in place of a number still counts as an item.
  const lines = rows.map(({written}) => cleanCell(written.item))
  return withValidatedCount({population: 'workbook', source: `${fileName} · ${headings.join(', ')}`, lines}, 'file')
}
