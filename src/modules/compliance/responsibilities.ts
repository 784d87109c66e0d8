import {type Ability, translator} from '#core'
import {pluckIds} from '#lib'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import {reassignResult} from './follow-up/follow-up.actions.ts'
import {listAssignedFollowUps, loadFollowUpsWithProgress, selectFollowUpResults} from './follow-up/follow-up.store.ts'
import {canManageFollowUp} from './follow-up/follow-up.ts'
import {isSecretResult} from './follow-up/record.store.ts'
import {resultHeading} from './result-view.ts'

/**
 * Lists the compliance results assigned to a person, so that they can be handed over to a successor. Each row names
 * only the rule and not the record, because the viewer's permission to see the record is not checked here. Secret
 * results are omitted: the responsible role reassigns them from the Today page. A row's `id` is the ID of the result's
 * follow-up.
 */
const assignedResult: ResponsibilityKind = {
  label: 'resultFollowUp.assignedMany',
  columns: ['result_follow_up.assignee_id'],
  mayLapse: true,
  async of(db, {accountId}, _, t, deps) {
    const {modules} = deps
    const open = (await loadFollowUpsWithProgress(db, await listAssignedFollowUps(db, accountId ?? ''))).filter(
      ({settledOn}) => !settledOn,
    )
    const rows: Responsibility[] = []
    for (const result of open.length > 0 ? await selectFollowUpResults(db, pluckIds(open)).execute() : []) {
      const rule = currentRuleCatalogue(deps).rules.get(result.ruleId)
      const label = rule && resultHeading(rule, result.outcome, {t, lang: t === translator('th') ? 'th' : 'en'})
      if (!label || (await isSecretResult({db, modules}, result))) continue
      const directs = (ability: Ability) => canManageFollowUp(modules, ability, result)
      rows.push({
        id: result.followUpId,
        label,
        href: compliancePaths.result(result.id),
        mayRead: directs,
        mayPass: directs,
      })
    }
    return rows
  },
  pass: (tx, {id, to}, deps) => reassignResult(tx, deps, id, to),
}

export const responsibilities = {assignedResult}
