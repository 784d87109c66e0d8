import {can, canSome, type Module} from '#core'
import {visibleCommittees} from './committee.store.ts'
import {committeesPath} from './committee.ts'
import {readCommittees} from './read-committee.ts'

/** Tells a secretary of vacant seats and of terms about to end. */
export const committeeTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'edit', 'Committee')) return []
  const today = clock.today()
  const rows = await visibleCommittees(db, ability, {kind: null, closed: false, text: ''})
  const editable = rows.filter((row) => can(ability, 'edit', 'Committee', row))
  const warnings = (await readCommittees(db, editable, today)).flatMap((read) => read.warnings)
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
