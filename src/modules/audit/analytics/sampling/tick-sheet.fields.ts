// The form fields of a tick sheet: its setup (which checks are made) and the results for each sampled item.
import type {Problem} from '#lib'
import {field, type Input, optionsOf, rowField} from '#web'
import {problemAt, words} from '#web/fields'
import {criteriaFields} from './plan.fields.ts'
import {measures} from './statistics.ts'
import {type DrawnSample, type Item, type Mark, marks, type Tick, type TickSheet, tickOf} from './tick-sheet.ts'

const maxChecks = 12

export const setupFields = {
  checks: field.custom({kind: 'textarea', help: true, values: {most: maxChecks}, rows: 6}, words(160)),
  changedChecks: field.radios(['reworded', 'replaced'], 'sampling.changedChecks', {optional: true}),
  measure: field.radios(measures, 'sampling.measure'),
  bookValue: field.money({}, {optional: true, help: true}),
  ...criteriaFields,
}
export type SetupInput = Input<typeof setupFields>

export const lacksBookValue = ({strata}: DrawnSample): boolean => strata.some(({amount}) => amount === null)

export function checkSetup(input: Partial<SetupInput>, sample: DrawnSample, sheet: TickSheet | undefined): Problem[] {
  const {checks = [], changedChecks, measure, bookValue} = input
  const ticks = Object.values(sheet?.ticks ?? {})
  const lost = sheet?.checks.find((check, at) => !checks.includes(check) && ticks.some((tick) => tick.marks[at]))
  const isMoved = (check: string, at: number) => checks.includes(check) && checks[at] !== check
  const isRearranged = checks.length !== sheet?.checks.length || sheet.checks.some(isMoved)
  return [
    ...(checks.length > maxChecks ? [problemAt('checks', 'sampling.problem.checks', {most: maxChecks})] : []),
    ...(lost && !changedChecks ? [problemAt('changedChecks', 'sampling.problem.lostCheck', {check: lost})] : []),
    ...(changedChecks === 'reworded' && isRearranged ? [problemAt('checks', 'sampling.problem.rearranged')] : []),
    ...(measure === 'monetary' && lacksBookValue(sample) && !bookValue
      ? [problemAt('bookValue', 'form.required')]
      : []),
  ]
}

export const checkName = (at: number): string => `check${at + 1}`

type Shape = Pick<TickSheet, 'checks' | 'measure'>

/**
 * Builds the form fields for one sampled item. Each label names the item, so that the label makes sense in the form's
 * error summary.
 */
export function itemFields({checks, measure}: Shape, {place, book}: Pick<Item, 'place' | 'book'>) {
  const labelled = (name: string) => ({label: 'sampling.fieldOfItem', values: {place, name}, optional: true}) as const
  const mark = (check: string) =>
    field.radios(marks, 'sampling.mark', {
      label: 'sampling.checkOfItem',
      values: {place, check},
      optional: true,
      options: (t) => [...optionsOf(marks, 'sampling.mark', t), {value: '', label: t('sampling.mark.open')}],
    })
  const amounts = measure === 'attribute' ? [] : book === null ? ['book', 'audited'] : ['audited']
  return Object.fromEntries<field.Field>([
    ...checks.map((check, at) => [checkName(at), mark(check)] as const),
    ...amounts.map((name) => [name, field.money({zero: true}, labelled(name))] as const),
    ['note', field.text(500, labelled('note'))],
    ['rest', field.checkbox(labelled('rest'))],
  ])
}

/**
 * Builds the form rows for the sampled items. Without arguments, a row has every possible field, for the API
 * description.
 */
export function itemRows(
  sheet: Shape = {checks: Array(maxChecks).fill(''), measure: 'monetary'},
  items: readonly Item[] = [],
) {
  const byKey = new Map(items.map((item) => [String(item.number), item]))
  const fieldsOf = (key: string) => itemFields(sheet, byKey.get(key) ?? {place: 0, book: null})
  return field.rows({keys: [...byKey.keys()], fieldsOf})
}

/**
 * Keeps only the values whose fields are in the request body, so that a field omitted by an API client keeps its stored
 * value.
 */
export const onlySent = (rows: readonly {key: string}[], body: object) =>
  rows.map(({key, ...values}) => ({
    ...Object.fromEntries(Object.entries(values).filter(([name]) => rowField(name, key) in body)),
    key,
  }))

/** Returns an item's recorded results, keyed by form field name. */
export function valuesOf(sheet: TickSheet, item: Item): Record<string, string | number | null> {
  const {marks, ...others} = tickOf(sheet, item)
  return {...Object.fromEntries(marks.map((mark, at) => [checkName(at), mark])), ...others}
}

/**
 * Merges validated input into an item's recorded results. `input.rest` marks everything still unanswered as correct.
 */
export function tickWith(sheet: TickSheet, item: Item, input: Record<string, unknown>): Tick {
  const values = {...valuesOf(sheet, item), ...input}
  const {book, audited, note} = values as Omit<Tick, 'marks'>
  return {
    marks: sheet.checks.map((_, at) => (values[checkName(at)] as Mark | null) ?? (input.rest ? 'pass' : null)),
    book,
    audited: audited ?? (input.rest && sheet.measure === 'monetary' ? (item.book ?? book) : null),
    note,
  }
}
