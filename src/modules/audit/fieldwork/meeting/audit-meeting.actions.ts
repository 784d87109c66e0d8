import type {Tx} from '#core'
import {invalidField} from '#lib'
import {engagementOfTeam} from '../engagement/engagement.actions.ts'
import type {MeetingInput} from './audit-meeting.fields.ts'
import {meetings} from './audit-meeting.store.ts'

/** @throws Refusal invalid at `heldOn`: in the future */
function assertHeld(tx: Tx, {heldOn}: Pick<MeetingInput, 'heldOn'>): void {
  if (heldOn > tx.today) throw invalidField('heldOn', 'audit.problem.notYet')
}

/**
 * Records an opening or closing meeting.
 * @returns the meeting's id
 * @throws Refusal invalid at `heldOn`
 */
export async function recordMeeting(
  tx: Tx,
  engagementId: string,
  {version: _, ...input}: MeetingInput,
): Promise<string> {
  const {unitId} = await engagementOfTeam(tx, engagementId)
  assertHeld(tx, input)
  return meetings.add(tx, {...input, engagementId, unitId}, 'recorded')
}

/**
 * @throws Refusal conflict, with the current row as `theirs`: the meeting has changed meanwhile; invalid at `heldOn`
 */
export async function changeMeeting(
  tx: Tx,
  engagementId: string,
  id: string,
  {version, ...input}: MeetingInput,
): Promise<void> {
  await engagementOfTeam(tx, engagementId)
  const row = await meetings.locked(tx, id, version, {engagementId})
  assertHeld(tx, input)
  await meetings.change(tx, row, input)
}

/** Deletes a meeting that was recorded by mistake. The trail keeps its text. */
export const meetingWithdrawal = meetings.withdrawal({parent: engagementOfTeam, version: 'none'})
