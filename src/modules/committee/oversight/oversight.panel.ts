import {can} from '#core'
import type {PanelLoader} from '#web'
import {committees} from '../committee/committee.store.ts'
import {isOversightCommittee, oversightPlanPath, projectSubject} from './oversight.ts'

/** Links the page of a good governance committee to its oversight plan, for users who may read the plan. */
export const oversightPanels: PanelLoader = async ({db}, {ability}, {subject, id}) => {
  if (subject !== 'Committee') return []
  const committee = await committees.one(db, ability, id)
  if (!committee || !isOversightCommittee(committee)) return []
  if (!can(ability, 'read', projectSubject, {committeeId: id, unitId: committee.unitId})) return []
  return [{view: 'committee/oversight/_panel', model: {href: oversightPlanPath(id)}}]
}
