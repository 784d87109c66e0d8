// Reads the filters of a list, an export or a printout from its address. A value that cannot be read is refused, because
// a dropped filter would select more records than the reader asked for.
import type {Translate} from '#core'
import {idPattern, invalid, type Problem} from '#lib'
import {arabicDigits, type Day, fiscalYearOf} from '#thai'

/** Returns the value of a filter, or undefined if the text is not valid. */
type FilterReader<Value> = (text: string) => Value | undefined

type Filters<Readers> = {[Name in keyof Readers]?: Readers[Name] extends FilterReader<infer Value> ? Value : never}

export const choiceFilter =
  <const Value extends string | number>(values: readonly Value[]): FilterReader<Value> =>
  (text) =>
    values.find((value) => String(value) === text)

export const idFilter: FilterReader<string> = (text) => (idPattern.test(text) ? text : undefined)

export const flagFilter: FilterReader<boolean> = (text) => (text === 'yes' ? true : text === 'no' ? false : undefined)

/** Reads a year of the Buddhist era, in Arabic or Thai digits. */
export function yearFilter(text: string): number | undefined {
  const digits = arabicDigits(text)
  return /^2[4-7]\d\d$/.test(digits) ? Number(digits) : undefined
}

const relativeYears = [
  {value: 'this', offset: 0, label: 'list.period.thisFiscalYear'},
  {value: 'last', offset: -1, label: 'list.period.lastFiscalYear'},
]

/** Reads a fiscal year, or `this` or `last`, with which a saved report moves on with the calendar. */
export const fiscalYearFilter =
  (today: Day): FilterReader<number> =>
  (text) => {
    const relative = relativeYears.find(({value}) => value === text)
    return relative ? fiscalYearOf(today) + relative.offset : yearFilter(text)
  }

export const listRelativeYearOptions = (today: Day, t: Translate) =>
  relativeYears.map(({value, offset, label}) => ({
    value,
    label: `${t(label)} · ${t('date.fy', {year: fiscalYearOf(today) + offset})}`,
  }))

export const buildFilterProblem = (field: string): Problem => ({field, message: {key: 'list.invalidFilter'}})

/**
 * Reads the named parameters of a query. A parameter that is missing or empty is left out of the result.
 * @throws Refusal invalid, naming every parameter whose value cannot be read
 */
export function readFilters<Readers extends Record<string, FilterReader<unknown>>>(
  query: Readonly<Record<string, unknown>>,
  readers: Readers,
): Filters<Readers> {
  const filters: Record<string, unknown> = {}
  const problems: Problem[] = []
  for (const [name, read] of Object.entries(readers)) {
    const text = String([query[name]].flat()[0] ?? '').trim()
    if (text === '') continue
    filters[name] = read(text)
    if (filters[name] === undefined) problems.push(buildFilterProblem(name))
  }
  if (problems.length > 0) throw invalid(problems)
  return filters as Filters<Readers>
}

/** Builds a reader for each filter of a table of choices. */
export const choiceFilters = <Choices extends Record<string, readonly string[]>>(choices: Choices) =>
  Object.fromEntries(Object.entries(choices).map(([name, values]) => [name, choiceFilter(values)])) as {
    [Name in keyof Choices]: FilterReader<Choices[Name][number]>
  }

export const readYearFilter = (query: Readonly<Record<string, unknown>>): number | undefined =>
  readFilters(query, {year: yearFilter}).year
