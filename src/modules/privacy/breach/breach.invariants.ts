import {defineInvariant, type Violation} from '#core'
import {bangkokDay} from '#thai'
import {type BreachTable, breachSubject} from './breach.ts'

type BreachSteps = Pick<BreachTable, 'knownAt' | 'risk' | 'notifiedAt' | 'lastSentOn' | 'completedOn' | 'toldOn'>

/**
 * A breach is discovered before anybody is notified. Its notice becomes complete between the first and the latest
 * letter, and a breach that was notified has a risk.
 */
export const breachStepOrder = defineInvariant({
  name: 'privacy.breach',
  record: breachSubject,
  table: 'dataBreach',
  correctedBy: 'edit',
  check({knownAt, risk, notifiedAt, lastSentOn, completedOn, toldOn}: BreachSteps) {
    const violations: Violation[] = []
    const knownOn = bangkokDay(knownAt)
    if (toldOn && toldOn < knownOn) {
      const message = {key: 'dataBreach.problem.toldEarly', values: {knownOn, toldOn}}
      violations.push({field: ['knownOn', 'toldOn'], message})
    }
    if (!notifiedAt) return violations
    if (notifiedAt < knownAt) violations.push({field: 'notifiedTime', message: {key: 'dataBreach.problem.early'}})
    if (risk === 'none') violations.push({field: 'risk', message: {key: 'dataBreach.problem.notified'}})
    const from = bangkokDay(notifiedAt)
    if (completedOn && lastSentOn && (completedOn < from || completedOn > lastSentOn)) {
      const message = {key: 'dataBreach.problem.completedOn', values: {from, to: lastSentOn}}
      violations.push({field: 'completedOn', message})
    }
    return violations
  },
})
