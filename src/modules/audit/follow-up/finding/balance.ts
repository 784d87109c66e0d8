// The one balance of a finding, for every page, paper and workbook.

import type {Translate} from '#core'
import {invalidField} from '#lib'
import {type Day, formatBaht} from '#thai'
import type {FindingTable} from './tables.ts'

/** `recovered`: paid in its tort case. */
export type Repaid = Pick<FindingTable, 'toReturn' | 'returned'> & {recovered: number | null}

/** What came back in either way, and what is still owed. Null where no amount is recorded. */
export function balanceOf({toReturn, returned, recovered}: Repaid) {
  const back = recovered ? (returned ?? 0) + Number(recovered) : returned
  return {returned: back, outstanding: toReturn === null ? null : Math.max(0, toReturn - (back ?? 0))}
}

export function assertWithinDebt({toReturn}: FindingTable, returned: number | null): void {
  if (toReturn !== null && (returned ?? 0) > toReturn) throw invalidField('returned', 'finding.problem.returnedMore')
}

/** What comes back then is recorded as a follow-up too. */
export const owesAfterClosure = (row: FindingTable & Repaid): boolean =>
  row.state === 'closed' && Boolean(balanceOf(row).outstanding)

/** A finding that still has money to return. `label` is its agency; `reason`, why it was closed all the same. */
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

/** The amounts that are recorded, in the order shown. The rest is left out while it only repeats what is to be returned. */
export function amountsOf(row: FindingTable & Repaid & Pick<Unreturned, 'reason'>, t: Translate) {
  const {damage, wronglyPaid, toReturn, closedOn} = row
  const {returned, outstanding} = balanceOf(row)
  const parts = {damage, wronglyPaid, toReturn, returned, outstanding: returned || closedOn ? outstanding : null}
  return Object.entries(parts).flatMap(([part, amount]) => {
    const note = part === 'outstanding' && amount && closedOn ? whyUnreturned(row, t) : null
    return amount === null ? [] : {part, label: t(`finding.field.${part}`), amount: formatBaht(amount), note}
  })
}

/** Owed in open tort cases. `counted`: the part that their findings owe too; `unjudged`: the part without a ruling. */
export type TortTotals = {outstanding: number; counted: number; unjudged: number}

export function tortLines(totals: TortTotals | undefined, t: Translate) {
  if (!totals?.outstanding) return []
  const {outstanding, counted, unjudged} = totals
  return Object.entries({outstanding, counted, beyond: outstanding - counted, unjudged}).map(([part, sum]) => ({
    label: t(`tort.totals.${part}`),
    value: t('audit.baht', {amount: formatBaht(sum)}),
  }))
}
