import type {ReminderKind} from '#services/reminders'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import type {ResultRow} from '../result-list.store.ts'
import {resultHeading} from '../result-view.ts'
import {listVisibleResults} from './follow-up.actions.ts'
import {loadFollowUpLookup} from './follow-up.store.ts'
import {isAssignee, isAssignmentPending} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

export const resultReminder: ReminderKind<ResultRow & {assignedDueOn: string | null}> = {
  async listOwed({deps, db, today}, person, ids) {
    const results = await listVisibleResults(deps, db, person.ability, ids)
    const followUpOf = await loadFollowUpLookup(db, results)
    return results.flatMap((result) => {
      const followUp = followUpOf(result)
      const isOwed = followUp && isAssignee(person, followUp) && isAssignmentPending(followUp, today)
      return isOwed ? {...result, assignedDueOn: followUp.dueOn} : []
    })
  },
  async describe(result, reader) {
    const {id, label, ruleId, outcome, assignedDueOn, nextOn, dueOn} = result
    const rule = currentRuleCatalogue(reader.deps).rules.get(ruleId)
    const isNamed = rule && !(await isSecretResult(reader.deps, result))
    return {
      name: isNamed ? `${label} · ${resultHeading(rule, outcome, reader)}` : null,
      href: compliancePaths.result(id),
      dueOn: assignedDueOn ?? (outcome === 'met' ? nextOn : dueOn),
    }
  },
}
