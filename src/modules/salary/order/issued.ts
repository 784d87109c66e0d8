// Reads each official's salary increase from the issued orders. Letters and exports use these figures, so that they
// match the signed orders.

import {type Deps, type Reader, translator} from '#core'
import {
  formatArrears,
  formatMonthlyArrears,
  formatOrderNumber,
  type MonthlyArrearsAmount,
  type OrderTable,
  parseSalaryIncreaseTerms,
  sumMonthlyAmounts,
} from '#modules/personnel'
import type {Day} from '#thai'
import {salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {isSalaryOrderIssued} from './order.ts'
import {listSalaryOrderEntries, loadPayrollStatus, loadSalaryHistoryRows} from './pay.store.ts'
import {arrearsCutoffDate, createPayChangeLookup, prorateByMonth} from './pay-plan.ts'
import {type OrderUpdateForPayroll, parseSentOrderIds} from './payer-updates.ts'

const t = translator('th')

/**
 * Whether an order grants special pay. Earlier releases amended salary and special pay together in one order, so those
 * amendments count too. They are recognised by having no `terms`.
 */
export const givesSpecialPay = ({kind, correctsOrderId, terms}: OrderTable): boolean =>
  kind === 'special-pay' || (correctsOrderId !== null && !terms)

export async function loadIssuedSalaryLookup(db: Reader, orders: readonly OrderTable[], officialIds?: string[]) {
  const issued = new Map(
    orders
      .filter((order) => isSalaryOrderIssued(order) || order.state === 'cancelled')
      .map((order) => [order.id, order]),
  )
  const lines = (await listSalaryOrderEntries(db, [...issued.values()], officialIds)).map((line) => ({
    ...line,
    order: issued.get(line.orderId) as OrderTable,
  }))
  const byOfficial = Map.groupBy(lines, (line) => line.officialId)
  return (id: string) => {
    const ever = byOfficial.get(id) ?? []
    const own = ever.filter(({order}) => isSalaryOrderIssued(order))
    return {
      increase: own.findLast(({order}) => order.kind === 'salary'),
      special: own.findLast(({order}) => givesSpecialPay(order)),
      lines: own,
      ever,
    }
  }
}

export type IssuedSalaryResult = ReturnType<Awaited<ReturnType<typeof loadIssuedSalaryLookup>>>
type IssuedLine = IssuedSalaryResult['lines'][number]

function lastDayOwed(order: OrderTable): Day {
  const dated = arrearsCutoffDate(order.orderedOn ?? order.effectiveOn)
  const inAnnex = parseSalaryIncreaseTerms(order)?.arrearsUntil ?? ''
  return inAnnex > dated ? inAnnex : dated
}

/**
 * Returns functions that calculate the back pay owed under each order of a salary round. They count to the end of the
 * month in which the order is dated, whereas the order's annex stops at the month in which it was drafted. Original
 * orders (`isAmendment` is false) owe back pay too, because they are issued after their effective date.
 */
export async function loadOrderArrears(deps: Deps, round: SalaryRoundTable, officialIds: string[]) {
  const {db} = deps
  const {paidShare, exitOf} = await loadPayrollStatus(deps, db, officialIds, round.effectiveOn)
  const {to, paidUntil} = salaryRoundDates(round)
  const rows = await loadSalaryHistoryRows(db, officialIds, to)
  const sent = parseSentOrderIds(round)
  function monthsOf(line: IssuedLine, earlier: IssuedLine[], until: Day, isUndone = false) {
    const {id, officialId, order, specialPay} = line
    const before = earlier.findLast((each) => each.id < id && givesSpecialPay(each.order))?.specialPay ?? 0
    const special = givesSpecialPay(order) ? specialPay - before : 0
    const salaryOn = createPayChangeLookup(rows.get(officialId) ?? [], id, isUndone)
    return prorateByMonth(
      round.effectiveOn,
      until,
      (day) => paidShare(officialId, day) * (isUndone ? -1 : 1) * (salaryOn(day) + (day <= paidUntil ? special : 0)),
    )
  }
  const owed = ({lines}: IssuedSalaryResult) =>
    lines.map((line) => {
      const {order, arrears, arrearsBefore = []} = line
      const months = monthsOf(line, lines, lastDayOwed(order))
      return {order, months, arrearsBefore, isAmendment: Boolean(arrears ?? order.correctsOrderId)}
    })
  /**
   * Returns the arrears and refunds that have not yet been reported to the paying office. If an order was reported and
   * later cancelled, the office keeps paying until it learns of the cancellation, so those payments must be refunded.
   */
  function unsent(issued: IssuedSalaryResult, news: readonly OrderUpdateForPayroll[]) {
    const fresh = owed(issued).filter(({order}) => !sent.includes(order.id))
    const undone = issued.ever.flatMap((line) => {
      const paper = news.find(({order, paper}) => order === line.order && paper !== order)?.paper
      return paper && !sent.includes(paper.id) ? {line, order: paper, wasSent: sent.includes(line.orderId)} : []
    })
    const until =
      [...fresh, ...undone]
        .map(({order}) => lastDayOwed(order))
        .sort()
        .at(-1) ?? to
    const paid = issued.ever.filter(
      (line) => isSalaryOrderIssued(line.order) || undone.some((each) => each.line === line && each.wasSent),
    )
    const refunds = undone.map(({line, order, wasSent}) => ({
      order,
      months: wasSent ? monthsOf(line, paid, until, true) : [],
      arrearsBefore: [],
      isAmendment: true,
      note: t(wasSent ? 'salaryLine.cancelled' : 'salaryLine.cancelledUnsent', {
        number: formatOrderNumber(line.order) ?? '',
      }),
    }))
    return {amounts: [...refunds, ...fresh], cancellations: refunds.map(({note}) => note)}
  }
  return {owed, unsent, exitOf, rows}
}

type OrderArrears = {order: OrderTable; months: MonthlyArrearsAmount[]; arrearsBefore: MonthlyArrearsAmount[]}

export function buildArrearsParagraphs({order, months, arrearsBefore}: OrderArrears): string[] {
  const values = {
    number: formatOrderNumber(order) ?? '',
    total: formatArrears(sumMonthlyAmounts(months)),
    months: formatMonthlyArrears(months),
  }
  return [
    ...(months.length > 0 ? [t('salaryRound.paper.arrears', values)] : []),
    ...(arrearsBefore.length > 0
      ? [t('salaryRound.paper.arrearsBefore', {months: formatMonthlyArrears(arrearsBefore)})]
      : []),
  ]
}
