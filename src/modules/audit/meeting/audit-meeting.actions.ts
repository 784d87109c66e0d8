import type {Work} from '#core'
import {invalidField} from '#lib'
import {engagementOfTeam} from '../engagement/engagement.actions.ts'
import {meetings} from './audit-meeting.store.ts'
import type {MeetingInput} from './audit-meeting.ts'

/** @throws Refusal invalid at `heldOn`: in the future */
function assertHeld(work: Work, {heldOn}: Pick<MeetingInput, 'heldOn'>): void {
  if (heldOn > work.today) throw invalidField('heldOn', 'audit.problem.notYet')
}

/** @returns its id. @throws Refusal invalid at `heldOn` */
export async function recordMeeting(
  work: Work,
  engagementId: string,
  {version: _, ...given}: MeetingInput,
): Promise<string> {
  const {unitId} = await engagementOfTeam(work, engagementId)
  assertHeld(work, given)
  return meetings.add(work, {...given, engagementId, unitId}, 'recorded')
}

/** @throws Refusal conflict with `theirs`, the present row: changed meanwhile; invalid at `heldOn` */
export async function changeMeeting(
  work: Work,
  engagementId: string,
  id: string,
  {version, ...given}: MeetingInput,
): Promise<void> {
  await engagementOfTeam(work, engagementId)
  const row = await meetings.locked(work, id, version, {engagementId})
  assertHeld(work, given)
  await meetings.change(work, row, given)
}

/** Deletes a meeting that was recorded by mistake. The trail keeps its text. */
export async function removeMeeting(work: Work, engagementId: string, id: string): Promise<void> {
  await engagementOfTeam(work, engagementId)
  await meetings.remove(work, await meetings.locked(work, id, null, {engagementId}))
}
