import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {budgetSources} from '../plan/planning-basis.ts'
import {type AuditableKind, auditableKinds, plannableYearSchema} from './auditable.ts'
import {officeDutyNames} from './office-duties.ts'

export const hiddenFiscalYearField = {year: field.hidden(plannableYearSchema())}

/**
 * Builds the hidden year input. The page sets it, so that a form rejected for an invalid year is shown again with a
 * valid year.
 */
export const buildHiddenYearInput = (year: number) => [{name: 'year', value: String(year)}]

const key = 'audit.auditable'

export const auditableFields = {
  agencyId: field.reference({label: 'audit.agency'}),
  kind: field.select(auditableKinds, `${key}.kind`, {label: `${key}.kindLabel`}),
  name: field.text(240, {label: `${key}.name`, help: `${key}.nameHelp`, suggestions: officeDutyNames}),
  budgetSource: field.select(budgetSources, 'audit.source', {
    label: 'audit.sourceLabel',
    help: `${key}.sourceHelp`,
    optional: true,
  }),
  budget: field.money({zero: true}, {label: `${key}.budget`, optional: true}),
  disbursed: field.money({zero: true}, {label: `${key}.disbursed`, optional: true}),
  contract: field.text(240, {label: `${key}.contract`, help: `${key}.contractHelp`, optional: true}),
  lastAuditedOn: field.date({label: `${key}.lastAuditedOn`, help: 'track.lastAuditedHelp', optional: true}),
  openFindings: field.integer(0, 9999, {label: `${key}.openFindings`, help: 'track.openFindingsHelp', optional: true}),
  detail: field.textarea(4000, {label: `${key}.detail`, optional: true}),
}
export type AuditableInput = Input<typeof auditableFields>

/** For projects and funds, the source of the money must be given. */
const kindsRequiringBudgetSource: readonly AuditableKind[] = ['project', 'fund']

export function validateAuditableBudget({kind, budgetSource, budget, disbursed}: Partial<AuditableInput>) {
  const problems = []
  if (kind && kindsRequiringBudgetSource.includes(kind) && budgetSource === null)
    problems.push(buildFieldError('budgetSource', 'audit.problem.sourceNeeded'))
  if (budget != null && disbursed != null && disbursed > budget)
    problems.push(buildFieldError('disbursed', 'audit.problem.overBudget'))
  return problems
}
