// A mistake made in copying a paper is corrected in place. If the paper itself is wrong, another order corrects it.
import {z} from 'zod'
import {requiredText} from '#web/fields'
import {orderPath, version} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const correctionPath = (orderId: string): string => `${orderPath(orderId)}/correction`

export const isCorrectable = ({origin, state}: OrderTable): boolean =>
  origin === 'recorded' && (state === 'in-force' || state === 'applied')

export const reasoned = z.object({version, reason: requiredText(2000)})
export type Reasoned = z.output<typeof reasoned>

export const reasonField = {name: 'reason', kind: 'textarea', label: 'order.correction.reason', max: 2000} as const
