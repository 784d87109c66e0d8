// Field builders and text lookups shared by the forms of the performance module.
import {z} from 'zod'
import type {Translate} from '#core'
import {field} from '#web'
import {multipleChoiceSchema, optionalYesNo} from '#web/fields'

/** Builds a required yes-or-no radio field. `yes` and `no` are the message keys of the two choices. */
export function requiredYesNoField(yes: string, no: string) {
  const options = (t: Translate) => [
    {value: 'yes', label: t(yes)},
    {value: 'no', label: t(no)},
  ]
  return field.custom({kind: 'radios', options}, optionalYesNo().pipe(z.boolean('form.choiceRequired')))
}

/** A schema for a multiple choice that requires at least one of the values. */
export const requiredMultipleChoiceSchema = (values: readonly string[]) =>
  multipleChoiceSchema(values).pipe(z.array(z.string()).min(1, 'form.choiceRequired'))

/** The keys of repeated rows that are numbered from 0. */
export const buildNumberedRowKeys = (count: number): string[] => Array.from({length: count}, (_, at) => String(at))

export const toNamedSelectOptions = (rows: readonly {id: string; name: string}[]) =>
  rows.map(({id, name}) => ({value: id, label: name}))

/**
 * Returns a form's title, introduction and button label from the messages under `prefix`, for a form whose texts depend
 * on the record or the user. `values` fill the introduction.
 */
export const translateFormTexts = (prefix: string, t: Translate, values?: Parameters<Translate>[1]) => ({
  title: t(`${prefix}.title`),
  lead: t(`${prefix}.lead`, values),
  verb: t(`${prefix}.submit`),
})
