// The view model of a form: each field with its label, what the person typed, and what is wrong with it.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {maxFilesPerForm, maxUploadFileMegabytes} from '../http/body-limits.ts'
import {
  assignVisibilityConditionNumbers,
  type NumberedVisibilityConditions,
  type VisibilityCondition,
} from './conditions.ts'

type FieldKind =
  | 'text'
  | 'email'
  | 'tel'
  | 'number'
  | 'password'
  | 'date'
  | 'money'
  | 'select'
  | 'radios'
  | 'checkbox'
  | 'checkboxes'
  | 'textarea'
  | 'file'

/** A choice, with its label in the reader's language. */
export type Option = {
  value: string
  label: string
  help?: string
  /** The checkbox is ticked, and cannot be unticked. */
  fixed?: boolean
  /** The radio button cannot be chosen, and `help` says why. */
  disabled?: boolean
  /** A select offers the option only under this condition. This needs JavaScript, so the action must check it too. */
  onlyIf?: VisibilityCondition
}

/** One field as a page declares it: `label`, `help` and `blank` are message keys. */
export type FieldDefinition = {
  name: string
  kind: FieldKind
  label: string
  /** Values for the messages of label and help. */
  values?: Readonly<Record<string, string | number>>
  help?: string
  optional?: boolean
  /**
   * For a field that is optional now but required later: the key of a message that says when, shown in place of
   * 'optional'.
   */
  neededWhen?: string
  options?: readonly Option[]
  /** For radio buttons: the label of a last choice, which takes a typed text under the field's own name. */
  other?: string
  /** The label of a select's empty choice: `form.choose` by default, null for none. */
  blank?: string | null
  /** The maximum number of characters. */
  max?: number
  /** The width of the input. `figure` is narrow enough for several inputs side by side. */
  width?: 'figure' | 'short' | 'medium'
  rows?: number
  autocomplete?: string
  accept?: string
  multiple?: boolean
  /**
   * For an upload that is not an attachment: its size limits in MB, which its help text states. `binaryMb` applies to
   * .xls and .xlsb.
   */
  limits?: {mb: number; binaryMb?: number}
  /** Autocomplete suggestions for a text field. The user may also type any other text. */
  suggestions?: readonly string[]
  /** The value shown when the form has none for this field. */
  initial?: string | undefined
  /**
   * For a select: the values that the browser fills into other fields when an option is chosen, keyed by option. This
   * needs JavaScript, so the server must apply the same values when it handles the form.
   */
  fills?: Readonly<Record<string, Record<string, string>>>
  /** Shows the field only under this condition. A hidden field is still sent, so the action must ignore its value. */
  shownIf?: VisibilityCondition
  /**
   * Names a group of fields whose values only make sense together. If two users concurrently edit different fields of
   * the group, the edits are reported as a conflict instead of being merged.
   */
  mergeGroup?: string
  /** The key of the repeated row to which the field belongs. */
  rowKey?: string
  /** For a field that Mukda fills in: the hashes of the proposal, and how it has changed since the field was edited. */
  proposal?: {basis: string; difference: {notes: string[]; choices: (Option & {selected: boolean})[]} | null}
}

/** Builds options whose labels are the messages `<keyPrefix>.<value>`. */
export const buildTranslatedOptions = (values: readonly string[], keyPrefix: string, t: Translate): Option[] =>
  values.map((value) => ({value, label: t(`${keyPrefix}.${value}`)}))

/** Builds options that use their values as labels, without translation. */
export const toUntranslatedOptions = (values: readonly string[]): Option[] =>
  values.map((value) => ({value, label: value}))

/** Builds options whose values are Buddhist Era fiscal years, labelled in the reader's calendar. */
export const toFiscalYearOptions = (years: readonly (string | number)[], t: Translate): Option[] =>
  years.map((year) => ({value: String(year), label: t('date.fy', {year})}))

/**
 * The fields and hidden values of a form. `submission` is a new one-time ID. `version` is the version of the row shown,
 * and is absent for a new record.
 */
export type FormDefinition = {fields: readonly FieldDefinition[]; submission: string | null; version?: number}

/** What the person typed, by field name; a list for checkboxes. */
export type FormValues = Readonly<Record<string, string | readonly string[] | null | undefined>>

