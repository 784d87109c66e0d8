// What the issued orders of a round give each person. Letters and lists take it from here, so they say what was signed.

import {type Reader, translator} from '#core'
import {
  arrearsText,
  type MonthAmount,
  monthsText,
  type OrderTable,
  orderTerms,
  sumOf,
  writtenOrder,
} from '#modules/personnel'
import type {Day} from '#thai'
import {daysOf} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {isIssued} from './order.ts'
import {orderedLines, paidDays, payRowsOf} from './pay.store.ts'
import {arrearsDay, byMonth, changeBy} from './pay-plan.ts'

/** Amendments without terms are from when one order amended both salary and special pay. */
export const givesSpecialPay = ({kind, correctsOrderId, terms}: OrderTable): boolean =>
  kind === 'special-pay' || (correctsOrderId !== null && !terms)

export async function issuedResults(db: Reader, orders: readonly OrderTable[], officialId?: string) {
  const issued = new Map(orders.filter(isIssued).map((order) => [order.id, order]))
  const lines = (await orderedLines(db, [...issued.values()], officialId)).map((line) => ({
    ...line,
    order: issued.get(line.orderId) as OrderTable,
  }))
  const byOfficial = Map.groupBy(lines, (line) => line.officialId)
  return (id: string) => {
    const own = byOfficial.get(id) ?? []
    return {
      increase: own.findLast(({order}) => order.kind === 'salary'),
      special: own.findLast(({order}) => givesSpecialPay(order)),
      lines: own,
    }
  }
}

export type Issued = ReturnType<Awaited<ReturnType<typeof issuedResults>>>

function lastDayOwed(order: OrderTable): Day {
  const dated = arrearsDay(order.orderedOn ?? order.effectiveOn)
  const inAnnex = orderTerms(order)?.arrearsUntil ?? ''
  return inAnnex > dated ? inAnnex : dated
}

/**
 * What each order owes, through the month of its date. An annex could count only through that of its draft.
 * `isAmendment` is false for the round's own orders, which also come after their first day.
 */
export async function owedByOrders(db: Reader, round: SalaryRoundTable, officialIds: string[]) {
  const {isPaid, leftOn} = await paidDays(db, officialIds)
  const {to, paidUntil} = daysOf(round)
  const rows = await payRowsOf(db, officialIds, to)
  const owed = ({lines}: Issued) =>
    lines.map(({id, officialId, order, specialPay, arrears, arrearsBefore = []}, at) => {
      const before = lines.slice(0, at).findLast((each) => givesSpecialPay(each.order))?.specialPay ?? 0
      const special = givesSpecialPay(order) ? specialPay - before : 0
      const salaryOn = changeBy(rows.get(officialId) ?? [], id)
      const months = byMonth(round.effectiveOn, lastDayOwed(order), (day) =>
        isPaid(officialId, day) ? salaryOn(day) + (day <= paidUntil ? special : 0) : 0,
      )
      return {order, months, arrearsBefore, isAmendment: Boolean(arrears ?? order.correctsOrderId)}
    })
  return {owed, leftOn}
}

type Owed = {order: OrderTable; months: MonthAmount[]; arrearsBefore: MonthAmount[]}

export function arrearsTexts({order, months, arrearsBefore}: Owed): string[] {
  const t = translator('th')
  const values = {number: writtenOrder(order) ?? '', total: arrearsText(sumOf(months)), months: monthsText(months)}
  return [
    ...(months.length > 0 ? [t('salaryRound.paper.arrears', values)] : []),
    ...(arrearsBefore.length > 0 ? [t('salaryRound.paper.arrearsBefore', {months: monthsText(arrearsBefore)})] : []),
  ]
}
