import type {Task, TaskLoader, TaskTone} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {countProjectsByCommittee, countUnreportedVisits} from './oversight.store.ts'
import {oversightPlanPath} from './oversight.ts'

const buildTask = (key: string, tone: TaskTone, {committeeId, count}: {committeeId: string; count: number}): Task => ({
  label: {key: `oversight.tile.${key}`},
  about: {key: `oversight.tile.${key}About`},
  count,
  href: oversightPlanPath(committeeId),
  tone,
})

/** Counts the site visits whose findings a secretary must report. */
export const unreportedVisitTasks: TaskLoader = async ({db}, {ability}) =>
  (await countUnreportedVisits(db, ability)).map((each) => buildTask('mustTell', 'due', each))

/** Counts the projects under oversight this year. */
export const oversightFigures: TaskLoader = async ({db, clock}, {ability}) =>
  (await countProjectsByCommittee(db, ability, fiscalYearOf(clock.today()))).map((each) =>
    buildTask('open', 'neutral', each),
  )
