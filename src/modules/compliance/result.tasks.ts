import type {Deps} from '#core'
import {idsOf} from '#lib'
import {accountById} from '#services/accounts'
import {type AccountCaller, maxItems, type ReadTasks, readItems, type Task, type TaskItem} from '#services/tasks'
import {withQuery} from '#web'
import {exceptionTasks} from './follow-up/exception-list.ts'
import {assignedTo, leftBehind, resultsOf, withProgress} from './follow-up/follow-up.store.ts'
import {holdsOn, mayDirect} from './follow-up/follow-up.ts'
import {isSecretResult} from './follow-up/record.store.ts'
import {readingOf, resultItem} from './reading.ts'
import {countOf, knownCounts, openCounts, visibleBreaches} from './result-counts.store.ts'
import {listResults} from './result-list.store.ts'
import {filterOf} from './result-list.ts'
import {mayKnowResults} from './rule-subject.ts'
import {visibleResults} from './visible-results.store.ts'
import {onlyWatches, worksHere} from './works-here.ts'

const outcomes = ['breached', 'undecided'] as const

async function readingFor(deps: Deps, {actor, ability}: AccountCaller) {
  const account = await accountById(deps.db, actor.accountId)
  return readingOf(deps, ability, account?.lang === 'en' ? 'en' : 'th')
}

/** Names each open breach by its record and rule. The page of a result says how to correct the breach. */
async function breachItems(deps: Deps, caller: AccountCaller, missed: 'yes' | 'no'): Promise<TaskItem[]> {
  const [visible, reading] = await Promise.all([
    visibleBreaches(deps.db, deps, caller.ability),
    readingFor(deps, caller),
  ])
  const wanted = {outcome: 'breached', missed, progress: 'open'} as const
  return (await listResults(deps.db, visible, wanted, {from: null, limit: maxItems})).map((row) => {
    const {href, heading} = resultItem(reading, row)
    return {about: {key: 'resultFollowUp.task.about', values: {record: row.label, rule: heading}}, form: href}
  })
}

export const resultTasks: ReadTasks = async (deps, caller) => {
  const {actor, ability} = caller
  if (!worksHere(actor) || !mayKnowResults(deps.modules, ability)) return []
  const {counts, filter} = await openCounts(deps.db, deps, ability, await knownCounts(deps.db, deps, ability, outcomes))
  const shown = [
    ['breached', countOf(counts, {outcome: 'breached', missed: 'no'}), 'breached'],
    ['missed', countOf(counts, {missed: 'yes'}), 'due'],
    ['undecided', countOf(counts, {outcome: 'undecided'}), 'neutral'],
  ] as const
  const counted = shown.map(async ([name, count, tone]): Promise<Task[]> => {
    // A count of zero is shown for breaches, but not for missed or undecided results.
    if (name !== 'breached' && count === 0) return []
    const href = withQuery('/compliance/results', [...filterOf(name), ...(name === 'undecided' ? [] : filter)])
    const task = {label: {key: `compliance.tile.${name}`}, count, href, tone}
    if (name === 'undecided') return [task]
    if (count > 0 && !onlyWatches(actor))
      return [{...task, ...(await readItems(count, () => breachItems(deps, caller, name === 'missed' ? 'yes' : 'no')))}]
    return [{label: {key: `compliance.tile.${name}Figure`}, count, href, tone: count > 0 ? 'info' : 'neutral'}]
  })
  return [...(await Promise.all(counted)).flat(), ...(await exceptionTasks(deps, ability))]
}

/**
 * Lists the results assigned to the user that are not resolved yet. An assignment is hidden while an exception is in
 * force. If the assignee has left, those responsible for the record get a task to reassign it.
 */
export const assignedTasks: ReadTasks = async (deps, caller) => {
  const {actor, ability} = caller
  const {db} = deps
  const today = deps.clock.today()
  const others = onlyWatches(actor) ? [] : await leftBehind(db, {today})
  const toReassign = others.filter((followUp) => mayDirect(deps.modules, ability, followUp))
  const assigned = await withProgress(db, [...(await assignedTo(db, actor.accountId)), ...toReassign])
  const open = assigned.filter(({settledOn, exceptions}) => !settledOn && !exceptions.some((it) => holdsOn(it, today)))
  if (open.length === 0) return []
  const subjects = open.map(({subject}) => subject)
  const visible = visibleResults(db, deps, ability, subjects)
  const reading = await readingFor(deps, caller)
  const found = (await resultsOf(db, idsOf(open)).where(visible).execute()).map(async (row): Promise<Task> => {
    const followUp = open.find(({id}) => id === row.followUpId)
    const {href, heading, dueOn, nextOn} = resultItem(reading, {...row, unitName: null})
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
  })
  return Promise.all(found)
}
