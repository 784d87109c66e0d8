// Tells the personnel module what committees did with the draft orders that were put before them.
import type {Reader} from '#core'
import {pluckIds} from '#lib'
import type {OrderHearing} from '#modules/personnel'
import {parseAnnex} from '#services/agenda-offers'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {isPlainApproval} from '../resolution/resolution-wording.ts'
import {listClosedItemsOfOrders} from './source.store.ts'

type ClosedItem = Awaited<ReturnType<typeof listClosedItemsOfOrders>>[number]

function findOutcome(item: ClosedItem): OrderHearing['outcome'] {
  if (item.text === null) return item.state === 'noted' ? 'noted' : 'deferred'
  if (item.carried !== 1) return 'refused'
  return isPlainApproval(item.text, item) ? 'approved' : 'doubtful'
}

export async function listOrderHearings(db: Reader, orderIds: string[], resolutionIds: string[]) {
  const items = await listClosedItemsOfOrders(db, orderIds, resolutionIds)
  // An item of an earlier release has no table, but names its people.
  const parties = await listAgendaItemParties(db, pluckIds(items.filter(({annex}) => !annex)))
  return items.map((item): OrderHearing => {
    const {id, sourceId, committeeId, committeeName: committee, number, year, resolutionId, annex} = item
    return {
      orderId: sourceId ?? '',
      committeeId,
      meeting: {committee, number, year},
      outcome: findOutcome(item),
      resolutionId,
      rows: annex ? parseAnnex(annex).rows : parties.filter(({itemId}) => itemId === id).map(({name}) => [name]),
    }
  })
}
