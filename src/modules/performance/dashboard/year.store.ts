import {sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'
import type {Level} from '../framework/framework.ts'
import type {Outdated} from '../report/outdated.ts'
import {outdatedReports} from '../report/report.store.ts'
import type {Verification} from '../report/report.ts'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'

export type YearAgreement = Pick<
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
export type YearIndicator = Pick<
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
/** `sentScore`: that of the whole report, as it was sent. */
type SentResult = Pick<IndicatorResultTable, 'indicatorId' | 'period' | 'value' | 'score'> &
  Verification & {sentScore: number | null}
export type YearResult = SentResult & {score: number}

/** Agreements with their indicators and results, as far as a reader may see them. */
export type AgreementsRead = {
  agreements: YearAgreement[]
  indicators: YearIndicator[]
  results: SentResult[]
  outdated: Outdated[]
}

/** The agreements of one year, or those of one side within a framework in all years. */
type DashboardYearQuery =
  | {year: number; levels: readonly Level[]}
  | {like: Pick<AgreementTable, 'framework' | 'level' | 'unitId' | 'officialId'>}

function within(db: Reader, ability: Ability, query: DashboardYearQuery) {
  const seen = db
    .selectFrom('agreement')
    .where('agreement.state', '<>', 'cancelled')
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
  if ('year' in query)
    return seen.where('agreement.fiscalYear', '=', query.year).where('agreement.level', 'in', query.levels)
  const {framework, level, unitId, officialId} = query.like
  return seen
    .where('agreement.unitId', '=', unitId)
    .where('agreement.framework', '=', framework)
    .where('agreement.level', '=', level)
    .where('agreement.officialId', officialId === null ? 'is' : '=', officialId)
}

const agreementsOf = (db: Reader, ability: Ability, query: DashboardYearQuery): Promise<YearAgreement[]> =>
  within(db, ability, query)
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

const indicatorsOf = (db: Reader, ability: Ability, query: DashboardYearQuery): Promise<YearIndicator[]> =>
  within(db, ability, query)
    .innerJoin('indicator', 'indicator.agreementId', 'agreement.id')
    // indicators that a later edition dropped have no weight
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

/** Only what was sent, whoever reads: a draft never moves a score. */
const resultsOf = (db: Reader, ability: Ability, query: DashboardYearQuery): Promise<SentResult[]> =>
  within(db, ability, query)
    .innerJoin('indicatorResult', 'indicatorResult.agreementId', 'agreement.id')
    .innerJoin('agreementReport as report', (join) =>
      join.onRef('report.agreementId', '=', 'agreement.id').onRef('report.period', '=', 'indicatorResult.period'),
    )
    .where('report.sentOn', 'is not', null)
    .select(['report.verifiedOn', 'report.verifiedByName', 'report.recordedByName', 'report.score as sentScore'])
    .select(['indicatorResult.indicatorId', 'indicatorResult.period', 'indicatorResult.value', 'indicatorResult.score'])
    .orderBy('indicatorResult.indicatorId')
    .orderBy('indicatorResult.period')
    .execute()

/** Takes the same queries, however many agreements there are. */
export async function readAgreements(db: Reader, ability: Ability, query: DashboardYearQuery): Promise<AgreementsRead> {
  const agreements = await agreementsOf(db, ability, query)
  if (agreements.length === 0) return {agreements, indicators: [], results: [], outdated: []}
  return {
    agreements,
    indicators: await indicatorsOf(db, ability, query),
    results: await resultsOf(db, ability, query),
    outdated: await outdatedReports(db, agreements),
  }
}

/** The fiscal years in which the reader can see an agreement, the latest first. */
export async function yearsOfAgreements(db: Reader, ability: Ability): Promise<number[]> {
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
export const agreementSide = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('agreement')
    .select(['framework', 'level', 'unitId', 'officialId'])
    .where('agreement.id', '=', id)
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .executeTakeFirst()
