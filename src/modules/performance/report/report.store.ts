import {
  type Ability,
  cached,
  cachedQuery,
  createRowPrecheck,
  lockRow,
  type Reader,
  readInBatches,
  type SqlCondition,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {agreementSubject} from '../agreement/agreement.ts'
import {loadCascadedResults} from '../cascade/roll-up.store.ts'
import {formatScore} from '../decimal.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {fullYearPeriod} from '../indicator/measurement.ts'
import {listAgreementResults} from '../indicator/result.store.ts'
import type {AgreementReportTable, AgreementTable} from '../tables.ts'
import {buildResultGrid, type ResultGrid} from './grid.ts'
import {detectOutdatedReport, type OutdatedReport} from './outdated.ts'
import {getReportProgress} from './report.ts'

export const agreementReports = withEvents('agreementReport', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  say: {score: formatScore},
  // These columns are not logged, because they repeat the event's type, time and reason, or are a snapshot of the
  // results.
  unlogged: ['endsOn', 'scale', 'progress', 'sentOn', 'returnReason'],
})

/** The reports of an agreement, one for each period, in order. */
export const listAgreementReports = (db: Reader, agreementId: string): Promise<AgreementReportTable[]> =>
  db.selectFrom('agreementReport').selectAll().where('agreementId', '=', agreementId).orderBy('period').execute()

export const lockAgreementReport = (
  db: Writer,
  agreementId: string,
  period: number,
): Promise<AgreementReportTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('agreementReport').selectAll().where('agreementId', '=', agreementId).where('period', '=', period),
  ).executeTakeFirst()

export const deleteAgreementReport = (db: Writer, id: string) =>
  db.deleteFrom('agreementReport').where('id', '=', id).execute()

/** Lists the reporting periods of a performance agreement that already have a written report or an indicator result. */
export async function listPeriodsWithData(db: Reader, agreementId: string): Promise<number[]> {
  const results = await db
    .selectFrom('indicatorResult')
    .select('period')
    .distinct()
    .where('agreementId', '=', agreementId)
    .execute()
  const reports = await db
    .selectFrom('agreementReport')
    .select('period')
    .where('agreementId', '=', agreementId)
    .where('achievements', 'is not', null)
    .execute()
  return [...new Set([...results, ...reports].map(({period}) => period))]
}

const selectOverdueReports = (db: Reader, today: Day) =>
  db
    .selectFrom('agreementReport')
    .innerJoin('agreement', 'agreement.id', 'agreementReport.agreementId')
    .where('agreementReport.sentOn', 'is', null)
    .where('agreementReport.endsOn', '<', today)
    .where('agreement.state', 'in', ['signed', 'half-signed'])

/**
 * Lists the unsubmitted reports of periods that have ended, without checking permissions. Those of offices come before
 * those of individuals, and then the oldest first.
 */
export const listOverdueAgreementReports = cached((db: Reader, today: Day) =>
  selectOverdueReports(db, today)
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .select(['agreementReport.agreementId', 'agreementReport.period', 'agreementReport.returnReason'])
    .select(['agreement.unitId', 'agreement.level', 'agreement.officialId', 'agreement.makerName'])
    .select(['agreement.fiscalYear', 'unit.name as unitName', 'agreementReport.endsOn as dueOn'])
    .orderBy((is) => is('agreement.level', '=', 'person'))
    .orderBy('agreementReport.endsOn')
    .orderBy('agreementReport.id')
    .execute(),
)

/**
 * Returns true if every full-year report that the user may submit for a fiscal year has been submitted, or undefined if
 * there are none.
 */
export async function areFinalReportsSent(db: Reader, ability: Ability, year: number): Promise<boolean | undefined> {
  const rows = await db
    .selectFrom('agreementReport')
    .innerJoin('agreement', 'agreement.id', 'agreementReport.agreementId')
    .select('agreementReport.sentOn')
    .distinct()
    .where('agreement.fiscalYear', '=', year)
    .where('agreementReport.period', '=', fullYearPeriod)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where(visible(ability, 'report', 'Agreement', 'agreement'))
    .execute()
  return rows.length === 0 ? undefined : rows.every(({sentOn}) => sentOn !== null)
}

/** Loads what names each agreement on the Today page, and the columns that its permissions test. */
export const loadAgreementTitleParts = cached((db: Reader, ids: string[]) =>
  readInBatches(ids, (batch) =>
    db
      .selectFrom('agreement')
      .innerJoin('unit', 'unit.id', 'agreement.unitId')
      .select(['agreement.id', 'agreement.officialId', 'agreement.makerName', 'agreement.fiscalYear'])
      .select(['agreement.unitId', 'agreement.level', 'agreement.state', 'unit.name as unitName'])
      .where('agreement.id', 'in', batch)
      .orderBy('agreement.id'),
  ),
)

