import {can, canSome, type Module} from '#core'
import {visibleCommittees} from './committee.store.ts'
import {committeesPath} from './committee.ts'
import {readCommittees} from './read-committee.ts'

/** Tells a secretary of vacant seats and of terms about to end. */
export const committeeTiles: NonNullable<Module['tiles']> = async (deps, {ability}) => {
  if (!canSome(ability, 'edit', 'Committee')) return []
  const today = deps.clock.today()
  const rows = await visibleCommittees(deps.db, ability, {kind: null, closed: false, text: ''})
  const editable = rows.filter((row) => can(ability, 'edit', 'Committee', row))
  const warnings = (await readCommittees(deps, editable, today)).flatMap((read) => read.warnings)
  if (warnings.length === 0) return []
  const isLate = warnings.some(({dueOn}) => dueOn !== null && dueOn < today)
  return [
    {
      label: {key: 'committee.tile'},
      count: warnings.length,
      href: committeesPath,
      tone: isLate ? 'breached' : 'due',
    },
  ]
}
