import {type Ability, translator} from '#core'
import {idsOf} from '#lib'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {passAssignment} from './follow-up/follow-up.actions.ts'
import {assignedTo, resultsOf, withProgress} from './follow-up/follow-up.store.ts'
import {mayDirect} from './follow-up/follow-up.ts'
import {isSecretResult} from './follow-up/record.store.ts'
import {resultHeading} from './reading.ts'

/**
 * The compliance results assigned to a person, for a handover. Only a query can tell who may see a result, so each row
 * names the rule and not the record. Secret results are left to the Today page of the responsible role. A row's `id` is
 * the follow-up's ID.
 */
const assignedResult: ResponsibilityKind = {
  label: 'resultFollowUp.assignedMany',
  columns: ['result_follow_up.assignee_id'],
  mayLapse: true,
  async of(db, {accountId}, _, t, deps) {
    const {modules} = deps
    const open = (await withProgress(db, await assignedTo(db, accountId ?? ''))).filter(({settledOn}) => !settledOn)
    const rows: Responsibility[] = []
    for (const result of open.length > 0 ? await resultsOf(db, idsOf(open)).execute() : []) {
      const rule = catalogueOf(deps).rules.get(result.ruleId)
      const label = rule && resultHeading(rule, result.outcome, {t, lang: t === translator('th') ? 'th' : 'en'})
      if (!label || (await isSecretResult({db, modules}, result))) continue
      const directs = (ability: Ability) => mayDirect(modules, ability, result)
      rows.push({id: result.followUpId, label, href: paths.result(result.id), mayRead: directs, mayPass: directs})
    }
    return rows
  },
  pass: (tx, {id, to}, deps) => passAssignment(tx, deps, id, to),
}

export const responsibilities = {assignedResult}
