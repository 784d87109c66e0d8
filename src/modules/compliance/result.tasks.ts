import type {ReadTasks, Task} from '#services/tasks'
import {withQuery} from '#web'
import {exceptionTasks} from './follow-up/exception-list.ts'
import {countOf, knownCounts} from './result-counts.store.ts'
import {filterOf} from './result-list.ts'
import {mayKnowResults} from './rule-subject.ts'
import {onlyWatches, worksHere} from './works-here.ts'

const outcomes = ['breached', 'undecided'] as const

export const resultTasks: ReadTasks = async (deps, {actor, ability}) => {
  if (!worksHere(actor) || !mayKnowResults(deps.modules, ability)) return []
  const counts = await knownCounts(deps.db, deps, ability, outcomes)
  const shown = [
    ['breached', countOf(counts, {outcome: 'breached', missed: 'no'}), 'breached'],
    ['missed', countOf(counts, {missed: 'yes'}), 'due'],
    ['undecided', countOf(counts, {outcome: 'undecided'}), 'neutral'],
  ] as const
  const counted = shown.flatMap(([name, count, tone]): Task[] => {
    // it is worth saying that nothing is breached, but not that nothing is missed or undecided
    if (name !== 'breached' && count === 0) return []
    const href = withQuery('/compliance/results', filterOf(name))
    if (name === 'undecided' || (count > 0 && !onlyWatches(actor)))
      return [{label: {key: `compliance.tile.${name}`}, count, href, tone}]
    return [{label: {key: `compliance.tile.${name}Figure`}, count, href, tone: count > 0 ? 'info' : 'neutral'}]
  })
  return [...counted, ...(await exceptionTasks(deps, ability))]
}
