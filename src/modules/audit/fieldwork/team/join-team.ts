import {type Tx, translator} from '#core'
import {addDays, type Day} from '#thai'
import {loadAuditorNames} from '../../planning/auditor/auditor.store.ts'
import {listTeamMembersFromDate} from '../../planning/schedule/slot.store.ts'
import type {DateSpan} from '../../planning/schedule/working-time.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {loadAuditorServiceEndLookup} from './departure.store.ts'
import {engagementMembers, listTeamMemberships} from './team.store.ts'
import {membershipsOverlap} from './team.ts'

/**
 * Adds an auditor who works on an engagement to its team, from today or from an earlier date of work. The auditor
 * becomes the lead if the team has none.
 */
export async function addWorkingAuditorToTeam(
  tx: Tx,
  engagement: EngagementTable,
  officialId: string,
  {fromDay, toDay}: DateSpan,
): Promise<void> {
  const since = fromDay < tx.today ? fromDay : tx.today
  await endDepartedMemberships(tx, engagement, tx.today)
  if (fromDay < tx.today) await backdateMembership(tx, engagement.id, officialId, fromDay)
  const team = await listTeamMembersFromDate(tx.db, engagement.id, since)
  const own = team.filter((each) => each.officialId === officialId)
  if (own.some((each) => each.toDay === null || each.toDay >= toDay)) return
  // An auditor who had left the team rejoins on the day after the earlier membership ended.
  const left = own
    .map((each) => each.toDay ?? '')
    .sort()
    .at(-1)
  const joined = {officialId, fromDay: left ? addDays(left, 1) : since}
  const led = team.some(({role, toDay: until}) => role === 'lead' && (until === null || until >= tx.today))
  // An auditor who becomes the lead is a member for as long as an earlier lead was still on the team.
  const ledUntil = team
    .flatMap(({role, toDay: until}) => (role === 'lead' && until) || [])
    .sort()
    .at(-1)
  if (!led && ledUntil && ledUntil >= joined.fromDay) {
    await engagementMembers.insert(tx, {engagementId: engagement.id, ...joined, toDay: ledUntil, role: 'member'})
    joined.fromDay = addDays(ledUntil, 1)
  }
  const names = await loadAuditorNames(tx.db, [officialId])
  await engagementMembers.add(
    tx,
    {engagementId: engagement.id, ...joined, role: led ? 'member' : 'lead'},
    'member-assigned',
    {
      unitId: engagement.unitId,
      after: {auditor: names.get(officialId) ?? null},
    },
  )
}

/** Makes an auditor's first membership start on an earlier day of work. The team never gets two leads on one day. */
async function backdateMembership(tx: Tx, engagementId: string, officialId: string, fromDay: Day): Promise<void> {
  const team = (await listTeamMemberships(tx.db, engagementId)).sort((a, b) => a.fromDay.localeCompare(b.fromDay))
  const first = team.find((each) => each.officialId === officialId)
  if (!first || first.fromDay <= fromDay) return
  const before = {fromDay, toDay: addDays(first.fromDay, -1)}
  if (first.role === 'lead' && team.some((each) => each.role === 'lead' && membershipsOverlap(each, before)))
    await engagementMembers.insert(tx, {engagementId, officialId, role: 'member', ...before})
  else await engagementMembers.update(tx, first, {fromDay})
}

/** Makes the first members of a team count from the notice's date, if the team was entered only after that date. */
export async function backdateFirstTeam(tx: Tx, engagementId: string, notifiedOn: Day): Promise<void> {
  const team = await listTeamMemberships(tx.db, engagementId)
  const [formedOn = notifiedOn] = team.map(({fromDay}) => fromDay).sort()
  if (formedOn <= notifiedOn) return
  for (const member of team.filter(({fromDay, toDay}) => fromDay === formedOn && (toDay ?? fromDay) >= fromDay))
    await engagementMembers.update(tx, member, {fromDay: notifiedOn})
}

/**
 * Ends the memberships of auditors who have left the unit by `day`. By default only the lead's membership is checked,
 * so that another auditor can become lead.
 */
export async function endDepartedMemberships(
  tx: Tx,
  {id, unitId}: EngagementTable,
  day: Day,
  memberships?: EngagementMemberTable[],
) {
  const team = memberships ?? (await listTeamMembersFromDate(tx.db, id, day)).filter(({role}) => role === 'lead')
  const lastDayOf = await loadAuditorServiceEndLookup(tx.db, team)
  const reason = translator('th')('auditHandover.leftUnit')
  for (const member of team) {
    const toDay = lastDayOf(member.officialId, unitId)
    if (toDay === null || day <= toDay) continue
    const after = {auditor: (await loadAuditorNames(tx.db, [member.officialId])).get(member.officialId) ?? null}
    await engagementMembers.change(tx, member, {toDay, reason}, 'member-removed', {unitId, after, reason})
  }
}