export type FormModel = ReturnType<typeof formModel>

/**
 * The `inputmode` for each field type. `type=email` is avoided, because browsers would then report that field alone, in
 * their own language, before the form is submitted.
 */
const inputModes: Partial<Record<FieldKind, string>> = {email: 'email', number: 'decimal', tel: 'tel'}
const oneLine = new Set<FieldKind>(['text', 'email', 'tel', 'number'])
/** A select with more options than this gets a search box. */
const manyOptions = 7

/**
 * Builds the HTML ID of a field. Thai letters become hexadecimal codes, so that names that differ only in Thai letters
 * get different IDs.
 */
const fieldElementId = (name: string) =>
  `f-${name.replace(/[ก-๛]/g, (letter) => letter.charCodeAt(0).toString(16)).replace(/[^\w-]/g, '-')}`

/** Returns the element ID that the error summary links to. For a group of choices, this is its first input. */
const errorTargetId = ({name, kind, options}: FieldDefinition) =>
  (kind === 'radios' || kind === 'checkboxes') && options?.length ? `${fieldElementId(name)}-0` : fieldElementId(name)

function buildHelpText(field: FieldDefinition, t: Translate): string | null {
  if (field.help) return t(field.help, field.values)
  return field.kind === 'date' ? t('form.dateHelp') : null
}

function shownOptions(field: FieldDefinition, chosen: readonly string[], conditions: NumberedVisibilityConditions) {
  const id = fieldElementId(field.name)
  const selected = new Set(chosen)
  return (field.options ?? []).map(({value, label, help, fixed, disabled, onlyIf}, index) => ({
    id: `${id}-${index}`,
    value,
    label,
    help: help ?? null,
    selected: fixed === true || selected.has(value),
    fixed: fixed ?? false,
    ...(disabled && {disabled}),
    ...(onlyIf && {condition: JSON.stringify(onlyIf)}),
    meets: conditions.metBy(field.name, value),
  }))
}

/** Builds the choice that takes a typed text. Its button has an empty value, which a browser sends before the text. */
function buildOtherChoice(
  field: FieldDefinition,
  chosen: readonly string[],
  conditions: NumberedVisibilityConditions,
  t: Translate,
) {
  if (!field.other) return null
  const value = chosen.find(Boolean) ?? ''
  const isListed = field.options?.some((option) => option.value === value)
  const selected = !isListed && (value !== '' || chosen.length > 1)
  return {label: t(field.other), text: selected ? value : '', selected, meets: conditions.metBy(field.name, '')}
}

const blankOptionLabel = ({kind, blank}: FieldDefinition, t: Translate) =>
  kind === 'select' && blank !== null ? t(blank ?? 'form.choose') : null

/**
 * Builds a file field's limits, so that the browser can reject a file before uploading it. `fileLimitMiddleware` adds
 * the office's limit for attachments.
 */
function buildFileLimits({kind, limits}: FieldDefinition, t: Translate) {
  if (kind !== 'file') return null
  const megabytes = limits?.mb ?? maxUploadFileMegabytes
  return {
    isAttachment: !limits,
    mostBytes: megabytes * 1024 * 1024,
    binaryBytes: limits?.binaryMb ? limits.binaryMb * 1024 * 1024 : null,
    mostFiles: maxFilesPerForm,
    tooLarge: t('refusal.tooLarge', {megabytes}),
    binaryTooLarge: limits?.binaryMb ? t('sheet.binaryTooLarge', {mb: limits.binaryMb}) : null,
  }
}

