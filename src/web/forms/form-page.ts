// A page with a single form (view `form`), and a button that asks for confirmation (partial `confirm`).

import type {Translate} from '#core'
import {newId, type RefusalFixLink} from '#lib'
import type {Crumb} from '../rendering/page.ts'
import {buildConfirmationQuestionsNotice} from './confirmation-questions.ts'
import {type FieldDefinition, type FormValues, formModel} from './form.ts'
import type {FormState} from './form-route.ts'

export type FormPageOptions = {
  title: string
  /** The breadcrumbs that lead to the page. The page's own title is appended. */
  above: Crumb[]
  lead: string
  /** The label of the submit button. */
  verb: string
  action: string
  back: string
  /** The record's version when the form was shown, used to detect concurrent edits. */
  version?: number
  hidden?: {name: string; value: string}[]
  /**
   * Returns the label of the row that contains a field, for forms that repeat the same fields in several rows. The list
   * of edit conflicts uses it to tell those fields apart.
   */
  rowLabelOf?(fieldName: string): string | undefined
  /** Set if the action cannot be undone. */
  grave?: true
  /** A notice that the user should read before filling in the form. */
  callout?: {tone: string; title: string; text: string | null; items: {text: string; href: string | null}[]} | null
}

/** Builds the view model of a form page. Submitted values in `formState` take precedence over the record's `values`. */
export function formPage(
  place: FormPageOptions,
  fields: readonly FieldDefinition[],
  formState: FormState,
  t: Translate,
  values: FormValues | null = {},
) {
  const {title, above, lead, verb, action, back, version, hidden = [], grave} = place
  const others = listConcurrentChanges(place, fields, formState, values ?? {}, t)
  const remedy = formState.detail.remedy as RefusalFixLink | undefined
  const definition = {submission: newId(), fields, ...(version === undefined ? {} : {version})}
  return {
    title,
    crumbs: [...above, {label: title, href: null}],
    lead,
    verb,
    action,
    back,
    hidden,
    grave: grave ?? false,
    callout: place.callout ?? null,
    refused: formState.refused && {
      tone: 'attention',
      title: t(formState.refused.key, formState.refused.values),
      text: others.length > 0 ? t(headingOfChanges(formState)) : null,
      items: remedy ? [{text: t(remedy.label), href: remedy.href}] : others,
      ...buildConfirmationQuestionsNotice(formState, t),
    },
    form: formModel(definition, formState.values ?? values ?? {}, formState.problems, t),
  }
}

function headingOfChanges({merge}: FormState): string {
  if (!merge) return 'form.theirs'
  return merge.conflicts.length > 0 ? 'form.merge.conflicts' : 'form.merge.adopted'
}

/**
 * After an edit conflict, lists the fields that both users changed, with their stored values. If there are none, it
 * lists those that only the other user changed. Some forms do not send hashes of their original values, so who changed
 * what is unknown. For those, it lists every field whose stored and submitted values differ.
 */
function listConcurrentChanges(
  {version, rowLabelOf}: FormPageOptions,
  fields: readonly FieldDefinition[],
  formState: FormState,
  now: FormValues,
  t: Translate,
): {text: string; href: null}[] {
  if (version === undefined || formState.values === null || Number(formState.values.version) === version) return []
  const {values: typed, merge} = formState
  const isListed = ({name}: FieldDefinition) =>
    merge
      ? (merge.conflicts.length > 0 ? merge.conflicts : merge.adopted).includes(name)
      : name in now && String(now[name] ?? '') !== String(typed[name] ?? '')
  const formatValue = ({options = []}: FieldDefinition, value: FormValues[string]) =>
    [value ?? []]
      .flat()
      .map((each) => options.find((option) => option.value === each)?.label ?? each)
      .join(', ') || t('layout.none')
  const labelOf = (field: FieldDefinition) =>
    [rowLabelOf?.(field.name), t(field.label, field.values)].filter(Boolean).join(' ')
  return fields.filter(isListed).map((field) => ({
    text: `${labelOf(field)}${t('layout.colon')}${formatValue(field, now[field.name])}`,
    href: null,
  }))
}

type Button = {
  action: string
  label: string
  what: string
  follows?: string[]
  /** The label of the confirming button. The default is `label`. */
  submit?: string
  danger?: true
  version?: number
}

/** Builds the view model of a button that explains its action and asks for confirmation before submitting. */
export const confirmButton = (
  {action, label, what, follows = [], submit = label, danger, version}: Button,
  t: Translate,
) => ({
  action,
  label,
  what,
  follows,
  submit,
  danger: danger ?? false,
  form: formModel({fields: [], submission: newId(), ...(version === undefined ? {} : {version})}, {}, [], t),
})
