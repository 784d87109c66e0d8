// Field options and adapters shared by the forms of the personnel module.
import type {Translate} from '#core'
import type {Fields} from '#web'

/**
 * Builds the two options that ask whether an edit is a real change or corrects a mistake. Their labels and help texts
 * come from the message prefix `messages`.
 */
export const changeOrCorrectionOptions = (messages: string) => (t: Translate) =>
  ['change', 'correction'].map((value) => ({
    value,
    label: t(`${messages}.manner.${value}`),
    help: t(`${messages}.mannerHelp.${value}`),
  }))

/** Returns a value for a form's `adapt` that omits all these fields, so that their values are null. */
export const omitFormFields = (fields: Fields): object =>
  Object.fromEntries(Object.keys(fields).map((name) => [name, null]))
