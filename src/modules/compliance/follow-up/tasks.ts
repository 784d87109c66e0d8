import {idsOf} from '#lib'
import {accountById} from '#services/accounts'
import type {ReadTasks, Task} from '#services/tasks'
import {readingOf, resultItem} from '../reading.ts'
import {visibleResults} from '../visible-results.store.ts'
import {assignedTo, resultsOf, withProgress} from './follow-up.store.ts'
import {holdsOn} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

/** An assignment waits until it is done. It rests while an exception holds, and comes back when that ends. */
export const assignedTasks: ReadTasks = async (deps, {actor, ability}) => {
  const {db} = deps
  const today = deps.clock.today()
  const assigned = await withProgress(db, await assignedTo(db, actor.accountId))
  const open = assigned.filter(({settledOn, exceptions}) => !settledOn && !exceptions.some((it) => holdsOn(it, today)))
  if (open.length === 0) return []
  const subjects = open.map(({subject}) => subject)
  const visible = visibleResults(db, deps, ability, subjects)
  const account = await accountById(db, actor.accountId)
  const reading = readingOf(deps, ability, account?.lang === 'en' ? 'en' : 'th')
  const found = (await resultsOf(db, idsOf(open)).where(visible).execute()).map(async (row): Promise<Task> => {
    const followUp = open.find(({id}) => id === row.followUpId)
    const {href, rule, dueOn, nextOn} = resultItem(reading, {...row, unitName: null})
    return {
      label: {key: `resultFollowUp.task.${row.outcome === 'breached' ? 'mend' : 'prevent'}`},
      about: {key: 'resultFollowUp.task.about', values: {record: row.label, rule: rule.title}},
      href,
      dueOn: followUp?.dueOn ?? (row.outcome === 'met' ? nextOn : dueOn),
      cameOn: followUp?.assignedOn ?? today,
      notice: 'asked',
      secret: await isSecretResult(deps, row),
    }
  })
  return Promise.all(found)
}
