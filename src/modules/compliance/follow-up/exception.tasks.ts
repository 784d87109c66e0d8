// Decides who may list the approved exceptions to compliance rules, and counts those in force for Today.
import {type Ability, can, canSome, type Deps} from '#core'
import {buildSummaryTask, type Task} from '#services/tasks'
import {listApprovedRuleExceptions} from './follow-up.store.ts'
import {exceptionsPath, followUpSubject, isExceptionInForce} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

export const canListExceptions = (ability: Ability): boolean => canSome(ability, 'list', followUpSubject)

export async function filterListableExceptions(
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
