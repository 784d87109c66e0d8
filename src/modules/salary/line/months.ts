import {addDays, addMonths, type Day, daysBetween} from '#thai'

type Period = {from: Day; to: Day}
type Status = {validFrom: Day | null; status: string}

/** Each day counts as a part of its own month, so that 2 December to 31 March is less than four months. */
function monthsIn({from, to}: Period): number {
  let months = 0
  for (let first = `${from.slice(0, 8)}01`; first <= to && from <= to; first = addMonths(first, 1)) {
    const next = addMonths(first, 1)
    months += daysBetween(from > first ? from : first, to < next ? addDays(to, 1) : next) / daysBetween(first, next)
  }
  return months
}

/** The months of a period that were spent in each status. `statuses` are in order of day; before them he is `atFirst`. */
export function monthsByStatus(statuses: readonly Status[], atFirst: string, period: Period): Map<string, number> {
  const months = new Map<string, number>()
  const all = [{validFrom: null, status: atFirst}, ...statuses]
  for (const [at, {validFrom, status}] of all.entries()) {
    const next = all[at + 1]
    if (next?.validFrom === null) continue
    const from = validFrom !== null && validFrom > period.from ? validFrom : period.from
    const to = next && next.validFrom <= period.to ? addDays(next.validFrom, -1) : period.to
    months.set(status, (months.get(status) ?? 0) + monthsIn({from, to}))
  }
  return months
}
