// What the unit's plans and its reports to the governor show.
import {addMonths, fiscalYearOf, fiscalYearStart} from '#thai'
import {type Collector, type Grounds, needed, sort} from './collector.ts'

/** The plans of the fiscal years in the period. */
function plansOf({conduct: {plans, from, day}}: Grounds) {
  const first = fiscalYearOf(from)
  const last = fiscalYearOf(day)
  return plans.filter(
    ({fiscalYear, approvedOn}) => first <= fiscalYear && fiscalYear <= last && (approvedOn ?? '9') <= day,
  )
}

const itemsOf = (grounds: Grounds) => {
  const plans = new Set(plansOf(grounds).map(({id}) => id))
  return grounds.conduct.planItems.filter(({planId}) => plans.has(planId))
}

export const planCollectors = {
  universeAssessed: ({conduct: {riskAssessments, from, day}}) =>
    needed(
      'risk',
      riskAssessments.filter(({fiscalYear}) => fiscalYearOf(from) <= fiscalYear && fiscalYear <= fiscalYearOf(day)),
      ({things, assessed, completedOn}) => things > 0 && assessed === things && (completedOn ?? '9') <= day,
    ),
  longTermPlan: ({conduct: {longTermPlans, day}}) => {
    const year = fiscalYearOf(day)
    const own = longTermPlans.filter(
      ({approvedOn, fromYear, toYear}) => (approvedOn ?? '9') <= day && fromYear <= year && year <= toYear,
    )
    return needed('longTermPlan', own.slice(-1), () => true)
  },
  procedures: ({conduct: {procedures}}) => needed('procedure', procedures, () => true),
  // approved by the last day of the fiscal year before, as the rule of the Ministry of Finance demands
  planInTime: (grounds) =>
    needed('plan', plansOf(grounds), ({fiscalYear, approvedOn}) => (approvedOn ?? '9') < fiscalYearStart(fiscalYear)),
  planFromRisk: (grounds) => {
    const {conduct, numbers} = grounds
    return needed('plan', plansOf(grounds), ({fiscalYear, approvedOn}) => {
      const on = conduct.riskAssessments.find((each) => each.fiscalYear === fiscalYear)?.completedOn ?? null
      if (numbers.planRiskMonths === null) return null
      return on !== null && on <= (approvedOn ?? '') && (approvedOn ?? '9') <= addMonths(on, numbers.planRiskMonths)
    })
  },
  planPublished: (grounds) =>
    needed('plan', plansOf(grounds), ({publishedOn}) => (publishedOn ?? '9') <= grounds.conduct.day),
  daysPlanned: (grounds) =>
    needed('planItem', itemsOf(grounds), ({personDays, auditors}) => personDays > 0 && auditors !== '[]'),
  budgetPlanned: (grounds) => needed('planItem', itemsOf(grounds), ({budget}) => budget > 0),
  // only for fiscal years that have ended
  planCarriedOut: (grounds) => {
    const {carriedOut, day} = grounds.conduct
    const ended = itemsOf(grounds).filter(({fiscalYear}) => fiscalYear < fiscalYearOf(day))
    return sort('planItem', ended, ({lineageId}) => carriedOut.has(lineageId))
  },
  yearReported: (grounds) => {
    const {annualReports, day} = grounds.conduct
    const ended = plansOf(grounds).filter(({fiscalYear}) => fiscalYear < fiscalYearOf(day))
    const noted = annualReports.filter(({notedOn}) => (notedOn ?? '9') <= day)
    return sort('plan', ended, ({fiscalYear}) => noted.some((each) => each.fiscalYear === fiscalYear))
  },
} as const satisfies Record<string, Collector>
