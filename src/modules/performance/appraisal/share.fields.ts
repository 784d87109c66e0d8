// The form fields for entering the indicators of an appraisal segment (share) and rating its items.
import type {Problem} from '#lib'
import {field, type Input} from '#web'
import {buildFieldError, checkboxFlag, optionalText} from '#web/fields'
import {formatWeight, hundredPercentWeight, weightDecimalPlaces} from '../decimal.ts'
import {optionalScaledDecimalSchema} from '../decimal-field.ts'
import {buildNumberedRowKeys} from '../forms.ts'
import {maxAppraisalLevel} from './score.ts'
import type {AppraisalItemTable} from './tables.ts'

/** The maximum number of indicators in one appraisal segment. */
const maxIndicators = 12
const minRows = 4

export const buildAppraisalIndicatorRows = (keys: readonly string[]) =>
  field.rows({
    keys,
    nameOf: (part, key) => `${part}${key}`,
    fieldsOf: (key) => ({
      name: field.custom(
        {
          kind: 'text',
          label: 'appraisal.field.indicator',
          values: {at: String(Number(key) + 1)},
          optional: key !== '0',
          max: 1000,
        },
        optionalText(1000),
      ),
      target: field.custom({kind: 'text', label: 'appraisal.field.target', max: 2000}, optionalText(2000)),
      weight: field.custom(
        {kind: 'number', label: 'appraisal.field.weightPercent'},
        optionalScaledDecimalSchema({places: weightDecimalPlaces, min: 1, max: hundredPercentWeight}),
      ),
    }),
  })

/** Returns the row keys of the indicator form: one for each stored or entered indicator, plus a few blank rows. */
export function listIndicatorRowKeys(stored: number, typed: Readonly<Record<string, unknown>>): string[] {
  const last = buildNumberedRowKeys(maxIndicators).findLastIndex(
    (key, at) => at < stored || typed[`name${key}`] || typed[`target${key}`] || typed[`weight${key}`],
  )
  return buildNumberedRowKeys(Math.min(maxIndicators, Math.max(minRows, last + 3)))
}

/**
 * The fields of a segment's indicator form. `agreed` is set by the button with which the appraiser finalises the
 * indicators.
 */
export const appraisalIndicatorFields = {
  indicators: buildAppraisalIndicatorRows([]),
  agreed: field.hidden(checkboxFlag()),
}

/**
 * Validates that there is at least one indicator, that each has a name and a weight, and that the weights add up to
 * 100.
 */
export function validateAppraisalIndicators({
  indicators = [],
}: Partial<Input<typeof appraisalIndicatorFields>>): Problem[] {
  const used = indicators.filter(({name, target, weight}) => name || target || weight)
  if (used.length === 0) return [buildFieldError('name0', 'form.required')]
  const missing = used.flatMap((row) =>
    (['name', 'weight'] as const)
      .filter((part) => row[part] === null)
      .map((part) => buildFieldError(part + row.key, 'form.required')),
  )
  const sum = used.reduce((total, {weight}) => total + (weight ?? 0), 0)
  // Skip the sum check if a weight could not be parsed, because that field already has its own error.
  if (missing.length > 0 || used.some(({weight}) => weight === undefined) || sum === hundredPercentWeight)
    return missing
  return [buildFieldError(`weight${used.at(-1)?.key}`, 'appraisal.problem.weights', {sum: formatWeight(sum)})]
}

type Item = Pick<AppraisalItemTable, 'kind' | 'number' | 'name'>

export const getAppraisalLevelFieldName = ({kind, number}: Item): string => `${kind}${number}`
export const getAppraisalNoteFieldName = (item: Item): string => `${getAppraisalLevelFieldName(item)}Note`

/** Officials rate themselves in whole levels, which are easy to tap on a phone. */
const wholeLevels = ['1', '2', '3', '4', '5'].map((value) => ({value, label: value}))

function levelRows(kind: Item['kind'], items: readonly Item[], assesses: boolean) {
  const names = new Map(items.filter((item) => item.kind === kind).map(({number, name}) => [String(number), name]))
  const widget = assesses ? ({kind: 'number'} as const) : ({kind: 'radios', options: wholeLevels} as const)
  return field.rows({
    keys: [...names.keys()],
    nameOf: (part, key) => `${kind}${key}${part === 'note' ? 'Note' : ''}`,
    fieldsOf: (key) => ({
      level: field.custom(
        {...widget, label: 'appraisal.levelOf', values: {item: names.get(key) ?? ''}},
        optionalScaledDecimalSchema({places: 2, min: 100, max: maxAppraisalLevel}),
      ),
      note: field.text(2000, {label: 'appraisal.field.note', optional: true}),
    }),
  })
}

/**
 * Builds the form fields for giving each item a level. `finished` is set by the button that submits the levels; a draft
 * may leave some empty.
 */
export const buildAppraisalLevelFields = (items: readonly Item[], assesses: boolean) => ({
  result: levelRows('result', items, assesses),
  competency: levelRows('competency', items, assesses),
  comment: field.textarea(8000, {
    label: assesses ? 'appraisal.field.comment' : 'appraisal.field.selfComment',
    optional: true,
    rows: 5,
  }),
  finished: field.hidden(checkboxFlag()),
})

export const findAppraisalItemInput = (
  input: Partial<Input<ReturnType<typeof buildAppraisalLevelFields>>>,
  {kind, number}: Item,
) => input[kind]?.find(({key}) => key === String(number))
