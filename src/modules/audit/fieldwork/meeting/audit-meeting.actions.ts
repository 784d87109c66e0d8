import type {Tx} from '#core'
import {lockEngagementForTeam} from '../engagement/engagement.actions.ts'
import type {MeetingInput} from './audit-meeting.fields.ts'
import {auditMeetings} from './audit-meeting.store.ts'

/**
 * Records an opening or closing meeting.
 * @returns the meeting's id
 * @throws Refusal invalid at `heldOn`
 */
export async function recordAuditMeeting(
  tx: Tx,
  engagementId: string,
  {version: _, ...input}: MeetingInput,
): Promise<string> {
  const {unitId} = await lockEngagementForTeam(tx, engagementId)
  return auditMeetings.add(tx, {...input, engagementId, unitId}, 'recorded')
}

/**
 * @throws Refusal conflict, with the current row as `theirs`: the meeting has changed meanwhile; invalid at `heldOn`
 */
export async function changeAuditMeeting(
  tx: Tx,
  engagementId: string,
  id: string,
  {version, ...input}: MeetingInput,
): Promise<void> {
  await lockEngagementForTeam(tx, engagementId)
  const row = await auditMeetings.locked(tx, id, version, {engagementId})
  await auditMeetings.change(tx, row, input)
}

/** Deletes a meeting that was recorded by mistake. The trail keeps its text. */
export const auditMeetingWithdrawal = auditMeetings.withdrawal({parent: lockEngagementForTeam, version: 'none'})
