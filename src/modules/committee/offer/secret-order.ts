// An order that becomes secret after it was offered to a committee is secret there too.
import type {Recorded, Work} from '#core'
import {openOffersOfSecretOrders} from './offer.store.ts'
import {makeSecret} from './source.actions.ts'
import {mattersOf} from './source.store.ts'

/** `orderIds`: null for all orders. */
export async function followSecretOrders(work: Work, orderIds: string[] | null): Promise<void> {
  for (const {subject, subjectId} of await openOffersOfSecretOrders(work.db, orderIds))
    for (const matter of await mattersOf(work.db, subject, [subjectId])) await makeSecret(work, matter)
  await work.flush()
}

export async function hearOrders(work: Work, events: readonly Recorded[]): Promise<void> {
  const changed = events.filter(({type}) => type === 'personnel.order.heading-changed').map(({subjectId}) => subjectId)
  if (changed.length > 0) await followSecretOrders(work, changed)
}
