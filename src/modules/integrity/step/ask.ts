// Builders for the questions on a docket step's form. A question defines its field, how the answer is parsed, and how
// the answer appears in the step's summary.
import {z} from 'zod'
import {type Reader, type Translate, translator} from '#core'
import {type Message, pluckIds} from '#lib'
import {
  findOfficialsByName,
  formatNameWithPositionNumber,
  loadOfficialPositionsOnDate,
  type OfficialPositionSummary,
  splitNameAndPositionNumber,
} from '#modules/personnel'
import {type Day, formatDay} from '#thai'
import {field, type Option} from '#web'
import * as read from '#web/fields'
import type {StepSummary} from '../docket/dossier.ts'

/** An option of a question. It has either a literal `label`, such as a name, or a message key in `word`. */
export type QuestionChoice<V extends string = string> = {value: V} & ({word: string} | Pick<Option, 'label' | 'help'>)

export type StepQuestion<T = unknown> = field.Field<T> & {
  /** Formats the answer for the step's summary. Returns null to leave the answer out. */
  say(answer: T): StepSummary[number]['value'] | null
  /** The field's initial value, as form text. */
  first?: string | string[]
}

export type StepQuestions = Record<string, StepQuestion>
export type StepAnswers<A extends StepQuestions> = {
  [Name in keyof A]: NonNullable<A[Name]> extends StepQuestion<infer T> ? T : never
}

type QuestionOptions = Partial<field.Widget> & Pick<StepQuestion, 'first'>

const defineQuestion = <T>(
  {widget, schema}: field.Field<T>,
  describe: StepQuestion<T>['say'],
  {first, ...more}: QuestionOptions = {},
): StepQuestion<T> => ({
  widget: {...widget, ...more},
  schema,
  say: describe,
  ...(first !== undefined && {first}),
})

const formatTextAnswer = (text: string | null) => text
const formatDateAnswer = (day: Day | null): Message | null => (day === null ? null : {key: 'docket.day', values: {day}})
const optional = {optional: true} as const

/** A date more than this many days from today needs the user's confirmation, because its year is probably mistyped. */
export const plausibleDateRange = {usualWithin: 330} as const

export const text = (max: number, more?: QuestionOptions) =>
  defineQuestion<string>(field.text(max), formatTextAnswer, more)
export const optionalText = (max: number, more?: QuestionOptions) =>
  defineQuestion(field.text(max, optional), formatTextAnswer, more)
export const multilineTextQuestion = (max: number, more?: QuestionOptions) =>
  defineQuestion<string>(field.textarea(max), formatTextAnswer, more)
export const optionalTextareaQuestion = (max: number, more?: QuestionOptions) =>
  defineQuestion(field.textarea(max, optional), formatTextAnswer, more)
export const dateQuestion = (more?: QuestionOptions) =>
  defineQuestion<Day>(field.date(plausibleDateRange), formatDateAnswer, more)
export const optionalDateQuestion = (more?: QuestionOptions) =>
  defineQuestion(field.date({...optional, ...plausibleDateRange}), formatDateAnswer, more)
export const number = (min: number, max: number, more?: QuestionOptions) =>
  defineQuestion<number>(field.integer(min, max), String, more)
export const checkboxQuestion = (more?: QuestionOptions) =>
  defineQuestion(field.checkbox(optional), (is) => (is ? {key: 'layout.yes'} : null), more)

/** Builds choices whose labels are the messages `<keyPrefix>.<value>`. */
export const translatedChoices = <const V extends string>(
  keyPrefix: string,
  values: readonly V[],
): QuestionChoice<V>[] => values.map((value) => ({value, word: `${keyPrefix}.${value}`}))

const valuesOf = <V extends string>(choices: readonly QuestionChoice<V>[]) => choices.map(({value}) => value)
const optionsOf = (choices: readonly QuestionChoice[]) => (t: Translate) =>
  choices.map((each) => ('word' in each ? {value: each.value, label: t(each.word)} : each))
const pickChoiceWidget = (choices: readonly QuestionChoice[]) => (choices.length > 7 ? 'select' : 'radios')

