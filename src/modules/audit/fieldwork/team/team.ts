// Decides who may work on an engagement: its current team members and the chief audit executive.
import {can} from '#core'
import {forbidden} from '#lib'
import type {Day} from '#thai'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {isTeamMember} from './team.store.ts'
import {type ActingContext, assertAuditorIndependent} from './unimpaired.ts'

/**
 * @throws Refusal forbidden, with the reason: the actor is neither a current, unimpaired team member nor the chief
 * audit executive
 */
export async function requireTeamMember(tx: ActingContext, engagement: EngagementTable): Promise<void> {
  if (can(tx.ability, 'lead', 'Engagement', engagement)) return
  if (!(await isTeamMember(tx.db, engagement.id, tx.actor.officialId, tx.today)))
    throw forbidden('team.problem.notMember')
  await assertAuditorIndependent(tx, engagement)
}

export const teamPath = (id: string): string => `${engagementPath(id)}/team`

type Dated = Pick<EngagementMemberTable, 'fromDay' | 'toDay'>

export const isMembershipActiveOn = ({fromDay, toDay}: Dated, day: Day): boolean =>
  fromDay <= day && (toDay === null || day <= toDay)

/** Whether a membership is still running on `day` or starts later. */
export const isMembershipActiveOnOrAfter = ({toDay}: Pick<Dated, 'toDay'>, day: Day): boolean =>
  toDay === null || day <= toDay

/** Whether two periods overlap. */
export const membershipsOverlap = (a: Dated, b: Dated): boolean =>
  isMembershipActiveOnOrAfter(a, b.fromDay) && isMembershipActiveOnOrAfter(b, a.fromDay)

export const memberRoles = ['lead', 'member'] as const

export const auditorDaysPath = '/audit/auditor-days'
