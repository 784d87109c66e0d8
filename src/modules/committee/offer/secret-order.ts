// A personnel order may be marked secret after it was proposed for a committee's agenda. This makes that proposal
// (offer) and its agenda items secret too.
import type {RecordedEvent, Tx} from '#core'
import {listNonSecretOffersOfSecretOrders} from './offer.store.ts'
import {makeMatterSecret} from './source.actions.ts'
import {listOfferedMatters} from './source.store.ts'

/**
 * If a personnel order is secret, marks the proposed and scheduled agenda items about it as secret too. Pass null as
 * `orderIds` to check all orders.
 */
export async function propagateOrderSecrecy(tx: Tx, orderIds: string[] | null): Promise<void> {
  for (const {subject, subjectId} of await listNonSecretOffersOfSecretOrders(tx.db, orderIds))
    for (const matter of await listOfferedMatters(tx.db, subject, [subjectId])) await makeMatterSecret(tx, matter)
  await tx.flush()
}

export async function handleOrderSecrecyEvents(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const changed = events.filter(({type}) => type === 'personnel.order.heading-changed').map(({subjectId}) => subjectId)
  if (changed.length > 0) await propagateOrderSecrecy(tx, changed)
}
