import type {Tx} from '#core'
import type {Problem} from '#lib'
import {requiredText} from '#web/fields'
import type {Body, Correction} from './change/index.ts'
import type {OfficialRow} from './official-row.ts'
import {overseersIn} from './overseer.store.ts'

/** A correction that makes or removes an overseer, today or later, cites its order. The problem says what follows. */
export async function citedOrder(
  {db, today}: Tx,
  row: OfficialRow,
  {steps: [step]}: Correction,
  body: Body,
): Promise<{problems: Problem[]; after?: {orderNumber: string}}> {
  const positionId = step?.values.positionNumber === row.positionNumber ? row.positionId : null
  const role = step && (await overseersIn(db, today)).atStake(row, {...step.values, positionId})
  if (!role) return {problems: []}
  const orderNumber = requiredText(200).safeParse(body.orderNumber).data
  if (orderNumber && /\p{N}/u.test(orderNumber)) return {problems: [], after: {orderNumber}}
  return {problems: [{field: 'orderNumber', message: {key: 'official.overseer.orderNeeded', values: {role}}}]}
}
