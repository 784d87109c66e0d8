import {buildSummaryTask, type TaskItem, type TaskLoader} from '#services/tasks'
import {editableCommittees} from './committee.store.ts'
import {committeePath, committeesPath, seatReplacementPath} from './committee.ts'
import {listCommitteeWarnings} from './read-committee.ts'

/** Builds the secretary's task for vacant seats and terms that are about to end. */
export const committeeTasks: TaskLoader = async (deps, {ability}) => {
  const today = deps.clock.today()
  const warnings = await listCommitteeWarnings(deps, await editableCommittees(deps.db, ability), today)
  const [dueOn = null] = warnings.flatMap((warning) => warning.dueOn ?? []).sort()
  const toneOf = (day: string | null) => (day !== null && day < today ? 'breached' : 'due')
  const items = warnings.map((warning): TaskItem => {
    const {id, name} = warning.committee
    const timing = {dueOn: warning.dueOn, tone: toneOf(warning.dueOn)} as const
    if (warning.about === 'vacancy') {
      const about = {key: 'committee.tileVacancy', values: {name, day: warning.since}}
      return {about, form: seatReplacementPath(committeePath(id), warning.seat), ...timing}
    }
    return {about: {key: 'committee.tileTerm', values: {name, day: warning.on}}, form: committeePath(id), ...timing}
  })
  return buildSummaryTask('committee.tile', warnings.length, committeesPath, {
    about: {key: 'committee.tileAbout'},
    tone: toneOf(dueOn),
    dueOn,
    items,
  })
}
