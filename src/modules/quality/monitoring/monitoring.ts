// Ongoing monitoring: quality indicators calculated from the audit unit's work in each quarter.
import {fiscalYearOf} from '#thai'
import {type ConformanceCheck, type ConformanceCheckInput, classifyConformance} from '../readiness/collector.ts'
import {conformanceChecksByName} from '../readiness/collectors.ts'
import {type Quarter, quarterId} from './quarter.ts'

export const monitoringPath = '/audit/quality/monitoring'
export const quarterPath = (quarter: Quarter): string => `${monitoringPath}/${quarterId(quarter)}`

/**
 * The quality indicators, each calculated from one quarter's records. Their labels are the messages
 * `monitoring.chart.<measure>`.
 */
export const monitoringMeasures = {
  reportInTime: conformanceChecksByName.reportInTime,
  papersReviewed: conformanceChecksByName.papersReviewed,
  fiveParts: conformanceChecksByName.fiveParts,
  implemented: ({conduct: {ended, open}}) =>
    classifyConformance('finding', [...open, ...ended], ({endedOn, verified}) => endedOn !== null && verified),
  // Measures how many items of that fiscal year's audit plan had been carried out by the end of the quarter.
  planCarriedOut: ({conduct: {planItems, carriedOut, day}}) => {
    const own = planItems.filter(({fiscalYear}) => fiscalYear === fiscalYearOf(day))
    return classifyConformance('planItem', own, ({lineageId}) => carriedOut.has(lineageId))
  },
} as const satisfies Record<string, ConformanceCheck>

export type MonitoringMeasure = keyof typeof monitoringMeasures

export const monitoringMeasureNames = Object.keys(monitoringMeasures) as MonitoringMeasure[]

/** Minutes of training of each auditor within the quarter. */
export const trainingMinutesByAuditor = (
  {conduct: {auditors, auditorRecords}}: ConformanceCheckInput,
  {from, to}: Pick<Quarter, 'from' | 'to'>,
): {id: string; name: string; minutes: number}[] => {
  const trainings = auditorRecords.trainings.filter(({heldOn}) => from <= heldOn && heldOn <= to)
  return auditors.map(({id, name}) => ({
    id,
    name,
    minutes: trainings.filter(({officialId}) => officialId === id).reduce((sum, {minutes}) => sum + minutes, 0),
  }))
}
