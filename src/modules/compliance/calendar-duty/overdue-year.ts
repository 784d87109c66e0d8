import type {Deps} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {currentRuleCatalogue} from '../catalogue.ts'
import {loadRuleParametersAndEvaluator} from '../number-in-force.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {dutyPeriodFromId} from './calendar-duty.ts'

/**
 * Identifies a yearly duty by its compliance rule and by whoever must perform it. `ownerId` is the ID of a unit, or of
 * a record that is checked once per fiscal year, such as an auditor.
 */
export type YearlyDutyRef = {rule: string; ownerId: string}

/**
 * Finds the oldest fiscal year before that of `day` whose duty is still overdue. The year comes from the records and not
 * from stored results, so the answer does not depend on whether a check has run.
 */
export async function findOldestOverdueDutyYear(deps: Deps, owed: YearlyDutyRef, day: Day): Promise<number | null> {
  const {evaluate} = await loadRuleParametersAndEvaluator(deps, owed.rule)
  const overdue = (await readYears(deps, owed)).find(
    ({year, facts}) => year < fiscalYearOf(day) && facts.doneOn === null && evaluate(facts, day).outcome === 'breached',
  )
  return overdue?.year ?? null
}

async function readYears(deps: Deps, {rule, ownerId}: YearlyDutyRef) {
  const name = currentRuleCatalogue(deps).rules.get(rule)?.subject.name
  const provider = listRuleSubjects(deps.modules).find(({subject}) => subject.name === name)
  if (!provider) return []
  const {duty} = provider
  if (duty) {
    const periods = await provider.facts(deps, {after: null, limit: Number.MAX_SAFE_INTEGER})
    return periods
      .filter(({unitId}) => unitId === ownerId)
      .map(({id, facts}) => ({year: dutyPeriodFromId(duty, id).fiscalYear, facts}))
  }
  const [record] = await provider.facts(deps, {ids: [ownerId]})
  return (record?.occurrences?.[rule] ?? []).map(({key, facts}) => ({year: Number(key), facts}))
}
