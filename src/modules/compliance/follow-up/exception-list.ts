// The register of approved exceptions to compliance rules. Auditors may read the register, but may not see every
// record. If an exception is about a record that the user may not see, it is listed without naming that record.

import {type Ability, can, canSome, type Deps} from '#core'
import {defineSimpleListPage} from '#services/lists'
import {buildSummaryTask, type Task} from '#services/tasks'
import {formatDay} from '#thai'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {listApprovedRuleExceptions, selectFollowUpResults} from './follow-up.store.ts'
import {exceptionsPath, followUpSubject, isExceptionInForce} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

export const canListExceptions = (ability: Ability): boolean => canSome(ability, 'list', followUpSubject)

async function filterListableExceptions(
  deps: Deps,
  ability: Ability,
  rows: Awaited<ReturnType<typeof listApprovedRuleExceptions>>,
) {
  const open = []
  for (const row of rows)
    if (can(ability, 'list', followUpSubject, row) && !(await isSecretResult(deps, row))) open.push(row)
  return open
}

export async function loadRuleExceptionTasks(deps: Deps, ability: Ability): Promise<Task[]> {
  if (!canListExceptions(ability)) return []
  const holding = (await listApprovedRuleExceptions(deps.db)).filter((each) =>
    isExceptionInForce(each, deps.clock.today()),
  )
  const {length: count} = await filterListableExceptions(deps, ability, holding)
  return buildSummaryTask('resultFollowUp.list.tile', count, exceptionsPath, {tone: 'info', kind: 'note'})
}

export const defineRuleExceptionListPage = (deps: Deps) =>
  defineSimpleListPage(deps, {
    path: exceptionsPath,
    messages: 'resultFollowUp.list',
    lead: 'resultFollowUp.list.lead',
    head: 'compliance.rule.one',
    above: (t) => [{label: t('compliance.title'), href: compliancePaths.overview}],
    allows: canListExceptions,
    perPage: 50,
    exportEvent: {type: 'compliance.exceptions.exported'},
    async items({ability, lang, t}, {offset, limit}) {
      const rows = (await filterListableExceptions(deps, ability, await listApprovedRuleExceptions(deps.db))).slice(
        offset,
        offset + limit,
      )
      if (rows.length === 0) return []
      const ids = rows.map(({followUpId}) => followUpId)
      const counts = new Map(rows.map(({ruleId}) => [ruleId, 1]))
      const known = await selectFollowUpResults(deps.db, ids)
        .where(buildVisibleResultsCondition(deps.db, deps, ability, undefined, counts))
        .execute()
      return rows.map(({followUpId, ruleId, ruleTitle, approver, approvedOn, untilOn, revokedOn}) => {
        const result = known.find((each) => each.followUpId === followUpId)
        const name = currentRuleCatalogue(deps).rules.get(ruleId)?.title[lang] ?? ruleTitle
        const under = result?.label ?? t('resultFollowUp.list.closed')
        return {
          href: result ? compliancePaths.result(result.id) : '',
          name,
          under,
          approver,
          approvedOn,
          untilOn,
          revokedOn,
        }
      })
    },
    columns: [
      {label: 'resultFollowUp.field.approver', arranged: {name: 'approver'}, of: ({approver}) => approver},
      {
        label: 'resultFollowUp.field.approvedOn',
        arranged: {name: 'approvedOn'},
        of: ({approvedOn}) => approvedOn,
        isDay: true,
      },
      {label: 'resultFollowUp.field.untilOn', arranged: {name: 'untilOn'}, of: ({untilOn}) => untilOn, isDay: true},
      {
        label: 'resultFollowUp.field.revokedOn',
        of: ({revokedOn}, {lang}) => (revokedOn ? formatDay(revokedOn, lang, 'short') : '–'),
      },
    ],
  })
