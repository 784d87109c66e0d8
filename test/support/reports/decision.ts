import {ownRequestsCondition} from '#services/approvals/own-requests.store.ts'
import {band, dayCount, type ExpectedReports, tally} from './expected.ts'

const account = 'hr-head'

export const expectedReports: ExpectedReports = {
  'decision.reports.waiting': {
    account,
    async calculate(db, today, _deps, {ability}) {
      const steps = await db
        .selectFrom('decisionStep')
        .innerJoin('decision', 'decision.id', 'decisionStep.decisionId')
        .select(['decisionStep.office', 'decisionStep.sinceOn', 'decision.proposedOn'])
        .where('decisionStep.state', '=', 'current')
        .where(ownRequestsCondition(db, ability))
        .execute()
      return tally(steps, ({office, sinceOn, proposedOn}) => [
        office,
        band(dayCount(sinceOn ?? proposedOn, today), [4, 8, 16, 31]),
      ])
    },
  },
}
