import type {Problem} from '#lib'
import {field, type Input, toFiscalYearOptions} from '#web'
import {buildFieldError, multipleChoiceSchema, wholeNumber} from '#web/fields'
import {auditKinds} from '../../audit-kind.ts'

const minYears = 3
const maxYears = 5

/** Builds a field for a fiscal year in the Buddhist Era. A year of another era is rejected with an explanation. */
const fiscalYear = (name: string) =>
  field.custom(
    {kind: 'number', label: `audit.longTerm.${name}`, help: `audit.longTerm.${name}Help`, max: 4},
    wholeNumber(0, 9999).refine((year) => year >= 2500 && year <= 2700, 'audit.longTerm.problem.year'),
  )

export const longTermPlanFields = {
  fromYear: fiscalYear('fromYear'),
  toYear: fiscalYear('toYear'),
  strategy: field.textarea(20_000, {label: 'audit.longTerm.strategy', help: 'audit.longTerm.strategyHelp', rows: 14}),
}
export type LongTermPlanInput = Input<typeof longTermPlanFields>

export function validateLongTermPlanDuration({fromYear, toYear}: Partial<LongTermPlanInput>): Problem[] {
  if (fromYear === undefined || toYear === undefined) return []
  const years = toYear - fromYear + 1
  return years < minYears || years > maxYears ? [buildFieldError('toYear', 'audit.longTerm.problem.span')] : []
}

/** Builds the checkboxes for the years in which an item is audited. At least one year is required. */
export const buildAuditYearsField = (years: readonly string[]) =>
  field.custom(
    {kind: 'checkboxes', label: 'audit.longTerm.item.years', options: (t) => toFiscalYearOptions(years, t)},
    multipleChoiceSchema(years)
      .refine((chosen) => chosen.length > 0, {message: 'form.tooFew', params: {min: 1}})
      .transform((chosen) => [...new Set(chosen)].map(Number).sort((a, b) => a - b)),
  )

export const longTermItemFields = {
  auditableId: field.reference({optional: true}),
  what: field.text(255, {label: 'audit.longTerm.item.what', help: 'audit.longTerm.item.whatHelp'}),
  agencyId: field.reference({label: 'audit.longTerm.item.agency'}),
  kind: field.select(auditKinds, 'audit.kind', {label: 'audit.longTerm.item.kind'}),
  years: buildAuditYearsField([]),
  why: field.textarea(2000, {label: 'audit.longTerm.item.why', help: 'audit.longTerm.item.whyHelp', optional: true}),
}
export type LongTermItemInput = Input<typeof longTermItemFields>
