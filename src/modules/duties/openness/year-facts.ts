// What the rules ask about a year's openness.
import type {Reader} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {dutyOfYear, itemsOf} from '../duty.store.ts'
import type {DutyTable, ItemTable} from '../duty.ts'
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
  if (duty.destroyedOn) return readJson<OpennessFacts>(duty.more)
  const {closesOn, unpublished, giftReport} = await publicationsOf(db, duty)
  return {
    disclosureClosesOn: closesOn,
    disclosureItemsUnpublished: unpublished.length,
    giftReportPublishedOn: giftReport?.publishedOn ?? null,
  }
}

export type Edition = Awaited<ReturnType<typeof editionsOf>>[number]

const byDate = (one: Edition, other: Edition) => one.publishedOn.localeCompare(other.publishedOn)

/**
 * Finds the edition that dates a published item, among its editions with the newest first. A withdrawal before the list
 * closed cancels all editions up to then.
 */
function firstEdition(editions: Edition[], closesOn: Day | null): Edition | undefined {
  const cancelled = editions.findIndex(
    ({withdrawnOn}) => withdrawnOn !== null && (closesOn === null || withdrawnOn <= closesOn),
  )
  return (cancelled < 0 ? editions : editions.slice(0, cancelled)).toSorted(byDate)[0]
}

/** What a year has published, by `day` if that is given. `latest` is the edition that dates the item published last. */
export async function publicationsOf(db: Reader, duty: DutyTable, day?: Day) {
  const [items, editions] = await Promise.all([itemsOf(db, duty.id), editionsOf(db, 'dutyId', duty.id)])
  const wasOwedOn = (item: ItemTable, deadline: Day) =>
    isOwed(item) || (item.state === 'waived' && (item.waivedOn ?? deadline) > deadline)
  const dueDays = items.flatMap((item) => (wasOwedOn(item, item.dueOn) ? item.dueOn : []))
  const closesOn = publishingEnd(windowsOf(duty)) ?? dueDays.sort().at(-1) ?? null
  const owed = items.filter((item) => wasOwedOn(item, closesOn ?? item.dueOn))
  const published = new Set(editions.filter(({state}) => state === 'standing').map(({itemId}) => itemId))
  const byItem = Map.groupBy(
    editions.filter(({itemId}) => published.has(itemId)),
    ({itemId}) => itemId,
  )
  const firsts = owed
    .flatMap(({id}) => firstEdition(byItem.get(id) ?? [], closesOn) ?? [])
    .filter(({publishedOn}) => day === undefined || publishedOn <= day)
  const ofGifts = editions.filter(
    ({itemId, state, pages}) =>
      published.has(itemId) && state !== 'withdrawn' && readJson(pages).includes('gift-report'),
  )
  return {
    items,
    closesOn,
    unpublished: owed.filter(({id}) => !firsts.some(({itemId}) => itemId === id)),
    latest: firsts.toSorted(byDate).at(-1),
    giftReport: ofGifts.toSorted(byDate)[0],
  }
}
