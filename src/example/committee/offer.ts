// In the example two long overdue findings wait for the committee of good governance.

import {type Deps, transact} from '#core'
import {offerRecords} from '#modules/committee/offer/offer.actions.ts'
import {offerKinds} from '#modules/committee/offer/offer.ts'
import {actorNamed} from '#services/accounts'
import {callNextMeeting, holdMeeting} from './meeting.ts'
import {memberActsDemo} from './member-acts.ts'
import {minuted} from './minutes.ts'

const subject = 'Finding'

export async function offerDemo(deps: Deps): Promise<void> {
  const actor = await actorNamed(deps, 'chief-auditor')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const overdue = (await offerKinds(deps.modules).get(subject)?.offers(deps, caller.ability, {most: 2})) ?? []
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', 'good-governance')
    .executeTakeFirstOrThrow()
  if (overdue.length === 0) return
  const ids = overdue.map(({id}) => id)
  const note = 'หน่วยรับตรวจได้รับการติดตามแล้ว แต่ยังไม่แล้วเสร็จ'
  await transact(deps, caller, (tx) =>
    offerRecords(tx, deps, {subject, ids, committeeId: committee.id, note, withFiles: false}),
  )
}

/** The latest secret matter, and the secretary of the committee it was offered to. */
async function secretMatter(deps: Deps) {
  const actor = await actorNamed(deps, 'secretary')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const waiting = deps.db.selectFrom('agendaOffer').selectAll().where('subject', '<>', subject).orderBy('id', 'desc')
  const offer = await waiting.executeTakeFirstOrThrow()
  return {house: {deps, caller, committeeId: offer.committeeId}, matter: {title: offer.title, offer}}
}

/** The secret matter that waits is resolved today. */
export async function secretMatterDemo(deps: Deps, resolution: string): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  const today = deps.clock.today()
  const meetings = deps.db.selectFrom('meeting').selectAll().where('committeeId', '=', house.committeeId)
  const next = await meetings.where('heldOn', '>', today).orderBy('heldOn').executeTakeFirstOrThrow()
  await holdMeeting(house, today, [{...matter, vote: {text: resolution}}], 'มห 0017/ว 2874')
  await minuted(deps, house.caller, await meetings.where('heldOn', '=', today).executeTakeFirstOrThrow(), next)
}

/** It is called after the dockets are written, or what they did earlier would count as changes since its notice. */
export async function nextMeetingDemo(deps: Deps): Promise<void> {
  const {house, matter} = await secretMatter(deps)
  await callNextMeeting(house, [matter])
  await memberActsDemo(deps, house.committeeId)
}
