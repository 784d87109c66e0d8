// Sets or clears the flag that says a meeting recorded from paper includes secret matters.
import type {Deps, Tx} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import {encryptRecordFiles} from '#services/files'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import {lockPastMeeting} from './past-meeting.actions.ts'

/**
 * The input that changes a meeting's secrecy. `openIds` lists the agenda items that members may read even if the
 * meeting is secret.
 */
type MeetingSecrecyInput = {secret: boolean; openIds: readonly string[]; reason: string; version: number}

export async function setMeetingSecrecy(
  tx: Tx,
  {keys}: Deps,
  id: string,
  {secret, openIds, reason, version}: MeetingSecrecyInput,
) {
  const row = await lockPastMeeting(tx, id, version)
  await meetings.change(tx, row, {secret: secret ? 1 : null}, 'changed', {reason})
  for (const item of await listAllAgendaItems(tx.db, id)) {
    const secrecy = secret && !openIds.includes(item.id) ? 'secret' : 'open'
    // The reason for the change is not logged in this agenda item's history, because it may mention another item that
    // this item's readers may not see.
    if (secrecy !== item.secrecy) await agendaItems.change(tx, item, {secrecy})
  }
  if (secret) await encryptRecordFiles(tx, keys, {subject: meetingSubject, subjectId: id, unitId: row.unitId})
  await invalidateAllAbilities(tx)
}
