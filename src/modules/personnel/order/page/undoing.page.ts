// The notices on an order's page about correcting or cancelling it with another order.
import type {Translate} from '#core'
import {callout, withQuery} from '#web'
import {formatOrderNumber, orderPath, ordersPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'

/** Names the order that corrects or cancels this one. `readable` is that order, if the user may read it. */
export const buildUndoneNotice = (
  {kind}: Pick<OrderTable, 'kind'>,
  readable: OrderTable | undefined,
  t: Translate,
) => ({
  ...callout('info', t(kind === 'correct' ? 'order.correctedBy' : 'order.cancelledBy')),
  items: readable
    ? [{text: `${formatOrderNumber(readable) ?? ''} ${readable.subject}`.trim(), href: orderPath(readable.id)}]
    : [],
})

/** Says how to change an issued correction, which no further correction can replace. */
export function buildCorrectAgainNotice({kind, state}: OrderTable, t: Translate) {
  if (kind !== 'correct' || (state !== 'in-force' && state !== 'applied')) return null
  const href = withQuery(`${ordersPath}/new`, {kind: 'cancel'})
  return {...callout('neutral', null, t('order.correctAgain')), items: [{text: t('order.draftCancellation'), href}]}
}
