// Collectors that check the unit's charter, independence, auditors, plans and reports for conformance to the standards.
import {idsOf} from '#lib'
import {standings} from '#modules/audit'
import {addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {type Collector, type Grounds, needed, sort} from './collector.ts'

/** Whether something happened within this many months before the day; null when no rule gives the number. */
const within = (on: Day | null | undefined, months: number | null, day: Day): boolean | null =>
  months === null ? null : on != null && on <= day && day <= addMonths(on, months)

const latest = (days: readonly (Day | null)[], until: Day): Day | null =>
  days.reduce<Day | null>(
    (best, each) => (each !== null && each <= until && (!best || each > best) ? each : best),
    null,
  )

/** The charter in force on the day: the last one approved by then. */
const charterInForce = ({conduct: {charters, day}}: Grounds) =>
  charters.filter(({approvedOn}) => approvedOn !== null && approvedOn <= day).slice(-1)

const auditorsOn = ({conduct}: Grounds, day: Day) => standings(idsOf(conduct.auditors), conduct.auditorRecords, day)

export const unitCollectors = {
  charterApproved: (grounds) => needed('charter', charterInForce(grounds), () => true),
  charterPublished: (grounds) =>
    needed('charter', charterInForce(grounds), ({publishedOn}) => (publishedOn ?? '9') <= grounds.conduct.day),
  charterReviewed: (grounds) => {
    const {conduct, numbers} = grounds
    return needed('charter', charterInForce(grounds), ({id, approvedOn}) => {
      const reviews = conduct.charterReviews.filter(({charterId}) => charterId === id)
      const looked = latest([approvedOn, ...reviews.map(({reviewedOn}) => reviewedOn)], conduct.day)
      // a review counts for its whole fiscal year
      const yearEnd = looked && fiscalYearEnd(fiscalYearOf(looked))
      return within(yearEnd && yearEnd < conduct.day ? yearEnd : looked, numbers.charterMonths, conduct.day)
    })
  },
  independenceConfirmed: ({conduct, numbers}) => {
    const confirmed = conduct.confirmations.map(({confirmedOn}) => confirmedOn)
    return needed('unit', conduct.unit ? [conduct.unit] : [], () =>
      within(latest(confirmed, conduct.day), numbers.independenceMonths, conduct.day),
    )
  },
  reportsToGovernor: ({conduct: {unit}}) =>
    needed('unit', unit ? [unit] : [], ({aboveKind}) => aboveKind === 'province'),
  ethicsAcknowledged: (grounds) => {
    const {conduct, numbers} = grounds
    const on = auditorsOn(grounds, conduct.day)
    return needed('auditor', conduct.auditors, ({id}) =>
      within(on.get(id)?.ethicsAcknowledgedOn, numbers.ethicsMonths, conduct.day),
    )
  },
  noOtherDuty: (grounds) => {
    const on = auditorsOn(grounds, grounds.conduct.day)
    return needed('auditor', grounds.conduct.auditors, ({id}) => on.get(id)?.otherDuties.length === 0)
  },
  // Training is checked for the last completed fiscal year, because hours may still be added in the current year.
  trained: (grounds) => {
    const {conduct, numbers} = grounds
    const on = auditorsOn(grounds, fiscalYearEnd(fiscalYearOf(conduct.day) - 1))
    return needed('auditor', conduct.auditors, ({id}) =>
      numbers.trainingHours === null ? null : (on.get(id)?.trainingHours ?? 0) >= numbers.trainingHours,
    )
  },
} as const satisfies Record<string, Collector>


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
  // A plan must be approved by the last day of the previous fiscal year, as the Ministry of Finance's rule requires.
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
  // Only the plans of completed fiscal years are checked.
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