function fieldModel(
  field: FieldDefinition,
  typed: FormValues[string],
  problem: Problem | undefined,
  conditions: NumberedVisibilityConditions,
  t: Translate,
) {
  const id = fieldElementId(field.name)
  // A refused form comes back with what was typed, but never with a password.
  const chosen = field.kind === 'password' ? [] : [typed ?? field.initial ?? []].flat()
  const help = buildHelpText(field, t)
  const error = problem ? t(problem.message.key, problem.message.values) : null
  const limit = buildFileLimits(field, t)
  const describing = [help && 'help', limit?.isAttachment && 'limit', error && 'error'].filter(Boolean)
  return {
    id,
    name: field.name,
    kind: oneLine.has(field.kind) ? 'text' : field.kind,
    type: field.kind === 'tel' ? 'tel' : 'text',
    inputmode: inputModes[field.kind] ?? null,
    label: t(field.label, field.values),
    help,
    error,
    describedBy: describing.map((part) => `${id}-${part}`).join(' '),
    optional: field.optional ?? false,
    neededWhen: field.neededWhen ? t(field.neededWhen) : null,
    // A field that was sent as buttons with a text box can come back as a text field.
    value: chosen.find(Boolean) ?? '',
    checked: chosen.length > 0 && chosen[0] !== 'no' && chosen[0] !== '',
    options: shownOptions(field, field.other ? chosen.filter(Boolean).slice(0, 1) : chosen, conditions),
    other: buildOtherChoice(field, chosen, conditions, t),
    shownIf: conditions.numberOf(field.shownIf),
    meets: field.kind === 'checkbox' ? conditions.metBy(field.name, 'yes') : null,
    searchable: (field.options?.length ?? 0) > manyOptions,
    blank: blankOptionLabel(field, t),
    max: field.max ?? null,
    width: field.width ?? (field.kind === 'number' ? 'short' : null),
    rows: field.rows ?? 4,
    autocomplete: field.autocomplete ?? null,
    accept: field.accept ?? null,
    ...limit,
    multiple: field.multiple ?? false,
    suggestions: field.suggestions ?? [],
    fills: field.fills ? JSON.stringify(field.fills) : null,
    ...(field.proposal && {proposal: field.proposal}),
  }
}

function buildErrorLink(problem: Problem, field: FieldDefinition | undefined, t: Translate) {
  const text = t(problem.message.key, problem.message.values)
  if (!field) return {href: null, text}
  return {href: `#${errorTargetId(field)}`, text: `${t(field.label, field.values)}${t('layout.colon')}${text}`}
}

/**
 * Rewords the 'required' error of a select or radio group, so that it asks the user to choose rather than to fill in.
 */
function rewordChoiceError(problem: Problem, field: FieldDefinition | undefined): Problem {
  const isChoice = field?.kind === 'select' || field?.kind === 'radios'
  return isChoice && problem.message.key === 'form.required'
    ? {...problem, message: {key: 'form.choiceRequired'}}
    : problem
}

/** Sorts errors in the order of their fields, with errors of the whole form last. */
function sortByFieldOrder(problems: readonly Problem[], fields: readonly FieldDefinition[]): Problem[] {
  const places = new Map(fields.map(({name}, at) => [name, at]))
  const place = ({field}: Problem) => places.get(field) ?? fields.length
  return [...problems].sort((a, b) => place(a) - place(b))
}

/** Builds the error summary above the form. If the only error concerns the whole form, its text becomes the title. */
function buildErrorSummary(errors: ReturnType<typeof buildErrorLink>[], t: Translate) {
  const [only] = errors
  if (!only) return null
  if (errors.length === 1 && only.href === null) return {title: only.text, items: []}
  return {title: t('form.errors', {count: errors.length}), items: errors}
}

/**
 * Builds a form's view model: the fields by name (`fields`) and in order (`list`), the errors as links with their
 * `summary`, and the hidden `submission` and `version`. Values are shown exactly as entered.
 */
export function formModel(
  {fields, submission, version}: FormDefinition,
  values: FormValues,
  found: readonly Problem[],
  t: Translate,
) {
  const fieldsByName = new Map(fields.map((field) => [field.name, field]))
  const problems = found.map((problem) => rewordChoiceError(problem, fieldsByName.get(problem.field)))
  const problemsByName = Map.groupBy(problems, ({field}) => field)
  const conditions = assignVisibilityConditionNumbers(fields)
  const list = fields.map((field) =>
    fieldModel(field, values[field.name], problemsByName.get(field.name)?.[0], conditions, t),
  )
  const errors = sortByFieldOrder(problems, fields).map((problem) =>
    buildErrorLink(problem, fieldsByName.get(problem.field), t),
  )
  return {
    list,
    fields: Object.fromEntries(list.map((field) => [field.name, field])),
    errors,
    summary: buildErrorSummary(errors, t),
    submission,
    version: version ?? null,
    baseline: null as string | null,
    confirmed: null as string | null,
    multipart: fields.some(({kind}) => kind === 'file'),
  }
}
