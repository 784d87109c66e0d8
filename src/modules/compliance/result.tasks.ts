import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {accountById} from '#services/accounts'
import {
  buildSummaryTask,
  type CallerWithAccount,
  loadTaskItems,
  maxTaskItems,
  type Task,
  type TaskItem,
  type TaskLoader,
} from '#services/tasks'
import {withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {hasRoleBeyondSingleRecord, isComplianceObserver} from './compliance-roles.ts'
import {
  listAssignedFollowUps,
  listOrphanedAssignments,
  loadFollowUpsWithProgress,
  selectFollowUpResults,
} from './follow-up/follow-up.store.ts'
import {canManageFollowUp, formatResultKey, isAssignmentPending} from './follow-up/follow-up.ts'
import {isSecretResult} from './follow-up/record.store.ts'
import type {ResultCount} from './result.ts'
import {sumResultCounts} from './result-counts.store.ts'
import {outcomeFilterParams} from './result-list.ts'
import {buildResultItem, buildResultViewContext, formatBreachTitle} from './result-view.ts'
import {canSeeAnyResults} from './rule-subject.ts'
import {countVisibleUrgentResults, listOpenBreaches} from './urgent-counts.store.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

export async function loadTaskViewContext(deps: Deps, {actor, ability}: CallerWithAccount) {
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
    listOpenBreaches(deps.db, deps, caller.ability, {counts, missed, limit: maxTaskItems, progress: 'undated'}),
    loadTaskViewContext(deps, caller),
  ])
  return rows.map((row) => {
    const rule = reading.catalogue.rules.get(row.ruleId)
    if (!rule) throw new Error(`no such rule: ${row.ruleId}`)
    const about = {
      key: 'resultFollowUp.task.about',
      values: {record: row.label, rule: formatBreachTitle(rule, reading)},
    }
    return {about, form: compliancePaths.result(row.id), duty: formatResultKey(row)}
  })
}

const undatedResultsPath = (outcome: 'breached' | 'missed') =>
  withQuery(compliancePaths.results, [...outcomeFilterParams(outcome), ['progress', 'undated']])

/** Lists the breaches that have no deadline. A breach with a deadline is a task of its owner, in `deadline/`. */
export const undatedBreachTasks: TaskLoader = async (deps, caller) => {
  const {actor, ability} = caller
  if (!hasRoleBeyondSingleRecord(actor) || isComplianceObserver(actor) || !canSeeAnyResults(deps.modules, ability))
    return []
  const counts = await countVisibleUrgentResults(deps.db, deps, ability, {outcomes: ['breached'], progress: 'undated'})
  const tasks = (['breached', 'missed'] as const).map(async (name) => {
    const missed = name === 'missed' ? 'yes' : 'no'
    const count = sumResultCounts(counts, {outcome: 'breached', missed})
    return buildSummaryTask(`compliance.tile.${name}`, count, undatedResultsPath(name), {
      ...(name === 'missed' ? {tone: 'due', isGoodPractice: true} : {tone: 'breached'}),
      ...(await loadTaskItems(count, () => breachItems(deps, caller, counts, missed))),
    })
  })
  return (await Promise.all(tasks)).flat()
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
  const open = assigned.filter((followUp) => isAssignmentPending(followUp, today))
  if (open.length === 0) return []
  const subjects = open.map(({subject}) => subject)
  const visible = buildVisibleResultsCondition(db, deps, ability, subjects)
  const reading = await loadTaskViewContext(deps, caller)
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
        duty: formatResultKey(row),
        notice: 'asked',
        secret: await isSecretResult(deps, row),
      }
    },
  )
  return Promise.all(found)
}