function getChoiceLabel(choices: readonly QuestionChoice[], value: string): string | Message {
  const found = choices.find((each) => each.value === value)
  return found && 'word' in found ? {key: found.word} : (found?.label ?? value)
}

export const singleChoice = <V extends string>(choices: readonly QuestionChoice<V>[], more?: QuestionOptions) =>
  defineQuestion<V>(
    field.custom(
      {kind: pickChoiceWidget(choices), options: optionsOf(choices)},
      read.requiredChoice(valuesOf(choices)),
    ),
    (value) => getChoiceLabel(choices, value),
    more,
  )

export const optionalSingleChoice = <V extends string>(choices: readonly QuestionChoice<V>[], more?: QuestionOptions) =>
  defineQuestion<V | null>(
    field.custom({kind: 'select', options: optionsOf(choices), ...optional}, read.optionalChoice(valuesOf(choices))),
    (value) => value && getChoiceLabel(choices, value),
    more,
  )

export const multipleChoice = <V extends string>(choices: readonly QuestionChoice<V>[], more?: QuestionOptions) =>
  defineQuestion<V[]>(
    field.custom(
      {kind: 'checkboxes', options: optionsOf(choices)},
      read.multipleChoiceSchema(valuesOf(choices)).transform((values) => [...new Set(values)]),
    ),
    (values) => (values.length > 0 ? values.map((value) => getChoiceLabel(choices, value)) : null),
    more,
  )

/** Converts a value from a step's summary back to form input. It is the inverse of the question's `say` method. */
export function stepSummaryToFormValue(
  {widget: {kind, options}}: StepQuestion,
  value: StepSummary[number]['value'],
): string | string[] {
  const t = translator('th')
  const choices = typeof options === 'function' ? options(t) : []
  const typed = (each: string | Message) => {
    if (kind === 'checkbox') return 'yes'
    if (typeof each !== 'string' && kind === 'date') return formatDay(String(each.values?.day), 'th', 'numeric')
    const text = typeof each === 'string' ? each : t(each.key, each.values)
    return choices.find(({label}) => label === text)?.value ?? text
  }
  return Array.isArray(value) ? value.map(typed) : typed(value)
}

type OfficialLookupContext = {db: Reader; provinceId: string; day: Day}

/**
 * Finds the official with the entered name, and returns their position on the given date. A position number in brackets
 * distinguishes namesakes. Returns an error message if the name is unknown or ambiguous.
 */
export async function resolveOfficialByName(
  {db, provinceId, day}: OfficialLookupContext,
  typed: string,
): Promise<OfficialPositionSummary | Message> {
  const {name} = splitNameAndPositionNumber(typed)
  const matches = (await findOfficialsByName(db, provinceId, [typed])).get(typed) ?? []
  if (matches.length > 1) {
    const posts = matches.map(formatNameWithPositionNumber).join(', ')
    return {key: 'agenda.problem.severalCalled', values: {name, posts}}
  }
  const [posting] = await loadOfficialPositionsOnDate(db, pluckIds(matches), day)
  return posting ?? {key: 'docket.problem.notInRegister', values: {name}}
}

/** A question that looks up an official in the personnel register by name. The answer is null if the field is empty. */
export function optionalOfficialPickerQuestion(
  where: OfficialLookupContext,
  more?: QuestionOptions,
): StepQuestion<OfficialPositionSummary | null> {
  const {widget, schema} = field.text(240, {help: 'docket.help.official', ...optional})
  const lookedUp = schema.transform(async (typed, context) => {
    const found = typed === null ? null : await resolveOfficialByName(where, typed)
    if (found === null || !('key' in found)) return found
    context.addIssue({code: 'custom', message: found.key, params: found.values})
    return z.NEVER
  })
  return defineQuestion(
    {widget, schema: lookedUp},
    (posting) => posting && [posting.name, posting.post].filter(Boolean).join(' '),
    more,
  )
}

export function officialPickerQuestion(
  where: OfficialLookupContext,
  more?: QuestionOptions,
): StepQuestion<OfficialPositionSummary> {
  const params = optionalOfficialPickerQuestion(where, {optional: false, ...more})
  return {
    ...params,
    schema: params.schema.refine((posting) => posting !== null, 'form.required'),
  } as StepQuestion<OfficialPositionSummary>
}
