// The form fields of an annual audit plan: its basis, its staff capacity and its items.

import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import {approvers} from '../../approver.ts'
import {auditKinds} from '../../audit-kind.ts'
import {fiscalMonths} from './annual-audit-plan.ts'

const foundation = 'audit.planForm.foundation'

/** The fields of a plan's basis and capacity. Leave, training and other days are working days per auditor. */
export const planBasisAndCapacityFields = {
  foundation: field.textarea(8000, {
    label: `${foundation}.text`,
    help: `${foundation}.textHelp`,
    optional: true,
    rows: 8,
  }),
  longTermPlanId: field.reference({
    label: 'audit.plan.longTerm',
    help: `${foundation}.longTermHelp`,
    optional: true,
    blank: `${foundation}.noLongTerm`,
  }),
  auditors: field.integer(1, 50, {label: `${foundation}.auditors`}),
  leaveDays: field.integer(0, 100, {label: `${foundation}.leaveDays`, help: `${foundation}.perPerson`}),
  trainingDays: field.integer(0, 100, {label: `${foundation}.trainingDays`, help: `${foundation}.perPerson`}),
  otherDays: field.integer(0, 200, {label: `${foundation}.otherDays`, help: `${foundation}.otherHelp`}),
  reserveDays: field.integer(0, 2000, {label: `${foundation}.reserveDays`, help: `${foundation}.reserveHelp`}),
  reserveBudget: field.money({zero: true}, {label: `${foundation}.reserveBudget`}),
  earlierOn: field.actDay({label: `${foundation}.earlierOn`, help: `${foundation}.earlierHelp`, optional: true}),
  earlierBy: field.select(approvers, 'audit.approver', {label: `${foundation}.earlierBy`, optional: true}),
  earlierLetter: field.text(120, {label: `${foundation}.earlierLetter`, optional: true}),
}
export type PlanBasisAndCapacityInput = VersionedInput<typeof planBasisAndCapacityFields>

/** Validates that the date, approver and letter of an earlier approval are either all entered or all empty. */
export function validateEarlierApproval(input: Partial<PlanBasisAndCapacityInput>) {
  const names = ['earlierOn', 'earlierBy', 'earlierLetter'] as const
  if (names.every((name) => input[name] == null)) return []
  return names.filter((name) => input[name] === null).map((name) => buildFieldError(name, 'form.required'))
}

const someTicked = (message: string) =>
  optionalCheckboxValuesSchema()
    .transform((values) => values.filter(Boolean))
    .refine((values) => values.length > 0, message)

const monthValues = fiscalMonths.map(String)

const months = someTicked('audit.problem.month')
  .refine((values) => values.every((value) => monthValues.includes(value)), 'form.choiceUnknown')
  .transform((values): number[] => fiscalMonths.filter((month) => values.includes(String(month))))

const item = 'audit.planForm.item'

export const annualPlanItemFields = {
  auditableId: field.reference({optional: true}),
  what: field.text(240, {label: `${item}.what`, help: `${item}.filledHelp`}),
  agencyId: field.reference({label: 'audit.agency', help: `${item}.filledHelp`}),
  isRound: field.checkbox({label: 'engagementAgency.field.isRound'}),
  otherAgencyIds: field.custom(
    {
      kind: 'checkboxes',
      label: 'engagementAgency.field.others',
      help: 'engagementAgency.help.others',
      optional: true,
      shownIf: {field: 'isRound', is: ['yes']},
    },
    optionalCheckboxValuesSchema(),
  ),
  kind: field.select(auditKinds, 'audit.kind', {label: `${item}.kind`}),
  objective: field.textarea(4000, {label: `${item}.objective`, rows: 3}),
  why: field.textarea(4000, {label: `${item}.why`, help: `${item}.whyHelp`, optional: true, rows: 3}),
  months: field.withSchema(
    field.checkboxes(monthValues, 'audit.month', {label: `${item}.months`, width: 'short'}),
    months,
  ),
  times: field.integer(1, 12, {label: `${item}.times`}),
  auditors: field.custom({kind: 'checkboxes', label: `${item}.auditors`}, someTicked('audit.problem.auditor')),
  personDays: field.integer(1, 2000, {label: `${item}.personDays`, help: `${item}.personDaysHelp`}),
  budget: field.money({zero: true}, {label: `${item}.budget`}),
  orderedBy: field.choiceOrText(200, {label: `${item}.orderedBy`, help: `${item}.orderedByHelp`, optional: true}),
  orderLetter: field.text(120, {label: `${item}.orderLetter`, optional: true}),
  orderedOn: field.actDay({label: `${item}.orderedOn`, optional: true}),
}
export type PlanItemValues = Omit<Input<typeof annualPlanItemFields>, 'isRound' | 'otherAgencyIds'> & {
  otherAgencyIds?: string[]
}
export type PlanItemInput = PlanItemValues & {version: number}

/** Validates that a specially ordered audit states both who ordered it and the order's letter number. */
export function validateSpecialAuditOrder({orderedBy, orderLetter, orderedOn}: Partial<PlanItemValues>) {
  if (orderedBy && orderLetter === null) return [buildFieldError('orderLetter', 'audit.problem.letter')]
  return orderedBy === null && (orderLetter || orderedOn) ? [buildFieldError('orderedBy', 'audit.problem.orderer')] : []
}
