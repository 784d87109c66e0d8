// The fields of the form that changes a setting.
import {z} from 'zod'
import {roles} from '#core'
import {isMailAddress} from '#lib'
import {normaliseIdentifierNumber, readClockTime} from '#thai'
import {field, type Input} from '#web'
import {
  multipleChoiceSchema,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  requiredLineList,
  requiredText,
} from '#web/fields'
import {
  getSettingDefinition,
  onOffSettingValues,
  optionalModules,
  type SettingKey,
  settingFieldLabels,
} from './setting.ts'

/** The hidden field with the version that the user saw. It defaults to 0 for a setting that was never changed. */
export const hiddenSettingVersionField = field.hidden(
  optionalWholeNumber(0, Number.MAX_SAFE_INTEGER).transform((version) => version ?? 0),
)

export const settingFields = {
  // A placeholder, which `settingValueField` replaces with the field for the specific setting.
  value: field.hidden(z.custom<string | number | string[]>()),
  from: field.date({label: 'setting.from', help: 'setting.fromHelp', optional: true}),
  to: field.date({label: 'setting.to', help: 'setting.toHelp', optional: true}),
  reason: field.textarea(1000, {label: 'setting.reason', help: 'setting.reasonHelp', rows: 3}),
  version: hiddenSettingVersionField,
}
export type SettingChange = Input<typeof settingFields>

/**
 * Returns whether the scores are four descending thresholds from 1 to 100, as needed to separate five rating levels.
 */
const areBands = (scores: number[]) =>
  scores.length === 4 && scores.every((score, at) => score >= 1 && score <= 100 && score < (scores[at - 1] ?? Infinity))

const bands = optionalText(60)
  .transform((text) => (text?.match(/[^\s,]+/g) ?? []).map((each) => Number(normaliseIdentifierNumber(each))))
  .refine((scores) => scores.length === 0 || areBands(scores), 'setting.problem.bands')
  .transform((scores) => scores.join(', '))

export function settingValueField(key: SettingKey) {
  const definition = getSettingDefinition(key)
  const texts = settingFieldLabels(key)
  if (definition.kind === 'modules') return field.checkboxes(optionalModules, 'setting.module', texts)
  if (definition.kind === 'number') return field.integer(definition.min, definition.max, texts)
  if (definition.kind === 'list') return field.custom({kind: 'textarea', ...texts}, requiredLineList(definition.max))
  if (definition.kind === 'text' && definition.isMailAddress) {
    const addressOrEmpty = optionalText(definition.max)
      .transform((text) => text ?? '')
      .refine((text) => text === '' || isMailAddress(text), 'mail.problem.address')
    return field.custom({kind: 'email', ...texts, optional: true}, addressOrEmpty)
  }
  if (definition.kind === 'text') return field.text(definition.max, texts)
  if (definition.kind === 'switch') return field.radios(onOffSettingValues, 'setting.switch', texts)
  if (definition.kind === 'roles') {
    const inOrder = multipleChoiceSchema(roles).transform((ticked) => roles.filter((role) => ticked.includes(role)))
    return field.withSchema(field.checkboxes(roles, 'role', texts), inOrder)
  }
  if (definition.kind === 'day') {
    const dayOrEmpty = optionalThaiDate().transform((day) => day ?? '')
    return field.custom({kind: 'date', ...texts, optional: true}, dayOrEmpty)
  }
  if (definition.kind === 'bands') return field.custom({kind: 'text', ...texts, optional: true}, bands)
  const time = requiredText(20).transform(readClockTime).pipe(z.string('setting.problem.time'))
  return field.custom({kind: 'text', ...texts}, time)
}
