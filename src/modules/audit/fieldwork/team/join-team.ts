import {type Tx, translator} from '#core'
import {addDays, type Day} from '#thai'
import {auditorNames} from '../../planning/auditor/auditor.store.ts'
import {teamFrom} from '../../planning/schedule/slot.store.ts'
import type {Span} from '../../planning/schedule/working-time.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {lastDaysOf} from './departure.store.ts'
import {members} from './team.store.ts'

/**
 * Adds an auditor who works on an engagement to its team, from today or from an earlier date of work. The auditor
 * becomes the lead if the team has none.
 */
export async function joinTeam(
  tx: Tx,
  engagement: EngagementTable,
  officialId: string,
  {fromDay, toDay}: Span,
): Promise<void> {
  const since = fromDay < tx.today ? fromDay : tx.today
  await endDeparted(tx, engagement, tx.today)
  const team = await teamFrom(tx.db, engagement.id, since)
  const own = team.filter((each) => each.officialId === officialId)
  if (own.some((each) => each.toDay === null || each.toDay >= toDay)) return
  // An auditor who had left the team rejoins on the day after the earlier membership ended.
  const left = own
    .map((each) => each.toDay ?? '')
    .sort()
    .at(-1)
  const joined = {officialId, fromDay: left ? addDays(left, 1) : since}
  const led = team.some(({role, toDay: until}) => role === 'lead' && (until === null || until >= tx.today))
  const names = await auditorNames(tx.db, [officialId])
  await members.add(tx, {engagementId: engagement.id, ...joined, role: led ? 'member' : 'lead'}, 'member-assigned', {
    unitId: engagement.unitId,
    after: {auditor: names.get(officialId) ?? null},
  })
}

/**
 * Ends the memberships of auditors who have left the unit by `day`. By default only the lead's membership is checked,
 * so that another auditor can become lead.
 */
export async function endDeparted(tx: Tx, {id, unitId}: EngagementTable, day: Day, places?: EngagementMemberTable[]) {
  const team = places ?? (await teamFrom(tx.db, id, day)).filter(({role}) => role === 'lead')
  const lastDayOf = await lastDaysOf(tx.db, team)
  const reason = translator('th')('auditHandover.leftUnit')
  for (const member of team) {
    const toDay = lastDayOf(member.officialId, unitId)
    if (toDay === null || day <= toDay) continue
    const after = {auditor: (await auditorNames(tx.db, [member.officialId])).get(member.officialId) ?? null}
    await members.change(tx, member, {toDay, reason}, 'member-removed', {unitId, after, reason})
  }
}
