// Adds, corrects and removes resolutions that are copied from paper minutes. How the members voted is not recorded.

import type {Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {withdrawPaperEntries} from '#services/signatures'
import {lockEditableAgendaItem} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {assignTaskToOwners, removeAnswerFiles} from '../assignment/assignment.actions.ts'
import {resolutionTaskSubject} from '../assignment/assignment.ts'
import {createTaskOwnersResolver} from '../assignment/owner.ts'
import {copyTextsToSuccessorItems, syncFollowUpItems} from '../follow-up/follow-up.actions.ts'
import {indexResolutionTexts} from '../register/search.store.ts'
import {
  findAgendaItemResolution,
  listResolutionTasks,
  resolutions,
  resolutionTasks,
} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {listResolutionLetters} from '../resolution/resolution-letter.store.ts'
import type {MeetingTable, ResolutionTable} from '../tables.ts'
import type {PastResolution} from './past-meeting.fields.ts'
import {deleteItemNotes} from './past-meeting.store.ts'

/** The part of the agenda for matters to be decided. */
const decisionAgendaPart = 4

const unrecordedVoteCounts = {
  way: 'minutes',
  members: 0,
  entitled: 0,
  present: 0,
  votesFor: 0,
  votesAgainst: 0,
  abstained: 0,
  conflicted: 0,
  challengedPresent: 0,
  carried: 1,
} as const

/**
 * Records a resolution from paper minutes with its agenda item, and with a task if a responsible party is named. The
 * caller must have locked the meeting.
 */
export async function addResolutionFromPaper(tx: Tx, meeting: MeetingTable, {title, text, who, dueOn}: PastResolution) {
  const {id: meetingId, committeeId, unitId, heldOn} = meeting
  const place = Math.max(0, ...(await listAllAgendaItems(tx.db, meetingId)).map((item) => item.place)) + 1
  const secrecy = meeting.secret ? 'secret' : 'open'
  const item = {meetingId, committeeId, unitId, part: decisionAgendaPart, place, title, secrecy, toldOn: tx.today}
  const itemId = await agendaItems.add(tx, null, {...item, state: 'decided', resolution: text})
  const columns = {...unrecordedVoteCounts, itemId, meetingId, committeeId, unitId, text, resolvedOn: heldOn}
  const resolutionId = await resolutions.add(tx, 'edit', columns, 'copied')
  await indexResolutionTexts(tx.db, heldOn, [text, title])
  if (who !== null) {
    const {owners} = await (await createTaskOwnersResolver(tx.db, unitId))(who)
    await assignTaskToOwners(tx, {resolutionId, committeeId, unitId, itemId, what: text, dueOn}, owners)
  }
  if (meeting.secret) await invalidateAllAbilities(tx)
  return {id: resolutionId, itemId}
}

/**
 * Removes a resolution with its tasks and their attachments.
 * @throws Refusal conflict: a notice of the resolution already exists
 */
export async function removeResolutionWithTasks(tx: Tx, resolution: ResolutionTable, reason = ''): Promise<void> {
  const {id} = resolution
  if ((await listResolutionLetters(tx.db, id)).length > 0) throw conflict('pastMeeting.problem.told')
  await withdrawPaperEntries(tx, {subject: resolutionSubject, id}, reason)
  await removeAnswerFiles(tx, resolutionSubject, id, reason)
  for (const task of await listResolutionTasks(tx.db, id)) {
    await removeAnswerFiles(tx, resolutionTaskSubject, task.id, reason)
    await resolutionTasks.remove(tx, task, 'task-removed', {reason})
  }
  await resolutions.remove(tx, resolution, 'removed', {reason})
  // Updates the follow-up agenda items directly. An event listener normally does this, but it cannot look up the
  // committee of a resolution that has been deleted.
  await syncFollowUpItems(tx, resolution.committeeId)
}

/**
 * Removes a resolution that was copied from paper minutes, together with its agenda item.
 * @throws Refusal conflict
 */
export async function removeResolutionFromPaper(tx: Tx, resolution: ResolutionTable, reason: string): Promise<void> {
  const {itemId} = resolution
  await removeResolutionWithTasks(tx, resolution, reason)
  await deleteItemNotes(tx.db, itemId)
  await agendaItems.remove(tx, await agendaItems.locked(tx, itemId, null), 'withdrawn', {reason})
  // A secret follow-up of the removed item is now hidden from members, because its recusals are unknown.
  await invalidateAllAbilities(tx)
}

type ResolutionCorrection = {title: string; text: string; remove: boolean; reason: string; version: number}

/** Corrects or removes a copied resolution. The caller has locked the meeting. @throws Refusal not-found; conflict */
export async function correctResolutionFromPaper(
  tx: Tx,
  meeting: MeetingTable,
  itemId: string,
  input: ResolutionCorrection,
): Promise<void> {
  const {title, text, reason} = input
  const item = await lockEditableAgendaItem(tx, meeting.id, itemId, input.version)
  const resolution = orNotFound(await findAgendaItemResolution(tx.db, tx.ability, itemId))
  if (input.remove) return removeResolutionFromPaper(tx, resolution, reason)
  await agendaItems.change(tx, item, {title, resolution: text}, 'changed', {reason})
  await resolutions.change(tx, resolution, {text}, 'copy-corrected', {reason})
  await indexResolutionTexts(tx.db, meeting.heldOn, [text, title])
  // A task whose text only repeats the resolution gets the corrected wording too.
  for (const task of await listResolutionTasks(tx.db, resolution.id))
    if (task.what === resolution.text && task.what !== text)
      await resolutionTasks.change(tx, task, {what: text}, 'task-corrected', {reason})
  await copyTextsToSuccessorItems(tx, item, {...item, title})
}
