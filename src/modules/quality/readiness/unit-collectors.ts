// Collectors that check the unit's charter, independence, auditors, plans and reports for conformance to the standards.
import {pluckIds} from '#lib'
import {buildAuditorStatuses} from '#modules/audit'
import {addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {
  type ConformanceCheck,
  type ConformanceCheckInput,
  classifyConformance,
  classifyRequiredRecordsConformance,
} from './collector.ts'

/**
 * Whether the date `on` lies within the `months` months up to `day`. Returns null if `months` is null, which means that
 * no rule sets a time limit.
 */
const isWithinMonths = (on: Day | null | undefined, months: number | null, day: Day): boolean | null =>
  months === null ? null : on != null && on <= day && day <= addMonths(on, months)

const latestDateUntil = (days: readonly (Day | null)[], until: Day): Day | null =>
  days.reduce<Day | null>(
    (best, each) => (each !== null && each <= until && (!best || each > best) ? each : best),
    null,
  )

/** The charter in force on the day: the last one approved by then. */
const charterInForce = ({conduct: {charters, day}}: ConformanceCheckInput) =>
  charters.filter(({approvedOn}) => approvedOn !== null && approvedOn <= day).slice(-1)

const auditorsOn = ({conduct}: ConformanceCheckInput, day: Day) =>
  buildAuditorStatuses(pluckIds(conduct.auditors), conduct.auditorRecords, day)

export const auditUnitConformanceChecks = {
  charterApproved: (grounds) => classifyRequiredRecordsConformance('charter', charterInForce(grounds), () => true),
  charterPublished: (grounds) =>
    classifyRequiredRecordsConformance(
      'charter',
      charterInForce(grounds),
      ({publishedOn}) => (publishedOn ?? '9') <= grounds.conduct.day,
    ),
  charterReviewed: (grounds) => {
    const {conduct, numbers} = grounds
    return classifyRequiredRecordsConformance('charter', charterInForce(grounds), ({id, approvedOn}) => {
      const reviews = conduct.charterReviews.filter(({charterId}) => charterId === id)
      const looked = latestDateUntil([approvedOn, ...reviews.map(({reviewedOn}) => reviewedOn)], conduct.day)
      // A charter review covers its whole fiscal year. Once that year is over, the review's age is measured from the
      // year's last day.
      const yearEnd = looked && fiscalYearEnd(fiscalYearOf(looked))
      return isWithinMonths(yearEnd && yearEnd < conduct.day ? yearEnd : looked, numbers.charterMonths, conduct.day)
    })
  },
  independenceConfirmed: ({conduct, numbers}) => {
    const confirmed = conduct.confirmations.map(({confirmedOn}) => confirmedOn)
    return classifyRequiredRecordsConformance('unit', conduct.unit ? [conduct.unit] : [], () =>
      isWithinMonths(latestDateUntil(confirmed, conduct.day), numbers.independenceMonths, conduct.day),
    )
  },
  reportsToGovernor: ({conduct: {unit}}) =>
    classifyRequiredRecordsConformance('unit', unit ? [unit] : [], ({aboveKind}) => aboveKind === 'province'),
  ethicsAcknowledged: (grounds) => {
    const {conduct, numbers} = grounds
    const on = auditorsOn(grounds, conduct.day)
    return classifyRequiredRecordsConformance('auditor', conduct.auditors, ({id}) =>
      isWithinMonths(on.get(id)?.ethicsAcknowledgedOn, numbers.ethicsMonths, conduct.day),
    )
  },
  noOtherDuty: (grounds) => {
    const on = auditorsOn(grounds, grounds.conduct.day)
    return classifyRequiredRecordsConformance(
      'auditor',
      grounds.conduct.auditors,
      ({id}) => on.get(id)?.otherDuties.length === 0,
    )
  },
  // Training is checked for the last completed fiscal year, because hours may still be added in the current year.
  trained: (grounds) => {
    const {conduct, numbers} = grounds
    const on = auditorsOn(grounds, fiscalYearEnd(fiscalYearOf(conduct.day) - 1))
    return classifyRequiredRecordsConformance('auditor', conduct.auditors, ({id}) =>
      numbers.trainingHours === null ? null : (on.get(id)?.trainingHours ?? 0) >= numbers.trainingHours,
    )
  },
} as const satisfies Record<string, ConformanceCheck>

/**
 * Lists the annual audit plans whose fiscal year overlaps the assessed period, and that were approved by the end of
 * that period.
 */
function listApprovedPlans({conduct: {plans, from, day}}: ConformanceCheckInput) {
  const first = fiscalYearOf(from)
  const last = fiscalYearOf(day)
  return plans.filter(
    ({fiscalYear, approvedOn}) => first <= fiscalYear && fiscalYear <= last && (approvedOn ?? '9') <= day,
  )
}

const listApprovedPlanItems = (grounds: ConformanceCheckInput) => {
  const plans = new Set(listApprovedPlans(grounds).map(({id}) => id))
  return grounds.conduct.planItems.filter(({planId}) => plans.has(planId))
}

export const auditPlanConformanceChecks = {
  universeAssessed: ({conduct: {riskAssessments, from, day}}) =>
    classifyRequiredRecordsConformance(
      'risk',
      riskAssessments.filter(({fiscalYear}) => fiscalYearOf(from) <= fiscalYear && fiscalYear <= fiscalYearOf(day)),
      ({things, assessed, completedOn}) => things > 0 && assessed === things && (completedOn ?? '9') <= day,
    ),
  longTermPlan: ({conduct: {longTermPlans, day}}) => {
    const year = fiscalYearOf(day)
    const own = longTermPlans.filter(
      ({approvedOn, fromYear, toYear}) => (approvedOn ?? '9') <= day && fromYear <= year && year <= toYear,
    )
    return classifyRequiredRecordsConformance('longTermPlan', own.slice(-1), () => true)
  },
  procedures: ({conduct: {procedures}}) => classifyRequiredRecordsConformance('procedure', procedures, () => true),
  // A plan must be approved by the last day of the previous fiscal year, as the Ministry of Finance's rule requires.
  planInTime: (grounds) =>
    classifyRequiredRecordsConformance(
      'plan',
      listApprovedPlans(grounds),
      ({fiscalYear, approvedOn}) => (approvedOn ?? '9') < fiscalYearStart(fiscalYear),
    ),
  planFromRisk: (grounds) => {
    const {conduct, numbers} = grounds
    return classifyRequiredRecordsConformance('plan', listApprovedPlans(grounds), ({fiscalYear, approvedOn}) => {
      const on = conduct.riskAssessments.find((each) => each.fiscalYear === fiscalYear)?.completedOn ?? null
      if (numbers.planRiskMonths === null) return null
      return on !== null && on <= (approvedOn ?? '') && (approvedOn ?? '9') <= addMonths(on, numbers.planRiskMonths)
    })
  },
  planPublished: (grounds) =>
    classifyRequiredRecordsConformance(
      'plan',
      listApprovedPlans(grounds),
      ({publishedOn}) => (publishedOn ?? '9') <= grounds.conduct.day,
    ),
  daysPlanned: (grounds) =>
    classifyRequiredRecordsConformance(
      'planItem',
      listApprovedPlanItems(grounds),
      ({personDays, auditors}) => personDays > 0 && auditors !== '[]',
    ),
  budgetPlanned: (grounds) =>
    classifyRequiredRecordsConformance('planItem', listApprovedPlanItems(grounds), ({budget}) => budget > 0),
  // Only the plans of completed fiscal years are checked.
  planCarriedOut: (grounds) => {
    const {carriedOut, day} = grounds.conduct
    const ended = listApprovedPlanItems(grounds).filter(({fiscalYear}) => fiscalYear < fiscalYearOf(day))
    return classifyConformance('planItem', ended, ({lineageId}) => carriedOut.has(lineageId))
  },
  yearReported: (grounds) => {
    const {annualReports, day} = grounds.conduct
    const ended = listApprovedPlans(grounds).filter(({fiscalYear}) => fiscalYear < fiscalYearOf(day))
    const noted = annualReports.filter(({notedOn}) => (notedOn ?? '9') <= day)
    return classifyConformance('plan', ended, ({fiscalYear}) => noted.some((each) => each.fiscalYear === fiscalYear))
  },
} as const satisfies Record<string, ConformanceCheck>
