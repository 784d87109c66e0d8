// The days of a link, by the numbers of its rules.

import type {Deps, Reader} from '#core'
import {certain, deadlines} from '#modules/compliance'
import {addDays, type Day} from '#thai'

export const linkRules = {
  sending: 'interior/matter-sent-on',
  report: 'interior/agency-reports-in-15-days',
  reminder: 'interior/silent-agency-reminded',
}
const {report, reminder} = linkRules

const numbers = {
  days: {rule: report, name: 'days'},
  receiptDays: {rule: report, name: 'receiptDays'},
  reminders: {rule: reminder, name: 'reminders'},
}

export async function linkClock(deps: Deps, db: Reader) {
  const {dueOn, number} = await deadlines(deps, db, {report, reminder}, numbers)
  return {
    days: (day: Day) => number('days', day),
    dueAfter: (agencyReceivedOn: Day) => certain(dueOn('report', {agencyReceivedOn})),
    /** The day of receipt while nobody confirms one. */
    deemedOn: (sentOn: Day) => addDays(sentOn, number('receiptDays', sentOn)),
    /** Null once all were given. */
    nextReminder(lastNewsOn: Day | null, remindersSince: number): Day | null {
      if (lastNewsOn === null || remindersSince >= number('reminders', lastNewsOn)) return null
      return dueOn('reminder', {lastNewsOn, remindersSince})
    },
  }
}

export type LinkClock = Awaited<ReturnType<typeof linkClock>>
