// A plan ends with its year, finished or not, and goes with its activities.

import {provinceOfUnit} from '#modules/personnel'
import {deletedWhole, textsIn, wipe} from '#services/disposal'
import {fiscalYearEnd} from '#thai'
import {activitiesOf} from './plan.store.ts'
import {planSubject, plans} from './plan.ts'

export const disposablePlans = deletedWhole('individualPlan', {
  subject: planSubject,
  endedOn: ({fiscalYear}) => fiscalYearEnd(fiscalYear),
  words: async ({id}, db) => [
    ...(await plans.names(db, [id], 'th')).values(),
    ...(await activitiesOf(db, id)).flatMap(textsIn),
  ],
  async clear(tx, {id, unitId, fiscalYear}) {
    await wipe(tx, {[planSubject]: [id]})
    await tx.db.deleteFrom('planActivity').where('planId', '=', id).execute()
    return {unitId: await provinceOfUnit(tx.db, unitId), fiscalYear}
  },
})
