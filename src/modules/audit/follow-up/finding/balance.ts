// Calculates how much money a finding has recovered and still owes. All pages, documents and workbooks use this
// calculation.

import type {Translate} from '#core'
import {type Day, formatBaht} from '#thai'
import type {FindingTable} from './tables.ts'

/** A finding's amounts to return and returned. `recovered` is the amount paid in its tort case. */
export type FindingRepayment = Pick<FindingTable, 'toReturn' | 'returned'> & {recovered: number | null}

/**
 * Calculates a finding's total repaid (returned directly or paid in its tort case) and the amount outstanding. Each is
 * null if no amount is recorded.
 */
export function calculateFindingBalance({toReturn, returned, recovered}: FindingRepayment) {
  const back = recovered ? (returned ?? 0) + Number(recovered) : returned
  return {returned: back, outstanding: toReturn === null ? null : Math.max(0, toReturn - (back ?? 0))}
}

/** Whether a closed finding still has money outstanding. Its later repayments are still recorded as follow-ups. */
export const isClosedWithOutstandingDebt = (row: FindingTable & FindingRepayment): boolean =>
  row.state === 'closed' && Boolean(calculateFindingBalance(row).outstanding)

/**
 * A finding with money outstanding. `label` is the agency's name, and `reason` explains why the finding was closed
 * despite the debt.
 */
export type FindingDebt = {title: string; label: string; amount: number; closedOn: Day | null; reason: string | null}

type DebtSourceRow = FindingRepayment & Pick<FindingDebt, 'title' | 'closedOn' | 'reason'> & {agencyName: string}

export const listFindingDebts = (rows: readonly DebtSourceRow[]): FindingDebt[] =>
  rows.flatMap(({title, agencyName: label, closedOn, reason, ...money}) => {
    const amount = calculateFindingBalance(money).outstanding
    return amount ? {title, label, amount, closedOn, reason: closedOn && reason} : []
  })

export const formatTotalDebt = (rows: readonly FindingDebt[]): string =>
  formatBaht(rows.reduce((sum, {amount}) => sum + amount, 0))

export const describeDebtStatus = (
  {closedOn, reason}: Pick<FindingDebt, 'closedOn' | 'reason'>,
  t: Translate,
): string =>
  closedOn === null
    ? t('followUp.unreturned.open')
    : t('followUp.unreturned.closed', {day: closedOn, reason: reason ?? t('followUp.unreturned.noReason')})

/**
 * Formats a finding's recorded amounts in display order. The outstanding amount is omitted while it would only repeat
 * the amount to return, and once the finding is withdrawn.
 */
export function formatFindingAmounts(row: FindingTable & FindingRepayment & Pick<FindingDebt, 'reason'>, t: Translate) {
  const {damage, wronglyPaid, toReturn, closedOn} = row
  const {returned, outstanding} = calculateFindingBalance(row)
  const isOwed = row.state !== 'withdrawn' && (returned || closedOn)
  const parts = {damage, wronglyPaid, toReturn, returned, outstanding: isOwed ? outstanding : null}
  return Object.entries(parts).flatMap(([part, amount]) => {
    const note = part === 'outstanding' && amount && closedOn ? describeDebtStatus(row, t) : null
    return amount === null ? [] : {part, label: t(`finding.field.${part}`), amount: formatBaht(amount), note}
  })
}

/**
 * The money still unpaid in open tort cases (claims against officials who caused damage). `counted` is the part that is
 * also included in the amounts owed on audit findings. `unjudged` is the part from cases that have no ruling yet.
 */
export type TortTotals = {outstanding: number; counted: number; unjudged: number}

export function formatTortTotals(totals: TortTotals | undefined, t: Translate) {
  if (!totals?.outstanding) return []
  const {outstanding, counted, unjudged} = totals
  return Object.entries({outstanding, counted, beyond: outstanding - counted, unjudged}).map(([part, sum]) => ({
    label: t(`tort.totals.${part}`),
    value: t('audit.baht', {amount: formatBaht(sum)}),
  }))
}
