import {cached, type Reader, yieldToEventLoop} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {loadOfficialDegrees} from '../entry/education.ts'
import {civilServant} from '../official/official.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {findLevelSince, isSameLevel} from '../official/tenure/index.ts'
import {loadPostingsUpToDate, rosterBatchSize} from '../roster/roster.store.ts'
import {findPromotionDegree} from './eligibility.ts'

const selectCivilServants = (db: Reader, today: Day) =>
  db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname', 'unitId', 'education', 'retiresOn'])
    .select(['positionTitle', 'positionType', 'positionLevel', 'positionNumber'])
    .where('personnelType', '=', civilServant)
    .where('status', '!=', leftServiceStatus)
    .where('enteredOn', '<=', today)
    .orderBy('sortKey')
    .orderBy('id')

export type CivilServantCareer = Awaited<ReturnType<ReturnType<typeof selectCivilServants>['execute']>>[number] & {
  levelSince: Day | null
  degree: string | null
}

/** Loads the civil servants in service by name, with today's level and their degree on `day`, without checking permissions. */
export const loadCivilServantCareers = cached(async (db: Reader, today: Day, day: Day) => {
  const officials = await selectCivilServants(db, today).execute()
  const careers: CivilServantCareer[] = []
  for (let start = 0; start < officials.length; start += rosterBatchSize) {
    const batch = officials.slice(start, start + rosterBatchSize)
    const postings = await loadPostingsUpToDate(db, pluckIds(batch), today)
    const degrees = await loadOfficialDegrees(db, pluckIds(batch))
    for (const row of batch) {
      const inForce = postings.get(row.id)?.filter((each) => Number(each.pending) !== 1 || isSameLevel(each, row))
      const degree = findPromotionDegree(row.education, degrees.get(row.id) ?? [], day)
      careers.push({...row, levelSince: findLevelSince(inForce ?? [], row), degree})
    }
    await yieldToEventLoop()
  }
  return careers
})
