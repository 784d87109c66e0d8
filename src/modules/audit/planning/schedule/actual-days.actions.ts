import {type Tx, translator} from '#core'
import {conflict, invalid} from '#lib'
import {lockOpenEngagement} from '../../fieldwork/engagement/engagement.actions.ts'
import {engagements} from '../../fieldwork/engagement/engagement.store.ts'
import {readEngagementWithRelatedRecords} from '../../fieldwork/engagement/read-engagement.ts'
import {loadTeamWork} from './actual-days.store.ts'
import {
  type ActualDaysInput,
  countStatedDays,
  listChangedFigures,
  reviewActualDays,
  spreadActualDays,
  takesActualDays,
} from './actual-days.ts'
import {workHours} from './work.store.ts'
import {recordHours} from './work-hours.actions.ts'

/**
 * Records the team's actual days as hours. Each figure replaces the hours that were spread from that auditor's earlier
 * figure, however old they are. Hours that were recorded one by one stay.
 * @throws Refusal conflict: the fieldwork has not ended; invalid: a figure does not fit into the fieldwork
 */
export async function recordActualDays(tx: Tx, id: string, input: ActualDaysInput, reason: string | null = null) {
  const engagement = await lockOpenEngagement(tx, id, 'lead', null)
  if (!takesActualDays(engagement)) throw conflict('actualDays.problem.notEnded')
  const work = await loadTeamWork(tx.db, await readEngagementWithRelatedRecords(tx.db, engagement, tx.today), tx.today)
  const {problems} = reviewActualDays(work, input)
  if (problems.length > 0) throw invalid(problems)
  const what = translator('th')('actualDays.what')
  for (const {auditor, days: typed, possible} of listChangedFigures(work, input)) {
    const days = Math.min(typed, possible)
    const isReplaced = auditor.spread.length > 0
    if (days === 0 && !isReplaced) continue
    for (const {id: rowId, minutes} of auditor.spread)
      await workHours.remove(tx, await workHours.locked(tx, rowId, null), 'replaced', {before: {hours: minutes / 60}})
    for (const {workedOn, minutes} of spreadActualDays(work, auditor, days))
      await recordHours(tx, id, {officialId: auditor.id, workedOn, hours: minutes, what}, {isSpread: 1})
    engagements.tell(tx, engagement, 'days-stated', {
      ...(isReplaced && {before: {actualDays: countStatedDays(auditor)}}),
      after: {auditor: auditor.name, actualDays: days},
      ...(reason && {reason}),
    })
  }
}
