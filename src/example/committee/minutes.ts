// Minutes of the example's meetings. Each was confirmed at the next meeting; the latest are with the members.

import {type Caller, type Deps, type Tx, transact} from '#core'
import {clockAt} from '#lib'
import {beginMinutes, confirmMinutes, editMinutes, sendMinutes} from '#modules/committee/minutes/minutes.actions.ts'
import type {MeetingTable} from '#modules/committee/tables.ts'
import {actorNamed} from '#services/accounts'
import {addDays, type Day} from '#thai'

const closing = 'ประธานกล่าวขอบคุณผู้มาประชุม และนัดประชุมครั้งต่อไปตามปฏิทิน'

export async function minutesDemo(deps: Deps): Promise<void> {
  const actor = await actorNamed(deps, 'secretary')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const ended = await deps.db.selectFrom('meeting').selectAll().where('state', '=', 'ended').orderBy('heldOn').execute()
  const byCommittee = Map.groupBy(ended, ({committeeId}) => committeeId)
  for (const meetings of byCommittee.values())
    for (const [at, meeting] of meetings.entries()) await minuted(deps, caller, meeting, meetings[at + 1] ?? null)
}

export async function minuted(deps: Deps, caller: Caller, {id, heldOn}: MeetingTable, next: MeetingTable | null) {
  const on = <T>(day: Day, act: (tx: Tx) => Promise<T>) =>
    transact({...deps, clock: clockAt(day, `${day}T04:30:00.000Z`)}, caller, act)
  await on(addDays(heldOn, 4), async (tx) => {
    await beginMinutes(tx, id)
    const takenBy = caller.actor.name
    await editMinutes(tx, id, {opening: null, closing, guests: null, takenBy, checkedBy: null, version: 1})
  })
  await on(addDays(heldOn, 7), (tx) => sendMinutes(tx, deps, id))
  if (next)
    await on(next.heldOn, (tx) => confirmMinutes(tx, deps, id, {meetingId: next.id, corrections: null, version: 3}))
}
