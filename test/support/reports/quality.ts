import {type ExpectedReports, tally} from './expected.ts'

const account = 'chief-auditor'

export const expectedReports: ExpectedReports = {
  'improvement.reports.overdue': {
    account,
    async calculate(db, today) {
      const rows = await db.selectFrom('improvementAction').selectAll().execute()
      return rows.filter(({state, dueOn}) => state === 'open' && dueOn && dueOn < today).map(({id}) => id)
    },
  },
  'improvement.reports.byAssessment': {
    account,
    async calculate(db) {
      const rows = await db.selectFrom('improvementAction').selectAll().where('state', '<>', 'carried').execute()
      return tally(rows, ({assessmentId, state}) => [assessmentId, state])
    },
  },
}