const queryUnverifiedReports = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('agreementReport')
    .innerJoin('agreement', 'agreement.id', 'agreementReport.agreementId')
    .select(['agreementReport.agreementId', 'agreementReport.period'])
    .where('agreement.level', '<>', 'person')
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where('agreementReport.sentOn', 'is not', null)
    .where('agreementReport.verifiedOn', 'is', null)
    .where(rows)
    .orderBy('agreementReport.sentOn')
    .orderBy('agreementReport.id'),
)

/** The offices' reports that wait for the reader to verify them, the oldest first. */
export const listReportsToVerify = (db: Reader, ability: Ability) =>
  queryUnverifiedReports(db, {rows: visible(ability, 'verify', 'Agreement', 'agreement')})

const selectMissingResults = (db: Reader, rows: SqlCondition, today: Day) =>
  db
    .selectFrom('indicator')
    .innerJoin('agreementReport', 'agreementReport.agreementId', 'indicator.agreementId')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .leftJoin('indicatorResult', (join) =>
      join
        .onRef('indicatorResult.indicatorId', '=', 'indicator.id')
        .onRef('indicatorResult.period', '=', 'agreementReport.period'),
    )
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where(rows)
    .where('indicator.weight', '>', 0)
    .where('agreementReport.sentOn', 'is', null)
    .where('agreementReport.endsOn', '<', today)
    .where('indicatorResult.id', 'is', null)

const countWithoutResult = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  selectMissingResults(db, rows, today).select(({fn}) => fn.countAll().as('count')),
)

/** Lists the user's indicators that lack a result for an ended period whose report is not submitted. */
export const listMissingIndicatorResults = (db: Reader, ability: Ability, today: Day, limit: number) =>
  selectMissingResults(db, visible(ability, 'report', 'Indicator', 'indicator'), today)
    .select(['indicator.id', 'indicator.name', 'agreement.fiscalYear', 'agreementReport.period'])
    .orderBy('agreementReport.endsOn')
    .orderBy('indicator.id')
    .limit(limit)
    .execute()

const hasIndicatorsDue = createRowPrecheck((db, today) =>
  selectOverdueReports(db, today)
    .innerJoin('indicator', 'indicator.agreementId', 'agreement.id')
    .select('indicator.ownerOfficialId')
    .distinct(),
)

/** Counts the missing results of the user's indicators, for ended periods whose report is not submitted. */
export async function countMissingResults(db: Reader, ability: Ability, today: Day): Promise<number> {
  if (!(await hasIndicatorsDue(db, ability.rulesFor('report', 'Indicator'), today))) return 0
  const [row] = await countWithoutResult(db, {rows: visible(ability, 'report', 'Indicator', 'indicator'), today})
  return Number(row?.count ?? 0)
}

export const loadResultGrid = async (db: Reader, agreement: AgreementTable, period: number): Promise<ResultGrid> =>
  buildResultGrid(agreement, period, {
    indicators: await listAgreementIndicators(db, agreement.id),
    results: await listAgreementResults(db, agreement.id),
    carriers: await loadCascadedResults(db, [agreement.id], period),
  })

/** Builds the query for the submitted reports that may depend on the results of lower agreements. */
const selectDependentReports = (db: Reader) =>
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

async function detectOutdatedReports(
  db: Reader,
  query: ReturnType<typeof selectDependentReports>,
): Promise<OutdatedReport[]> {
  const found: (OutdatedReport | null)[] = []
  for (const [period, reports] of Map.groupBy(await query.execute(), (report) => report.period)) {
    const ids = reports.map(({agreementId}) => agreementId)
    const carriers = await loadCascadedResults(db, ids, period)
    for (const {scale, ...report} of reports)
      found.push(scale && detectOutdatedReport({...report, scale}, getReportProgress(report, [], []), carriers))
  }
  return found.filter((each) => each !== null)
}

export const listOutdatedReports = async (db: Reader, agreements: readonly {id: string}[]): Promise<OutdatedReport[]> =>
  detectOutdatedReports(
    db,
    selectDependentReports(db).where('agreement.id', 'in', ['', ...agreements.map(({id}) => id)]),
  )

const outdatedSince = cached((db, rows: SqlCondition, fiscalYear: number) =>
  detectOutdatedReports(db, selectDependentReports(db).where('agreement.fiscalYear', '>=', fiscalYear).where(rows)),
)

/**
 * Lists the submitted reports whose figures are now outdated, for this fiscal year and the previous one. The previous
 * year is included because its final report is submitted only after it ends.
 */
export const listRecentOutdatedReports = (db: Reader, ability: Ability, action: 'read' | 'reopen', today: Day) =>
  outdatedSince(db, visible(ability, action, 'Agreement', 'agreement'), fiscalYearOf(today) - 1)
