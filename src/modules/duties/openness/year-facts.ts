// The facts about a year's public disclosures that the compliance rules check.
import type {Reader} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {findDutyYear, listDutyItems} from '../duty.store.ts'
import type {DutyItemTable, DutyTable} from '../duty.ts'
import {listDisclosures} from './disclosure.store.ts'
import {findPublishingDeadline, isDisclosureRequired, listItaPhases} from './disclosure.ts'

export type OpennessFacts = {
  disclosureClosesOn: Day | null
  disclosureItemsUnpublished: number | null
  giftReportPublishedOn: Day | null
}

/**
 * Loads the data that compliance rules need about a year's public disclosures. All values are null until that year's
 * duty has been opened. Withdrawn items count as unpublished. If the year's records have been destroyed, the values
 * saved at that time are returned.
 */
export async function loadOpennessComplianceFacts(
  db: Reader,
  provinceId: string,
  fiscalYear: number,
): Promise<OpennessFacts> {
  const duty = await findDutyYear(db, provinceId, 'openness', fiscalYear)
  if (!duty) return {disclosureClosesOn: null, disclosureItemsUnpublished: null, giftReportPublishedOn: null}
  if (duty.destroyedOn) return readJson<OpennessFacts>(duty.more)
  const {closesOn, unpublished, giftReport} = await summarisePublications(db, duty)
  return {
    disclosureClosesOn: closesOn,
    disclosureItemsUnpublished: unpublished.length,
    giftReportPublishedOn: giftReport?.publishedOn ?? null,
  }
}

export type DisclosureSummary = Awaited<ReturnType<typeof listDisclosures>>[number]

const byDate = (one: DisclosureSummary, other: DisclosureSummary) => one.publishedOn.localeCompare(other.publishedOn)

/**
 * Finds the earliest valid version of a disclosure, which determines its publication date. A version withdrawn on or
 * before the deadline (`closesOn`) is not valid, and neither are the versions before it. `editions` must be sorted
 * newest first.
 */
function firstEdition(editions: DisclosureSummary[], closesOn: Day | null): DisclosureSummary | undefined {
  const cancelled = editions.findIndex(
    ({withdrawnOn}) => withdrawnOn !== null && (closesOn === null || withdrawnOn <= closesOn),
  )
  return (cancelled < 0 ? editions : editions.slice(0, cancelled)).toSorted(byDate)[0]
}

/**
 * Summarises which of a year's transparency items have been published, as of `day` if given. An item's publication date
 * is that of its first valid disclosure. `latest` is that disclosure for the item published last, so it shows when the
 * office finished publishing.
 */
export async function summarisePublications(db: Reader, duty: DutyTable, day?: Day) {
  const [items, editions] = await Promise.all([listDutyItems(db, duty.id), listDisclosures(db, 'dutyId', duty.id)])
  const wasOwedOn = (item: DutyItemTable, deadline: Day) =>
    isDisclosureRequired(item) || (item.state === 'waived' && (item.waivedOn ?? deadline) > deadline)
  const dueDays = items.flatMap((item) => (wasOwedOn(item, item.dueOn) ? item.dueOn : []))
  const closesOn = findPublishingDeadline(listItaPhases(duty)) ?? dueDays.sort().at(-1) ?? null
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
