import {canSome, type Module} from '#core'
import {addDays} from '#thai'
import {appraisalsPath} from '../../round/round.ts'
import {formsReminded, remindedSince, sharesReminded} from './reminder.store.ts'

/** Reminders older than this no longer show. */
const retentionDays = 60

/** Shows the reader what HR has reminded them of, until they have done it. */
export const reminderTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability, actor}) => {
  if (actor.kind !== 'account' || !(await remindedSince(db, addDays(clock.today(), -retentionDays)))) return []
  const counts = await Promise.all([
    canSome(ability, 'assess', 'AppraisalShare') ? sharesReminded(db, ability) : 0,
    canSome(ability, 'review', 'Appraisal') ? formsReminded(db, ability, 'review') : 0,
    canSome(ability, 'acknowledge', 'Appraisal') ? formsReminded(db, ability, 'acknowledge') : 0,
  ])
  const count = counts.reduce((sum, each) => sum + each, 0)
  return count === 0
    ? []
    : [{label: {key: 'calibration.remind.tile'}, count, href: appraisalsPath, tone: 'due', isReminder: true}]
}
