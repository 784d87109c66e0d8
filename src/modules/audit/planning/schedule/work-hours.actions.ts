import {can, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, forbidden, invalid, type Problem} from '#lib'
import {lockEngagementForTeam} from '../../fieldwork/engagement/engagement.actions.ts'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {isTeamMember} from '../../fieldwork/team/team.store.ts'
import {buildAccountWithoutOfficialError} from '../../set-up.ts'
import {sumMinutesWorkedOn, workHours} from './work.store.ts'
import type {HoursInput} from './work-hours.fields.ts'
import {isHoursEntryRemovable, maxMinutesPerDay} from './work-hours.ts'

const canLead = (tx: Tx, engagement: EngagementTable): boolean => can(tx.ability, 'lead', 'Engagement', engagement)

/**
 * Records hours worked on an engagement. Auditors may record their own, and the chief audit executive anyone's.
 * @throws Refusal forbidden: the hours are another person's; invalid: the date is in the future, the auditor was not on
 * the team then, or the day would exceed 24 hours
 */
export async function recordHours(
  tx: Tx,
  engagementId: string,
  input: HoursInput,
  origin: {isSpread?: 1} = {},
): Promise<string> {
  const engagement = await lockEngagementForTeam(tx, engagementId)
  const own = tx.actor.officialId
  const officialId = input.officialId ?? own
  if (officialId === null) throw buildAccountWithoutOfficialError('programme.problem.noOfficial')
  if (officialId !== own && !canLead(tx, engagement)) throw forbidden('programme.problem.othersHours')
  const problems = await validateWorkHours(tx, engagement, officialId, input)
  if (problems.length > 0) throw invalid(problems)
  const {workedOn: day, hours: minutes, what} = input
  const row = {engagementId, unitId: engagement.unitId, officialId, workedOn: day, minutes, what, ...origin}
  return workHours.add(tx, row, 'recorded', {after: {hours: minutes / 60}})
}

async function validateWorkHours(
  tx: Tx,
  engagement: EngagementTable,
  officialId: string,
  {workedOn: day, hours}: HoursInput,
): Promise<Problem[]> {
  const problems: Problem[] = []
  const addProblem = (field: string, key: string) => problems.push({field, message: {key}})
  if (day > tx.today) addProblem('workedOn', 'audit.problem.notYet')
  // The chief audit executive may record their own hours without being on the team.
  else if (
    !(officialId === tx.actor.officialId && canLead(tx, engagement)) &&
    !(await isTeamMember(tx.db, engagement.id, officialId, day))
  )
    addProblem('workedOn', 'programme.problem.notOnTeamThen')
  if ((await sumMinutesWorkedOn(tx.db, officialId, day)) + hours > maxMinutesPerDay)
    addProblem('hours', 'programme.problem.overDay')
  return problems
}

/**
 * Deletes an entry of hours worked.
 * @throws Refusal forbidden: the hours are another person's; conflict: the entry is too old to delete
 */
export const workHoursWithdrawal = workHours.withdrawal({
  parent: lockEngagementForTeam,
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent: engagement}) {
    if (row.officialId !== tx.actor.officialId && !canLead(tx, engagement))
      throw forbidden('programme.problem.othersHours')
    if (!isHoursEntryRemovable(row.workedOn, tx.today)) throw conflict('programme.problem.hoursStand')
    await workHours.remove(tx, row, 'removed', {before: {hours: row.minutes / 60}, reason})
  },
})
