// The population of a sample, as it was typed or sent in a workbook.

import {invalidField} from '#lib'
import {cleanCell, rowsNamed, type Table, type TableForm, wordKey} from '#lib/tables'
import type {SampleInput} from './sample.fields.ts'
import {mostLines, type Sample} from './sample.ts'

export type Population = Pick<Sample, 'count' | 'population' | 'source' | 'lines'>

/** A population that was typed into the form. */
export const typedPopulation = ({population, count, lines}: SampleInput): Population =>
  population === 'numbers'
    ? {population, count: count ?? 0, source: null, lines: null}
    : counted({population, source: null, lines}, 'lines')

function counted(population: Omit<Population, 'count'> & {lines: string[]}, field: string): Population {
  const count = population.lines.length
  if (count === 0) throw invalidField(field, 'paper.problem.noLines')
  if (count > mostLines) throw invalidField(field, 'paper.problem.tooManyLines', {count: mostLines})
  return {...population, count}
}

/** The column with this heading, or the first if it is ''. What is answered for one heading holds for no other. */
export const populationForm = (heading: string): TableForm => ({
  name: `population:${wordKey(heading)}`,
  mostRows: mostLines,
  columns: [{field: 'item', heading: heading || 'รายการที่ใช้สุ่ม', kind: 'any', needed: true, key: true, first: !heading}],
})

/** @throws Refusal invalid at `file`: leaving out what cannot be read would make it another population */
export function populationIn({rows, reading}: Table, fileName: string): Population {
  const unread = rows.filter(({problems}) => problems.length > 0).map(({place}) => place)
  if (unread.length > 0)
    throw invalidField('file', 'paper.problem.unreadItems', {rows: rowsNamed(unread, reading.sheets)})
  const headings = reading.questions.filter(({answer}) => answer === 'item').map(({column}) => column)
  // a row with a dash for its number is an item too
  const lines = rows.map(({written}) => cleanCell(written.item))
  return counted({population: 'workbook', source: `${fileName} · ${headings.join(', ')}`, lines}, 'file')
}
