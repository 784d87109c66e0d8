// Updates recusals and permissions when a conflict of interest arises or ends outside an agenda item: a seat gets
// another holder, a name is corrected, an account is linked to an official, or a relative is recorded.
import type {Listener, RecordedEvent, Tx} from '#core'
import {mayChangeSeatHolder, seatHolderSubjects} from '../committee/member-access.actions.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import {agendaItemSubject} from './agenda-item.ts'
import {invalidateCommitteeAbilities, listUndecidedItemsWithParties} from './recusal.store.ts'
import {syncItemRecusals} from './recusal-detection.ts'

/** Whether the event may have changed whom an agenda item concerns. */
export const changesItemParties = ({type}: RecordedEvent): boolean =>
  /^committee\.agenda-item\.(added|carried-over|changed|reopened)$/.test(type)

export async function syncUndecidedRecusals(tx: Tx): Promise<void> {
  const seatsByMeeting = new Map<string, Seat[]>()
  for (const item of await listUndecidedItemsWithParties(tx.db)) {
    const seats = seatsByMeeting.get(item.meetingId) ?? (await listSeatsOnDate(tx.db, item.committeeId, item.heldOn))
    seatsByMeeting.set(item.meetingId, seats)
    await syncItemRecusals(tx, item, seats)
  }
  await tx.flush()
}

/** The records that hold the names and the relatives by which conflicts of interest are found. */
const personnelFileSubjects = ['Official', 'OfficialFamily']

export const recusalListener: Listener = {
  hears: [...seatHolderSubjects, ...personnelFileSubjects, 'Committee', agendaItemSubject],
  async listen(tx, events) {
    if (events.some((event) => event.subject !== agendaItemSubject && mayChangeSeatHolder(event)))
      await syncUndecidedRecusals(tx)
    if (events.some((event) => changesItemParties(event) || personnelFileSubjects.includes(event.subject)))
      await invalidateCommitteeAbilities(tx)
  },
}
