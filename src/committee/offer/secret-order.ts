// An order that becomes secret after it was offered to a committee is secret there too.
import type {Recorded, Work} from '../../platform/work.ts'
import {items} from '../agenda/agenda-item.store.ts'
import {allOffers, openOffersOfSecretOrders} from './offer.store.ts'
import {mattersOf} from './source.store.ts'

/** `orderIds`: null for all orders. */
export async function followSecretOrders(work: Work, orderIds: string[] | null): Promise<void> {
  for (const offer of await openOffersOfSecretOrders(work.db, orderIds)) {
    await allOffers.change(work, offer, {secrecy: 'secret'}, 'made-secret', {subject: offer.subject})
    const matters = await mattersOf(work.db, offer.subject, [offer.subjectId])
    for (const {id, secrecy} of matters.flatMap((matter) => matter.items))
      if (secrecy === 'open') await items.change(work, await items.locked(work, id, null), {secrecy: 'secret'})
  }
  await work.flush()
}

export async function hearOrders(work: Work, events: readonly Recorded[]): Promise<void> {
  const changed = events.filter(({type}) => type === 'personnel.order.heading-changed').map(({subjectId}) => subjectId)
  if (changed.length > 0) await followSecretOrders(work, changed)
}
