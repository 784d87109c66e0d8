import {type Caller, canSome, type Deps} from '#core'
import type {CalendarEntry, Days} from '#services/calendar'
import {appraisalsPath} from '../round/round.ts'
import {appraisalSubject, assessmentsPath, reviewsPath, shareSubject} from './appraisal.ts'
import {assessorsShares, formsWaiting, ownShares, type Waiting} from './tasks.store.ts'

/**
 * Lists the user's calendar entries for appraisals: the earliest due date of each type of step that awaits the user.
 */
export async function appraisalEntries({db}: Deps, caller: Caller, {to}: Days): Promise<CalendarEntry[]> {
  const {ability, actor} = caller
  const assessed = canSome(ability, 'self-assess', shareSubject)
  const [ofOthers, own, toReview, toAcknowledge] = await Promise.all([
    canSome(ability, 'assess', shareSubject) ? assessorsShares(db, ability, to) : undefined,
    assessed ? ownShares(db, caller, to) : undefined,
    canSome(ability, 'review', appraisalSubject) ? formsWaiting(db, ability, 'review') : undefined,
    assessed ? formsWaiting(db, ability, 'acknowledge') : undefined,
  ])
  const step = (name: string, href: string, waiting?: Waiting): CalendarEntry[] => {
    const day = waiting?.dueOn
    const key = `appraisal-${name}-${actor.accountId}`
    return day ? [{key, kind: 'deadline', label: {key: `appraisal.tile.${name}`}, href, day}] : []
  }
  return [
    ...step('agree', assessmentsPath, ofOthers?.agreeing),
    ...step('score', assessmentsPath, ofOthers?.ended),
    ...step('review', reviewsPath, toReview),
    ...step('write', appraisalsPath, own?.agreeing),
    ...step('self', appraisalsPath, own?.ended),
    ...step('acknowledge', appraisalsPath, toAcknowledge),
  ]
}
