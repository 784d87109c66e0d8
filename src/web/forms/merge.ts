// Merges what a person typed into an outdated page with what somebody else has saved since that page was drawn.
import type {RequestState} from '../http/context.ts'
import {type FormBaseline, isSameValue} from './baseline.ts'
import type {FieldDefinition, FormValues} from './form.ts'

export type FormMergeResult = {
  /**
   * The merged form values. They are the submitted values, except that a field changed only by the other user has that
   * user's value.
   */
  values: RequestState['body']
  /** The names of the fields that both people changed. */
  conflicts: string[]
  /** The names of the fields that took the other person's value. */
  adopted: string[]
  /**
   * Whether the merged values can be saved without review: nothing conflicts, and the form still has the same fields.
   */
  isClean: boolean
}

/** A form's current fields, with their stored values formatted for input. */
export type FormFieldsWithStoredValues = {visible: FieldDefinition[]; hidden: FieldDefinition[]; stored: FormValues}

export const listFormFieldNames = ({visible, hidden}: FormFieldsWithStoredValues): string[] =>
  [...visible, ...hidden].map(({name}) => name)

/** Returns each field's value before the user edits it: the stored value, or else the field's `initial`. */
export const getInitialFormValues = ({visible, stored}: FormFieldsWithStoredValues): FormValues => ({
  ...Object.fromEntries(visible.map(({name, initial}) => [name, initial])),
  ...stored,
})

/**
 * Whether a field belongs to a repeated row that is identified by its index rather than by an ID. If another user has
 * added or removed rows, the same index may now refer to a different row.
 */
const isInNumberedRow = ({rowKey}: FieldDefinition): boolean => /^\d{1,4}$/.test(rowKey ?? '')

/**
 * Merges the submitted values with the currently stored ones, using the baseline as the common original. Returns null
 * if a hidden value has changed, since the visible fields may then refer to something else.
 */
export function mergeConcurrentFormEdits(
  baseline: FormBaseline,
  form: FormFieldsWithStoredValues,
  sent: RequestState['body'],
): FormMergeResult | null {
  const {visible, hidden} = form
  const stored = getInitialFormValues(form)
  const isChangedByOther = ({name}: FieldDefinition) => !baseline.matches(name, stored[name])
  if (hidden.some(isChangedByOther)) return null
  const differing = visible.filter(({name}) => !isSameValue(sent[name], stored[name]))
  const mine = new Set(
    differing.filter(({name}) => (baseline.has(name) ? !baseline.matches(name, sent[name]) : name in sent)),
  )
  const theirs = differing.filter(isChangedByOther)
  const myGroups = new Set([...mine].flatMap(({mergeGroup}) => mergeGroup ?? []))
  const keepsMyRows = [...mine].some(isInNumberedRow)
  const keepsMine = (field: FieldDefinition) => mine.has(field) || (keepsMyRows && isInNumberedRow(field))
  const conflicts = theirs.filter((field) => keepsMine(field) || myGroups.has(field.mergeGroup ?? ''))
  const adopted = theirs.filter((field) => !keepsMine(field))
  const values: RequestState['body'] = Object.assign(Object.create(null), sent)
  for (const {name, kind} of adopted) putValue(values, name, kind, stored[name])
  const names = listFormFieldNames(form)
  const isSameForm = names.length === baseline.size && names.every(baseline.has)
  return {
    values,
    conflicts: conflicts.map(({name}) => name),
    adopted: adopted.map(({name}) => name),
    isClean: conflicts.length === 0 && isSameForm,
  }
}

/** Sets a value as a browser would send it. A browser sends nothing for boxes that are not ticked. */
function putValue(
  body: RequestState['body'],
  name: string,
  kind: FieldDefinition['kind'],
  value: FormValues[string],
): void {
  const [first = '', ...more] = [value ?? []].flat()
  if (first === '' && (kind === 'checkbox' || kind === 'checkboxes')) delete body[name]
  else body[name] = more.length > 0 ? [first, ...more] : first
}
