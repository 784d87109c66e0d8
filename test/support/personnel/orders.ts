import type {RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {type NewLine, openLine} from '#modules/personnel/order/line/line.ts'

/** Builds an order entry for an official, with only the changes given in `more`. */
export const lineOf = (officialId: string, more: Partial<NewLine> = {}): NewLine => ({...openLine(officialId), ...more})

const numbers = (function* () {
  for (let number = 1; ; number += 1) yield String(number)
})()

/** The heading of an order from another authority; each has a number of its own. */
export const orderHead = (more: Partial<RecordedOrder> = {}): RecordedOrder => ({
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
