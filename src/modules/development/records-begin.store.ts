import {firstYearDeleted} from '#services/disposal'
import {firstDaysIn, type RecordSource} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {planSubject} from './plan/plan.ts'

export const courseRecords: RecordSource = {
  setting: 'records.development',
  async firstDays(db) {
    const deleted = await firstYearDeleted(db, planSubject)
    if (deleted) return [fiscalYearStart(deleted)]
    const plan = await db
      .selectFrom('individualPlan')
      .select('fiscalYear')
      .orderBy('fiscalYear')
      .limit(1)
      .executeTakeFirst()
    const courses = await firstDaysIn(db.selectFrom('course'), 'startsOn')
    return plan ? [fiscalYearStart(plan.fiscalYear), ...courses] : courses
  },
}
