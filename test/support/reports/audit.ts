import type {Deps} from '#core'
import {fieldworkReports} from './audit-fieldwork.ts'
import {expectedFollowUpReports} from './audit-follow-up.ts'
import {band, dayCount, type ExpectedReports, fiscalYear, tally} from './expected.ts'

const account = 'chief-auditor'
const ageBands = [31, 91, 181, 366]

const readIssuedFindings = (db: Deps['db']) =>
  db.selectFrom('finding').selectAll().where('state', 'in', ['issued', 'responded', 'in-progress', 'closed']).execute()

const readOpenFindings = async (db: Deps['db']) =>
  (await readIssuedFindings(db)).filter(({state}) => state !== 'closed')

export const expectedReports: ExpectedReports = {
  ...fieldworkReports,
  ...expectedFollowUpReports,
  'audit.training.hoursByYear': {
    account,
    calculate: async (db) =>
      tally(
        await db.selectFrom('auditorTraining').selectAll().execute(),
        (row) => [row.officialId, row.fiscalYear ?? fiscalYear(row.heldOn)],
        ({minutes}) => minutes / 60,
      ),
  },
  'followUp.reports.openByAge': {
    account,
    calculate: async (db, today) =>
      tally(await readOpenFindings(db), ({agencyId, issuedOn}) => [
        agencyId,
        issuedOn && band(dayCount(issuedOn, today), ageBands),
      ]),
  },
  'followUp.reports.overdue': {
    account,
    async calculate(db, today) {
      const late = (await readOpenFindings(db)).filter(
        (it) => it.dueOn && it.dueOn < today && !it.doneReportedOn && !it.verifiedOn,
      )
      return tally(late, ({agencyId, dueOn}) => [agencyId, band(dayCount(dueOn ?? '', today), ageBands)])
    },
  },
  'followUp.reports.owed': {
    account,
    async calculate(db) {
      const payments = await db
        .selectFrom('tortStep')
        .innerJoin('tortCase', 'tortCase.id', 'caseId')
        .select(['findingId', 'tortStep.amount'])
        .where('kind', '=', 'payment')
        .where('tortStep.withdrawnReason', 'is', null)
        .execute()
      const paid = tally(
        payments,
        ({findingId}) => [findingId],
        ({amount}) => amount,
      )
      const debts = (await readIssuedFindings(db)).map(({id, agencyId, toReturn, returned}) => ({
        agencyId,
        owed: (toReturn ?? 0) - (returned ?? 0) - (paid[id] ?? 0),
      }))
      return tally(
        debts.filter(({owed}) => owed > 0),
        ({agencyId}) => [agencyId],
        ({owed}) => owed,
      )
    },
  },
  'followUp.reports.money': {
    account,
    calculate: async (db) =>
      tally(
        (await readIssuedFindings(db)).filter(({toReturn}) => toReturn),
        ({agencyId}) => [agencyId],
        ({toReturn}) => toReturn,
      ),
  },
  'followUp.reports.byYearAndSeverity': {
    account,
    calculate: async (db) =>
      tally(await readIssuedFindings(db), ({issuedOn, severity}) => [issuedOn && fiscalYear(issuedOn), severity]),
  },
  'followUp.reports.byCategory': {
    account,
    calculate: async (db) =>
      tally(await readIssuedFindings(db), ({category, issuedOn}) => [category, issuedOn && fiscalYear(issuedOn)]),
  },
}
