// A mistake made in copying a paper is corrected in place. If the paper itself is wrong, another order corrects it.
import {orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const orderCorrectionPath = (orderId: string): string => `${orderPath(orderId)}/correction`

export const isOrderCorrectable = ({origin, state}: OrderTable): boolean =>
  origin === 'recorded' && (state === 'in-force' || state === 'applied')

export type OrderCorrectionReason = {version: number; reason: string}
