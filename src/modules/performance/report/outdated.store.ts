import {type Ability, type Reader, visible} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {carriersOf} from '../cascade/roll-up.store.ts'
import {type Outdated, outdatedOf} from './outdated.ts'
import {progressIn} from './report.ts'

/** The sent reports that can rest on those of lower agreements. */
const resting = (db: Reader) =>
  db
    .selectFrom('agreementReport as report')
    .innerJoin('agreement', 'agreement.id', 'report.agreementId')
    .select(['report.agreementId', 'report.period', 'report.scale', 'report.progress'])
    .where('report.sentOn', 'is not', null)
    .where('agreement.level', '<>', 'person')
    .where('agreement.state', '<>', 'cancelled')
    .where((is) => is.or([is('agreement.level', '=', 'province'), is('report.progress', 'like', '%"rollUp":"%')]))
    .orderBy('report.period')
    .orderBy('report.id')

async function compared(db: Reader, query: ReturnType<typeof resting>): Promise<Outdated[]> {
  const found: (Outdated | null)[] = []
  for (const [period, reports] of Map.groupBy(await query.execute(), (report) => report.period)) {
    const ids = reports.map(({agreementId}) => agreementId)
    const carriers = await carriersOf(db, ids, period)
    for (const {scale, ...report} of reports)
      found.push(scale && outdatedOf({...report, scale}, progressIn(report, [], []), carriers))
  }
  return found.filter((each) => each !== null)
}

export const outdatedReports = async (db: Reader, agreements: readonly {id: string}[]): Promise<Outdated[]> =>
  compared(db, resting(db).where('agreement.id', 'in', ['', ...agreements.map(({id}) => id)]))

/** Those of this fiscal year and the last, whose final report is sent after it has ended. */
export const recentlyOutdated = (db: Reader, ability: Ability, action: 'read' | 'reopen', today: Day) =>
  compared(
    db,
    resting(db)
      .where('agreement.fiscalYear', '>=', fiscalYearOf(today) - 1)
      .where(visible(ability, action, 'Agreement', 'agreement')),
  )
