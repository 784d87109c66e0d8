import {firstYearDeleted} from '../platform/disposal/deleted.store.ts'
import {firstDaysIn, type RecordSource} from '../platform/settings/index.ts'
import {fiscalYearStart} from '../platform/thai/fiscal-year.ts'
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
