// Ongoing monitoring: quality indicators calculated from the audit unit's work in each quarter.
import {fiscalYearOf} from '#thai'
import {type Collector, type Grounds, sort} from '../readiness/collector.ts'
import {collectors} from '../readiness/collectors.ts'
import {type Quarter, quarterId} from './quarter.ts'

export const monitoringPath = '/audit/quality/monitoring'
export const quarterPath = (quarter: Quarter): string => `${monitoringPath}/${quarterId(quarter)}`

/**
 * The quality indicators, each calculated from one quarter's records. Their labels are the messages
 * `monitoring.chart.<measure>`.
 */
export const measures = {
  reportInTime: collectors.reportInTime,
  papersReviewed: collectors.papersReviewed,
  fiveParts: collectors.fiveParts,
  implemented: ({conduct: {ended, open}}) =>
    sort('finding', [...open, ...ended], ({endedOn, verified}) => endedOn !== null && verified),
  // the plan of the quarter's fiscal year, as far as it had been carried out by the end of the quarter
  planCarriedOut: ({conduct: {planItems, carriedOut, day}}) => {
    const own = planItems.filter(({fiscalYear}) => fiscalYear === fiscalYearOf(day))
    return sort('planItem', own, ({lineageId}) => carriedOut.has(lineageId))
  },
} as const satisfies Record<string, Collector>

export type Measure = keyof typeof measures

export const measureNames = Object.keys(measures) as Measure[]

/** Minutes of training of each auditor within the quarter. */
export const trainingIn = (
  {conduct: {auditors, auditorRecords}}: Grounds,
  {from, to}: Pick<Quarter, 'from' | 'to'>,
): {id: string; name: string; minutes: number}[] => {
  const trainings = auditorRecords.trainings.filter(({heldOn}) => from <= heldOn && heldOn <= to)
  return auditors.map(({id, name}) => ({
    id,
    name,
    minutes: trainings.filter(({officialId}) => officialId === id).reduce((sum, {minutes}) => sum + minutes, 0),
  }))
}
