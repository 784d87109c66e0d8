import type {Deps} from '#core'
import {unitDirectory} from '#modules/personnel'
import {average, type ExpectedReports, tally} from './expected.ts'

const readOrderedLines = (db: Deps['db']) =>
  db
    .selectFrom('salaryLine as line')
    .innerJoin('salaryRound', 'salaryRound.id', 'line.roundId')
    .select(['line.unitId', 'line.percent', 'raised', 'specialPay', 'effectiveOn', 'salaryRound.staffKind'])
    .where('line.state', '=', 'ordered')
    .orderBy('effectiveOn', 'desc')
    .execute()

type Line = Awaited<ReturnType<typeof readOrderedLines>>[number]

const costOf = ({raised, specialPay}: Line) => (raised === null ? null : raised + (specialPay ?? 0))
const roundOf = ({effectiveOn, staffKind}: Line) => [effectiveOn, staffKind]

export const expectedReports: ExpectedReports = {
  'salaryLine.reports.cost': {
    account: 'governor',
    async calculate(db) {
      const lines = await readOrderedLines(db)
      const latest = lines[0]?.effectiveOn
      const directory = await unitDirectory(db, latest)
      return tally(
        lines.filter(({effectiveOn}) => effectiveOn === latest),
        ({unitId}) => [directory.get(unitId)?.officeId ?? null],
        costOf,
      )
    },
  },
  'salaryLine.reports.percentByRound': {
    account: 'governor',
    calculate: async (db) => average(await readOrderedLines(db), roundOf, ({percent}) => percent && percent / 100),
  },
  'salaryLine.reports.costByRound': {
    account: 'governor',
    calculate: async (db) => tally(await readOrderedLines(db), roundOf, costOf),
  },
}
