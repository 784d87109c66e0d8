import {type FormModel, type FormState, field} from '#web'
import {flag} from '#web/fields'
import {confirmation, isConfirmed} from './unusual.ts'

export const confirmationFields = {
  [confirmation]: field.custom({kind: 'checkbox', label: 'official.form.unusualConfirmed'}, flag().catch(false)),
}

/** The box appears only after the question, so that nobody ticks it out of habit. */
export function confirmingIfAsked(form: FormModel, {values, problems}: FormState): FormModel {
  if (isConfirmed(values ?? {}) || problems.some(({field}) => field === confirmation)) return form
  const {[confirmation]: box, ...fields} = form.fields
  return {...form, list: form.list.filter((each) => each !== box), fields}
}
