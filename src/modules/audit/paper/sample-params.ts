// The form that draws a sample: the population in one of three forms, the size, the method and the seed.
import {z} from 'zod'
import {invalidField, type Problem} from '#lib'
import {cleanCell, rowsNamed, type Table, type TableForm, wordKey} from '#lib/tables'
import {cleanText} from '#thai'
import type {State} from '#web'
import {choice, optionalText, optionalWholeNumber, readForm, wholeNumber} from '#web/fields'
import {madeSeed, mostInPopulation, mostInSample, mostLines, type Sample, sampleMethods} from './sample.ts'

const form = z.object({
  population: choice(['numbers', 'list', 'workbook']),
  count: optionalWholeNumber(1, mostInPopulation),
  lines: z.string().nullish(),
  column: optionalText(120),
  method: choice(sampleMethods),
  size: wholeNumber(1, mostInSample),
  seed: optionalText(60),
  version: z.coerce.number().int().catch(0),
})

type Form = z.output<typeof form>
export type Population = Pick<Sample, 'count' | 'population' | 'source' | 'lines'>

/** Makes a seed if none was given. @throws Refusal invalid at the fields concerned */
export function parseSampleForm({body, uploads}: Pick<State, 'body' | 'uploads'>): Form & {seed: string} {
  const missing: Problem[] = []
  const need = (population: string, field: string, there: boolean) => {
    if (body.population === population && !there) missing.push({field, message: {key: 'form.required'}})
  }
  need('numbers', 'count', String(body.count ?? '').trim() !== '')
  need('list', 'lines', linesOf(body.lines).length > 0)
  need('workbook', 'file', uploads.length > 0)
  const input = readForm(form, body, missing)
  return {...input, seed: input.seed ?? madeSeed()}
}

/** A population that was typed into the form. */
export const typedPopulation = ({population, count, lines}: Form): Population =>
  population === 'numbers'
    ? {population, count: count ?? 0, source: null, lines: null}
    : counted({population, source: null, lines: linesOf(lines)}, 'lines')

function counted(of: Omit<Population, 'count'> & {lines: string[]}, field: string): Population {
  const count = of.lines.length
  if (count === 0) throw invalidField(field, 'paper.problem.noLines')
  if (count > mostLines) throw invalidField(field, 'paper.problem.tooManyLines', {count: mostLines})
  return {...of, count}
}

/** The lines that are not blank, trimmed. */
const linesOf = (input: unknown): string[] =>
  String(input ?? '')
    .split(/\r\n?|\n/)
    .map((line) => cleanText(line))
    .filter(Boolean)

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
