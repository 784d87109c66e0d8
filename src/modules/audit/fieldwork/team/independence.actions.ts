// A member's own word that he knows of nothing that impairs him. What the records show bars him all the same.
import type {Actor, Reader, Tx} from '#core'
import {conflict} from '#lib'
import type {Day} from '#thai'
import {field} from '#web'
import {engagementFor} from '../engagement/engagement.actions.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {requirePerson} from '../stage/sign-tick.ts'
import {impairmentsOf} from './impairment.store.ts'
import {members, membersOf} from './team.store.ts'
import {isOnFrom} from './team.ts'

export const independenceTick = field.checkbox({label: 'stage.independence.text', help: 'stage.independence.help'})

/** The actor's place on the team, if he has yet to affirm and has no impairment that bars him or had to be disclosed. */
export async function unaffirmedMember(
  db: Reader,
  engagement: EngagementTable,
  {officialId}: Actor,
  today: Day,
): Promise<EngagementMemberTable | null> {
  const own = (await membersOf(db, engagement.id)).filter((each) => each.officialId === officialId)
  const member = own.find((each) => isOnFrom(each, today))
  if (!member || own.some(({affirmedOn}) => affirmedOn !== null)) return null
  const impairments = await impairmentsOf(db, engagement, [member.officialId], today)
  return impairments.some(({bars, disclosed}) => bars || disclosed) ? null : member
}

/** @throws Refusal conflict: not on the team, impaired, or affirmed already */
export async function affirmIndependence(tx: Tx, id: string): Promise<void> {
  requirePerson(tx)
  const engagement = await engagementFor(tx, id, 'work', null)
  const member = await unaffirmedMember(tx.db, engagement, tx.actor, tx.today)
  if (!member) throw conflict('stage.independence.notOpen')
  const event = {unitId: engagement.unitId, after: {auditor: tx.actor.name}}
  await members.change(tx, member, {affirmedOn: tx.today}, 'independence-affirmed', event)
}
