// Checks who may write an audit engagement's letters and memoranda: the head of the audit unit and the members of the
// engagement's team.
import {type Action, type Caller, can, type Deps, type Reader} from '#core'
import {forbidden, orNotFound} from '#lib'
import {isTeamMember} from '../team/team.store.ts'
import {findVisibleEngagement} from './engagement.store.ts'

/**
 * Builds the subject fields of an audit event, so that a change to one of an engagement's documents appears in the
 * engagement's history.
 */
export const buildEngagementEventSubject = ({id, unitId}: {id: string; unitId: string}) => ({
  subject: 'Engagement',
  subjectId: id,
  unitId,
})

/**
 * Returns the engagement if the caller may take this action on it, and heads the audit unit or is on the team.
 * @throws Refusal not-found, forbidden
 */
export async function requireEngagementAuthor(
  {clock}: Deps,
  db: Reader,
  {ability, actor}: Caller,
  id: string,
  action: Action<'Engagement'>,
) {
  const engagement = orNotFound(await findVisibleEngagement(db, ability, id))
  if (!can(ability, action, 'Engagement', engagement)) throw forbidden()
  const leads = can(ability, 'lead', 'Engagement', engagement)
  if (!leads && !(await isTeamMember(db, id, actor.officialId, clock.today()))) throw forbidden()
  return engagement
}
