// Chooses the months of a plan's audits, so that the auditors have enough working days in each month.
import {sumCounts} from '#lib'

/** The working days that an auditor has in a calendar month (1 to 12). */
export type MonthlyCapacity = {officialId: string; month: number; days: number}

type AuditWorkload = {
  personDays: number
  /** The auditors who may not work on the audit. */
  barred: readonly string[]
  /** The months that the plan gives the audit. For an audit that is not planned yet, the months that it had last year. */
  months: readonly number[]
}

/**
 * An audit that still needs months. If `isUrgent`, it gets the earliest of the shortest runs of months with free
 * capacity, instead of the least loaded.
 */
export type UnscheduledPlanAudit = AuditWorkload & {id: string; times: number; isUrgent: boolean}

/**
 * The months chosen for an audit. `fits` is false if the rest of the year has too few working days for the audit, which
 * then gets all remaining months.
 */
type ChosenMonths = {months: number[]; fits: boolean}

type AuditorMonth = MonthlyCapacity & {load: number}

/**
 * The fraction of the auditors' monthly working days that scheduling tries not to exceed. The rest is left for leave,
 * follow-up and specially ordered audits.
 */
const comfortableShare = 0.8

const usableAuditorMonths = (cells: readonly AuditorMonth[], {barred}: AuditWorkload, months: readonly number[]) =>
  cells.filter(({officialId, month, days}) => days > 0 && months.includes(month) && !barred.includes(officialId))

const freeCapacity = (cells: readonly AuditorMonth[], share: number) =>
  sumCounts(cells.map(({days, load}) => Math.max(0, Math.floor(days * share) - load)))

const loadShareOf = (cells: readonly AuditorMonth[]) =>
  sumCounts(cells.map(({load}) => load)) / sumCounts(cells.map(({days}) => days))

/**
 * Distributes an audit's work one day at a time. Each of `cells` is one auditor's month, and each day goes to the cell
 * that is least busy relative to its capacity.
 */
function bookPersonDays(cells: readonly AuditorMonth[], personDays: number): void {
  if (cells.length === 0) return
  const shareAfter = ({load, days}: AuditorMonth) => (load + 1) / days
  for (let left = personDays; left > 0; left--)
    cells.reduce((best, cell) => (shareAfter(cell) < shareAfter(best) ? cell : best)).load += 1
}

/** Returns the best run of consecutive months with room for the audit, or undefined if no run has room. */
function findMonths(
  cells: readonly AuditorMonth[],
  openMonths: readonly number[],
  audit: UnscheduledPlanAudit,
  share: number,
) {
  const runs = openMonths.flatMap((_, last) =>
    openMonths.slice(0, last + 1).map((_, first) => {
      const months = openMonths.slice(first, last + 1)
      return {months, last, cells: usableAuditorMonths(cells, audit, months)}
    }),
  )
  return (
    runs
      // An audit that is carried out several times a year gets all remaining months, because the schedule later divides
      // those months among the repetitions.
      .filter(({months}) => audit.times === 1 || months.length === openMonths.length)
      .filter((run) => freeCapacity(run.cells, share) >= audit.personDays)
      .sort(
        (a, b) =>
          a.months.length - b.months.length ||
          (audit.isUrgent ? a.last - b.last : 0) ||
          loadShareOf(a.cells) - loadShareOf(b.cells),
      )[0]?.months
  )
}

type Year = {
  /** The months that have not passed, in order. */
  openMonths: readonly number[]
  capacity: readonly MonthlyCapacity[]
  planned: readonly AuditWorkload[]
}

/**
 * Chooses months for audits, one batch after another, allowing for the audits already planned. An audit keeps last
 * year's months if they have enough capacity. Otherwise it gets the shortest, and then least loaded, run of months with
 * enough capacity.
 * @returns the months, keyed by audit ID
 */
export function assignAuditsToMonths(
  {openMonths, capacity, planned}: Year,
  batches: readonly (readonly UnscheduledPlanAudit[])[],
): Map<string, ChosenMonths> {
  const cells = capacity.map((each) => ({...each, load: 0}))
  const openOf = ({months}: AuditWorkload) => openMonths.filter((month) => months.includes(month))
  // An audit planned for only a few months is the hardest to fit in, so auditors' time is reserved for those audits
  // first.
  for (const audit of planned.toSorted((a, b) => a.months.length - b.months.length)) {
    const months = openOf(audit)
    bookPersonDays(
      usableAuditorMonths(cells, audit, months),
      Math.ceil((audit.personDays * months.length) / (audit.months.length || 1)),
    )
  }
  const chosen = new Map<string, ChosenMonths>()
  function choose(audit: UnscheduledPlanAudit, months: readonly number[] | undefined) {
    const usable = usableAuditorMonths(cells, audit, months ?? openMonths)
    bookPersonDays(usable, audit.personDays)
    const staffed = months?.filter((month) => usable.some((cell) => cell.month === month))
    chosen.set(audit.id, {months: staffed ?? [...openMonths], fits: months !== undefined})
  }
  for (const batch of batches) {
    for (const audit of batch)
      if (freeCapacity(usableAuditorMonths(cells, audit, openOf(audit)), comfortableShare) >= audit.personDays)
        choose(audit, openOf(audit))
    for (const audit of batch.filter(({id}) => !chosen.has(id)))
      choose(audit, findMonths(cells, openMonths, audit, comfortableShare) ?? findMonths(cells, openMonths, audit, 1))
  }
  return chosen
}
