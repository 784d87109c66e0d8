// The agenda items by which a meeting confirms the minutes of earlier meetings. They are updated when those meetings
// change, and members who already have the agenda are notified.

import type {Tx} from '#core'
import {
  findLastHeldMeeting,
  listLaterUnstartedMeetings,
  listUnstartedMeetings,
  meetingById,
} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingSubject} from '../meeting/meeting.ts'
import type {MeetingTable} from '../tables.ts'
import {addAgendaItemWithRecusals, markAgendaItemWithdrawn, recordAgendaChange} from './agenda-item.actions.ts'
import {
  agendaItems,
  listAllAgendaItems,
  listEndedMeetingsUpTo,
  listMinutesConfirmationItems,
  listPendingItemsBySource,
} from './agenda-item.store.ts'

const confirmationTitle = ({number, year}: MeetingTable) => `รับรองรายงานการประชุม ครั้งที่ ${number}/${year}`

async function addConfirmation(tx: Tx, meeting: MeetingTable, earlier: MeetingTable): Promise<void> {
  const title = confirmationTitle(earlier)
  await addAgendaItemWithRecusals(
    tx,
    meeting,
    {part: 2, title, sourceSubject: meetingSubject, sourceId: earlier.id},
    [],
  )
}

/** Puts all minutes that no meeting has confirmed on an agenda, the oldest first. */
export async function addMinutesConfirmations(tx: Tx, meeting: MeetingTable): Promise<void> {
  const all = await listMinutesConfirmationItems(tx.db, meeting.committeeId)
  const pastMeetings = await listEndedMeetingsUpTo(tx.db, meeting.committeeId, meeting.heldOn)
  for (const earlier of pastMeetings.filter(({minutesState}) => minutesState !== 'confirmed')) {
    const own = all.filter(({sourceId}) => sourceId === earlier.id)
    if (own.some((it) => it.carried === 1 || (it.meetingId === meeting.id && it.state === 'waiting'))) continue
    // Minutes kept outside Mukda are never marked as confirmed, so their confirmation is inferred from earlier agenda
    // items.
    const isSettled =
      own.length === 0 ? isMeetingFromPaper(earlier) : own.some(({state}) => ['noted', 'withdrawn'].includes(state))
    if (earlier.minutesState || !isSettled || earlier === pastMeetings.at(-1))
      await addConfirmation(tx, meeting, earlier)
  }
}

/** After a meeting ends, adds its minutes and all other unconfirmed minutes to the agendas of upcoming meetings. */
export async function addUnconfirmedMinutesToAgendas(tx: Tx, ended: MeetingTable): Promise<void> {
  for (const meeting of await listLaterUnstartedMeetings(tx.db, ended)) await addMinutesConfirmations(tx, meeting)
}

/** Updates the titles of pending items that confirm a meeting's minutes, after that meeting's number is corrected. */
export async function renumberMinutesConfirmations(tx: Tx, earlier: MeetingTable, number: number): Promise<void> {
  const title = confirmationTitle({...earlier, number})
  for (const item of await listPendingItemsBySource(tx.db, meetingSubject, earlier.id)) {
    if (item.title !== confirmationTitle(earlier)) continue
    await agendaItems.change(tx, item, {title})
    if (item.toldOn)
      await recordAgendaChange(tx, item, {
        kind: 'changed',
        titleBefore: item.title,
        titleAfter: title,
        isAutomatic: true,
      })
  }
}

/** Withdraws the items that confirm a meeting's minutes from upcoming agendas, once the minutes are confirmed. */
export async function withdrawMinutesConfirmations(tx: Tx, earlier: MeetingTable): Promise<void> {
  for (const meeting of await listLaterUnstartedMeetings(tx.db, earlier))
    for (const item of await listAllAgendaItems(tx.db, meeting.id))
      if (item.sourceSubject === meetingSubject && item.sourceId === earlier.id && item.state === 'waiting')
        await markAgendaItemWithdrawn(tx, item, {isAutomatic: true})
}

/**
 * Updates the items that confirm minutes on upcoming agendas, after a past meeting was entered from paper minutes,
 * corrected or withdrawn. Paper minutes are put up for confirmation only if they belong to the last meeting held before
 * the upcoming one.
 */
export async function syncPaperMinutesConfirmations(tx: Tx, {committeeId}: MeetingTable): Promise<void> {
  for (const meeting of await listUnstartedMeetings(tx.db, committeeId)) {
    const last = await findLastHeldMeeting(tx.db, committeeId, meeting.heldOn)
    let isOnAgenda = false
    for (const item of await listAllAgendaItems(tx.db, meeting.id)) {
      if (item.sourceSubject !== meetingSubject || item.state !== 'waiting') continue
      const earlier = await meetingById(tx.db, item.sourceId ?? '')
      if (last && earlier?.id === last.id && item.title === confirmationTitle(last)) isOnAgenda = true
      else if (!earlier || isMeetingFromPaper(earlier)) await markAgendaItemWithdrawn(tx, item, {isAutomatic: true})
    }
    if (last && isMeetingFromPaper(last) && !isOnAgenda) await addConfirmation(tx, meeting, last)
  }
}
