// The fields in which the indicators of a share are written and its items are rated.
import type {Problem} from '#lib'
import {field, type Input} from '#web'
import {flag, optionalText, problemAt} from '#web/fields'
import {formatWeight, weightPlaces, wholeWeight} from '../decimal.ts'
import {optionalDecimal} from '../decimal-field.ts'
import {rowKeys} from '../forms.ts'
import {highestLevel} from './score.ts'
import type {AppraisalItemTable} from './tables.ts'

/** The most indicators that can be agreed for one share. */
const mostIndicators = 12
const openRows = 4

export const indicatorRows = (keys: readonly string[]) =>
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
        optionalDecimal({places: weightPlaces, min: 1, max: wholeWeight}),
      ),
    }),
  })

/** A row for each indicator that is stored or was typed, and some empty ones. */
export function indicatorKeys(stored: number, typed: Readonly<Record<string, unknown>>): string[] {
  const last = rowKeys(mostIndicators).findLastIndex(
    (key, at) => at < stored || typed[`name${key}`] || typed[`target${key}`] || typed[`weight${key}`],
  )
  return rowKeys(Math.min(mostIndicators, Math.max(openRows, last + 3)))
}

/** `agreed` is the button with which the assessor settles them. */
export const indicatorsFields = {indicators: indicatorRows([]), agreed: field.hidden(flag())}

/** There must be an indicator, each with a name and a weight, and the weights must add up to 100. */
export function checkIndicators({indicators = []}: Partial<Input<typeof indicatorsFields>>): Problem[] {
  const used = indicators.filter(({name, target, weight}) => name || target || weight)
  if (used.length === 0) return [problemAt('name0', 'form.required')]
  const missing = used.flatMap((row) =>
    (['name', 'weight'] as const)
      .filter((part) => row[part] === null)
      .map((part) => problemAt(part + row.key, 'form.required')),
  )
  const sum = used.reduce((total, {weight}) => total + (weight ?? 0), 0)
  // a weight that cannot be read has a problem of its own, and the sum would be wrong
  if (missing.length > 0 || used.some(({weight}) => weight === undefined) || sum === wholeWeight) return missing
  return [problemAt(`weight${used.at(-1)?.key}`, 'appraisal.problem.weights', {sum: formatWeight(sum)})]
}

type Item = Pick<AppraisalItemTable, 'kind' | 'number' | 'name'>

export const levelField = ({kind, number}: Item): string => `${kind}${number}`
export const noteField = (item: Item): string => `${levelField(item)}Note`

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
        optionalDecimal({places: 2, min: 100, max: highestLevel}),
      ),
      note: field.text(2000, {label: 'appraisal.field.note', optional: true}),
    }),
  })
}

/** A level for every item. `finished` is the button that sends them; until then some may be missing. */
export const levelsFields = (items: readonly Item[], assesses: boolean) => ({
  result: levelRows('result', items, assesses),
  competency: levelRows('competency', items, assesses),
  comment: field.textarea(8000, {
    label: assesses ? 'appraisal.field.comment' : 'appraisal.field.selfComment',
    optional: true,
    rows: 5,
  }),
  finished: field.hidden(flag()),
})

export const rowOf = (input: Partial<Input<ReturnType<typeof levelsFields>>>, {kind, number}: Item) =>
  input[kind]?.find(({key}) => key === String(number))
