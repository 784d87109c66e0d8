// The list of recommendations in the forms that conclude an assessment.
import {type Ctx, type FormModel, field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import type {ImprovementActionTable} from './tables.ts'

const parts = ['recommendation', 'gap', 'practice'] as const
const rowsPerGroup = 3
const emptyRowKeys = Array.from({length: 15}, (_, index) => String(index + 1))

const rowFields = (number: number, hasPlan: boolean) => ({
  recommendation: field.textarea(8000, {
    label: 'improvement.listed.recommendation',
    values: {number},
    ...(hasPlan && {help: 'improvement.listed.hasPlan'}),
    optional: true,
    rows: 2,
  }),
  gap: field.textarea(8000, {label: 'improvement.listed.gap', values: {number}, optional: true, rows: 2}),
  practice: field.text(20, {label: 'improvement.listed.practice', values: {number}, optional: true}),
})
export type RecommendationRow = Input<ReturnType<typeof rowFields>> & {key: string}

/**
 * Builds the form field for a list of recommendations: one row for each existing entry, keyed by ID, plus blank rows
 * for new entries. A recommendation whose row is missing from the submitted form is not changed.
 */
export function buildRecommendationRowsField(actions: readonly ImprovementActionTable[], ctx?: Ctx) {
  const isPresent = (id: string) =>
    ctx?.method !== 'POST' || ctx.state.body[rowField('recommendation', id)] !== undefined
  const keys = [...actions.filter(({id, isListed}) => isListed && isPresent(id)).map(({id}) => id), ...emptyRowKeys]
  const hasPlan = (key: string) => actions.some(({id, ownerId}) => id === key && ownerId !== null)
  return field.rows({keys, fieldsOf: (key) => rowFields(keys.indexOf(key) + 1, hasPlan(key))})
}

export const buildRecommendationFormValues = (actions: readonly ImprovementActionTable[]) =>
  Object.fromEntries(actions.flatMap((row) => parts.map((part) => [rowField(part, row.id), row[part]])))

export const validateRecommendations = (rows: readonly RecommendationRow[] = []) =>
  rows
    .filter(({recommendation, gap, practice}) => recommendation === null && (gap || practice))
    .map(({key}) => buildFieldError(rowField('recommendation', key), 'form.required'))

/** Splits a form's fields into the main ones and groups of recommendations. Empty groups after the first are folded. */
export function groupRecommendationFields({list: fields}: FormModel) {
  const inRows = fields.filter(({name}) => parts.some((part) => name.startsWith(`${part}-`)))
  const groups = Map.groupBy(inRows, (_, index) => Math.floor(index / parts.length / rowsPerGroup) * rowsPerGroup)
  return {
    mainFields: fields.filter((each) => !inRows.includes(each)),
    recommendationGroups: [...groups].map(([before, list]) => ({
      from: before + 1,
      to: before + list.length / parts.length,
      isOpen: before === 0 || list.some(({value, error}) => value || error),
      list,
    })),
  }
}
