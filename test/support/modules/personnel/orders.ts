import type {RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {blankOrderLine, type NewOrderLine, type OrderLineInput} from '#modules/personnel/order/line/line.ts'

/** Builds an order entry for an official, with only the changes given in `more`. */
export const orderLineInput = (officialId: string, more: Partial<NewOrderLine> = {}): OrderLineInput => ({
  ...blankOrderLine(officialId),
  confirmed: true,
  ...more,
})

const numbers = (function* () {
  for (let number = 1; ; number += 1) yield String(number)
})()

/**
 * Builds the header fields of a test personnel order issued by an outside authority. Each call uses a new order number.
 */
export const orderHeadingInput = (more: Partial<RecordedOrder> = {}): RecordedOrder => ({
  kind: 'salary',
  subject: 'เลื่อนเงินเดือน',
  effectiveOn: '2027-01-10',
  cites: null,
  correctsOrderId: null,
  secret: false,
  issuer: 'กรมบัญชีกลาง',
  number: numbers.next().value ?? '',
  numberYear: 2570,
  orderedOn: '2027-01-05',
  signedByName: 'นายลงนาม ด้วยปากกา',
  signedByPost: 'อธิบดีกรมบัญชีกลาง',
  ...more,
})
