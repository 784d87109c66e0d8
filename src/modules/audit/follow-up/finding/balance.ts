// Calculates how much money a finding has recovered and still owes. All pages, documents and workbooks use this
// calculation.

import type {Translate} from '#core'
import {invalidField} from '#lib'
import {type Day, formatBaht} from '#thai'
import type {FindingTable} from './tables.ts'

/** A finding's amounts to return and returned. `recovered` is the amount paid in its tort case. */
export type Repaid = Pick<FindingTable, 'toReturn' | 'returned'> & {recovered: number | null}

/**
 * Calculates a finding's total repaid (returned directly or paid in its tort case) and the amount outstanding. Each is
 * null if no amount is recorded.
 */
export function balanceOf({toReturn, returned, recovered}: Repaid) {
  const back = recovered ? (returned ?? 0) + Number(recovered) : returned
  return {returned: back, outstanding: toReturn === null ? null : Math.max(0, toReturn - (back ?? 0))}
}

export function assertWithinDebt({toReturn}: FindingTable, returned: number | null): void {
  if (toReturn !== null && (returned ?? 0) > toReturn) throw invalidField('returned', 'finding.problem.returnedMore')
}

/** Whether a closed finding still has money outstanding. Its later repayments are still recorded as follow-ups. */
export const owesAfterClosure = (row: FindingTable & Repaid): boolean =>
  row.state === 'closed' && Boolean(balanceOf(row).outstanding)

/**
 * A finding with money outstanding. `label` is the agency's name, and `reason` explains why the finding was closed
 * despite the debt.
 */
export type Unreturned = {title: string; label: string; amount: number; closedOn: Day | null; reason: string | null}

type Named = Repaid & Pick<Unreturned, 'title' | 'closedOn' | 'reason'> & {agencyName: string}

export const unreturnedOf = (rows: readonly Named[]): Unreturned[] =>
  rows.flatMap(({title, agencyName: label, closedOn, reason, ...money}) => {
    const amount = balanceOf(money).outstanding
    return amount ? {title, label, amount, closedOn, reason: closedOn && reason} : []
  })

export const unreturnedTotal = (rows: readonly Unreturned[]): string =>
  formatBaht(rows.reduce((sum, {amount}) => sum + amount, 0))

export const whyUnreturned = ({closedOn, reason}: Pick<Unreturned, 'closedOn' | 'reason'>, t: Translate): string =>
  closedOn === null
    ? t('followUp.unreturned.open')
    : t('followUp.unreturned.closed', {day: closedOn, reason: reason ?? t('followUp.unreturned.noReason')})

/**
 * Formats a finding's recorded amounts in display order. The outstanding amount is omitted while it would only repeat
 * the amount to return.
 */
export function amountsOf(row: FindingTable & Repaid & Pick<Unreturned, 'reason'>, t: Translate) {
  const {damage, wronglyPaid, toReturn, closedOn} = row
  const {returned, outstanding} = balanceOf(row)
  const parts = {damage, wronglyPaid, toReturn, returned, outstanding: returned || closedOn ? outstanding : null}
  return Object.entries(parts).flatMap(([part, amount]) => {
    const note = part === 'outstanding' && amount && closedOn ? whyUnreturned(row, t) : null
    return amount === null ? [] : {part, label: t(`finding.field.${part}`), amount: formatBaht(amount), note}
  })
}

/**
 * The total outstanding in open tort cases. `counted` is the part also counted as owed on their findings, and
 * `unjudged` is the part without a ruling.
 */
export type TortTotals = {outstanding: number; counted: number; unjudged: number}

export function tortLines(totals: TortTotals | undefined, t: Translate) {
  if (!totals?.outstanding) return []
  const {outstanding, counted, unjudged} = totals
  return Object.entries({outstanding, counted, beyond: outstanding - counted, unjudged}).map(([part, sum]) => ({
    label: t(`tort.totals.${part}`),
    value: t('audit.baht', {amount: formatBaht(sum)}),
  }))
}
