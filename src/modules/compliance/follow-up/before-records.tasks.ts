import {pluckIds} from '#lib'
import type {Task, TaskLoader} from '#services/tasks'
import {compliancePaths} from '../addresses.ts'
import {isComplianceObserver} from '../compliance-roles.ts'
import {filterIdsBySubquery} from '../deadline/deadline.store.ts'
import {loadTaskViewContext} from '../result.tasks.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {findRecordsBeginDate} from './before-records.actions.ts'
import {listUnansweredResults, selectResultIds} from './before-records.store.ts'
import {canManageFollowUp, findResultRuleSubject} from './follow-up.ts'
import {canBeSecret} from './record.store.ts'

/**
 * Asks whether a duty was done on paper, if its time began before the records and ends within them. A calendar duty is
 * asked about at once. A duty of a record is asked about only after its deadline, because the record's own form asks
 * for the date until then.
 */
export const beforeRecordsTasks: TaskLoader = async (deps, caller) => {
  const {actor, ability} = caller
  if (isComplianceObserver(actor)) return []
  const {db, modules} = deps
  const unanswered = (await listUnansweredResults(db, {})).filter(
    (result) =>
      (result.outcome === 'undecided' || findResultRuleSubject(modules, result)?.duty) &&
      (result.dueOn ?? '') >= (findRecordsBeginDate(result) ?? '') &&
      canManageFollowUp(modules, ability, result),
  )
  if (unanswered.length === 0) return []
  const visible = buildVisibleResultsCondition(db, deps, ability, [...new Set(unanswered.map(({subject}) => subject))])
  const ids = await filterIdsBySubquery(db, selectResultIds(db, visible), pluckIds(unanswered))
  const {catalogue, lang} = await loadTaskViewContext(deps, caller)
  return unanswered.flatMap((result): Task[] => {
    const ruleSubject = findResultRuleSubject(modules, result)
    const rule = catalogue.rules.get(result.ruleId)
    if (!ids.has(result.id) || !ruleSubject || !rule) return []
    return [
      {
        label: {key: 'resultFollowUp.task.beforeRecords'},
        about: {key: 'resultFollowUp.task.about', values: {record: result.label, rule: rule.title[lang]}},
        href: compliancePaths.beforeRecords(result.id),
        secret: canBeSecret(modules, ruleSubject),
      },
    ]
  })
}
