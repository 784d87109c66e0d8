import {defineInvariant, type Violation} from '#core'
import {listApprovedEditionIds, loadLongTermPlanYears} from './long-term-audit-plan.store.ts'
import {
  buildYearsTakenMessage,
  isLongTermPlanActive,
  parseLongTermItemYears,
  type StoredPlan,
} from './long-term-audit-plan.ts'

type PlanYears = StoredPlan & {
  edition: number
  others: StoredPlan[]
  items: {id: string; what: string; years: string}[]
}

/** Whether two plans are an approved edition and the one that is meant to replace it. */
const areSuccessive = (one: StoredPlan, other: StoredPlan): boolean =>
  one.fromYear === other.fromYear && (one.state === 'approved') !== (other.state === 'approved')

const checkOverlaps = (plan: PlanYears): Violation[] =>
  plan.others.flatMap((other) => {
    const size = Math.min(plan.toYear, other.toYear) - Math.max(plan.fromYear, other.fromYear) + 1
    if (size <= 0 || ![plan, other].every(isLongTermPlanActive) || areSuccessive(plan, other)) return []
    // A later edition cannot change its first year.
    const field = plan.edition > 1 ? 'toYear' : 'fromYear'
    return {field, key: other.id, size, message: buildYearsTakenMessage(other)}
  })

const checkItemYears = ({fromYear, toYear, items}: PlanYears): Violation[] =>
  items.flatMap((item) =>
    parseLongTermItemYears(item)
      .filter((year) => year < fromYear || year > toYear)
      .map((year) => ({
        field: year < fromYear ? 'fromYear' : 'toYear',
        key: `${item.id} ${year}`,
        message: {key: 'audit.longTerm.problem.itemsOutside', values: {year, what: item.what}},
      })),
  )

/** A fiscal year is covered by one long-term plan of a unit, and a plan's items lie within its years. */
export const longTermPlanYears = defineInvariant({
  name: 'audit.long-term-plan-years',
  record: 'LongTermAuditPlan',
  table: 'longTermAuditPlan',
  correctedBy: 'propose',
  // Withdrawing an approval puts the earlier edition in force again, and that edition has no event of its own.
  touchedBy: {
    hears: ['LongTermAuditPlan'],
    ids: (db, events) => listApprovedEditionIds(db, new Set(events.map(({subjectId}) => subjectId))),
  },
  load: loadLongTermPlanYears,
  check: (plan: PlanYears) => [...checkOverlaps(plan), ...checkItemYears(plan)],
})
