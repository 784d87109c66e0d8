// Derives the agenda items that a member missed from the first and the last item that the member attended.
import {pluckIds} from '#lib'
import {itemAbsenceKey, type ProceedingsAttendanceInput, type ProceedingsInput} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {numberItemsByDiscussionOrder} from './recorded-values.ts'

/** Lists the IDs of the form's items in the order of discussion that the form states. */
export function listItemIdsInStatedOrder(proceedings: Proceedings, items: ProceedingsInput['items']): string[] {
  const recorded = numberItemsByDiscussionOrder(proceedings)
  const placeOf = (id: string) => items.find(({key}) => key === id)?.order ?? recorded.get(id) ?? 0
  return pluckIds(proceedings.editable).sort((a, b) => placeOf(a) - placeOf(b))
}

const listMissedItemIds = (order: string[], {firstItem, lastItem}: ProceedingsAttendanceInput) => [
  ...(firstItem ? order.slice(0, order.indexOf(firstItem)) : []),
  ...(lastItem ? order.slice(order.indexOf(lastItem) + 1) : []),
]

/** Returns the form's absences, with each member marked as out of the room before arriving and after leaving. */
export function addMissedItems(proceedings: Proceedings, {members, items, away}: ProceedingsInput) {
  const order = listItemIdsInStatedOrder(proceedings, items)
  const missed = new Set(
    members
      .filter(({attendance}) => attendance !== 'absent')
      .flatMap((member) => listMissedItemIds(order, member).map((id) => itemAbsenceKey(id, member.key))),
  )
  return away.map((row) => (missed.has(row.key) ? {...row, away: row.away ?? ('out' as const)} : row))
}
