// What the rules ask about a year's openness.
import type {Reader} from '#core'
import type {Day} from '#thai'
import {dutyOfYear, itemsOf} from '../duty.store.ts'
import {editionsOf} from './disclosure.store.ts'
import {isOwed, publishingEnd, windowsOf} from './disclosure.ts'

export type OpennessFacts = {
  disclosureClosesOn: Day | null
  disclosureItemsUnpublished: number | null
  giftReportPublishedOn: Day | null
}

/** All null while the year is not opened. What was withdrawn was not published. A destroyed year keeps them. */
export async function opennessFacts(db: Reader, provinceId: string, fiscalYear: number): Promise<OpennessFacts> {
  const duty = await dutyOfYear(db, provinceId, 'openness', fiscalYear)
  if (!duty) return {disclosureClosesOn: null, disclosureItemsUnpublished: null, giftReportPublishedOn: null}
  if (duty.destroyedOn) return JSON.parse(duty.more)
  const [items, editions] = await Promise.all([itemsOf(db, duty.id), editionsOf(db, 'dutyId', duty.id)])
  const owed = items.filter(isOwed)
  const published = new Set(editions.filter(({state}) => state === 'standing').map(({itemId}) => itemId))
  const ofGifts = editions.filter(
    ({itemId, state, pages}) =>
      published.has(itemId) && state !== 'withdrawn' && JSON.parse(pages).includes('gift-report'),
  )
  const lastDue = owed
    .map(({dueOn}) => dueOn)
    .sort()
    .at(-1)
  return {
    disclosureClosesOn: publishingEnd(windowsOf(duty)) ?? lastDue ?? null,
    disclosureItemsUnpublished: owed.filter(({id}) => !published.has(id)).length,
    giftReportPublishedOn: ofGifts.map(({publishedOn}) => publishedOn).sort()[0] ?? null,
  }
}
