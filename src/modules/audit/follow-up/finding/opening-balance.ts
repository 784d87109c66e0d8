// Describes a period's opening and closing balances, and explains a difference from the last report that was sent.
import type {Translate} from '#core'
import {type Day, formatBaht, formatNumber} from '#thai'

/**
 * `count` is the number of open audit findings. `amount` is the money still owed, in satang, on both open and closed
 * findings.
 */
export type FindingsBalance = {count: number; amount: number}

/**
 * The number of open findings and the money owed on `until`, as stated in an earlier report. `amount` is null for
 * annual reports made by early versions of Mukda.
 */
export type PreviouslyReportedBalance = {until: Day; count: number; amount: number | null}

export type PeriodBalances = Record<'opening' | 'added' | 'closing', FindingsBalance> & {
  reopened: number
  closed: number
  /**
   * The closing balance of the last report sent. `recounted` is the balance for the same date according to the current
   * records.
   */
  lastReport: (PreviouslyReportedBalance & {recounted: FindingsBalance}) | null
}

/**
 * Describes a period's balances in sentences: how the number of open findings changed, how the money owed changed (if
 * any), and each difference from the figures in the previous report.
 */
export function describeFindingPeriodBalances(balances: PeriodBalances | undefined, t: Translate): string[] {
  if (!balances) return []
  const {opening, added, reopened, closed, closing} = balances
  const owed = opening.amount + added.amount
  const amounts = {opening: opening.amount, added: added.amount, repaid: owed - closing.amount, closing: closing.amount}
  return [
    t('followUp.opening.findings', {
      opening: opening.count,
      added: added.count,
      reopened,
      closed,
      closing: closing.count,
    }),
    ...explainDifference(balances, 'count', t),
    ...(owed + closing.amount > 0 ? [t('followUp.opening.money', amounts)] : []),
    ...explainDifference(balances, 'amount', t),
  ]
}

function explainDifference({opening, lastReport}: PeriodBalances, part: keyof FindingsBalance, t: Translate): string[] {
  const sent = lastReport?.[part] ?? null
  if (!lastReport || sent === null || sent === opening[part]) return []
  const recounted = lastReport.recounted[part]
  const format = (value: number) =>
    part === 'amount'
      ? t('audit.baht', {amount: formatBaht(value)})
      : t('followUp.opening.count', {number: formatNumber(value)})
  const values = {openingBalance: format(opening[part]), closingBalance: format(sent), recounted: format(recounted)}
  const explanation = [
    ...(recounted === sent ? [] : [t('followUp.opening.lateEntries', values)]),
    ...(recounted === opening[part] ? [] : [t('followUp.opening.unsentDays', values)]),
  ].reduce((first, second) => t('followUp.opening.both', {first, second}))
  return [t('followUp.opening.difference', {...values, until: lastReport.until, explanation})]
}
