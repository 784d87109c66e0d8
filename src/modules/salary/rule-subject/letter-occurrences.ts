// Officials must be told the result of a salary round by letter. This duty arises when the round's first orders are
// issued, and again for each later order, such as an amendment.
import {translator} from '#core'
import type {Occurrence} from '#core/rules'
import type {Day} from '#thai'
import {distinctOrderDates, type IssuedLetter} from '../line/line.store.ts'

export const salaryResultNotificationRuleId = 'civil-service/pay-rise-results-told'

/**
 * Builds one instance of the duty to send salary letters for each date on which orders were issued. The result is as of
 * the date `on`, so letters sent after that date are treated as not yet sent.
 */
export function listSalaryLetterObligations(letters: readonly IssuedLetter[], on: Day | null): Occurrence[] {
  const nextLetter = new Map<string, Day | null>()
  const sendingDates = new Map<Day | null, (Day | null)[]>()
  for (const {officialId, orderedOn, letterSentOn} of letters.toReversed()) {
    // A salary result may be amended before its notification letter is sent. The official is then notified by the
    // letter about the amendment, so use that letter's date.
    const sentOn = letterSentOn ?? nextLetter.get(officialId) ?? null
    nextLetter.set(officialId, sentOn)
    sendingDates.getOrInsert(orderedOn, []).push(sentOn)
  }
  return distinctOrderDates(letters).map((orderedOn, index) => {
    const all = sendingDates.get(orderedOn) ?? []
    const sent = all.filter((day) => day !== null && (on === null || day <= on)).sort()
    const isLaterOrder = index > 0
    return {
      key: isLaterOrder ? orderedOn : '',
      name: isLaterOrder ? translator('th')('salaryRound.ordersOfDay', {day: orderedOn}) : '',
      facts: {orderedOn, isLaterOrder, lettersUnsent: all.length - sent.length, lastLetterSentOn: sent.at(-1) ?? null},
    }
  })
}
