import {sql} from 'kysely'
import {type Ability, type Reader, sqlTrue, visible} from '#core'
import {type FinalScore, readFinalScores} from '../closing/closing.store.ts'
import type {AgreementLevel} from '../framework/framework.ts'
import {withAssessedFigures} from '../indicator/assessment.ts'
import type {OutdatedReport} from '../report/outdated.ts'
import {listOutdatedReports} from '../report/report.store.ts'
import type {ReportVerification} from '../report/report.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'

export type DashboardAgreementRow = Pick<
  AgreementTable,
  | 'id'
  | 'framework'
  | 'level'
  | 'fiscalYear'
  | 'unitId'
  | 'officialId'
  | 'makerName'
  | 'makerPost'
  | 'scale'
  | 'periods'
  | 'state'
>
export type DashboardIndicatorRow = Pick<
  IndicatorTable,
  | 'id'
  | 'agreementId'
  | 'parentId'
  | 'number'
  | 'name'
  | 'weight'
  | 'measure'
  | 'direction'
  | 'targets'
  | 'periodTargets'
>
/**
 * An indicator's result in a submitted report. `value` and `score` are HR's assessed figures if there are any.
 * `sentScore` is the whole report's score at submission.
 */
type SentResult = Pick<IndicatorResultTable, 'indicatorId' | 'period' | 'value' | 'score'> &
  ReportVerification & {sentScore: number | null; assessment?: {reportedValue: number | null; reason: string} | null}
export type ScoredIndicatorResult = SentResult & {score: number}

/** Agreements with their indicators and results, as far as a reader may see them. */
export type AgreementScoringData = {
  agreements: DashboardAgreementRow[]
  indicators: DashboardIndicatorRow[]
  results: SentResult[]
  outdated: OutdatedReport[]
  finalScores?: FinalScore[]
}

/** Selects agreements by fiscal year and level, by party and framework across all years (`like`), or by ID. */
type DashboardYearQuery =
  | {year: number; levels: readonly AgreementLevel[]}
  | {like: Pick<AgreementTable, 'framework' | 'level' | 'unitId' | 'officialId'>}
  | {ids: readonly string[]}

/**
 * The permissions by which agreements are filtered. Null reads every agreement, for a document whose author is already
 * authorised.
 */
type Viewer = Ability | null

function selectAgreements(db: Reader, ability: Viewer, query: DashboardYearQuery) {
  const seen = db
    .selectFrom('agreement')
    .where('agreement.state', '<>', 'cancelled')
    .where(ability ? visible(ability, 'read', 'Agreement', 'agreement') : sqlTrue)
  if ('ids' in query) return seen.where('agreement.id', 'in', ['', ...query.ids])
  if ('year' in query)
    return seen.where('agreement.fiscalYear', '=', query.year).where('agreement.level', 'in', query.levels)
  const {framework, level, unitId, officialId} = query.like
  return seen
    .where('agreement.unitId', '=', unitId)
    .where('agreement.framework', '=', framework)
    .where('agreement.level', '=', level)
    .where('agreement.officialId', officialId === null ? 'is' : '=', officialId)
}

const loadAgreements = (db: Reader, ability: Viewer, query: DashboardYearQuery): Promise<DashboardAgreementRow[]> =>
  selectAgreements(db, ability, query)
    .select([
      'agreement.id',
      'agreement.framework',
      'agreement.level',
      'agreement.fiscalYear',
      'agreement.unitId',
      'agreement.officialId',
      'agreement.makerName',
      'agreement.makerPost',
      'agreement.scale',
      'agreement.periods',
      'agreement.state',
    ])
    .orderBy('agreement.fiscalYear')
    .orderBy('agreement.id')
    .execute()

const loadIndicators = (db: Reader, ability: Viewer, query: DashboardYearQuery): Promise<DashboardIndicatorRow[]> =>
  selectAgreements(db, ability, query)
    .innerJoin('indicator', 'indicator.agreementId', 'agreement.id')
    // Skip indicators that a later version dropped, which have a weight of zero.
    .where('indicator.weight', '>', 0)
    .select([
      'indicator.id',
      'indicator.agreementId',
      'indicator.parentId',
      'indicator.number',
      'indicator.name',
      'indicator.weight',
      'indicator.measure',
      'indicator.direction',
      'indicator.targets',
      'indicator.periodTargets',
    ])
    .orderBy('indicator.agreementId')
    .orderBy('indicator.number')
    .execute()

/** Loads only the results of submitted reports, for every user, so that a draft never affects a score. */
async function loadSubmittedResults(db: Reader, ability: Viewer, query: DashboardYearQuery): Promise<SentResult[]> {
  const rows = await selectAgreements(db, ability, query)
    .innerJoin('indicatorResult', 'indicatorResult.agreementId', 'agreement.id')
    .innerJoin('agreementReport as report', (join) =>
      join.onRef('report.agreementId', '=', 'agreement.id').onRef('report.period', '=', 'indicatorResult.period'),
    )
    .where('report.sentOn', 'is not', null)
    .select(['report.verifiedOn', 'report.verifiedByName', 'report.recordedByName', 'report.score as sentScore'])
    .select(['indicatorResult.indicatorId', 'indicatorResult.period', 'indicatorResult.value', 'indicatorResult.score'])
    .select(['indicatorResult.assessedValue', 'indicatorResult.assessedScore', 'indicatorResult.assessmentReason'])
    .orderBy('indicatorResult.indicatorId')
    .orderBy('indicatorResult.period')
    .execute()
  return rows.map(({assessmentReason: reason, ...row}) => ({
    ...withAssessedFigures(row),
    assessment: reason === null ? null : {reportedValue: row.value, reason},
  }))
}

/** Loads agreements with their indicators, submitted results and final scores, in a fixed number of queries. */
export async function loadAgreementScoringData(
  db: Reader,
  ability: Viewer,
  query: DashboardYearQuery,
): Promise<AgreementScoringData> {
  const agreements = await loadAgreements(db, ability, query)
  if (agreements.length === 0) return {agreements, indicators: [], results: [], outdated: []}
  return {
    agreements,
    indicators: await loadIndicators(db, ability, query),
    results: await loadSubmittedResults(db, ability, query),
    outdated: await listOutdatedReports(db, agreements),
    finalScores: await readFinalScores(db, agreements),
  }
}

/** The fiscal years in which the reader can see an agreement, the latest first. */
export async function listRecentAgreementYears(db: Reader, ability: Ability): Promise<number[]> {
  const rows = await db
    .selectFrom('agreement')
    .select('agreement.fiscalYear')
    .distinct()
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .orderBy('agreement.fiscalYear', 'desc')
    .limit(sql.lit(20))
    .execute()
  return rows.map(({fiscalYear}) => fiscalYear)
}

/** The framework, level, unit and official of an agreement, if the reader may see it. */
export const findAgreementSeriesKey = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('agreement')
    .select(['framework', 'level', 'unitId', 'officialId'])
    .where('agreement.id', '=', id)
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .executeTakeFirst()
