import type {TaskLoader} from '#services/tasks'
import {countUnreportedVisits} from './oversight.store.ts'
import {oversightPlanPath} from './oversight.ts'

/** Counts the site visits whose findings a secretary must report. */
export const unreportedVisitTasks: TaskLoader = async ({db}, {ability}) =>
  (await countUnreportedVisits(db, ability)).map(({committeeId, count}) => ({
    label: {key: 'oversight.tile.mustTell'},
    about: {key: 'oversight.tile.mustTellAbout'},
    count,
    href: oversightPlanPath(committeeId),
  }))
