// Finds the form in which the user can fix an unmet compliance rule, or says who else can fix it.
import {type Caller, can, type Deps} from '#core'
import {newHolidayYearPath} from '#services/settings'
import {buddhistEraYearOffset} from '#thai'
import {loadBuiltInRuleCatalogue} from './catalogue.ts'
import {findFirstFailingFact} from './failing-fact.ts'
import {actionableOutcomes, isPastBreach, resultNeedsAction, resultRecordUnitId} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import {canSeeRuleValues, type ResultViewContext, rebuildEvaluationFromResult, resultRecordHref} from './result-view.ts'

/**
 * How a result can be resolved. `mend` is the link to the form, for a user who may submit it. Otherwise `ask` says who
 * may, or why there is no form.
 */
export type ResultResolutionLink = {mend: {label: string; href: string} | null; ask: string | null}

export async function findResultResolutionLink(
  deps: Deps,
  caller: Caller,
  reading: ResultViewContext,
  row: ResultRow,
): Promise<ResultResolutionLink> {
  const {ability, catalogue, judged, t} = reading
  const {subjectId, ruleId, occurrence} = row
  const subject = judged.get(row.subject)
  const rule = catalogue.rules.get(ruleId)
  if (!subject || !rule || !actionableOutcomes.includes(row.outcome)) return {mend: null, ask: null}
  const evaluation = canSeeRuleValues(reading, rule, row) ? rebuildEvaluationFromResult(row) : null
  const [year] = evaluation?.missing.facts.length === 0 ? evaluation.missing.holidayYears : []
  if (year) return holidayRemedy(reading, year + buddhistEraYearOffset)
  const record = {id: subjectId, unitId: resultRecordUnitId(row)}
  const isPast = evaluation !== null && isPastBreach(row)
  const isFinished = isPast && !resultNeedsAction(row)
  const context = {deps, caller, ruleId, unitId: record.unitId, occurrence, isPast}
  let found = evaluation && (await subject.mend(subjectId, findFirstFailingFact(rule, evaluation) ?? '', context))
  // Modules know the forms for built-in rules only. If no form is found for a rule that the office added, the user is
  // sent to the record's page instead of being told that nothing can be done.
  const hasNoForm = !found || (typeof found === 'object' && 'waitsFor' in found)
  if (evaluation && hasNoForm && !loadBuiltInRuleCatalogue(deps).rules.has(ruleId))
    found = resultRecordHref(reading, row)
  if (evaluation && !found) return {mend: null, ask: t('compliance.result.noForm')}
  if (found && typeof found === 'object' && 'waitsFor' in found)
    return {mend: null, ask: t(`compliance.result.waitsFor.${found.waitsFor}`)}
  const keepsRecord = () => subject.mayMend?.(ability, record) ?? can(ability, 'correct', subject.record, record)
  const form = typeof found === 'string' ? {href: found, isAllowed: keepsRecord(), role: subject.keeper} : found
  if (form?.isAllowed)
    return {
      mend: {label: t(isFinished ? 'compliance.result.correct' : 'compliance.result.mend'), href: form.href},
      ask: null,
    }
  const role = form?.role ?? subject.keeper
  if (!role) return {mend: null, ask: t('compliance.result.askKeeper')}
  return {
    mend: null,
    ask: t(isFinished ? 'compliance.result.ask' : 'compliance.result.whoResolves', {whom: t(`role.${role}`)}),
  }
}

/**
 * Returns the remedy for a result that is undecided only because a year's holidays are missing: a link to enter them,
 * or whom to ask.
 */
const holidayRemedy = ({ability, t}: ResultViewContext, year: number) =>
  can(ability, 'change', 'Holiday', {})
    ? {mend: {label: t('setting.holiday.tile', {year: String(year)}), href: newHolidayYearPath(year)}, ask: null}
    : {mend: null, ask: t('compliance.result.askHolidays')}
