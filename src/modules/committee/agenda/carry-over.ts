// Carries items that a meeting left undecided over to the next agenda.

import type {Tx} from '#core'
import {pluckIds} from '#lib'
import {meetingById} from '../meeting/meeting.store.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {itemQuestions, listItemQuestions} from '../question/question.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {appendAgendaItem} from './agenda-item.actions.ts'
import {listAgendaItemParties, markItemsVisibleToMembers} from './agenda-item.store.ts'
import {moveItemCopies} from './item-copy.store.ts'
import {listNotesToCarryOver, privateItemNotes} from './item-note.store.ts'
import {copyRecusals} from './recusal-detection.ts'

/** Adds these items to the agenda, along with the people they concern and the members recused from them. */
export async function carryOverAgendaItems(
  tx: Tx,
  meeting: MeetingTable,
  all: readonly AgendaItemTable[],
): Promise<void> {
  // Items that confirm minutes are not carried over, because every agenda gets new items for unconfirmed minutes.
  const left = all.filter(({sourceSubject}) => sourceSubject !== meetingSubject)
  if (left.length === 0) return
  const seats = await listSeatsOnDate(tx.db, meeting.committeeId, meeting.heldOn)
  const parties = await listAgendaItemParties(tx.db, pluckIds(left))
  for (const item of left) {
    const {title, kind, background, proposal, secrecy, sourceSubject, sourceId} = item
    // An item left over from a meeting that took place goes to part 3 (matters arising). An item from a meeting that
    // never began keeps its part, and so does a draft order, which still needs a decision.
    const part = sourceSubject !== 'Order' && (await meetingById(tx.db, item.meetingId))?.openedAt ? 3 : item.part
    const text = {title, background, proposal, annex: item.annex ?? null, generatedLines: item.generatedLines ?? null}
    const matter = {...text, kind, secrecy, sourceSubject, sourceId, part, carriedFrom: item.id}
    const own = parties.filter(({itemId}) => itemId === item.id)
    const row = await appendAgendaItem(tx, meeting, matter, own, 'carried-over')
    await copyRecusals(tx, item, row, seats)
    await moveItemCopies(tx.db, item.id, row)
    await carryOverNotesAndQuestions(tx, item.id, row.id, 'open')
  }
  if (meeting.state !== 'draft') await markItemsVisibleToMembers(tx.db, meeting.id, tx.today)
}

/**
 * Copies members' private notes, and moves their questions, to the item that continues an agenda item at a later
 * meeting. Notes and questions can be read only through their item, so recused members see neither. No audit trail
 * events are recorded, because they would reveal who made notes.
 * @returns whether anything was copied or moved
 */
export async function carryOverNotesAndQuestions(tx: Tx, fromId: string, itemId: string, which: 'open' | 'all') {
  const missing = await listNotesToCarryOver(tx.db, fromId, itemId)
  for (const note of missing) await privateItemNotes.insert(tx, {...note, itemId})
  const toMove = (await listItemQuestions(tx.db, fromId)).filter(({answer}) => which === 'all' || answer === null)
  for (const {id} of toMove) await itemQuestions.update(tx, await itemQuestions.locked(tx, id, null), {itemId})
  return missing.length + toMove.length > 0
}
