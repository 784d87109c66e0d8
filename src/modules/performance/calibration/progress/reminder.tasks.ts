import {canSome} from '#core'
import {sum} from '#lib'
import {countTask, type ReadTasks} from '#services/tasks'
import {addDays} from '#thai'
import {appraisalsPath} from '../../round/round.ts'
import {formsReminded, remindedSince, sharesReminded} from './reminder.store.ts'

/** Reminders older than this no longer show. */
const retentionDays = 60

/** Returns a task for the appraisal steps that HR has reminded the user of and that are still pending. */
export const reminderTasks: ReadTasks = async ({db, clock}, {ability}) => {
  if (!(await remindedSince(db, addDays(clock.today(), -retentionDays)))) return []
  const counts = await Promise.all([
    canSome(ability, 'assess', 'AppraisalShare') ? sharesReminded(db, ability) : 0,
    canSome(ability, 'review', 'Appraisal') ? formsReminded(db, ability, 'review') : 0,
    canSome(ability, 'acknowledge', 'Appraisal') ? formsReminded(db, ability, 'acknowledge') : 0,
  ])
  const count = sum(counts)
  return countTask('calibration.remind.tile', count, appraisalsPath, {isReminder: true})
}
