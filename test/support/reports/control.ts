import type {Deps} from '#core'
import {type ExpectedReports, fiscalYear, tally} from './expected.ts'

const account = 'chief-auditor'

const readAssessments = (db: Deps['db']) => db.selectFrom('controlAssessment').selectAll().execute()

export const expectedReports: ExpectedReports = {
  'control.reports.byState': {
    account,
    calculate: async (db) => tally(await readAssessments(db), (row) => [row.fiscalYear, row.state]),
  },
  'control.reports.unsubmitted': {
    account,
    calculate: async (db, today) =>
      (await readAssessments(db)).filter((row) => row.fiscalYear === fiscalYear(today) - 1).map(({id}) => id),
  },
  'control.reports.risksByAgency': {
    account,
    async calculate(db) {
      const risks = await db.selectFrom('controlRow').select('assessmentId').execute()
      return tally(
        (await readAssessments(db)).filter(({state}) => state === 'submitted'),
        (row) => [row.unitId, row.fiscalYear],
        ({id}) => risks.filter(({assessmentId}) => assessmentId === id).length,
      )
    },
  },
  'control.reports.risksByLevel': {
    account,
    async calculate(db, today) {
      const risks = await db
        .selectFrom('plannedRisk')
        .innerJoin('riskPlan', 'riskPlan.id', 'planId')
        .select(['likelihood', 'impact', 'progress'])
        .where('fiscalYear', '=', fiscalYear(today))
        .where('approvedOn', 'is not', null)
        .execute()
      return tally(risks, ({likelihood, impact, progress}) => [
        likelihood * impact >= 10 ? 'high' : likelihood * impact >= 5 ? 'medium' : 'low',
        progress,
      ])
    },
  },
}
