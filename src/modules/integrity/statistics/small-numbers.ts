// Masks the small counts in a year's complaint statistics, so that no individual case can be identified.
import {type SuppressibleCount, sumCounts, suppressSmallCounts} from '#lib'
import {type ComplaintCounts, type ComplaintFigures, type CountBreakdown, corruptionCategories} from './statistics.ts'

/**
 * The smallest yearly number of complaints that is published for the transparency assessment (ITA). Smaller numbers
 * could identify a case: with a total of two, someone who knows one complaint could deduce the other's status, and a
 * subtotal of one describes a single case. The threshold is lower than for other statistics, because yearly figures
 * show no month, channel, agency or verdict.
 */
const minYearlyTotal = 3
const minYearlyPart = 2

const isSmall = (count: SuppressibleCount, minCount: number) => count !== null && count > 0 && count < minCount

const maskAllShares = <K extends string>({rows}: CountBreakdown<K>): CountBreakdown<K> => ({
  total: null,
  rows: rows.map(({name}) => ({name, count: null})),
})

function maskSmallShares<K extends string>(shares: CountBreakdown<K>, minCount: number): CountBreakdown<K> {
  if (isSmall(shares.total, minCount)) return maskAllShares(shares)
  const counts = suppressSmallCounts(
    shares.rows.map(({count}) => count),
    minCount,
  )
  return {total: shares.total, rows: shares.rows.map(({name}, at) => ({name, count: counts[at] ?? null}))}
}

/**
 * Hides small complaint counts, treating the corruption categories and the other categories as separate groups. Readers
 * can work out each group's sum from the published totals. If only one count in a group were hidden, they could find it
 * by subtraction.
 */
function maskCategoryGroups({total, rows}: CountBreakdown, minCount: number): CountBreakdown {
  const groups = Map.groupBy(rows, ({name}) => corruptionCategories.includes(name))
  return {total, rows: [...groups.values()].flatMap((group) => maskSmallShares({total, rows: group}, minCount).rows)}
}

/**
 * Whether a reader could work out a hidden small count in the table of outcomes from the published numbers of finished
 * and pending complaints.
 */
function uncoversOutcomes({finished, pending}: ComplaintCounts, outcome: CountBreakdown, minCount: number): boolean {
  if (finished === null || pending === null || finished + pending === 0) return false
  const pendingPeople = outcome.rows.find(({name}) => name === 'pending')?.count ?? 0
  const hiddenPeople = (outcome.total ?? 0) - sumCounts(maskSmallShares(outcome, minCount).rows.map(({count}) => count))
  const otherFinished = (outcome.total ?? 0) - pendingPeople - finished
  return [pendingPeople - pending, otherFinished, hiddenPeople - pending].some((count) => isSmall(count, minCount))
}

function maskCorruptionFigures(
  {months, ...year}: ComplaintFigures['corruption'],
  minCount: number,
): ComplaintFigures['corruption'] {
  const splits = ({finished, pending}: ComplaintCounts) => !isSmall(finished, minCount) && !isSmall(pending, minCount)
  const totals = suppressSmallCounts(
    months.map(({total}) => total),
    minCount,
  )
  const isSplit = (month: ComplaintCounts, at: number) => totals[at] !== null && splits(month)
  const rest = months.filter((month, at) => !isSplit(month, at))
  const restSplits = splits({
    total: null,
    finished: sumCounts(rest.map(({finished}) => finished)),
    pending: sumCounts(rest.map(({pending}) => pending)),
  })
  const unsplit = {finished: null, pending: null}
  return {
    ...year,
    ...([year.finished, year.pending].some((count) => isSmall(count, minYearlyPart)) && unsplit),
    ...(isSmall(year.total, minYearlyTotal) && {total: null, ...unsplit}),
    months: months.map((month, at) => ({
      ...month,
      total: totals[at] ?? null,
      ...(!(splits(year) && restSplits && isSplit(month, at)) && unsplit),
    })),
  }
}

/**
 * Hides small complaint counts from users who may not read the dockets. It also hides figures from which a small count
 * could be worked out by comparing tables.
 */
export function maskSmallComplaintCounts(figures: ComplaintFigures, minCount: number): ComplaintFigures {
  const {category, channel, outcome, penalty, times, corruption} = figures
  const all = category.total ?? 0
  const published = maskCorruptionFigures(corruption, minCount)
  // Hide the tables if there are few complaints overall, or few that are not about corruption. The corruption total is
  // published, so a reader could subtract it from the overall total to get the small remainder.
  const hidesTables = isSmall(all, minCount) || isSmall(all - (published.total ?? 0), minCount)
  const shown = <K extends string>(shares: CountBreakdown<K>) =>
    hidesTables ? maskAllShares(shares) : maskSmallShares(shares, minCount)
  const outcomes = uncoversOutcomes(published, outcome, minCount) ? maskAllShares(outcome) : shown(outcome)
  const punished = outcomes.rows.find(({name}) => name === 'punished')?.count ?? null
  return {
    category: published.total && !hidesTables ? maskCategoryGroups(category, minCount) : shown(category),
    channel: shown(channel),
    outcome: outcomes,
    penalty: punished === null ? maskAllShares(penalty) : shown(penalty),
    times: times.map(({name, count, median}) => ({
      name,
      count: null,
      median: (count ?? 0) < minCount ? null : median,
      longest: null,
    })),
    corruption: published,
  }
}
