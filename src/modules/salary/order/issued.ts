// What the issued orders of a round give each person. Letters and lists take it from here, so they say what was signed.
import {type Reader, translator} from '#core'
import {arrearsText, monthsText, type OrderTable, sumOf, writtenOrder} from '#modules/personnel'
import {isIssued} from './order.ts'
import {orderedLines} from './pay.store.ts'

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
      amendments: own.flatMap(({order, arrears = [], arrearsBefore = []}) =>
        arrears.length + arrearsBefore.length > 0 ? {order, arrears, arrearsBefore} : [],
      ),
    }
  }
}

export type Issued = ReturnType<Awaited<ReturnType<typeof issuedResults>>>

/** Each amendment owes only what it changed, so all are listed. */
export const arrearsTexts = ({amendments}: Issued): string[] =>
  amendments.flatMap(({order, arrears, arrearsBefore}) => {
    const t = translator('th')
    const values = {number: writtenOrder(order) ?? '', total: arrearsText(sumOf(arrears)), months: monthsText(arrears)}
    return [
      ...(arrears.length > 0 ? [t('salaryRound.paper.arrears', values)] : []),
      ...(arrearsBefore.length > 0 ? [t('salaryRound.paper.arrearsBefore', {months: monthsText(arrearsBefore)})] : []),
    ]
  })
