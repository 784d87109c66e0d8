// In the example two long overdue findings wait for the committee of good governance.

import {type Deps, transact} from '#core'
import {offerRecords, placeOffer} from '#modules/committee/offer/offer.actions.ts'
import {offerKinds} from '#modules/committee/offer/offer.ts'
import {actorNamed} from '#services/accounts'
import {holdMeeting} from './meeting.ts'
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

/** The secretary deals with the secret matter that waits: it is resolved today, or goes on the next agenda. */
export async function secretMatterDemo(deps: Deps, resolution: string | null): Promise<void> {
  const actor = await actorNamed(deps, 'secretary')
  const today = deps.clock.today()
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const waiting = deps.db.selectFrom('agendaOffer').selectAll().where('subject', '<>', subject).orderBy('id', 'desc')
  const offer = await waiting.executeTakeFirstOrThrow()
  const {id, committeeId, title, version} = offer
  const meetings = deps.db.selectFrom('meeting').selectAll().where('committeeId', '=', committeeId).orderBy('heldOn')
  const next = await meetings.where('heldOn', '>', today).executeTakeFirstOrThrow()
  if (resolution === null) {
    await transact(deps, caller, (tx) => placeOffer(tx, id, {meetingId: next.id, part: '4', version}))
    return
  }
  await holdMeeting({deps, caller, committeeId}, today, [{title, offer, vote: {text: resolution}}], 'มห 0017/ว 2874')
  await minuted(deps, caller, await meetings.where('heldOn', '=', today).executeTakeFirstOrThrow(), next)
}
