import {defineInvariant} from '#core'
import {fiscalYearStart} from '#thai'
import {riskPlanSubject} from '../control.ts'
import type {RiskPlanTable} from '../tables.ts'

/** A plan's results are reported after its year has begun, and after its first approval. */
export const riskPlanDateOrder = defineInvariant({
  name: 'control.risk-plan',
  record: riskPlanSubject,
  table: 'riskPlan',
  correctedBy: 'edit',
  check({fiscalYear, approvedOn, reportedOn}: RiskPlanTable) {
    const startsOn = fiscalYearStart(fiscalYear)
    const day = approvedOn !== null && approvedOn > startsOn ? approvedOn : startsOn
    if (reportedOn === null || reportedOn >= day) return []
    return [{field: 'doneOn', message: {key: 'control.problem.reportTooEarly', values: {day}}}]
  },
})
