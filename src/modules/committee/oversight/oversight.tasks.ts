import {canSome} from '#core'
import type {ReadTasks, Task, Tone} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {projectsByCommittee, untoldByCommittee} from './oversight.store.ts'
import {planPath, projectSubject} from './oversight.ts'

/**
 * Lists the oversight tasks of the Today page: first the findings that a secretary must report, then the number of
 * projects under oversight this year.
 */
export const oversightTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const year = fiscalYearOf(clock.today())
  const [untold, chosen] = await Promise.all([
    canSome(ability, 'edit', projectSubject) ? untoldByCommittee(db, ability) : [],
    projectsByCommittee(db, ability, year),
  ])
  const task = (key: string, tone: Tone, {committeeId, count}: {committeeId: string; count: number}): Task => ({
    label: {key: `oversight.tile.${key}`},
    about: {key: `oversight.tile.${key}About`},
    count,
    href: planPath(committeeId),
    tone,
  })
  return [
    ...untold.map((each) => task('mustTell', 'due', each)),
    ...chosen.map((each) => task('open', 'neutral', each)),
  ]
}
