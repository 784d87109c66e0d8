import {countTask, type ReadTasks} from '#services/tasks'
import {editableCommittees} from './committee.store.ts'
import {committeesPath} from './committee.ts'
import {warningsOf} from './read-committee.ts'

/** Tells a secretary of vacant seats and of terms about to end. */
export const committeeTasks: ReadTasks = async (deps, {ability}) => {
  const today = deps.clock.today()
  const warnings = await warningsOf(deps, await editableCommittees(deps.db, ability), today)
  const [dueOn = null] = warnings.flatMap((warning) => warning.dueOn ?? []).sort()
  const tone = dueOn !== null && dueOn < today ? 'breached' : 'due'
  return countTask('committee.tile', warnings.length, committeesPath, {
    about: {key: 'committee.tileAbout'},
    tone,
    dueOn,
  })
}
