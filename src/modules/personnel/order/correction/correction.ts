import {orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const correctionPath = (orderId: string): string => `${orderPath(orderId)}/correction`

export const isCorrectable = ({origin, state}: OrderTable): boolean =>
  origin === 'recorded' && (state === 'in-force' || state === 'applied')

export type Reasoned = {version: number; reason: string}
