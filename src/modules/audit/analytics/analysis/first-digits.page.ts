// The charts of first digits.
import type {Translate} from '#core'
import {cell, figure} from '#services/approvals'
import {grouped} from '#thai'
import {expectedShare, firstPair, sharesOf} from './first-digits.ts'
import {hitsOf, summaryOf} from './result.ts'
import type {LedgerResultTable} from './tables.ts'

const plot = {left: 10, step: 46, bar: 30, top: 22, floor: 182}

/** A bar for the share of each first digit, and a line through the shares that the law expects. */
export function chartOf(result: LedgerResultTable) {
  const {parts} = summaryOf(result)
  if (result.kind !== 'firstDigits' || !parts) return null
  const shares = sharesOf(parts)
  const yOf = (share: number) =>
    Math.round(plot.floor - (share / Math.max(expectedShare(1), ...shares)) * (plot.floor - plot.top))
  const bars = shares.map((share, at) => {
    const x = plot.left + at * plot.step
    const y = yOf(share)
    const expectedY = yOf(expectedShare(at + 1))
    const labelY = Math.min(y, expectedY) - 8
    return {
      digit: at + 1,
      x,
      middle: x + plot.bar / 2,
      y,
      height: plot.floor - y,
      expectedY,
      labelY,
      share: (share * 100).toFixed(1),
    }
  })
  return {bars, width: plot.bar, line: bars.map(({middle, expectedY}) => `${middle},${expectedY}`).join(' ')}
}

/** The same for the first two digits. Widths are percents, so that the labels keep their size on a phone. */
export function pairChartOf(result: LedgerResultTable, t: Translate) {
  const {pairs} = summaryOf(result)
  if (!pairs) return null
  const rows = pairs.reduce((sum, count) => sum + count, 0)
  const named = hitsOf(result).map(({note}) => Number(note?.pair))
  const expected = (at: number) => rows * expectedShare(firstPair + at)
  const highest = Math.max(expected(0), ...pairs)
  const yOf = (count: number) => Math.round(plot.floor - (count / highest) * (plot.floor - plot.top))
  const xOf = (at: number) => `${(3 + at * 1.04).toFixed(2)}%`
  const bars = pairs.map((count, at) => {
    const pair = firstPair + at
    const rank = named.indexOf(pair)
    const isClose = (other: number) =>
      Math.abs(other - pair) < 5 && Math.abs(yOf(pairs[other - firstPair]!) - yOf(count)) < 13
    return {
      pair,
      x: xOf(at),
      middle: xOf(at + 0.4),
      y: yOf(count),
      height: plot.floor - yOf(count),
      expectedY: yOf(expected(at)),
      isNamed: rank >= 0,
      isLabelled: rank >= 0 && !named.slice(0, rank).some(isClose),
      isTick: pair % 10 === 0,
    }
  })
  const table = {
    head: [cell(t('hit.digits.pair')), figure(t('analysis.part.rows')), figure(t('hit.digits.expected'))],
    rows: pairs.map((count, at) => [
      cell(String(firstPair + at)),
      figure(grouped(count)),
      figure(grouped(Math.round(expected(at)))),
    ]),
  }
  return {bars, table}
}
