import type {PanelLoader} from '#web'
import {committees} from '../committee/committee.store.ts'
import {canReadCommitteeMeetings} from './statistics.routes.ts'
import {statisticsPath} from './statistics.ts'

/** Links a committee's page to its statistics, for readers who may see its meetings. */
export const statisticsPanels: PanelLoader = async ({db}, caller, {subject, id}) => {
  const committee = subject === 'Committee' ? await committees.one(db, caller.ability, id) : undefined
  if (!committee || !canReadCommitteeMeetings(committee, caller)) return []
  return [{view: 'committee/statistics/_panel', model: {href: statisticsPath(id)}}]
}
