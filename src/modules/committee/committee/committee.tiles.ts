import {canSome, type Module} from '#core'
import {editableCommittees} from './committee.store.ts'
import {committeesPath} from './committee.ts'
import {warningsOf} from './read-committee.ts'

/** Tells a secretary of vacant seats and of terms about to end. */
export const committeeTiles: NonNullable<Module['tiles']> = async (deps, {ability}) => {
  if (!canSome(ability, 'edit', 'Committee')) return []
  const today = deps.clock.today()
  const warnings = await warningsOf(deps, await editableCommittees(deps.db, ability), today)
  if (warnings.length === 0) return []
  const [dueOn = null] = warnings.flatMap((warning) => warning.dueOn ?? []).sort()
  return [
    {
      label: {key: 'committee.tile'},
      about: {key: 'committee.tileAbout'},
      count: warnings.length,
      href: committeesPath,
      tone: dueOn !== null && dueOn < today ? 'breached' : 'due',
      dueOn,
    },
  ]
}
