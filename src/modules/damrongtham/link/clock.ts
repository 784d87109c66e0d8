// The days of a link, by the numbers of its rules.

import type {Deps, Reader} from '#core'
import {numbersInForce} from '#modules/compliance'
import {addDays, type Day} from '#thai'
import {reminderDay} from './link-facts.ts'

export async function linkClock(deps: Pick<Deps, 'modules'>, db: Reader) {
  const inForce = await numbersInForce(deps, db)
  const of = (rule: string) => (name: string, day: Day) => {
    const number = inForce({rule: `interior/${rule}`, name}, day)
    if (number === null) throw new Error(`no number ${name} in ${rule}`)
    return number
  }
  const report = of('agency-reports-in-15-days')
  const silence = of('silent-agency-reminded')
  return {
    days: (day: Day) => report('days', day),
    dueAfter: (receivedOn: Day) => addDays(receivedOn, report('days', receivedOn)),
    /** The day of receipt while nobody confirms one. */
    deemedOn: (sentOn: Day) => addDays(sentOn, report('receiptDays', sentOn)),
    /** Null once all were given. */
    nextReminder(lastNewsOn: Day | null, input: number): Day | null {
      if (lastNewsOn === null || input >= silence('reminders', lastNewsOn)) return null
      const pauses = ['firstDays', 'secondDays', 'thirdDays'].map((name) => silence(name, lastNewsOn))
      return reminderDay(lastNewsOn, input, pauses)
    },
  }
}

export type LinkClock = Awaited<ReturnType<typeof linkClock>>
