import {findFirstYearWithDeletions} from '#services/disposal'
import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {individualPlanSubject} from './plan/plan.ts'

export const developmentRecordKeepingStartSource: RecordKeepingStartSource = {
  setting: 'records.development',
  async firstDays(db) {
    const deleted = await findFirstYearWithDeletions(db, individualPlanSubject)
    if (deleted) return [fiscalYearStart(deleted)]
    const plan = await db
      .selectFrom('individualPlan')
      .select('fiscalYear')
      .orderBy('fiscalYear')
      .limit(1)
      .executeTakeFirst()
    const courses = await listEarliestDates(db.selectFrom('course'), 'startsOn')
    return plan ? [fiscalYearStart(plan.fiscalYear), ...courses] : courses
  },
}
