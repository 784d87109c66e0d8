import {canSome} from '#core'
import type {Task, TaskLoader, TaskTone} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {countProjectsByCommittee, countUnreportedVisits} from './oversight.store.ts'
import {oversightPlanPath, projectSubject} from './oversight.ts'

/**
 * Lists the oversight tasks of the Today page: first the findings that a secretary must report, then the number of
 * projects under oversight this year.
 */
export const oversightTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const year = fiscalYearOf(clock.today())
  const [unreported, chosen] = await Promise.all([
    canSome(ability, 'edit', projectSubject) ? countUnreportedVisits(db, ability) : [],
    countProjectsByCommittee(db, ability, year),
  ])
  const task = (key: string, tone: TaskTone, {committeeId, count}: {committeeId: string; count: number}): Task => ({
    label: {key: `oversight.tile.${key}`},
    about: {key: `oversight.tile.${key}About`},
    count,
    href: oversightPlanPath(committeeId),
    tone,
  })
  return [
    ...unreported.map((each) => task('mustTell', 'due', each)),
    ...chosen.map((each) => task('open', 'neutral', each)),
  ]
}
