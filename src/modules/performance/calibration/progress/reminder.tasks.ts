import {canSome} from '#core'
import {sumCounts} from '#lib'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {addDays} from '#thai'
import {appraisalsPath} from '../../round/round.ts'
import {countRemindedAppraisalSegments, countRemindedAppraisals, hasAppraisalReminderSince} from './reminder.store.ts'

/** Reminders older than this no longer show. */
const retentionDays = 60

/** Returns a task for the appraisal steps that HR has reminded the user of and that are still pending. */
export const appraisalReminderTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (!(await hasAppraisalReminderSince(db, addDays(clock.today(), -retentionDays)))) return []
  const counts = await Promise.all([
    canSome(ability, 'assess', 'AppraisalShare') ? countRemindedAppraisalSegments(db, ability) : 0,
    canSome(ability, 'review', 'Appraisal') ? countRemindedAppraisals(db, ability, 'review') : 0,
    canSome(ability, 'acknowledge', 'Appraisal') ? countRemindedAppraisals(db, ability, 'acknowledge') : 0,
  ])
  const count = sumCounts(counts)
  return buildSummaryTask('calibration.remind.tile', count, appraisalsPath, {isReminder: true})
}
