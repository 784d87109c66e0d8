// A plan ends with its year, finished or not, and goes with its activities.

import {provinceOfUnit} from '#modules/personnel'
import {deletedWhole, wipe, wordsIn} from '#services/disposal'
import {fiscalYearEnd} from '#thai'
import {activitiesOf} from './plan.store.ts'
import {planSubject, plans} from './plan.ts'

export const disposablePlans = deletedWhole('individualPlan', {
  subject: planSubject,
  endedOn: ({fiscalYear}) => fiscalYearEnd(fiscalYear),
  words: async ({id}, db) => [
    ...(await plans.names(db, [id], 'th')).values(),
    ...(await activitiesOf(db, id)).flatMap(wordsIn),
  ],
  async clear(work, {id, unitId, fiscalYear}) {
    await wipe(work, {[planSubject]: [id]})
    await work.db.deleteFrom('planActivity').where('planId', '=', id).execute()
    return {unitId: await provinceOfUnit(work.db, unitId), fiscalYear}
  },
})
