import {unitDirectory} from '#modules/personnel'
import {type ExpectedReports, tally} from './expected.ts'

export const expectedReports: ExpectedReports = {
  'salaryLine.reports.cost': {
    account: 'governor',
    async calculate(db) {
      const lines = await db
        .selectFrom('salaryLine as line')
        .innerJoin('salaryRound', 'salaryRound.id', 'line.roundId')
        .select(['line.unitId', 'raised', 'specialPay', 'effectiveOn'])
        .where('line.state', '=', 'ordered')
        .orderBy('effectiveOn', 'desc')
        .execute()
      const latest = lines[0]?.effectiveOn
      const directory = await unitDirectory(db, latest)
      return tally(
        lines.filter(({effectiveOn}) => effectiveOn === latest),
        ({unitId}) => [directory.get(unitId)?.officeId ?? null],
        ({raised, specialPay}) => (raised === null ? null : raised + (specialPay ?? 0)),
      )
    },
  },
}
