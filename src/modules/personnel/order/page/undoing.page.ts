// The notices and links on an order's page about correcting or cancelling it with another order.
import type {Translate} from '#core'
import {callout, withQuery} from '#web'
import {findUndoingProblem} from '../correction/correction.ts'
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
  return callout('neutral', null, t('order.correctAgain'))
}

/**
 * Links to the forms for an order that corrects or cancels this one. Another authority undoes its own orders, so the
 * province only records that.
 */
export function listUndoingLinks(order: OrderTable, t: Translate) {
  const isOwn = order.origin === 'own' || order.orderedBy === 'governor'
  const form = isOwn ? `${ordersPath}/new` : `${ordersPath}/recorded/new`
  const labels = isOwn
    ? {correct: t('order.draftCorrection'), cancel: t('order.draftCancellation')}
    : {correct: t('order.recordCorrection'), cancel: t('order.recordCancellation')}
  return (['correct', 'cancel'] as const)
    .filter((kind) => findUndoingProblem(kind, order) === null)
    .map((kind) => ({label: labels[kind], href: withQuery(form, {kind, correctsOrderId: order.id})}))
}
