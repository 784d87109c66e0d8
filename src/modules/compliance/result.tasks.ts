import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {accountById} from '#services/accounts'
import {
  type CallerWithAccount,
  loadTaskItems,
  maxTaskItems,
  type Task,
  type TaskItem,
  type TaskLoader,
} from '#services/tasks'
import {withQuery} from '#web'
import {hasRoleBeyondSingleRecord, isComplianceObserver} from './compliance-roles.ts'
import {loadRuleExceptionTasks} from './follow-up/exception-list.ts'
import {
  listAssignedFollowUps,
  listOrphanedAssignments,
  loadFollowUpsWithProgress,
  selectFollowUpResults,
} from './follow-up/follow-up.store.ts'
import {canManageFollowUp, isExceptionInForce} from './follow-up/follow-up.ts'
import {isSecretResult} from './follow-up/record.store.ts'
import type {ResultCount} from './result.ts'
import {sumResultCounts} from './result-counts.store.ts'
import {outcomeFilterParams} from './result-list.ts'
import {buildResultItem, buildResultViewContext} from './result-view.ts'
import {canSeeAnyResults} from './rule-subject.ts'
import {countOpenProblems, listOpenBreaches} from './urgent-counts.store.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

async function loadViewContext(deps: Deps, {actor, ability}: CallerWithAccount) {
  const account = await accountById(deps.db, actor.accountId)
  return buildResultViewContext(deps, ability, account?.lang === 'en' ? 'en' : 'th')
}

/**
 * Builds a task item for each unresolved compliance breach, labelled with its record and rule. Each links to the page
 * that explains how to correct it.
 */
async function breachItems(
  deps: Deps,
  caller: CallerWithAccount,
  counts: readonly ResultCount[],
  missed: 'yes' | 'no',
): Promise<TaskItem[]> {
  const [rows, reading] = await Promise.all([
    listOpenBreaches(deps.db, deps, caller.ability, {counts, missed, limit: maxTaskItems}),
    loadViewContext(deps, caller),
  ])
  return rows.map((row) => {
    const {href, heading} = buildResultItem(reading, row)
    return {about: {key: 'resultFollowUp.task.about', values: {record: row.label, rule: heading}}, form: href}
  })
}

export const resultTasks: TaskLoader = async (deps, caller) => {
  const {actor, ability} = caller
  if (!hasRoleBeyondSingleRecord(actor) || !canSeeAnyResults(deps.modules, ability)) return []
  const {counts, filter} = await countOpenProblems(deps.db, deps, ability)
  const shown = [
    ['breached', sumResultCounts(counts, {outcome: 'breached', missed: 'no'}), 'breached'],
    ['missed', sumResultCounts(counts, {missed: 'yes'}), 'due'],
    ['undecided', sumResultCounts(counts, {outcome: 'undecided'}), 'neutral'],
  ] as const
  const counted = shown.map(async ([name, count, tone]): Promise<Task[]> => {
    // Always show the number of breaches, even if it is zero. Hide the other two counts (missed good practice and
    // undecided results) when they are zero.
    if (name !== 'breached' && count === 0) return []
    const href = withQuery('/compliance/results', [
      ...outcomeFilterParams(name),
      ...(name === 'undecided' ? [] : filter),
    ])
    const task = {label: {key: `compliance.tile.${name}`}, count, href, tone}
    if (name === 'undecided') return [task]
    if (count > 0 && !isComplianceObserver(actor))
      return [
        {
          ...task,
          ...(await loadTaskItems(count, () => breachItems(deps, caller, counts, name === 'missed' ? 'yes' : 'no'))),
        },
      ]
    return [{label: {key: `compliance.tile.${name}Figure`}, count, href, tone: count > 0 ? 'info' : 'neutral'}]
  })
  return [...(await Promise.all(counted)).flat(), ...(await loadRuleExceptionTasks(deps, ability))]
}

/**
 * Lists the results assigned to the user that are not resolved yet. An assignment is hidden while an exception is in
 * force. If the assignee has left, those responsible for the record get a task to reassign it.
 */
export const assignedResultTasks: TaskLoader = async (deps, caller) => {
  const {actor, ability} = caller
  const {db} = deps
  const today = deps.clock.today()
  const others = isComplianceObserver(actor) ? [] : await listOrphanedAssignments(db, {today})
  const toReassign = others.filter((followUp) => canManageFollowUp(deps.modules, ability, followUp))
  const assigned = await loadFollowUpsWithProgress(db, [
    ...(await listAssignedFollowUps(db, actor.accountId)),
    ...toReassign,
  ])
  const open = assigned.filter(
    ({settledOn, exceptions}) => !settledOn && !exceptions.some((it) => isExceptionInForce(it, today)),
  )
  if (open.length === 0) return []
  const subjects = open.map(({subject}) => subject)
  const visible = buildVisibleResultsCondition(db, deps, ability, subjects)
  const reading = await loadViewContext(deps, caller)
  const found = (await selectFollowUpResults(db, pluckIds(open)).where(visible).execute()).map(
    async (row): Promise<Task> => {
      const followUp = open.find(({id}) => id === row.followUpId)
      const {href, heading, dueOn, nextOn} = buildResultItem(reading, {...row, unitName: null})
      const own = row.outcome === 'breached' ? 'mend' : 'prevent'
      return {
        label: {key: `resultFollowUp.task.${followUp?.assigneeId === actor.accountId ? own : 'reassign'}`},
        about: {key: 'resultFollowUp.task.about', values: {record: row.label, rule: heading}},
        href,
        dueOn: followUp?.dueOn ?? (row.outcome === 'met' ? nextOn : dueOn),
        cameOn: followUp?.assignedOn ?? today,
        notice: 'asked',
        secret: await isSecretResult(deps, row),
      }
    },
  )
  return Promise.all(found)
}
