// The form fields of a tick sheet: its setup (which checks are made) and the results for each sampled item.
import type {Problem} from '#lib'
import {buildTranslatedOptions, field, type Input} from '#web'
import {buildFieldError, requiredLineList} from '#web/fields'
import {samplingCriteriaFields} from './plan.fields.ts'
import {samplingMeasures} from './statistics.ts'
import {
  type DrawnSample,
  getSampleItemResult,
  type SampleItemResult,
  type TickMark,
  type TickSheet,
  type TickSheetItem,
  tickMarks,
} from './tick-sheet.ts'

const maxChecks = 12

export const tickSheetSetupFields = {
  checks: field.custom({kind: 'textarea', help: true, values: {most: maxChecks}, rows: 6}, requiredLineList(160)),
  changedChecks: field.radios(['reworded', 'replaced'], 'sampling.changedChecks', {optional: true}),
  measure: field.radios(samplingMeasures, 'sampling.measure'),
  bookValue: field.money({}, {optional: true, help: true}),
  ...samplingCriteriaFields,
}
export type TickSheetSetupInput = Input<typeof tickSheetSetupFields>

export const lacksBookValue = ({strata}: DrawnSample): boolean => strata.some(({amount}) => amount === null)

export function validateTickSheetSetup(
  input: Partial<TickSheetSetupInput>,
  sample: DrawnSample,
  sheet: TickSheet | undefined,
): Problem[] {
  const {checks = [], changedChecks, measure, bookValue} = input
  const ticks = Object.values(sheet?.ticks ?? {})
  const lost = sheet?.checks.find((check, at) => !checks.includes(check) && ticks.some((tick) => tick.marks[at]))
  const isMoved = (check: string, at: number) => checks.includes(check) && checks[at] !== check
  const isRearranged = checks.length !== sheet?.checks.length || sheet.checks.some(isMoved)
  return [
    ...(checks.length > maxChecks ? [buildFieldError('checks', 'sampling.problem.checks', {most: maxChecks})] : []),
    ...(lost && !changedChecks ? [buildFieldError('changedChecks', 'sampling.problem.lostCheck', {check: lost})] : []),
    ...(changedChecks === 'reworded' && isRearranged ? [buildFieldError('checks', 'sampling.problem.rearranged')] : []),
    ...(measure === 'monetary' && lacksBookValue(sample) && !bookValue
      ? [buildFieldError('bookValue', 'form.required')]
      : []),
  ]
}

export const formatCheckFieldName = (at: number): string => `check${at + 1}`

type Shape = Pick<TickSheet, 'checks' | 'measure'>

/**
 * Builds the form fields for one sampled item. Each label names the item, so that the label makes sense in the form's
 * error summary.
 */
export function buildSampleItemFields({checks, measure}: Shape, {place, book}: Pick<TickSheetItem, 'place' | 'book'>) {
  const labelled = (name: string) => ({label: 'sampling.fieldOfItem', values: {place, name}, optional: true}) as const
  const mark = (check: string) =>
    field.radios(tickMarks, 'sampling.mark', {
      label: 'sampling.checkOfItem',
      values: {place, check},
      optional: true,
      options: (t) => [
        ...buildTranslatedOptions(tickMarks, 'sampling.mark', t),
        {value: '', label: t('sampling.mark.open')},
      ],
    })
  const amounts = measure === 'attribute' ? [] : book === null ? ['book', 'audited'] : ['audited']
  return Object.fromEntries<field.Field>([
    ...checks.map((check, at) => [formatCheckFieldName(at), mark(check)] as const),
    ...amounts.map((name) => [name, field.money({zero: true}, labelled(name))] as const),
    ['note', field.text(500, labelled('note'))],
    ['rest', field.checkbox(labelled('rest'))],
  ])
}

/**
 * Builds the form rows for the sampled items. Without arguments, a row has every possible field, for the API
 * description.
 */
export function buildSampleItemFormRows(
  sheet: Shape = {checks: Array(maxChecks).fill(''), measure: 'monetary'},
  items: readonly TickSheetItem[] = [],
) {
  const byKey = new Map(items.map((item) => [String(item.number), item]))
  const fieldsOf = (key: string) => buildSampleItemFields(sheet, byKey.get(key) ?? {place: 0, book: null})
  return field.rows({keys: [...byKey.keys()], fieldsOf})
}

/** Returns an item's recorded results, keyed by form field name. */
export function getSampleItemFormValues(sheet: TickSheet, item: TickSheetItem): Record<string, string | number | null> {
  const {marks, ...others} = getSampleItemResult(sheet, item)
  return {...Object.fromEntries(marks.map((mark, at) => [formatCheckFieldName(at), mark])), ...others}
}

/**
 * Merges validated input into an item's recorded results. `input.rest` marks everything still unanswered as correct.
 */
export function mergeSampleItemInput(
  sheet: TickSheet,
  item: TickSheetItem,
  input: Record<string, unknown>,
): SampleItemResult {
  const values = {...getSampleItemFormValues(sheet, item), ...input}
  const {book, audited, note} = values as Omit<SampleItemResult, 'marks'>
  return {
    marks: sheet.checks.map(
      (_, at) => (values[formatCheckFieldName(at)] as TickMark | null) ?? (input.rest ? 'pass' : null),
    ),
    book,
    audited: audited ?? (input.rest && sheet.measure === 'monetary' ? (item.book ?? book) : null),
    note,
  }
}
