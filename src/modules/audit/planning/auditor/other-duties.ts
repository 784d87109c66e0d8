// Lists an auditor's non-audit duties for the compliance rules to check. Having held a forbidden duty still counts as a
// breach after that duty ends.
import {translator} from '#core'
import type {Occurrence} from '#core/rules'
import {addDays, type Day} from '#thai'
import type {AuditorDutyTable} from '../../tables.ts'

type Tenure = {today: Day; judgedFrom: Day; isAuditorOn(day: Day): boolean}

/**
 * Limits a duty's description, so that the auditor's name and the dates also fit in the label of a compliance result.
 */
const maxDescriptionLength = 100

/**
 * Lists the non-audit duties that the compliance rules must check, each as a separate `Occurrence`. A duty is included
 * if the official held it while being an auditor, at any time between `judgedFrom` and today.
 */
export function listNonAuditDutiesToCheck(service: Tenure, duties: readonly AuditorDutyTable[]): Occurrence[] {
  const {today, isAuditorOn} = service
  return duties.flatMap((duty) => {
    const {id, kind, fromDay, toDay} = duty
    const beganOn = firstDayAsAuditor(service, duty)
    if (beganOn === null) return []
    const what = duty.what.slice(0, maxDescriptionLength).toWellFormed()
    return {
      key: id,
      name: translator('th')(toDay ? 'audit.duty.heldBetween' : 'audit.duty.heldSince', {
        what,
        fromDay,
        toDay: toDay ?? '',
      }),
      facts: {otherDuties: kind === 'committee' ? [] : [kind], committeeDuties: kind === 'committee' ? 1 : 0},
      beganOn,
      hasLapsed: (toDay !== null && toDay < today) || !isAuditorOn(today),
    }
  })
}

function firstDayAsAuditor({today, judgedFrom, isAuditorOn}: Tenure, {fromDay, toDay}: AuditorDutyTable): Day | null {
  const lastDay = toDay !== null && toDay < today ? toDay : today
  for (let day = fromDay > judgedFrom ? fromDay : judgedFrom; day <= lastDay; day = addDays(day, 1))
    if (isAuditorOn(day)) return day
  return null
}
