import {defineInvariant, type Violation} from '#core'
import {daysBetween} from '#thai'
import {loadEngagementTeams} from '../engagement/dated-rows.store.ts'
import type {EngagementMemberTable, EngagementPeerReviewerTable} from '../engagement/tables.ts'
import {teamPath} from './team.ts'

type Period = Pick<EngagementMemberTable, 'fromDay' | 'toDay'>
type Team = {
  members: (Period & Pick<EngagementMemberTable, 'officialId' | 'role'>)[]
  peers?: (Period & Pick<EngagementPeerReviewerTable, 'accountId'>)[]
}

const lastDay = '9999-12-31'

/** Lists the pairs of periods that share days, among those for which `groupOf` returns the same value. */
function listOverlaps<P extends Period>(periods: P[], groupOf: (period: P) => string, field: string, key: string) {
  return periods.flatMap((one, at) =>
    periods.slice(at + 1).flatMap((other): Violation[] => {
      const [, fromDay = ''] = [one.fromDay, other.fromDay].sort()
      const [toDay = ''] = [one.toDay ?? lastDay, other.toDay ?? lastDay].sort()
      if (groupOf(one) !== groupOf(other) || toDay < fromDay) return []
      const size = daysBetween(fromDay, toDay) + 1
      return [{field: [field, 'fromDay', 'toDay'], message: {key}, key: groupOf(one), size}]
    }),
  )
}

/** A team has one lead at a time, and nobody is a member or a peer reviewer twice at a time. */
export const teamPeriods = defineInvariant({
  name: 'audit.team',
  record: 'Engagement',
  table: 'engagement',
  correctedBy: 'lead',
  href: teamPath,
  load: loadEngagementTeams,
  check: ({members, peers = []}: Team) => [
    ...listOverlaps(members, ({officialId}) => officialId, 'officialId', 'team.problem.memberAlready'),
    ...listOverlaps(
      members.filter(({role}) => role === 'lead'),
      () => '',
      'role',
      'team.problem.leadAlready',
    ),
    ...listOverlaps(peers, ({accountId}) => accountId, 'accountName', 'team.problem.peerAlready'),
  ],
})
