import {canSome, type Module} from '#core'
import type {Tile} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {projectsByCommittee, untoldByCommittee} from './oversight.store.ts'
import {planPath, projectSubject} from './oversight.ts'

/** The number of projects watched this year. A secretary first sees the findings that must be reported. */
export const oversightTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'read', projectSubject)) return []
  const year = fiscalYearOf(clock.today())
  const [untold, chosen] = await Promise.all([
    canSome(ability, 'edit', projectSubject) ? untoldByCommittee(db, ability) : [],
    projectsByCommittee(db, ability, year),
  ])
  const tile = (key: string, tone: Tile['tone'], {committeeId, count}: {committeeId: string; count: number}): Tile => ({
    label: {key: `oversight.tile.${key}`},
    about: {key: `oversight.tile.${key}About`},
    count,
    href: planPath(committeeId),
    tone,
  })
  return [
    ...untold.map((each) => tile('mustTell', 'due', each)),
    ...chosen.map((each) => tile('open', 'neutral', each)),
  ]
}
