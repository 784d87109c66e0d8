// Masks the small counts in a year's complaint statistics, so that no individual case can be identified.
import {type Figure, partsShown, sum} from '#lib'
import {corruptionCategories, type Figures, type Month, type Shares} from './statistics.ts'

/**
 * The smallest yearly total published for ITA. Yearly figures reveal no month, channel, agency or verdict, so their
 * limits are lower than those of other figures. With a total of two, someone who knows one complaint would learn the
 * other's status; a subtotal of one is a single case.
 */
const minYearlyTotal = 3
const minYearlyPart = 2

const isSmall = (count: Figure, least: number) => count !== null && count > 0 && count < least

const blank = <K extends string>({rows}: Shares<K>): Shares<K> => ({
  total: null,
  rows: rows.map(({name}) => ({name, count: null})),
})

function sharesShown<K extends string>(shares: Shares<K>, least: number): Shares<K> {
  if (isSmall(shares.total, least)) return blank(shares)
  const counts = partsShown(
    shares.rows.map(({count}) => count),
    least,
  )
  return {total: shares.total, rows: shares.rows.map(({name}, at) => ({name, count: counts[at] ?? null}))}
}

/**
 * Masks small counts separately among the corruption categories and among the others, because the published total of
 * corruption and misconduct reveals the sum of each group.
 */
function maskCategoryGroups({total, rows}: Shares, least: number): Shares {
  const groups = Map.groupBy(rows, ({name}) => corruptionCategories.includes(name))
  return {total, rows: [...groups.values()].flatMap((group) => sharesShown({total, rows: group}, least).rows)}
}

/** Whether the published numbers of finished and pending complaints would uncover a small number among the outcomes. */
function uncoversOutcomes({finished, pending}: Month, outcome: Shares, least: number): boolean {
  if (finished === null || pending === null || finished + pending === 0) return false
  const pendingPeople = outcome.rows.find(({name}) => name === 'pending')?.count ?? 0
  const hiddenPeople = (outcome.total ?? 0) - sum(sharesShown(outcome, least).rows.map(({count}) => count))
  const otherFinished = (outcome.total ?? 0) - pendingPeople - finished
  return [pendingPeople - pending, otherFinished, hiddenPeople - pending].some((count) => isSmall(count, least))
}

function corruptionShown({months, ...year}: Figures['corruption'], least: number): Figures['corruption'] {
  const splits = ({finished, pending}: Month) => !isSmall(finished, least) && !isSmall(pending, least)
  const totals = partsShown(
    months.map(({total}) => total),
    least,
  )
  const isSplit = (month: Month, at: number) => totals[at] !== null && splits(month)
  const rest = months.filter((month, at) => !isSplit(month, at))
  const restSplits = splits({
    total: null,
    finished: sum(rest.map(({finished}) => finished)),
    pending: sum(rest.map(({pending}) => pending)),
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
 * Masks small counts for people who may not read the dockets, allowing for readers who compare all the tables with each
 * other.
 */
export function withoutSmall(figures: Figures, least: number): Figures {
  const {category, channel, outcome, penalty, times, corruption} = figures
  const all = category.total ?? 0
  const published = corruptionShown(corruption, least)
  // The complaints of corruption are published, so the total of all complaints would reveal how few the others are.
  const hidesTables = isSmall(all, least) || isSmall(all - (published.total ?? 0), least)
  const shown = <K extends string>(shares: Shares<K>) => (hidesTables ? blank(shares) : sharesShown(shares, least))
  const outcomes = uncoversOutcomes(published, outcome, least) ? blank(outcome) : shown(outcome)
  const punished = outcomes.rows.find(({name}) => name === 'punished')?.count ?? null
  return {
    category: published.total && !hidesTables ? maskCategoryGroups(category, least) : shown(category),
    channel: shown(channel),
    outcome: outcomes,
    penalty: punished === null ? blank(penalty) : shown(penalty),
    times: times.map(({name, count, median}) => ({
      name,
      count: null,
      median: (count ?? 0) < least ? null : median,
      longest: null,
    })),
    corruption: published,
  }
}
