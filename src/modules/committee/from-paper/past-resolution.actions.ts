// Adds, corrects and removes resolutions that are copied from paper minutes. How the members voted is not recorded.

import type {Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {renewAbilities} from '#services/accounts'
import {withdrawMarks} from '#services/from-paper'
import {editableItem} from '../agenda/agenda-item.actions.ts'
import {allItems, items} from '../agenda/agenda-item.store.ts'
import {giveTask, removeFiles} from '../assignment/assignment.actions.ts'
import {taskSubject} from '../assignment/assignment.ts'
import {ownersFinder} from '../assignment/owner.ts'
import {followUp, retitleLater} from '../follow-up/follow-up.actions.ts'
import {shelveResolution} from '../register/search.store.ts'
import {resolutionOfItem, resolutions, tasks, tasksOf} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {redraftLetters} from '../resolution/resolution-letter.actions.ts'
import {lettersOf} from '../resolution/resolution-letter.store.ts'
import type {MeetingTable, ResolutionTable} from '../tables.ts'
import type {PastResolution} from './past-meeting.fields.ts'
import {dropNotes} from './past-meeting.store.ts'

/** The part of the agenda for matters to be decided. */
const part = 4

const uncounted = {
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
export async function copyResolution(tx: Tx, meeting: MeetingTable, {title, text, who, dueOn}: PastResolution) {
  const {id: meetingId, committeeId, unitId, heldOn} = meeting
  const place = Math.max(0, ...(await allItems(tx.db, meetingId)).map((item) => item.place)) + 1
  const secrecy = meeting.secret ? 'secret' : 'open'
  const item = {meetingId, committeeId, unitId, part, place, title, secrecy, toldOn: tx.today}
  const itemId = await items.add(tx, null, {...item, state: 'decided', resolution: text})
  const taken = {...uncounted, itemId, meetingId, committeeId, unitId, text, resolvedOn: heldOn}
  const resolutionId = await resolutions.add(tx, 'edit', taken, 'copied')
  await shelveResolution(tx.db, heldOn, [text, title])
  if (who !== null) {
    const {owners} = await (await ownersFinder(tx.db, unitId))(who)
    await giveTask(tx, {resolutionId, committeeId, unitId, itemId, what: text, dueOn}, owners)
  }
  if (meeting.secret) await renewAbilities(tx)
  return {id: resolutionId, itemId}
}

/**
 * Removes a resolution with its tasks and their attachments.
 * @throws Refusal conflict: a notice of the resolution already exists
 */
export async function removeWithTasks(tx: Tx, resolution: ResolutionTable, reason = ''): Promise<void> {
  const {id} = resolution
  if ((await lettersOf(tx.db, id)).length > 0) throw conflict('pastMeeting.problem.told')
  await withdrawMarks(tx, {subject: resolutionSubject, id}, reason)
  await removeFiles(tx, resolutionSubject, id, reason)
  for (const task of await tasksOf(tx.db, id)) {
    await removeFiles(tx, taskSubject, task.id, reason)
    await tasks.remove(tx, task, 'task-removed', {reason})
  }
  await resolutions.remove(tx, resolution, 'removed', {reason})
  // The follow-up runs here, because the event listener cannot find the committee of a removed resolution.
  await followUp(tx, resolution.committeeId)
}

/**
 * Removes a resolution that was copied from paper minutes, together with its agenda item.
 * @throws Refusal conflict
 */
export async function removeResolution(tx: Tx, resolution: ResolutionTable, reason: string): Promise<void> {
  const {itemId} = resolution
  await removeWithTasks(tx, resolution, reason)
  await dropNotes(tx.db, itemId)
  await items.remove(tx, await items.locked(tx, itemId, null), 'withdrawn', {reason})
}

type Correction = {title: string; text: string; remove: boolean; reason: string; version: number}

/** Corrects or removes a copied resolution. The caller has locked the meeting. @throws Refusal not-found; conflict */
export async function correctCopy(tx: Tx, meeting: MeetingTable, itemId: string, input: Correction): Promise<void> {
  const {title, text, reason} = input
  const item = await editableItem(tx, meeting.id, itemId, input.version)
  const resolution = orNotFound(await resolutionOfItem(tx.db, tx.ability, itemId))
  if (input.remove) return removeResolution(tx, resolution, reason)
  await items.change(tx, item, {title, resolution: text}, 'changed', {reason})
  await resolutions.change(tx, resolution, {text}, 'copy-corrected', {reason})
  await shelveResolution(tx.db, meeting.heldOn, [text, title])
  // A task whose text only repeats the resolution gets the corrected wording too.
  const before = await tasksOf(tx.db, resolution.id)
  for (const task of before)
    if (task.what === resolution.text && task.what !== text)
      await tasks.change(tx, task, {what: text}, 'task-corrected', {reason})
  await redraftLetters(tx, before)
  await retitleLater(tx, item, title)
}
