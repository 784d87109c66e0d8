import type {AutoCompletionRule} from '#modules/duties'
import {bangkokDay, type Day} from '#thai'
import {reportSubject, riskPlanSubject} from './control.ts'
import {parseRiskSnapshot} from './plan/plan.ts'
import {getReportFirstSentDate} from './report/report.ts'
import type {RiskPlanTable} from './tables.ts'
import {findYearlyRecord} from './year.store.ts'

const planCompletion = (dayOf: (plan: RiskPlanTable, earlier: Day | null) => Day | null): AutoCompletionRule => ({
  hears: [riskPlanSubject],
  async dayOf(db, {unitId, fiscalYear}, earlier) {
    const plan = await findYearlyRecord(db, 'riskPlan', unitId, fiscalYear)
    return plan ? dayOf(plan, earlier) : null
  },
})

export const controlDutyAutoCompletionRules: Record<string, AutoCompletionRule> = {
  'risk-plan': planCompletion(({approvedOn}) => approvedOn),
  'corruption-risks': planCompletion(({content, approvedOn, signedOn}, earlier) => {
    const risks = parseRiskSnapshot(content).filter(({kind}) => kind === 'corruption')
    if (risks.length === 0 || !approvedOn) return null
    if (signedOn === approvedOn) return approvedOn
    // If corruption risks were added only in a revision of the plan, the duty to assess them was completed on the date
    // that the revision was signed, not on the plan's first approval.
    return earlier ?? (risks.some(({recordedAt}) => bangkokDay(recordedAt) <= approvedOn) ? approvedOn : signedOn)
  }),
  'risk-report': planCompletion(({reportedOn}, earlier) => reportedOn && (earlier ?? reportedOn)),
  'control-report': {
    hears: [reportSubject],
    async dayOf(db, {unitId, fiscalYear}) {
      const report = await findYearlyRecord(db, 'controlReport', unitId, fiscalYear)
      return report ? getReportFirstSentDate(report) : null
    },
  },
}
