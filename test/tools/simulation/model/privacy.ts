// The deadlines of the Personal Data Protection Act, and the counts of a year's requests and breaches.
import {addDays, type Day} from './days.ts'
import type {ExpectedLegalDuty} from './records.ts'

export const requestKinds = ['see', 'correct', 'erase', 'object'] as const

export type DataRequest = {
  kind: (typeof requestKinds)[number]
  receivedOn: Day
  state: 'waiting' | 'granted' | 'refused'
  answeredOn?: Day
}

/**
 * A personal data breach. `hoursToNotice` is the time from when the office learned of the breach until it sent the
 * notification.
 */
export type ModelDataBreach = {
  knownOn: Day
  risk: 'none' | 'some' | 'high'
  hoursToNotice: number
  hasLateReason: boolean
}

export const buildDataRequestAnswerDuty = ({kind, receivedOn}: DataRequest): ExpectedLegalDuty => ({
  rule: `data-protection/${kind === 'erase' || kind === 'object' ? 'erasure-or-objection-answered' : 'access-in-30-days'}`,
  dueOn: addDays(receivedOn, 30),
  reader: 'secretary',
  isTooShortToForecast: true,
})

/**
 * Builds the notification duty for a data breach that has been notified. A notification later than 72 hours is excused
 * if it gives reasons and is sent within 15 days.
 */
export function buildDataBreachNoticeDuty({knownOn, hoursToNotice, hasLateReason}: ModelDataBreach): ExpectedLegalDuty {
  const dueOn = addDays(knownOn, 3)
  return {
    rule: 'data-protection/breach-in-72-hours',
    dueOn,
    doneOn: dueOn,
    hasMissedOtherLimit: hoursToNotice > (hasLateReason ? 15 * 24 : 72),
    reader: 'secretary',
    isTooShortToForecast: true,
  }
}

/** Returns for each kind the number of all requests, and of those that are granted, refused, waiting and late. */
export const countDataRequestsByKind = (requests: DataRequest[], today: Day): number[][] =>
  requestKinds.map((kind) => {
    const all = requests.filter((request) => request.kind === kind)
    const byState = ['granted', 'refused', 'waiting'].map((state) => all.filter((request) => request.state === state))
    const late = all.filter((request) => (request.answeredOn ?? today) > buildDataRequestAnswerDuty(request).dueOn)
    return [all, ...byState, late].map(({length}) => length)
  })

export function countBreaches(breaches: ModelDataBreach[]) {
  const notified = breaches.filter(({risk}) => risk !== 'none')
  const inTime = notified.filter(({hoursToNotice}) => hoursToNotice <= 72).length
  return {
    all: breaches.length,
    withoutRisk: breaches.length - notified.length,
    inTime,
    late: notified.length - inTime,
    notNotified: 0,
    subjectsNotified: breaches.filter(({risk}) => risk === 'high').length,
  }
}
