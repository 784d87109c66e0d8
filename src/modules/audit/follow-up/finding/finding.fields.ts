// The fields of a finding's draft, and those that other forms share with it.

import type {Problem} from '#lib'
import {field, type Input, type Option, type VersionedInput} from '#web'
import {optionalCheckboxValuesSchema, optionalText, requiredText} from '#web/fields'
import {listDraftAmountProblems} from './finding.invariants.ts'
import {buildFieldsByName, findingAmountFieldNames, findingTextParts} from './finding.ts'

export const findingTitleField = field.text(240, {label: 'finding.field.title'})

export const severityField = field.custom(
  {kind: 'select', label: 'finding.field.severity', help: 'finding.form.severityHelp'},
  requiredText(60),
)

export const findingCategoryField = field.custom(
  {kind: 'select', label: 'finding.field.category', optional: true},
  optionalText(120),
)

/**
 * Builds select options from values that the office has defined. The `current` value stays available even if the office
 * has removed it.
 */
export const buildOfficeDefinedOptions = (values: readonly string[], current?: string | null): Option[] =>
  (current && !values.includes(current) ? [...values, current] : values).map((word) => ({value: word, label: word}))

export const amountField = () => field.money({zero: true}, {optional: true, width: 'medium'})

export const repeatedFindingField = field.custom(
  {kind: 'select', label: 'finding.field.repeatOf', optional: true},
  optionalText(500),
)

export const ownConditionField = field.prose(8000, {help: 'finding.form.ownConditionHelp', optional: true, rows: 3})

const forDraft = {optional: true, neededWhen: 'stage.needed.draft'} as const

/**
 * The fields of a draft finding. Only the title, severity and agency are required, and the finding's page shows what is
 * still missing.
 */
export const findingFields = {
  title: findingTitleField,
  severity: severityField,
  seriousNotedOn: field.actDay({help: 'finding.form.seriousHelp', optional: true}),
  category: findingCategoryField,
  agencyId: field.reference({label: 'audit.agency'}),
  repeatOf: repeatedFindingField,
  ...buildFieldsByName(findingTextParts, (part) =>
    field.prose(8000, {help: `finding.form.${part}Help`, ...forDraft, rows: part === 'conditionFound' ? 6 : 4}),
  ),
  ownCondition: ownConditionField,
  owner: field.text(240, {help: 'finding.form.ownerHelp', ...forDraft}),
  dueOn: field.plannedDay(forDraft),
  ...buildFieldsByName(findingAmountFieldNames, amountField),
  papers: field.custom(
    {kind: 'checkboxes', help: 'finding.form.papersHelp', optional: true},
    optionalCheckboxValuesSchema(),
  ),
}

type Part = 'category' | 'repeatOf' | (typeof findingTextParts)[number] | (typeof findingAmountFieldNames)[number]
type FindingValues = VersionedInput<typeof findingFields>

/** The input for a draft finding. Text parts and amounts without a value can be omitted. */
export type FindingInput = Omit<FindingValues, Part> & Partial<Pick<FindingValues, Part>>

/** Checks that the repaid amount does not exceed the amount to return. */
export const validateFindingAmounts = ({toReturn, returned}: Partial<Input<typeof findingFields>>): Problem[] =>
  returned === undefined || toReturn === undefined ? [] : listDraftAmountProblems({toReturn, returned})
