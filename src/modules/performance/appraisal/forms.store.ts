// Bulk queries for the appraisals in one appraisal round. They also load the achievement levels already reported for
// performance indicators, which prefill the appraisals.
import {inBatches, insertMany, type Reader, type Writer} from '#core'
import {withAssessedFigures} from '../indicator/assessment.ts'
import {listOutdatedReports} from '../report/report.store.ts'
import type {AppraisalSegmentData} from './share.page.ts'
import type {AppraisalItemTable, AppraisalSegmentTable, AppraisalTable} from './tables.ts'

export type AppraisedOfficial = {
  id: string
  unitId: string
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  onProbationSince: string | null
}

/** Lists the officials of one staff category who are in these units today, whatever their status. */
export const listOfficialsToAppraise = (
  db: Reader,
  unitIds: readonly string[],
  personnelType: string,
): Promise<AppraisedOfficial[]> =>
  db
    .selectFrom('official')
    .select(['id', 'unitId', 'positionTitle', 'positionType', 'positionLevel', 'onProbationSince'])
    .where('unitId', 'in', unitIds)
    .where('personnelType', '=', personnelType)
    .orderBy('id')
    .execute()

export const listRoundAppraisals = (db: Reader, roundId: string): Promise<AppraisalTable[]> =>
  db.selectFrom('appraisal').selectAll().where('roundId', '=', roundId).execute()

export const listFullyReleasedOpenRounds = (db: Reader) =>
  db
    .selectFrom('appraisalRound')
    .selectAll()
    .where('state', '=', 'open')
    .where('id', 'not in', db.selectFrom('appraisal').select('roundId').where('toldOn', 'is', null))
    .execute()

type Period = {id: string; startsOn: string; endsOn: string}

/**
 * Returns a function that tests whether an official has an appraisal in another round that overlaps this one, since a
 * period is appraised only once. If such a round was destroyed, everyone is assumed to have had one.
 */
export async function loadAppraisalOverlapPredicate(db: Reader, {id, startsOn, endsOn}: Period) {
  const rows = await db
    .selectFrom('appraisalRound')
    .leftJoin('appraisal', 'appraisal.roundId', 'appraisalRound.id')
    .select(['appraisal.officialId', 'appraisalRound.destroyedOn'])
    .where('appraisalRound.id', '<>', id)
    .where('appraisalRound.startsOn', '<=', endsOn)
    .where('appraisalRound.endsOn', '>=', startsOn)
    .execute()
  const appraised = new Set(rows.map(({officialId}) => officialId))
  const isUnknown = rows.some(({destroyedOn}) => destroyedOn !== null)
  return (officialId: string): boolean => isUnknown || appraised.has(officialId)
}

export const listRoundAppraisalSegments = (db: Reader, roundId: string): Promise<AppraisalSegmentTable[]> =>
  db
    .selectFrom('appraisalShare')
    .innerJoin('appraisal', 'appraisal.id', 'appraisalShare.appraisalId')
    .selectAll('appraisalShare')
    .where('appraisal.roundId', '=', roundId)
    .orderBy('appraisalShare.startsOn')
    .execute()

export type IndicatorWithOwner = {
  id: string
  officialId: string
  unitId: string
  name: string
  measure: string
  weight: number
  targets: string
}

/** Loads the indicators of a year's signed agreements, grouped by the ID of the responsible official. */
export async function loadIndicatorsByOwner(
  db: Reader,
  fiscalYear: number,
  onlyOwnerId?: string,
): Promise<Map<string, IndicatorWithOwner[]>> {
  const rows = await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select(['indicator.id', 'indicator.name', 'indicator.measure', 'indicator.weight', 'indicator.targets'])
    .select(['indicator.ownerOfficialId', 'agreement.officialId', 'agreement.unitId'])
    .where('agreement.fiscalYear', '=', fiscalYear)
    .where('indicator.weight', '>', 0)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where((where) => {
      const owner = where.fn.coalesce('indicator.ownerOfficialId', 'agreement.officialId')
      return onlyOwnerId ? where(owner, '=', onlyOwnerId) : where(owner, 'is not', null)
    })
    .orderBy('indicator.number')
    .orderBy('indicator.id')
    .execute()
  const owned = rows.flatMap(({ownerOfficialId, officialId, ...row}): IndicatorWithOwner[] => {
    const owner = ownerOfficialId ?? officialId
    return owner === null ? [] : [{...row, officialId: owner}]
  })
  return Map.groupBy(owned, ({officialId}) => officialId)
}

export type NewAppraisalRows = {forms: AppraisalTable[]; shares: AppraisalSegmentTable[]; items: AppraisalItemTable[]}

export async function insertAppraisals(db: Writer, {forms, shares, items}: NewAppraisalRows): Promise<void> {
  await insertMany(db, 'appraisal', forms)
  await insertMany(db, 'appraisalShare', shares)
  await insertMany(db, 'appraisalItem', items)
}

export async function deleteAppraisalSegments(db: Writer, ids: string[]): Promise<void> {
  await inBatches(ids, (batch) => db.deleteFrom('appraisalItem').where('shareId', 'in', batch).execute())
  await inBatches(ids, (batch) => db.deleteFrom('appraisalShare').where('id', 'in', batch).execute())
}

/**
 * The divisor that converts an indicator's score in a performance agreement to an appraisal level in hundredths. The
 * conversion applies only to agreements scored from 1 to 5, because only that scale matches the appraisal levels.
 */
const scoreToLevelDivisor = 1000

/**
 * Loads the level (1 to 5, in hundredths) that each of an appraisal's indicators reached under the performance
 * agreement. It uses the latest submitted progress report whose period ends within the appraisal round. The level is
 * null if the result is outdated, has no data or is not due yet.
 */
export async function loadReportedIndicatorLevels(db: Reader, {form, items}: AppraisalSegmentData) {
  const indicatorIds = ['', ...items.flatMap(({indicatorId}) => indicatorId ?? [])]
  const rows = await db
    .selectFrom('indicatorResult')
    .innerJoin('agreement', 'agreement.id', 'indicatorResult.agreementId')
    .innerJoin('agreementReport as report', 'report.agreementId', 'agreement.id')
    .select(['agreement.id', 'report.period', 'indicatorId', 'value', 'indicatorResult.score'])
    .select(['assessedValue', 'assessedScore'])
    .where('indicatorResult.indicatorId', 'in', indicatorIds)
    .whereRef('report.period', '=', 'indicatorResult.period')
    .where('report.sentOn', 'is not', null)
    .where('report.endsOn', '>=', form.startsOn)
    .where('report.endsOn', '<=', form.endsOn)
    .where('agreement.scale', '=', '1-5')
    .orderBy('indicatorResult.period')
    .execute()
  const outdated = rows.length > 0 ? await listOutdatedReports(db, rows) : []
  return new Map(
    rows.map(withAssessedFigures).map(({indicatorId, period, value, score}) => {
      const isOutdated = outdated.some((each) => each.period === period && each.changes.has(indicatorId))
      const level = isOutdated || value === null || score === null ? null : Math.round(score / scoreToLevelDivisor)
      return [indicatorId, {level, isOutdated}]
    }),
  )
}
