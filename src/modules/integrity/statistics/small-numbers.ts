// The figures of a year without their small numbers.
import {type Figure, partsShown, sum} from '#lib'
import type {Figures, Month, Shares} from './statistics.ts'

const isSmall = (count: Figure, least: number) => count !== null && count > 0 && count < least

const blank = <K extends string>({rows}: Shares<K>): Shares<K> => ({
  total: null,
  rows: rows.map(({name}) => ({name, count: null})),
})

function sharesShown<K extends string>(shares: Shares<K>, least: number, known?: number): Shares<K> {
  if (isSmall(shares.total, least)) return blank(shares)
  const counts = partsShown(
    shares.rows.map(({count}) => count),
    least,
    known,
  )
  return {total: shares.total, rows: shares.rows.map(({name}, at) => ({name, count: counts[at] ?? null}))}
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
    ...(!splits(year) && unsplit),
    ...(isSmall(year.total, least) && {total: null, ...unsplit}),
    months: months.map((month, at) => ({
      ...month,
      total: totals[at] ?? null,
      ...(!(splits(year) && restSplits && isSplit(month, at)) && unsplit),
    })),
  }
}

/** The figures for people who may not read the dockets. They may hold all the tables beside each other. */
export function withoutSmall(figures: Figures, least: number): Figures {
  const {category, channel, outcome, penalty, times, corruption} = figures
  const all = category.total ?? 0
  const corrupt = corruption.total ?? 0
  // the complaints of corruption are published, so the total would tell how few the others are
  const isRevealed = corrupt >= least && isSmall(all - corrupt, least)
  const shown = <K extends string>(shares: Shares<K>, known?: number) =>
    isRevealed || isSmall(all, least) ? blank(shares) : sharesShown(shares, least, known)
  const outcomes = shown(outcome)
  const punished = outcomes.rows.find(({name}) => name === 'punished')?.count ?? null
  return {
    category: shown(
      category,
      category.rows.findIndex(({name}) => name === 'corruption'),
    ),
    channel: shown(channel),
    outcome: outcomes,
    penalty: punished === null ? blank(penalty) : shown(penalty),
    times: times.map(({name, count, median}) => ({
      name,
      count: null,
      median: (count ?? 0) < least ? null : median,
      longest: null,
    })),
    corruption: corruptionShown(corruption, least),
  }
}
