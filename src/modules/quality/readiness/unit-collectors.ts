// What the unit's charter, its independence and its auditors show.
import {idsOf} from '#lib'
import {standings} from '#modules/audit'
import {addMonths, type Day, fiscalYearEnd, fiscalYearOf} from '#thai'
import {type Collector, type Grounds, needed} from './collector.ts'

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
  // for the last fiscal year that has ended, because hours may still be added in the present one
  trained: (grounds) => {
    const {conduct, numbers} = grounds
    const on = auditorsOn(grounds, fiscalYearEnd(fiscalYearOf(conduct.day) - 1))
    return needed('auditor', conduct.auditors, ({id}) =>
      numbers.trainingHours === null ? null : (on.get(id)?.trainingHours ?? 0) >= numbers.trainingHours,
    )
  },
} as const satisfies Record<string, Collector>
