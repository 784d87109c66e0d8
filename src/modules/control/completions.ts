import type {Completion} from '#modules/duties'
import {bangkokDay, type Day} from '#thai'
import {planSubject, reportSubject} from './control.ts'
import {risksIn} from './plan/plan.ts'
import {firstSentOn} from './report/report.ts'
import type {PlanTable} from './tables.ts'
import {ofYear} from './year.store.ts'

const ofPlan = (dayOf: (plan: PlanTable, earlier: Day | null) => Day | null): Completion => ({
  hears: [planSubject],
  async dayOf(db, {unitId, fiscalYear}, earlier) {
    const plan = await ofYear(db, 'riskPlan', unitId, fiscalYear)
    return plan ? dayOf(plan, earlier) : null
  },
})

export const completions: Record<string, Completion> = {
  'risk-plan': ofPlan(({approvedOn}) => approvedOn),
  'corruption-risks': ofPlan(({content, approvedOn, signedOn}, earlier) => {
    const risks = risksIn(content).filter(({kind}) => kind === 'corruption')
    if (risks.length === 0 || !approvedOn) return null
    if (signedOn === approvedOn) return approvedOn
    // A corruption risk may have been added only in a revision, and then counts from the date on which the revision was
    // signed.
    return earlier ?? (risks.some(({recordedAt}) => bangkokDay(recordedAt) <= approvedOn) ? approvedOn : signedOn)
  }),
  'risk-report': ofPlan(({reportedOn}, earlier) => reportedOn && (earlier ?? reportedOn)),
  'control-report': {
    hears: [reportSubject],
    async dayOf(db, {unitId, fiscalYear}) {
      const report = await ofYear(db, 'controlReport', unitId, fiscalYear)
      return report ? firstSentOn(report) : null
    },
  },
}
