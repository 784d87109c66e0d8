// Calculates the deadlines of a referral (Service Link letter) from the parameters of its compliance rules.

import type {Deps, Reader} from '#core'
import {loadRuleDeadlines, requireDueDate} from '#modules/compliance'
import {addDays, type Day} from '#thai'

export const referralDeadlineRuleIds = {
  sending: 'interior/matter-sent-on',
  report: 'interior/agency-reports-in-15-days',
  reminder: 'interior/silent-agency-reminded',
}
const {report, reminder} = referralDeadlineRuleIds

const ruleParameters = {
  days: {rule: report, name: 'days'},
  receiptDays: {rule: report, name: 'receiptDays'},
  reminders: {rule: reminder, name: 'reminders'},
}

export async function loadReferralDeadlines(deps: Deps, db: Reader) {
  const {dueOn, number} = await loadRuleDeadlines(deps, db, {report, reminder}, ruleParameters)
  return {
    days: (day: Day) => number('days', day),
    dueAfter: (agencyReceivedOn: Day) => requireDueDate(dueOn('report', {agencyReceivedOn})),
    /** Returns the date on which the agency is deemed to have received the letter if no receipt is confirmed. */
    deemedOn: (sentOn: Day) => addDays(sentOn, number('receiptDays', sentOn)),
    /** Returns the due date of the next reminder, or null once all reminders have been sent. */
    nextReminder(lastNewsOn: Day | null, remindersSince: number): Day | null {
      if (lastNewsOn === null || remindersSince >= number('reminders', lastNewsOn)) return null
      return dueOn('reminder', {lastNewsOn, remindersSince})
    },
  }
}

export type ReferralDeadlines = Awaited<ReturnType<typeof loadReferralDeadlines>>
