import {type Caller, canSome, type Deps} from '#core'
import type {CalendarEntry, CalendarRange} from '#services/calendar'
import {appraisalsPath} from '../round/round.ts'
import {appraisalSegmentSubject, appraisalSubject, appraisalsToAssessPath, appraisalsToReviewPath} from './appraisal.ts'
import {
  countAppraisalSegmentsAwaitingAssessor,
  countAppraisalSegmentsAwaitingOfficial,
  countPendingAppraisals,
  type PendingAppraisalCount,
} from './tasks.store.ts'

/**
 * Lists the user's calendar entries for appraisals: the earliest due date of each type of step that awaits the user.
 */
export async function listAppraisalCalendarEntries(
  {db}: Deps,
  caller: Caller,
  {to}: CalendarRange,
): Promise<CalendarEntry[]> {
  const {ability, actor} = caller
  const assessed = canSome(ability, 'self-assess', appraisalSegmentSubject)
  const [ofOthers, own, toReview, toAcknowledge] = await Promise.all([
    canSome(ability, 'assess', appraisalSegmentSubject)
      ? countAppraisalSegmentsAwaitingAssessor(db, ability, to)
      : undefined,
    assessed ? countAppraisalSegmentsAwaitingOfficial(db, caller, to) : undefined,
    canSome(ability, 'review', appraisalSubject) ? countPendingAppraisals(db, ability, 'review') : undefined,
    assessed ? countPendingAppraisals(db, ability, 'acknowledge') : undefined,
  ])
  const step = (name: string, href: string, waiting?: PendingAppraisalCount): CalendarEntry[] => {
    const day = waiting?.dueOn
    const key = `appraisal-${name}-${actor.accountId}`
    return day ? [{key, kind: 'deadline', label: {key: `appraisal.tile.${name}`}, href, day}] : []
  }
  return [
    ...step('agree', appraisalsToAssessPath, ofOthers?.agreeing),
    ...step('score', appraisalsToAssessPath, ofOthers?.ended),
    ...step('review', appraisalsToReviewPath, toReview),
    ...step('write', appraisalsPath, own?.agreeing),
    ...step('self', appraisalsPath, own?.ended),
    ...step('acknowledge', appraisalsPath, toAcknowledge),
  ]
}
