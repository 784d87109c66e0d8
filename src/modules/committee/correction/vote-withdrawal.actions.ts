// Withdraws a resolution that was typed on the wrong item.
import type {Reader, Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {editableItem} from '../agenda/agenda-item.actions.ts'
import {items} from '../agenda/agenda-item.store.ts'
import {removeWithTasks} from '../from-paper/past-resolution.actions.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {resolutionOfItem} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import type {AgendaItemTable, MeetingTable, ResolutionTable} from '../tables.ts'
import {confirmedMinutesOf, isCitedInOrder, replaceBallots} from './correction.store.ts'

type Decided = {row: MeetingTable; item: AgendaItemTable; resolution: ResolutionTable}

/** @throws Refusal conflict: another record rests on the resolution, or the item could not be dealt with again */
export async function requireWithdrawable(db: Reader, {row, item, resolution}: Decided): Promise<void> {
  if (resolution.way === 'minutes') throw conflict('pastMeeting.problem.onPaper')
  // a docket has copied the resolution into a step, which follows only a correction
  if (item.sourceSubject === 'DocketStep' || (item.sourceId && (await confirmedMinutesOf(db, item.sourceId))))
    throw conflict('correction.problem.tookEffect')
  if (await isCitedInOrder(db, resolution.id)) throw conflict('correction.problem.cited')
  const remedy = {label: 'correction.reopening.title', href: `${meetingPath(row.id)}/reopening`}
  if (row.state !== 'open') throw conflict('correction.problem.meetingFirst', {remedy})
}

/** The item waits again, so that the right one can be opened. @throws Refusal not-found; conflict */
export async function withdrawVote(tx: Tx, meetingId: string, itemId: string, reason: string, version: number) {
  const {row} = await roomOf(tx, meetingId)
  const item = await editableItem(tx, meetingId, itemId, version)
  const resolution = orNotFound(await resolutionOfItem(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  await assertUnconfirmed(tx, meetingId)
  await requireWithdrawable(tx.db, {row, item, resolution})
  await replaceBallots(tx.db, resolution.id, new Map())
  await removeWithTasks(tx, resolution, reason)
  const waiting = {state: 'waiting', openedAt: null, closedAt: null, resolution: null} as const
  await items.change(tx, item, waiting, 'vote-withdrawn', {reason})
}
